/**
 * Detects the encoding of a file's bytes and decodes them. Does no I/O.
 *
 * Node's `TextDecoder` is not suitable for legacy encodings:
 * - It supports none of them if Node is built without full ICU.
 * - Its EUC-KR decoder lacks most Korean syllables.
 * - Some versions treat Windows-1252 as Latin-1.
 */
import iconv from 'iconv-lite';
import { detectUtf16, guessEncoding } from './detectEncoding.ts';
import type { TextEncoding } from './textEncoding.ts';

export interface DecodedText {
  /** The text without its byte order mark. A single CR (the classic Mac line ending) is converted to LF. */
  readonly text: string;
  readonly encoding: TextEncoding;
  /**
   * True if the encoding was guessed or the file has invalid bytes. Non-ASCII characters may then be wrong.
   */
  readonly isGuessed: boolean;
}

/**
 * Decodes the bytes of a text file. Returns undefined for a binary file.
 * @param legacyEncoding the encoding to use if the file is not Unicode; guessed if undefined
 */
export function decodeText(bytes: Uint8Array, legacyEncoding?: TextEncoding): DecodedText | undefined {
  const decoded = decode(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength), legacyEncoding);
  return decoded && { ...decoded, text: convertLoneCr(decoded.text) };
}

/** Returns only the text. The text of a binary file is empty. */
export function decodeTextOrEmpty(bytes: Uint8Array): string {
  return decodeText(bytes)?.text ?? '';
}

/** Adds no byte order mark. */
export function encodeText(text: string, encoding: TextEncoding): Buffer {
  return encoding === 'utf8' ? Buffer.from(text) : iconv.encode(text, toIconvName(encoding));
}

/** Like a browser, iconv-lite treats the name ISO 8859-1 as Windows-1252. Java does not. */
function toIconvName(encoding: TextEncoding): string {
  return encoding === 'iso88591' ? 'cp28591' : encoding;
}

export interface TextDecoding {
  write(bytes: Buffer): string;
  end(): string;
}

/** Skips half a character at the end of UTF-16, because tools such as `head` cut inside its line feed. */
export function createDecoder(encoding: TextEncoding): TextDecoding {
  const decoder = iconv.getDecoder(toIconvName(encoding));
  return {
    write: (bytes) => decoder.write(bytes),
    end: () => (encoding.startsWith('utf16') ? '' : (decoder.end() ?? '')),
  };
}

/** A piece of this size is a small object for V8, which the garbage collector frees early. */
const sliceBytes = 32 * 1024;
/** The first piece must contain the header of a table. */
const minFirstPieceLength = 1024 * 1024;

/** Decodes a large file piece by piece, with the same result as `decodeText`. */
export function* decodePieces(blocks: Iterable<Buffer>, encoding: TextEncoding): Generator<string> {
  const decoder = createDecoder(encoding);
  let text = '';
  let minLength = minFirstPieceLength;
  for (const block of blocks) {
    for (let start = 0; start < block.length; start += sliceBytes) {
      text += decoder.write(block.subarray(start, start + sliceBytes));
      if (text.length < minLength) continue;
      minLength = sliceBytes / 4;
      // A piece must not end inside a CRLF or a surrogate pair.
      const end = /[\r\uD800-\uDBFF]/.test(text.slice(-1)) ? text.length - 1 : text.length;
      yield convertLoneCr(text.slice(0, end));
      text = text.slice(end);
    }
  }
  yield convertLoneCr(text + decoder.end());
}

function convertLoneCr(text: string): string {
  return text.includes('\r') ? text.replaceAll(/\r(?!\n)/g, '\n') : text;
}

function decode(buffer: Buffer, legacyEncoding: TextEncoding | undefined): DecodedText | undefined {
  const [first, second] = buffer;
  if (first === 0xff && second === 0xfe) return decodeAs(buffer, 'utf16le');
  if (first === 0xfe && second === 0xff) return decodeAs(buffer, 'utf16be');
  if (buffer.subarray(0, sampleBytes).includes(0)) return decodeUtf16WithoutBom(buffer);
  const rawText = buffer.toString('utf8');
  const text = rawText.startsWith('\uFEFF') ? rawText.slice(1) : rawText;
  // Fast path for most files: a text without replacement characters is valid UTF-8.
  if (!text.includes('\uFFFD') || Buffer.from(rawText).equals(buffer)) {
    return { text, encoding: 'utf8', isGuessed: false };
  }
  if (text !== rawText) return { text, encoding: 'utf8', isGuessed: true };
  const [encoding] = guessEncoding([buffer]).encodings;
  if (legacyEncoding !== undefined && encoding !== 'utf8') return decodeAs(buffer, legacyEncoding);
  return { ...decodeAs(buffer, encoding), isGuessed: true };
}

/**
 * The number of leading bytes that are searched for zero bytes. Only UTF-16 text and binary files contain
 * zero bytes.
 */
const sampleBytes = 8192;

function decodeAs(bytes: Buffer, encoding: TextEncoding): DecodedText {
  const decoder = createDecoder(encoding);
  return { text: decoder.write(bytes) + decoder.end(), encoding, isGuessed: false };
}

/** Binary data can have the zero bytes of UTF-16, but it decodes to control characters. */
function decodeUtf16WithoutBom(bytes: Buffer): DecodedText | undefined {
  const encoding = detectUtf16(bytes.subarray(0, sampleBytes));
  const decoded = encoding && decodeAs(bytes, encoding);
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern detects control characters.
  return /[\0-\x08\x0e-\x1f]/.test(decoded?.text ?? '') ? undefined : decoded;
}
