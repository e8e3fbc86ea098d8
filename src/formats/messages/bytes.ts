/** Converts the bytes of keys, values and headers to text for display and search. */
import { isUtf8 } from 'node:buffer';

/** Only this many bytes of a long value are checked to decide whether it is text. */
const maxExaminedBytes = 64 * 1024;
const maxStartBytes = 128;
/**
 * Control characters that indicate binary data. Tab, line feed, form feed, carriage return and escape are
 * allowed.
 */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are what is looked for
const controlCharacters = /[\0-\x08\x0b\x0e-\x1a\x1c-\x1f]/;

/** Returns true if the bytes are UTF-8 and contain none of the `controlCharacters`. */
export function isReadableText(bytes: Uint8Array): boolean {
  const sample = trimPartialCharacter(bytes.subarray(0, maxExaminedBytes));
  return isUtf8(sample) && !controlCharacters.test(decodeUtf8(sample));
}

/**
 * Returns true if the first bytes have a control character that no text uses. Unlike `isReadableText`, it
 * accepts legacy encodings and the separators of FIX and HL7, and is fast enough for every searched message.
 */
export function startsLikeBinary(bytes: Uint8Array): boolean {
  const isJsonObject = bytes[0] === 0x7b && bytes[1] === 0x22;
  if (isJsonObject) return false;
  const end = Math.min(bytes.length, maxStartBytes);
  for (let index = 0; index < end; index++) {
    const byte = bytes[index] as number;
    if (byte <= 0x1a && byte !== 0x01 && (byte < 0x09 || byte > 0x0f)) return true;
  }
  return false;
}

/**
 * Returns the text if the bytes are readable and encode back to the same bytes. Otherwise returns undefined.
 */
export function decodeLosslessText(bytes: Uint8Array): string | undefined {
  if (!isUtf8(bytes)) return undefined;
  const text = decodeUtf8(bytes);
  return controlCharacters.test(text) ? undefined : text;
}

export function decodeUtf8(bytes: Uint8Array): string {
  return asBuffer(bytes).toString('utf8');
}

/** Formats at most `maxBytes` bytes as in `00 1f …`. */
export function formatHex(bytes: Uint8Array, maxBytes: number): string {
  const hex = asBuffer(bytes.subarray(0, maxBytes))
    .toString('hex')
    .replace(/..(?=.)/g, '$& ');
  return bytes.length > maxBytes ? `${hex} …` : hex;
}

/** Removes an incomplete UTF-8 character from the end. */
export function trimPartialCharacter(bytes: Uint8Array): Uint8Array {
  const last = bytes.length - 1;
  for (let distanceFromEnd = 0; distanceFromEnd < 4 && distanceFromEnd <= last; distanceFromEnd++) {
    const byte = bytes[last - distanceFromEnd] ?? 0;
    if ((byte & 0xc0) !== 0x80) {
      const length = byte < 0xc0 ? 1 : byte < 0xe0 ? 2 : byte < 0xf0 ? 3 : 4;
      return length > distanceFromEnd + 1 ? bytes.subarray(0, last - distanceFromEnd) : bytes;
    }
  }
  return bytes;
}

export function asBuffer(bytes: Uint8Array): Buffer {
  if (Buffer.isBuffer(bytes)) return bytes;
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
