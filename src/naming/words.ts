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

const word = /\p{Lu}+(?![\p{Ll}])\d*|\p{Lu}?\p{Ll}+\d*|\p{L}+|\d+\p{Ll}*/gu;

/** The fast path for the common case of a single lowercase word. */
const plainWord = /^[a-z]+\d*$/;

/** Splits `orderHTTPCreated_v1` into order, HTTP, Created and v1. Digits stay with the preceding letters. */
export function splitWords(piece: NameSpan): readonly NameSpan[] {
  if (plainWord.test(piece.text)) return [createNameSpan(piece.text, piece.start)];
  let at = 0;
  // There are no letters between the words, so `indexOf` finds each word where it was matched.
  return (piece.text.match(word) ?? []).map((text) => {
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
  return splitWords(createNameSpan(text, 0))
    .map((piece) => piece.text.toLowerCase())
    .join(joiner);
}

/**
 * Returns true if at most one insertion, deletion, substitution or swap of adjacent characters turns `a` into
 * `b`.
 */
export function withinOneEdit(a: string, b: string): boolean {
  const [short, long] = a.length <= b.length ? [a, b] : [b, a];
  if (long.length - short.length > 1) {
    return false;
  }
  let at = 0;
  while (at < short.length && short[at] === long[at]) {
    at += 1;
  }
  if (short.length < long.length) {
    return short.slice(at) === long.slice(at + 1);
  }
  const swapped = short[at] === long[at + 1] && short[at + 1] === long[at];
  return (
    short.slice(at + 1) === long.slice(at + 1) || (swapped && short.slice(at + 2) === long.slice(at + 2))
  );
}
