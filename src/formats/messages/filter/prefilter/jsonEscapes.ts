/** Finds the JSON escapes that can hide a text from a byte search. A writer may escape any character. */

/** Tests `[start, end)` of a buffer. The ranges of successive calls must ascend. */
export type RangeTest = (start: number, end: number) => boolean;

const backslash = 0x5c;
/** Escapes are often close together, and a loop over this many bytes is faster than a call of `indexOf`. */
const nearbyBytes = 24;
export const maxNestingLevels = 4;
const letterU = 0x75;
const shortEscapes: ReadonlyMap<number | undefined, number> = new Map(
  Array.from('"\\/bfnrt', (letter, index) => [letter.charCodeAt(0), '"\\/\b\f\n\r\t'.charCodeAt(index)]),
);

/**
 * Returns true if a common JSON writer escapes a character of the text: Python does so beyond ASCII, Go
 * for `&`, and PHP for `/`. A text search for other texts, such as IDs, skips the escapes to save time.
 */
export function mayBeEscaped(text: string): boolean {
  return /[^\w .,:@-]/.test(text);
}

/** Yields the text with its escapes resolved, and again for each level of JSON inside a JSON string. */
export function* listUnescapedTexts(text: string): Generator<string> {
  if (!text.includes('\\')) return;
  const withRequiredEscapes = resolveOptionalEscapes(text);
  if (withRequiredEscapes.length < text.length) yield withRequiredEscapes;
  if (!/^\s*["[{]/.test(text)) return;
  let resolved = text;
  for (let level = 0; level < maxNestingLevels; level++) {
    const hasNestedJson = /[[{,](?: |\\+[nrt]){0,64}\\+(?:"|u0022)/.test(resolved);
    resolved = resolved.replace(/(?:\\u[\da-fA-F]{4}|\\["\\/bfnrt]){1,1000}/g, (escapes) =>
      JSON.parse(`"${escapes}"`),
    );
    if (resolved.length < withRequiredEscapes.length) yield resolved;
    if (!hasNestedJson || !resolved.includes('\\')) return;
  }
}

/** Resolves `\uXXXX` and `\/`. The text does not have to be valid JSON. */
function resolveOptionalEscapes(text: string): string {
  if (!text.includes('\\')) return text;
  return text.replace(/\\\\|(?:\\u[\da-fA-F]{4}|\\\/){1,1000}/g, (escapes) =>
    escapes === '\\\\' ? escapes : JSON.parse(`"${escapes}"`),
  );
}

export class JsonEscapes {
  readonly #codeUnits: ReadonlySet<number | undefined>;

  /** @param characters the escapes of other characters are ignored */
  constructor(characters: string) {
    this.#codeUnits = new Set(characters.split('').map((unit) => unit.charCodeAt(0)));
  }

  open(bytes: Buffer): RangeTest {
    let nextBackslash = -1;
    return (start, end) => {
      if (nextBackslash < start) nextBackslash = findBackslash(bytes, start);
      for (; nextBackslash < end; nextBackslash = findBackslash(bytes, nextBackslash + 1))
        if (this.#codeUnits.has(readEscape(bytes, nextBackslash + 1))) return true;
      return false;
    };
  }
}

/** Returns the length if there is none. */
function findBackslash(bytes: Buffer, start: number): number {
  const nearbyEnd = Math.min(bytes.length, start + nearbyBytes);
  for (let index = start; index < nearbyEnd; index++) if (bytes[index] === backslash) return index;
  const index = bytes.indexOf(backslash, nearbyEnd);
  return index === -1 ? bytes.length : index;
}

/** The result for invalid hex digits is arbitrary. */
function readEscape(bytes: Buffer, start: number): number | undefined {
  if (bytes[start] !== letterU) return shortEscapes.get(bytes[start]);
  let codeUnit = 0;
  for (let index = start + 1; index <= start + 4; index++) {
    const digit = bytes[index] ?? 0;
    codeUnit = codeUnit * 16 + (digit & 0x0f) + (digit > 0x39 ? 9 : 0);
  }
  return codeUnit;
}
