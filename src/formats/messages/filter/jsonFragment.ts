/**
 * Recognizes a search text that was copied from displayed JSON, such as `"status": "PAID",`. Its whitespace
 * comes from the display, so it must match a message that has other whitespace between the same tokens.
 */

/** The offsets of a match, in UTF-16 code units. `end` is exclusive. */
export interface MatchRange {
  readonly start: number;
  readonly end: number;
}

export interface JsonFragment {
  readonly isIn: (field: string) => boolean;
  readonly locate: (field: string, maxCount: number) => readonly MatchRange[];
  /** The names and values, which every matching text contains. */
  readonly literals: readonly string[];
}

/** A longer text is searched as it is. */
const maxLength = 1_000_000;
/** With more tokens, a comparison at each occurrence of the first one is too slow for repetitive data. */
const maxDirectTokens = 16;
const endOfName = String.raw`^[\p{L}\p{M}\d_.-]+"(?=:)`;
/** The last string can be incomplete. */
const quoted = String.raw`"(?:[^"\\]|\\.)*"?`;
const scalar = String.raw`(?:-?\d[\d.e+-]*|true|false|null|nan|-?infinity)(?=\s*(?:[,\]}]|$))`;
const tokenPattern = new RegExp(String.raw`\s+|[{}[\],:]|${endOfName}|${quoted}|${scalar}`, 'giuy');

/** Returns undefined unless the text consists of JSON tokens, and is formatted or has a field name. */
export function parseJsonFragment(text: string): JsonFragment | undefined {
  // Without a quote, a bracket or indentation, a text such as "1, 2" is not evidently JSON.
  if (text.length > maxLength || !/["{}[\]]|^ {2}/.test(text)) return undefined;
  const parts: readonly string[] = text.match(tokenPattern) ?? [];
  const tokens = parts.filter((part) => part.trim() !== '');
  const isFormatted = text.startsWith('  ') || tokens.join('') !== text.trim();
  const hasName = tokens.some((token, index) => token.endsWith('"') && tokens[index + 1] === ':');
  if (parts.join('') !== text || !(isFormatted || hasName)) return undefined;
  // The stored field can be the last one: Messages displays the payload of an envelope before its schema.
  const hasComma = tokens.at(-1) === ',';
  const exactTokens = hasComma ? tokens.slice(0, -1) : tokens;
  if (exactTokens.length === 0) return undefined;
  // A space beside a number marks its start or end, so an indented 42 does not find 142.
  const [indentation = ''] = /^\s+(?=[\w-])/.exec(text) ?? [];
  const hasEndMark = /^[\w-]/.test(tokens.at(-1) ?? '') && text !== text.trimEnd();
  const matchesAt: PositionTest = (field, start) => {
    const end = skipTokens(field, start, exactTokens);
    if (end === undefined) return false;
    if (!field.endsWith(indentation, start) && !followsSeparator(field, start)) return false;
    if (hasComma) return /[,\]}]/.test(field.charAt(skipWhitespace(field, end)));
    return !hasEndMark || /[\s,\]}]/.test(field.charAt(end));
  };
  const createSearch = exactTokens.length > maxDirectTokens ? createCompactSearch : createDirectSearch;
  return {
    isIn: createSearch(exactTokens, matchesAt),
    locate(field, maxCount) {
      const ranges: MatchRange[] = [];
      const collect: PositionTest = (_field, start) => {
        if (ranges.length >= maxCount) return true;
        const end = skipTokens(field, start, exactTokens);
        if (end !== undefined && matchesAt(field, start)) ranges.push({ start, end });
        return false;
      };
      createSearch(exactTokens, collect)(field);
      return ranges;
    },
    literals: tokens.filter((token) => !/^[{}[\],:]$/.test(token)),
  };
}

type PositionTest = (field: string, start: number) => boolean;

/** Tests each occurrence of the first token. */
function createDirectSearch([first = '']: readonly string[], matchesAt: PositionTest): JsonFragment['isIn'] {
  return (field) => {
    for (let start = field.indexOf(first); start >= 0; start = field.indexOf(first, start + 1))
      if (matchesAt(field, start)) return true;
    return false;
  };
}

/** Tests only the positions at which both texts are equal without any whitespace. */
function createCompactSearch(tokens: readonly string[], matchesAt: PositionTest): JsonFragment['isIn'] {
  const searched = tokens.join('').replace(/\s+/g, '');
  return (field) => {
    const compact = field.replace(/\s+/g, '');
    let start = skipWhitespace(field, 0);
    let compactStart = 0;
    for (let found = compact.indexOf(searched); found >= 0; found = compact.indexOf(searched, found + 1)) {
      for (; compactStart < found; compactStart++) start = skipWhitespace(field, start + 1);
      if (matchesAt(field, start)) return true;
    }
    return false;
  };
}

/** Returns the position after the last token, or undefined if the field has other tokens. */
function skipTokens(field: string, start: number, tokens: readonly string[]): number | undefined {
  let position = start;
  for (const token of tokens) {
    position = skipWhitespace(field, position);
    if (!field.startsWith(token, position)) return undefined;
    position += token.length;
  }
  return position;
}

function skipWhitespace(field: string, start: number): number {
  let position = start;
  while (/\s/.test(field.charAt(position))) position++;
  return position;
}

function followsSeparator(field: string, start: number): boolean {
  return /[[,:]/.test(field.slice(0, start).trimEnd().slice(-1));
}
