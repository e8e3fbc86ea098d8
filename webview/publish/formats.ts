/**
 * The formats of keys, values and headers. They are the formats of `.kafka` files, plus markers for empty and
 * null data.
 */

/** These two format names must match those in `kafkaFile/producerText.ts` and `jsonPragmas.ts`. */
export const emptyFormat = 'empty';
export const nullFormat = 'null';

export const formats: readonly string[] = [
  'string',
  'string(base64)',
  'string(hex)',
  'string(latin1)',
  'string(utf16le)',
  'long',
  'integer',
  'short',
  'double',
  'float',
  'uuid',
  'msgpack',
];

/** The schema-based formats for keys and values. Their text is JSON. */
export const schemaFormats: readonly string[] = ['avro', 'protobuf', 'json-schema'];

/** Returns `avro` for `avro(order.avsc)`, or undefined for a format without a schema. */
export function parseSchemaFormat(format: string): string | undefined {
  return schemaFormats.find((name) => name === format.split('(')[0]?.trim());
}

/** Returns the number of bytes that Base64 or hex text encodes, or undefined for other formats. */
export function countEncodedBytes(text: string, format: string): number | undefined {
  if (format !== 'string(base64)' && format !== 'string(hex)') return undefined;
  const { length } = text.replace(/[\s=]/g, '');
  if (format === 'string(base64)') return Math.floor((length * 3) / 4);
  return Math.floor(length / 2);
}

/** Converts text between Base64 and hex, preserving the bytes. Other text is returned unchanged. */
export function convertFormat(text: string, from: string, to: string): string {
  const compact = text.replace(/\s/g, '');
  // A single character after the last group of four encodes no byte, and `atob` throws on it.
  const isBase64 = /^[\w+/-]*={0,2}$/.test(compact) && compact.replaceAll('=', '').length % 4 !== 1;
  if (from === 'string(base64)' && to === 'string(hex)' && isBase64) {
    const bytes = atob(compact.replaceAll('-', '+').replaceAll('_', '/').replaceAll('=', ''));
    return Array.from(bytes, (character) => character.charCodeAt(0).toString(16).padStart(2, '0')).join('');
  }
  if (from === 'string(hex)' && to === 'string(base64)' && /^(?:[\da-f]{2})*$/i.test(compact)) {
    return btoa(compact.replace(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16))));
  }
  return text;
}
