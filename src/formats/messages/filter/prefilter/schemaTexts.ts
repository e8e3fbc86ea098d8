/**
 * Decides whether a text in decoded JSON must also be in the encoded bytes. Avro and Protobuf store strings
 * as UTF-8. Names and enum symbols come from the schema, and numbers, times and bytes are formatted.
 */
import type { SchemaSource } from '../../../schema/schema.ts';
import { findLongest } from './textSearcher.ts';

/** Words that a decoder can write although the schema does not contain them. */
const builtInWords = 'null true false nan infinity seconds nanos value decimal';
const numberOrTime = /^[\d.+etzs-]*$/;
/** The built-in Protobuf files whose JSON has only the words above. */
const simpleImport = /^google\/protobuf\/(?:timestamp|duration|wrappers|struct|empty)\.proto$/;

/** Returns the part of the text that is stored unchanged, unless `maySchemaGenerate` returns true. */
export function findStoredText(text: string): string {
  // The start can be the end of an escape: "name" is found in the JSON of a line feed and "ame".
  return findLongestToken(text).replace(/^(?:u?0{0,2}[01]?[\da-f]|[nrtu])/i, '');
}

/** Returns true if the text can be part of a formatted number, date or time. */
export function fitsNumberOrTime(text: string): boolean {
  return numberOrTime.test(foldCase(findLongestToken(text)));
}

/** Returns true if decoding may produce the text from other bytes. In doubt, it returns true. */
export function maySchemaGenerate(source: SchemaSource, text: string): boolean {
  const token = foldCase(findLongestToken(text));
  const schemaText = [source, ...source.references].map((file) => file.text).join('\n');
  if (numberOrTime.test(token)) return true;
  if (source.kind === 'JSON') return false;
  // An escape can hide a name.
  if (/\\(?:u00|[xXU\d])/.test(schemaText)) return true;
  // Protobuf's JSON names have no underscores.
  const vocabulary = `${builtInWords} ${foldCase(schemaText).replaceAll('_', '')}`;
  if (token.split(/[^\p{L}\d]/u).every((word) => vocabulary.includes(word))) return true;
  return source.kind === 'AVRO'
    ? mayAvroFormat(schemaText, token)
    : mayProtobufFormat(source, schemaText, token);
}

function mayAvroFormat(schemaText: string, token: string): boolean {
  if (!/"(?:bytes|fixed)"/.test(schemaText)) return false;
  // Bytes are shown as Latin-1. Its letters ß and µ are folded to "ss" and U+03BC.
  if (/[\x80-\xff\u03bc]|ss/.test(token)) return true;
  return schemaText.includes('"uuid"') && /^[\da-f-]*$/.test(token);
}

function mayProtobufFormat({ references }: SchemaSource, schemaText: string, token: string): boolean {
  if (/\b(?:Any|FieldMask)\b/.test(schemaText)) return true;
  const imports = schemaText.match(/(?<=["'])[^"'\s]+\.proto(?=["'])/g) ?? [];
  if (imports.some((path) => !simpleImport.test(path) && references.every(({ name }) => name !== path)))
    return true;
  // Bytes are shown as Base64.
  return /\b(?:bytes|BytesValue)\b/.test(schemaText) && /^[a-z\d+/=]*$/.test(token);
}

/** A text without JSON's punctuation is inside one name, string or number. */
function findLongestToken(text: string): string {
  return findLongest(text.split(/["\\{}[\],:]/));
}

function foldCase(text: string): string {
  return text.toUpperCase().toLowerCase();
}
