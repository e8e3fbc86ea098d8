/**
 * Decodes the bytes of a text file. Its byte order mark states the encoding, and otherwise it is UTF-8.
 * Does no I/O.
 *
 * Node's `TextDecoder` is not suitable for legacy encodings:
 * - It supports none of them if Node is built without full ICU.
 * - Its EUC-KR decoder lacks most Korean syllables.
 * - Some versions treat Windows-1252 as Latin-1.
 */
import { isUtf8 } from 'node:buffer';
import iconv from 'iconv-lite';
import type { TextEncoding } from './textEncoding.ts';

export interface DecodedText {
  /** The text without its byte order mark. A single CR (the classic Mac line ending) is converted to LF. */
  readonly text: string;
  readonly encoding: TextEncoding;
  /** True if the file is not UTF-8 or marked. With `utf8`, U+FFFD replaces each byte above ASCII. */
  readonly isFallback: boolean;
}

/** UTF-32LE starts like UTF-16LE, so it is first. */
const byteOrderMarks = Object.entries({
  utf32le: 'fffe0000',
  utf32be: '0000feff',
  utf16le: 'fffe',
  utf16be: 'feff',
  utf8: 'efbbbf',
});

/** A file is binary if it has a zero byte among this many leading bytes. Git has the same rule. */
const sampleBytes = 8192;

/**
 * Decodes the bytes of a text file. Returns undefined for a binary file.
 * @param fallback the encoding of a file that is not valid UTF-8. The default retains only its ASCII text.
 */
export function decodeText(bytes: Uint8Array, fallback: TextEncoding = 'utf8'): DecodedText | undefined {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const marked = findMarkedEncoding(buffer);
  if (marked === undefined && buffer.subarray(0, sampleBytes).includes(0)) return decodeUnmarked(buffer);
  const isFallback = (marked ?? 'utf8') === 'utf8' && !isUtf8(buffer);
  const encoding = marked ?? (isFallback ? fallback : 'utf8');
  let text: string;
  if (encoding !== 'utf8') text = createDecoder(encoding).write(buffer);
  else if (isFallback) text = retainAscii(buffer.toString('latin1', marked ? 3 : 0));
  else text = buffer.toString('utf8', marked ? 3 : 0);
  return { text: convertLoneCr(text), encoding, isFallback };
}

/**
 * In Shift JIS, GBK and Big5, the second byte of a character can be a backslash or a backtick, which would
 * move the end of a string literal. It is replaced too, if all other bytes above ASCII also form pairs, or
 * end a word in half-width katakana. The accented last letter of a Latin word, as in `café`, starts no pair.
 */
function retainAscii(latin1: string): string {
  const pair = /(?!(?<=[A-Za-z])[\xc0-\xfe][\\`])[\x81-\xfe]([@-\xfe])/g;
  const paired = latin1.replace(pair, (_, second: string) =>
    /[\\`\x80-\xfe]/.test(second) ? '\uFFFD\uFFFD' : `\uFFFD${second}`,
  );
  const hasSingleBytes = /(?!(?<=\uFFFD)[\xa1-\xdf])[\x80-\xff]/.test(paired);
  return (hasSingleBytes ? latin1 : paired).replace(/[\x80-\xff]/g, '\uFFFD');
}

/** UTF-16 without a byte order mark has zero bytes too. The scan and a rename must still find its names. */
function decodeUnmarked(bytes: Buffer): DecodedText | undefined {
  const encoding = bytes[0] === 0 ? 'utf16be' : 'utf16le';
  const startsLikeUtf16 = /^(?:[ -~]\0){2}|^(?:\0[ -~]){2}|^\0?\r\0\n/.test(bytes.toString('latin1', 0, 4));
  const text = startsLikeUtf16 ? createDecoder(encoding).write(bytes) : undefined;
  if (text === undefined || /[^\P{Cc}\s]/u.test(text)) return undefined;
  return { text: convertLoneCr(text), encoding, isFallback: true };
}

/** Returns only the text. The text of a binary file is empty. */
export function decodeTextOrEmpty(bytes: Uint8Array, fallback?: TextEncoding): string {
  return decodeText(bytes, fallback)?.text ?? '';
}

/** Returns undefined for a binary file or invalid bytes. Use it if the text is sent, or written back. */
export function decodeValidText(bytes: Uint8Array): string | undefined {
  const decoded = decodeText(bytes);
  return decoded?.isFallback ? undefined : decoded?.text;
}

/**
 * Returns the encoding of a source or configuration file that is not valid UTF-8. Java reads such a
 * `.properties` file as ISO 8859-1.
 * @param stated the editor's `files.encoding`
 */
export function getFallbackEncoding(path: string, stated = 'utf8'): TextEncoding {
  if (!stated.startsWith('utf') && isKnownEncoding(stated)) return stated;
  return /\.properties$/i.test(path) ? 'iso88591' : 'utf8';
}

/** Returns the encoding that a byte order mark states. */
export function findMarkedEncoding(bytes: Buffer): TextEncoding | undefined {
  const start = bytes.toString('hex', 0, 4);
  return byteOrderMarks.find(([, mark]) => start.startsWith(mark))?.[0];
}

/** Adds no byte order mark. */
export function encodeText(text: string, encoding: TextEncoding): Buffer {
  return encoding === 'utf8' ? Buffer.from(text) : iconv.encode(text, toIconvName(encoding));
}

/** @param fatal if true, the decoder throws at an invalid byte instead of returning U+FFFD */
export function createDecoder(encoding: TextEncoding, { fatal = false } = {}) {
  return iconv.getDecoder(toIconvName(encoding), { fatal });
}

/** The library also knows Base64 and hex, which are not encodings of text. */
export function isKnownEncoding(name: string): boolean {
  return !['base64', 'hex'].includes(name) && iconv.encodingExists(name);
}

/** Like a browser, iconv-lite treats the name ISO 8859-1 as Windows-1252. Java does not. */
function toIconvName(encoding: TextEncoding): string {
  return encoding === 'iso88591' ? 'cp28591' : encoding;
}

export function convertLoneCr(text: string): string {
  return text.includes('\r') ? text.replaceAll(/\r(?!\n)/g, '\n') : text;
}
