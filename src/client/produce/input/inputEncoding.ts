/** Converts an input from a stated encoding to UTF-8, and rejects invalid text. It never guesses. */
import { isUtf8 } from 'node:buffer';
import { createDecoder } from '../../../base/text/decodeText.ts';
import { findLocaleEncoding, getEncodingName, type TextEncoding } from '../../../base/text/textEncoding.ts';
import { FileSyntaxError, type LineErrorCode } from '../../../formats/messages/lineError.ts';
import { lineOrWholeRemedies } from './isOneValue.ts';

export interface TextReading {
  readonly encoding: TextEncoding;
  /** A part of the invalid line, and later words in which the encodings differ. */
  readonly example: string;
}

/** The input is not valid in its encoding. */
export class TextEncodingError extends FileSyntaxError {
  override code: LineErrorCode = 'invalidEncoding';
  /** The invalid line and the bytes after it, if no encoding was stated. */
  #unread: { readonly bytes: Buffer; readonly rest: Buffer } | undefined;

  /** @param stated undefined if neither the user nor a byte order mark has stated an encoding */
  static at(line: number, bytes: Buffer, stated: TextEncoding | undefined, rest = bytes): TextEncodingError {
    const error = isUtf8(bytes)
      ? new TextEncodingError(line, 'This line has zero bytes, so it is not text in UTF-8.')
      : new TextEncodingError(line, 'This is not valid {0}.', getEncodingName(stated ?? 'utf8'));
    if (bytes.includes(0))
      error.remedies = [{ option: 'encoding', goal: 'To convert text, {0}.' }, ...lineOrWholeRemedies];
    if (stated === undefined) error.#unread = { bytes, rest };
    return error;
  }

