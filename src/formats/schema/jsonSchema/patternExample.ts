/**
 * Creates a text for a simple regular expression. It takes the first alternative and ignores lookaround, so
 * the text does not always match.
 */

const maxLength = 1000;
const maxPatternLength = 500;
/** A character class gets the first of these characters that it contains. */
const preferredCharacters =
  'aA1bcdefghijklmnopqrstuvwxyzBCDEFGHIJKLMNOPQRSTUVWXYZ234567890-_. +@/:#,;!?$%&*=()';
const tokenPattern =
  /\((?:\?(?:<?[=!]|P?<\w+>|[a-z]*:?))?|\[(?:\\.|[^\]\\])*\]|\\[pP]\{\w+\}|\\.|(?:[*+?]|\{\d+(?:,\d*)?\})[?+]?|./gs;

/** Repeats the variable parts more often until the text has `minLength` characters. */
export function createPatternExample(pattern: string, minLength = 0): string {
  const tokens = pattern.slice(0, maxPatternLength).match(tokenPattern) ?? [];
  const shortest = writeGroup(tokens.toReversed(), { missing: 0 });
  return writeGroup(tokens.toReversed(), { missing: Math.min(minLength, maxLength) - shortest.length });
}

/**
 * Consumes the tokens up to the end of the group.
 * @param tokens the remaining tokens, with the next one last
 * @param padding the number of characters that repetitions must still add
 */
function writeGroup(tokens: string[], padding: { missing: number }): string {
  let text = '';
  let firstAlternative: string | undefined;
  for (let token = tokens.pop(); token !== undefined && token !== ')'; token = tokens.pop()) {
    if (token === '|') {
      firstAlternative ??= text;
      continue;
    }
    const atom = token.startsWith('(') ? writeGroup(tokens, padding) : writeCharacter(token);
    const [min, max] = readQuantifier(tokens);
    if (atom === '' || /^\(\?<?[=!]/.test(token)) continue;
    const extra = Math.max(0, Math.min(max - min, Math.ceil(padding.missing / atom.length)));
    padding.missing -= extra * atom.length;
    text = (text + atom.repeat(Math.min(min + extra, maxLength))).slice(0, maxLength);
  }
  return firstAlternative ?? text;
}

function readQuantifier(tokens: string[]): readonly [min: number, max: number] {
  const [, sign, min, max = min] = /^(?:([*+?])|\{(\d+)(?:,(\d*))?\})/.exec(tokens.at(-1) ?? '') ?? [];
  if (sign === undefined && min === undefined) return [1, 1];
  tokens.pop();
  if (sign === '?') return [0, 1];
  return [Number(min ?? sign === '+'), Number(max || maxLength)];
}

function writeCharacter(token: string): string {
  if (/^(?:[$^]|\\[bBAzZ])$/.test(token)) return '';
  if (!/^(?:\.|\[.+|\\[a-zA-Z].*)$/s.test(token)) return token.at(-1) ?? '';
  try {
    // One character class cannot backtrack.
    const characterClass = new RegExp(token, /\\p/i.test(token) ? 'u' : '');
    return [...preferredCharacters, ...token].find((character) => characterClass.test(character)) ?? 'a';
  } catch {
    return 'a';
  }
}
