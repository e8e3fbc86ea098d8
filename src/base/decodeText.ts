/**
 * The text in a file's bytes, whatever it was saved as. Reads no file. Node's own `TextDecoder` does not do
 * for the older encodings: without full ICU it has none, its EUC-KR lacks most syllables, and some versions
 * take Windows-1252 for Latin-1.
 */
import iconv from 'iconv-lite';

/** As VS Code calls them. `euckr` is all of Windows' code page 949. */
export type TextEncoding = 'utf8' | 'utf16le' | 'utf16be' | 'euckr' | 'windows1252' | 'iso88591';

export interface DecodedText {
  /** Without the byte order mark; the line ends of old Macs, a CR alone, are LF as for every editor. */
  readonly text: string;
  readonly encoding: TextEncoding;
  /**
   * Nothing in the file says its encoding, or the file breaks its rules: letters outside ASCII may be wrong.
   */
  readonly isGuessed: boolean;
}

/** What people call an encoding. */
export const encodingNames: Readonly<Record<TextEncoding, string>> = {
  utf8: 'UTF-8',
  utf16le: 'UTF-16 LE',
  utf16be: 'UTF-16 BE',
  euckr: 'EUC-KR',
  windows1252: 'Windows-1252',
  iso88591: 'ISO 8859-1',
};

/**
 * @param legacyEncoding the encoding of such files where it is not Unicode; undefined = guessed
 * @returns undefined when it is no text
 */
export function decodeText(bytes: Uint8Array, legacyEncoding?: TextEncoding): DecodedText | undefined {
  const decoded = decode(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength), legacyEncoding);
  if (decoded?.text.includes('\r') !== true) return decoded;
  return { ...decoded, text: decoded.text.replaceAll(/\r(?!\n)/g, '\n') };
}

function decode(buffer: Buffer, legacyEncoding: TextEncoding | undefined): DecodedText | undefined {
  const [first, second] = buffer;
  if (first === 0xff && second === 0xfe) return decodeAs(buffer, 'utf16le');
  if (first === 0xfe && second === 0xff) return decodeAs(buffer, 'utf16be');
  if (buffer.subarray(0, sampleBytes).includes(0)) return decodeUtf16WithoutBom(buffer);
  const rawText = buffer.toString('utf8');
  const text = rawText.startsWith('\uFEFF') ? rawText.slice(1) : rawText;
  // Only a text with replacement characters can be anything else, and few have them: this is all that most
  // files cost.
  if (!text.includes('\uFFFD') || Buffer.from(rawText).equals(buffer)) {
    return { text, encoding: 'utf8', isGuessed: false };
  }
  if (text !== rawText || isDamagedUtf8(text)) return { text, encoding: 'utf8', isGuessed: true };
  if (legacyEncoding !== undefined) return decodeAs(buffer, legacyEncoding);
  const encoding = isKorean(buffer) ? 'euckr' : 'windows1252';
  return { text: iconv.decode(buffer, encoding), encoding, isGuessed: true };
}

/** How far to look for zeros, which no text has but one in UTF-16. */
const sampleBytes = 8192;

function decodeAs(bytes: Buffer, encoding: TextEncoding): DecodedText {
  return { text: iconv.decode(bytes, encoding), encoding, isGuessed: false };
}

/**
 * In UTF-16 every second byte of ASCII is zero, and a text in any language has some ASCII; the rest must be
 * letters, too.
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

/** A few bytes are wrong among letters that are right: nothing but UTF-8 looks like this by chance. */
function isDamagedUtf8(text: string): boolean {
  const validCount = text.match(/[^\0-\x7f\uFFFD]/gu)?.length ?? 0;
  const invalidCount = text.match(/\uFFFD/g)?.length ?? 0;
  return validCount > 2 * invalidCount;
}

/**
 * Most of what is not ASCII are pairs of bytes that are everyday syllables: Western letters seldom come in
 * pairs.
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