  /**
   * Returns each different reading of the text in the usual encodings in which it is valid.
   * @param locales the user's languages, whose encodings are first
   */
  listReadings(...locales: readonly string[]): readonly TextReading[] {
    if (this.#unread === undefined) return [];
    const { bytes, rest } = this.#unread;
    const preferred = [...locales, Intl.DateTimeFormat().resolvedOptions().locale].map(findLocaleEncoding);
    const encodings = bytes.includes(0) ? ['utf16le', 'utf16be'] : [...preferred, ...usualEncodings];
    let readings = encodings.flatMap((encoding) => {
      const example = encoding && readExample(bytes, encoding);
      return encoding && example ? { encoding, example } : [];
    });
    for (const word of bytes.includes(0) ? [] : listWords(rest)) {
      const valid = readings.filter(({ encoding }) => readExample(word, encoding) !== undefined);
      const longer = valid.map(({ encoding, example }) => ({
        encoding,
        example: `${example} … ${readExample(word, encoding)}`,
      }));
      readings = withoutRepeats(longer).length > withoutRepeats(valid).length ? longer : valid;
    }
    return withoutRepeats(readings);
  }
}

/** The readings are compared in this much of an input. */
export const maxComparedBytes = 16 * 2 ** 20;
const usualEncodings: readonly TextEncoding[] = [
  'windows1252',
  'windows1250',
  'euckr',
  'shiftjis',
  'gbk',
  'windows1251',
];
/** An example starts this many bytes before the first one that is not ASCII. */
const contextBytes = 20;
const maxExampleLength = 60;
export const maxExaminedBytes = 64 * 1024;

/** Yields the first word with each byte above ASCII. The second byte of a character can be `@` or higher. */
function* listWords(bytes: Buffer): Generator<Buffer> {
  const seen = new Set<string>();
  const text = bytes.toString('latin1', 0, maxComparedBytes);
  for (const [word] of text.matchAll(/(?<![@-\xff])[@-\x7f]*[\x80-\xff][@-\xff]*/g)) {
    const { size } = seen;
    for (const character of word) if (character >= '\x80') seen.add(character);
    if (seen.size > size) yield Buffer.from(`${word} `, 'latin1');
  }
}

function withoutRepeats(readings: readonly TextReading[]): readonly TextReading[] {
  return readings.filter(
    ({ example }, index) => readings.findIndex((other) => other.example === example) === index,
  );
}

/** Returns undefined if the line is invalid in the encoding, or has control characters in it. */
function readExample(line: Buffer, encoding: TextEncoding): string | undefined {
  const start = line.includes(0) ? 0 : Math.max(line.findIndex((byte) => byte >= 0x80) - contextBytes, 0);
  const decoded = createDecoder(encoding).write(line.subarray(start, start + maxExaminedBytes));
  const text = decoded.replace(/\s+/g, ' ').trim();
  if (/[\p{Cc}\uFFFD]/u.test(text)) return undefined;
  return `${start > 0 ? '…' : ''}${text.slice(0, maxExampleLength)}${text.length > maxExampleLength ? '…' : ''}`;
}

/**
 * Lines and binary data keep their bytes, so UTF-16 without a byte order mark would be sent unconverted.
 * @param evidence must match the text, because other data is often valid in UTF-16 by chance
 * @throws {TextEncodingError} if the start of the input is such text
 */
export function rejectUtf16(input: Buffer, evidence: RegExp): void {
  const start = input.subarray(0, maxExaminedBytes);
  for (const encoding of ['utf16le', 'utf16be']) {
    // The colours of a log start with ESC.
    const text = createDecoder(encoding).write(start).replaceAll('\x1b', '');
    if (evidence.test(text) && !/[^\P{Cc}\s]|\uFFFD/u.test(text))
      throw TextEncodingError.at(1, start, undefined);
  }
}

/**
 * Finds the first line that is not UTF-8. Lines can also end with a single CR.
 * @returns its position, its bytes and the number of lines before it
 */
export function findInvalidLine(block: Buffer, allowsZero = false) {
  const isValid = (bytes: Buffer): boolean => isUtf8(bytes) && (allowsZero || !bytes.includes(0));
  if (isValid(block)) return undefined;
  let lineCount = 0;
  for (const { 0: text, index: start } of block.toString('latin1').matchAll(/[^\r\n]*(?:\r\n?|\n|$)/g)) {
    const bytes = block.subarray(start, start + text.length);
    if (!isValid(bytes)) return { start, bytes, lineCount };
    lineCount++;
  }
  return undefined;
}

/**
 * Removes a byte order mark.
 * @throws {TextEncodingError} after it has yielded the text before the invalid byte
 */
export async function* convertToUtf8(
  chunks: AsyncIterable<Buffer> | Iterable<Buffer>,
  encoding: TextEncoding,
): AsyncGenerator<Buffer> {
  // The strict decoder reports no position. The lenient one decodes an error and a real U+FFFD alike.
  const [decoder, strictDecoder] = [createDecoder(encoding), createDecoder(encoding, { fatal: true })];
  let line = 1;
  function* convert(text: string, validate: () => void): Generator<Buffer> {
    let invalidIndex: number | undefined;
    try {
      validate();
    } catch {
      invalidIndex = Math.max(text.indexOf('\uFFFD'), 0);
    }
    const valid = text.slice(0, invalidIndex);
    for (let index = valid.indexOf('\n'); index >= 0; index = valid.indexOf('\n', index + 1)) line++;
    yield Buffer.from(valid);
    if (invalidIndex !== undefined)
      throw new TextEncodingError(line, 'This is not valid {0}.', getEncodingName(encoding));
  }
  let lastByte: number | undefined;
  for await (const chunk of chunks) {
    lastByte = chunk.at(-1) ?? lastByte;
    yield* convert(decoder.write(chunk), () => strictDecoder.write(chunk));
  }
  // Tools such as `head` cut UTF-16 inside its line feed.
  const isCut = encoding === 'utf16le' && lastByte === 0x0a;
  if (!isCut) yield* convert(decoder.end() ?? '', () => strictDecoder.end());
}
