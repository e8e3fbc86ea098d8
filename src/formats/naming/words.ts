/**
 * Splits names into words in any style: camelCase, kebab-case, snake_case or dotted. Offsets are preserved so
 * that a finding can point at a word.
 */

/** A substring of a name with its offsets. */
export interface NameSpan {
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

const wordPattern = /\p{Lu}+(?![\p{Ll}])\d*|\p{Lu}?\p{Ll}+\d*|\p{L}+|\d+\p{Ll}*/gu;

/** The fast path for the common case of a single lowercase word. */
const plainWordPattern = /^[a-z]+\d*$/;

/** Splits `orderHTTPCreated_v1` into order, HTTP, Created and v1. Digits stay with the preceding letters. */
export function splitWords(piece: NameSpan): readonly NameSpan[] {
  if (plainWordPattern.test(piece.text)) return [createNameSpan(piece.text, piece.start)];
  let at = 0;
  // There are no letters between the words, so `indexOf` finds each word where it was matched.
  return (piece.text.match(wordPattern) ?? []).map((text) => {
    const start = piece.text.indexOf(text, at);
    at = start + text.length;
    return createNameSpan(text, piece.start + start);
  });
}

/** Splits at a separator and drops empty pieces, as in `a..b`. */
export function splitAtSeparator(name: string, separator: string): readonly NameSpan[] {
  const pieces: NameSpan[] = [];
  let start = 0;
  for (const text of name.split(separator)) {
    if (text !== '') {
      pieces.push(createNameSpan(text, start));
    }
    start += text.length + separator.length;
  }
  return pieces;
}

export function createNameSpan(text: string, start: number): NameSpan {
  return { text, start, end: start + text.length };
}

/** Lowercases the words of a text and joins them with `joiner`. */
export function joinWords(text: string, joiner: string): string {
  return listWords(text).join(joiner);
}

/** Returns the words of a text in lowercase. */
export function listWords(text: string): readonly string[] {
  return splitWords(createNameSpan(text, 0)).map((piece) => piece.text.toLowerCase());
}

/** Returns a key for comparisons, which is not always an English word. */
export function toSingular(word: string): string {
  return word.replace(/ies$/, 'y').replace(/s$/, '');
}

/** A project passes the same list of domains for each of its topics. */
const keysByNames = new WeakMap<readonly string[], ReadonlySet<string>>();

/** Returns the largest number of leading words that spell one of the names, in the singular or plural. */
export function countPrefixWords(words: readonly string[], names: readonly string[]): number {
  const keys =
    keysByNames.get(names) ??
    new Set(
      names.filter((name) => name !== '').map((name) => toSingular(name.toLowerCase().replace(/[ _-]/g, ''))),
    );
  keysByNames.set(names, keys);
  return words.findLastIndex((_word, index) => keys.has(toSingular(words.slice(0, index + 1).join('')))) + 1;
}
