/**
 * In which form a key, a value or a header is written: the formats of `.kafka` files, and what says that
 * there are no bytes. Pure.
 */

/** As `src/kafkaFile/producerText.ts` and `jsonPragmas.ts` have them. */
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
];

/** For keys and values, whose text is JSON then. */
export const schemaFormats: readonly string[] = ['avro', 'protobuf', 'json-schema'];

/** `avro` of `avro(order.avsc)`; undefined for a format without a schema. */
export function parseSchemaFormat(format: string): string | undefined {
  return schemaFormats.find((name) => name === format.split('(')[0]?.trim());
}

/** Bytes that are written in base64 or hex; undefined in any other format. */
export function countEncodedBytes(text: string, format: string): number | undefined {
  const { length } = text.replace(/[\s=]/g, '');
  if (format === 'string(base64)') return Math.floor((length * 3) / 4);
  return format === 'string(hex)' ? Math.floor(length / 2) : undefined;
}

/** Bytes stay the same from base64 to hex and back. Any other text stays as it is typed. */
export function convertFormat(text: string, from: string, to: string): string {
  const compact = text.replace(/\s/g, '');
  if (from === 'string(base64)' && to === 'string(hex)' && /^[\w+/-]*={0,2}$/.test(compact)) {
    const bytes = atob(compact.replaceAll('-', '+').replaceAll('_', '/').replaceAll('=', ''));
    return Array.from(bytes, (character) => character.charCodeAt(0).toString(16).padStart(2, '0')).join('');
  }
  if (from === 'string(hex)' && to === 'string(base64)' && /^(?:[\da-f]{2})*$/i.test(compact)) {
    return btoa(compact.replace(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16))));
  }
  return text;
}
