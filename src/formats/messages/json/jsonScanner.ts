/**
 * Validates JSON in UTF-8 bytes and locates its top-level entries, without building values. It accepts the
 * same texts as `JSON.parse`. Each `skip` function returns the position after its token, or `invalid`.
 */

/** The position of a member's value in an object, or of an item in an array. */
export interface JsonEntry {
  /** Empty for an item of an array. */
  readonly name: string;
  readonly start: number;
  readonly end: number;
}

const invalid = -1;
const quote = 0x22;
const backslash = 0x5c;
const comma = 0x2c;
const colon = 0x3a;
const openBrace = 0x7b;
const openBracket = 0x5b;
/** In ASCII, `}` and `]` both follow their opening character at this distance. */
const closerDistance = 2;

/** Returns undefined for invalid JSON, and no entries for a scalar. */
export function scanJson(bytes: Buffer, start: number, end: number): readonly JsonEntry[] | undefined {
  const entries: JsonEntry[] = [];
  return isValid(bytes, start, end, entries) ? entries : undefined;
}

export function isJsonBytes(bytes: Buffer): boolean {
  return isValid(bytes, 0, bytes.length, undefined);
}

/** The stack of all calls, unless a text is nested deeper. A loop with a stack supports any depth. */
const sharedStack = Buffer.alloc(64);

/** @param entries receives the top-level entries */
function isValid(bytes: Buffer, start: number, end: number, entries: JsonEntry[] | undefined): boolean {
  let position = start;
  let depth = 0;
  /** The character that closes the current container. `outerClosers` has those of the outer ones. */
  let closer = 0;
  let outerClosers = sharedStack;
  let name = '';
  let entryStart = 0;
  for (;;) {
    position = skipSpace(bytes, position, end);
    if (closer === openBrace + closerDistance) {
      const nameEnd = bytes[position] === quote ? skipString(bytes, position, end) : invalid;
      if (nameEnd === invalid) return false;
      if (depth === 1 && entries !== undefined) name = readName(bytes, position, nameEnd);
      position = skipSpace(bytes, nameEnd, end);
      if (bytes[position] !== colon) return false;
      position = skipSpace(bytes, position + 1, end);
    }
    if (position >= end) return false;
    if (depth === 1) entryStart = position;
    const first = bytes[position] as number;
    if (first === openBrace || first === openBracket) {
      position = skipSpace(bytes, position + 1, end);
      if (bytes[position] !== first + closerDistance) {
        if (depth === outerClosers.length) outerClosers = Buffer.concat([outerClosers], 2 * depth);
        outerClosers[depth++] = closer;
        closer = first + closerDistance;
        continue;
      }
      position++;
    } else {
      position = first === quote ? skipString(bytes, position, end) : skipLiteral(bytes, position, end);
      if (position === invalid) return false;
    }
    // A value has ended. It can be the last one of several containers.
    for (;;) {
      if (depth === 1) entries?.push({ name, start: entryStart, end: position });
      position = skipSpace(bytes, position, end);
      if (depth === 0) return position === end;
      const next = bytes[position++];
      if (next === comma) break;
      if (next !== closer) return false;
      closer = outerClosers[--depth] as number;
    }
  }
}

export function skipSpace(bytes: Buffer, start: number, end: number): number {
  let position = start;
  for (; position < end; position++) {
    const byte = bytes[position] as number;
    if (byte > 0x20 || (byte !== 0x20 && byte !== 0x09 && byte !== 0x0a && byte !== 0x0d)) break;
  }
  return position;
}

/** Maps the character after a backslash to the escaped byte. Other elements are 0. */
export const escapedBytes = new Uint8Array(256);
for (const letter of '"\\/bfnrt')
  escapedBytes[letter.charCodeAt(0)] = JSON.parse(`"\\${letter}"`).charCodeAt(0);

/** @param start the position of the opening quote */
export function skipString(bytes: Buffer, start: number, end: number): number {
  for (let position = start + 1; position < end; position++) {
    const byte = bytes[position] as number;
    if (byte === quote) return position + 1;
    if (byte < 0x20) return invalid;
    if (byte !== backslash) continue;
    position++;
    if (escapedBytes[bytes[position] ?? 0] === 0 && !isUnicodeEscape(bytes, position)) return invalid;
  }
  return invalid;
}

function isUnicodeEscape(bytes: Buffer, start: number): boolean {
  if (bytes[start] !== 0x75) return false;
  for (let position = start + 1; position <= start + 4; position++) {
    const byte = bytes[position] ?? 0;
    const lowerCase = byte | 0x20;
    if (!isDigit(byte) && (lowerCase < 0x61 || lowerCase > 0x66)) return false;
  }
  return true;
}

/** Skips `true`, `false`, `null` or a number. */
function skipLiteral(bytes: Buffer, start: number, end: number): number {
  const first = bytes[start];
  if (first === 0x74) return skipWord(bytes, start, 'true');
  if (first === 0x66) return skipWord(bytes, start, 'false');
  if (first === 0x6e) return skipWord(bytes, start, 'null');
  return skipNumber(bytes, start, end);
}

function skipWord(bytes: Buffer, start: number, word: string): number {
  for (let index = 0; index < word.length; index++)
    if (bytes[start + index] !== word.charCodeAt(index)) return invalid;
  return start + word.length;
}

const minus = 0x2d;
const plus = 0x2b;
const point = 0x2e;
const zero = 0x30;

function skipNumber(bytes: Buffer, start: number, end: number): number {
  let position = bytes[start] === minus ? start + 1 : start;
  position = bytes[position] === zero ? position + 1 : skipDigits(bytes, position, end);
  if (position === invalid || position >= end) return position;
  if (bytes[position] === point) position = skipDigits(bytes, position + 1, end);
  if (position === invalid || position >= end) return position;
  const isExponent = bytes[position] === 0x65 || bytes[position] === 0x45;
  if (!isExponent) return position;
  const sign = bytes[position + 1];
  return skipDigits(bytes, sign === plus || sign === minus ? position + 2 : position + 1, end);
}

function skipDigits(bytes: Buffer, start: number, end: number): number {
  let position = start;
  while (position < end && isDigit(bytes[position] as number)) position++;
  return position === start ? invalid : position;
}

export function isDigit(byte: number): boolean {
  return byte >= zero && byte <= zero + 9;
}

const maxCachedNameLength = 64;
/** Recent names by a hash. The lines of a file repeat the same names, so few strings are created. */
const recentNames: string[] = new Array(256).fill('');

/** Decodes a valid JSON string, whose range includes the quotes. */
export function readName(bytes: Buffer, start: number, end: number): string {
  const length = end - start - 2;
  const slot = (length * 37 + (bytes[start + 1] as number) * 5 + (bytes[end - 2] as number)) & 0xff;
  const recent = recentNames[slot] as string;
  if (recent.length === length && skipWord(bytes, start + 1, recent) !== invalid) return recent;
  const name: string = JSON.parse(bytes.toString('utf8', start, end));
  // Only an ASCII name without escapes has one character per byte, and can be compared with bytes.
  if (name.length !== length || length > maxCachedNameLength) return name;
  // V8 interns property names, and compares interned strings by their address.
  recentNames[slot] = Object.keys({ [name]: true })[0] ?? name;
  return name;
}
