/**
 * Detects the encoding of a file's bytes and decodes them. Does no I/O.
 *
 * Node's `TextDecoder` is not suitable for legacy encodings:
 * - It supports none of them if Node is built without full ICU.
 * - Its EUC-KR decoder lacks most Korean syllables.
 * - Some versions treat Windows-1252 as Latin-1.
 */
import iconv from 'iconv-lite';

/** VS Code's encoding IDs. `euckr` covers all of Windows code page 949. */
export type TextEncoding = 'utf8' | 'utf16le' | 'utf16be' | 'euckr' | 'windows1252' | 'iso88591';

export interface DecodedText {
  /** The text without its byte order mark. A single CR (the classic Mac line ending) is converted to LF. */
  readonly text: string;
  readonly encoding: TextEncoding;
  /**
   * True if the encoding was guessed or the file has invalid bytes. Non-ASCII characters may then be wrong.
   */
  readonly isGuessed: boolean;
}

/** The display name of each encoding. */
export const encodingNames: Readonly<Record<TextEncoding, string>> = {
  utf8: 'UTF-8',
  utf16le: 'UTF-16 LE',
  utf16be: 'UTF-16 BE',
  euckr: 'EUC-KR',
  windows1252: 'Windows-1252',
  iso88591: 'ISO 8859-1',
};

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

/** Skips half a character at the end of UTF-16, because tools such as `head` cut inside its line feed. */
function endDecoder(decoder: ReturnType<typeof iconv.getDecoder>, encoding: TextEncoding): string {
  return encoding.startsWith('utf16') ? '' : (decoder.end() ?? '');
}

/** A piece of this size is a small object for V8, which the garbage collector frees early. */
const sliceBytes = 32 * 1024;
/** The first piece must contain the header of a table. */
const minFirstPieceLength = 1024 * 1024;

/** Decodes a large file piece by piece, with the same result as `decodeText`. */
export function* decodePieces(blocks: Iterable<Buffer>, encoding: TextEncoding): Generator<string> {
  const decoder = iconv.getDecoder(toIconvName(encoding));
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
  yield convertLoneCr(text + endDecoder(decoder, encoding));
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
  if (text !== rawText || isDamagedUtf8(text)) return { text, encoding: 'utf8', isGuessed: true };
  if (legacyEncoding !== undefined) return decodeAs(buffer, legacyEncoding);
  const encoding = isKorean(buffer) ? 'euckr' : 'windows1252';
  return { text: iconv.decode(buffer, encoding), encoding, isGuessed: true };
}

/**
 * The number of leading bytes that are searched for zero bytes. Only UTF-16 text and binary files contain
 * zero bytes.
 */
const sampleBytes = 8192;

function decodeAs(bytes: Buffer, encoding: TextEncoding): DecodedText {
  const decoder = iconv.getDecoder(toIconvName(encoding));
  return { text: decoder.write(bytes) + endDecoder(decoder, encoding), encoding, isGuessed: false };
}

/**
 * Decodes UTF-16 that has no byte order mark. Text in any language contains ASCII characters, and in UTF-16
 * each of them has one zero byte. The position of these zeros shows the byte order. Returns undefined if the
 * decoded text contains control or invalid characters.
 */
function decodeUtf16WithoutBom(bytes: Buffer): DecodedText | undefined {
  const sample = bytes.subarray(0, sampleBytes);
  const oddZeros = sample.filter((byte, index) => byte === 0 && index % 2 === 1).length;
  const evenZeros = sample.filter((byte, index) => byte === 0 && index % 2 === 0).length;
  if (bytes.length % 2 === 1 || Math.max(oddZeros, evenZeros) < sample.length / 10) return undefined;
  const decoded = decodeAs(bytes, oddZeros > evenZeros ? 'utf16le' : 'utf16be');
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern detects control characters.
  return /[\0-\x08\x0e-\x1f\uD800-\uDFFF\uFFFD-\uFFFF]/u.test(decoded.text) ? undefined : decoded;
}

/**
 * Returns true if the text has many valid multi-byte characters and only a few invalid bytes. Text in another
 * encoding is unlikely to look like this when it is decoded as UTF-8.
 */
function isDamagedUtf8(text: string): boolean {
  const validCount = text.match(/[^\0-\x7f\uFFFD]/gu)?.length ?? 0;
  const invalidCount = text.match(/\uFFFD/g)?.length ?? 0;
  return validCount > 2 * invalidCount;
}

/**
 * Checks whether most non-ASCII bytes form common Hangul syllables. In Western text, such bytes rarely come
 * in pairs.
 */
function isKorean(bytes: Uint8Array): boolean {
  let syllables = 0;
  let others = 0;
  for (let index = 0; index < bytes.length; index++) {
    const [lead = 0, trail = 0] = [bytes[index], bytes[index + 1]];
    if (lead < 0x80) continue;
    const isPair = lead > 0x80 && lead < 0xff && trail > 0xa0 && trail < 0xff;
    if (isPair && lead >= 0xb0 && lead <= 0xc8) syllables += 1;
    else others += 1;
    if (isPair) index += 1;
  }
  return syllables > others;
}
