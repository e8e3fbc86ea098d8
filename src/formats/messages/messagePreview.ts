/**
 * Converts a message to JSON data of a limited size, for an agent. The fields are those of an export
 * (`jsonLine.ts`), and a text that was cut ends with `cutMarker`.
 */
import { isObject } from '../../base/json/isObject.ts';
import type { RecordSide } from '../schema/wire.ts';
import { asBuffer, decodeLosslessText } from './bytes.ts';
import { decodedText } from './decoded.ts';
import { isJson } from './json/jsonDocument.ts';
import { jsonChecksum } from './jsonLines/jsonChecksum.ts';
import { checksumFieldNames, exactFieldNames, isBase64 } from './jsonLines/jsonLine.ts';
import type { StoredRecord } from './message.ts';

const cutMarker = '…[cut]';
/** The MCP server cuts longer texts and larger lists in every result, so a preview must not contain them. */
export const maxPreviewTextLength = 4_000;
const maxItems = 200;
const maxDepth = 100;

const maxHeaders = 20;
const maxHeaderLength = 200;
const maxKeyLength = 1_000;
/** The length of a key or value that was cut. */
const maxExcerptLength = 2_000;
// With these limits, one message always fits into a result of 40,000 bytes.
const maxSideBytes = 20_000;
const maxExactBytes = 6_000;
const maxHeadersBytes = 6_000;

type BytesData = string | { readonly base64: string };

/**
 * @param maxValueLength a longer value is cut. An object or array retains its structure if possible
 * @param isExact if true, a key or value whose JSON does not determine its bytes is followed by these bytes
 */
export function previewMessage(record: StoredRecord, maxValueLength = maxExcerptLength, isExact = false) {
  const { partition, offset, timestamp } = record;
  const headers = previewHeaders(record, Math.max(maxHeaderLength, maxValueLength / 10));
  const omittedHeaders = record.headers.length - headers.length;
  return {
    partition,
    offset,
    time: timestamp < 0 ? null : new Date(timestamp).toJSON(),
    ...previewSide(record, 'key', maxKeyLength, isExact),
    ...previewSide(record, 'value', maxValueLength, isExact),
    ...(headers.length > 0 && { headers }),
    ...(omittedHeaders > 0 && { omittedHeaders }),
  };
}

/** Returns the text, or else the bytes in base64. */
export function toBytesData(bytes: Uint8Array): BytesData {
  const text = decodeLosslessText(bytes);
  return text === undefined || isCut(text) ? { base64: asBuffer(bytes).toString('base64') } : text;
}

export function isCut(data: unknown): boolean {
  return typeof data === 'string' && data.endsWith(cutMarker);
}

/** Returns true if the data was cut at any depth. */
export function hasCutPart(data: unknown): boolean {
  return JSON.stringify(data ?? null).includes(`${cutMarker}"`);
}

function previewHeaders({ headers, decoded }: StoredRecord, maxLength: number): readonly unknown[] {
  const previews: unknown[] = [];
  for (const [index, { key, value }] of headers.slice(0, maxHeaders).entries()) {
    const name = key.length > maxHeaderLength ? cut(key, maxHeaderLength) : key;
    const [data, text] = [value && toBytesData(value), decoded?.headers?.[index]];
    let preview = [name, data];
    if (data !== null && toText(data).length > maxLength)
      preview = [name, cut(text ?? toText(data), maxLength)];
    else if (text !== undefined && text.length <= maxLength) preview.push(text);
    if (measureJson([...previews, preview]) > maxHeadersBytes) break;
    previews.push(preview);
  }
  return previews;
}

function previewSide(record: StoredRecord, side: RecordSide, maxLength: number, isExact: boolean) {
  const [bytes, decoded] = [record[side], record.decoded?.[side]];
  if (bytes === null) return { [side]: null };
  const format = decoded?.format ?? decoded?.schema?.kind.toLowerCase();
  const details = {
    ...(format !== undefined && { [`${side}Format`]: format }),
    ...(decoded?.reason !== undefined && { [`${side}NotDecoded`]: decoded.reason }),
  };
  const exact = toBytesData(bytes);
  const text = decoded?.json ?? toText(exact);
  const maxBytes = Math.min(3 * maxLength, maxSideBytes);
  const forms = listForms(exact, decoded?.json);
  const isShort = (form: unknown): boolean =>
    fits(form, maxBytes) && (text.length <= maxLength || JSON.stringify(form).length <= maxLength);
  const shown = forms.find(isShort);
  if (shown === undefined) {
    const parsed = forms.find((form) => form !== exact);
    const excerpt =
      cutToFit(parsed, isShort) ?? cut(decodedText(decoded) ?? text, Math.min(maxLength, maxExcerptLength));
    return { [side]: excerpt, ...details, [`${side}CutFromBytes`]: bytes.length };
  }
  const json = JSON.stringify(shown);
  const isLossless =
    decoded?.json === undefined &&
    (shown === exact ||
      (json === exact && !isBase64(shown) && !hasUnsafeNumber(shown) && !hasCutPart(shown)));
  if (isLossless || !isExact) return { [side]: shown, ...details };
  return {
    [side]: shown,
    ...details,
    [exactFieldNames[side]]: fits(exact, Math.min(maxBytes, maxExactBytes)) ? exact : cutMarker,
    [checksumFieldNames[side]]: jsonChecksum(json),
  };
}

/** Returns the ways to show a key or value, the most readable one first. */
function listForms(exact: BytesData, decodedJson: string | undefined): readonly unknown[] {
  if (decodedJson !== undefined) return [parseExactly(decodedJson)];
  const isJsonText = typeof exact === 'string' && /^\s*[{[]/.test(exact) && isJson(exact);
  return isJsonText ? [parseExactly(exact), exact] : [exact];
}

/** Halves the limits for the parts of an object or array until it fits. Returns undefined for other data. */
function cutToFit(data: unknown, isShort: (data: unknown) => boolean): unknown {
  if (typeof data !== 'object' || data === null) return undefined;
  for (let scale = 1; scale * maxItems >= 2; scale /= 2) {
    const shortened = cutParts(data, scale, 0);
    if (isShort(shortened)) return shortened;
  }
  return undefined;
}

/** A text, list or map that is cut ends with `cutMarker`. */
function cutParts(data: unknown, scale: number, depth: number): unknown {
  const maxLength = Math.floor(scale * maxPreviewTextLength);
  if (typeof data === 'string' && data.length > maxLength) return cut(data, maxLength - cutMarker.length);
  if (typeof data !== 'object' || data === null) return data;
  if (depth >= maxDepth) return cutMarker;
  const maxCount = Array.isArray(data) ? Math.floor(scale * maxItems) : maxItems;
  let entries = Object.entries(Array.isArray(data) ? data.slice(0, maxCount + 1) : data);
  if (entries.length > maxCount) entries = [...entries.slice(0, maxCount - 1), [cutMarker, cutMarker]];
  entries = entries.map(([name, item]) => [name, cutParts(item, scale, depth + 1)]);
  return Array.isArray(data) ? entries.map(([, item]) => item) : Object.fromEntries(entries);
}

function fits(data: unknown, maxBytes: number): boolean {
  return hasSmallParts(data, 0) && measureJson(data) <= maxBytes;
}

function hasSmallParts(data: unknown, depth: number): boolean {
  if (typeof data === 'string') return data.length <= maxPreviewTextLength;
  if (typeof data !== 'object' || data === null) return true;
  const items = Object.values(data);
  return (
    depth < maxDepth && items.length <= maxItems && items.every((item) => hasSmallParts(item, depth + 1))
  );
}

/**
 * Returns true if the data has a long integer or decimal, whose last digits may be lost.
 * @param original the text from which the data was parsed. The decimals that it contains are exact.
 */
export function hasUnsafeNumber(data: unknown, original = ''): boolean {
  // From 1e21, a number is written with an exponent, like a decimal.
  if (Number.isInteger(data) && Math.abs(Number(data)) < 1e21) return !Number.isSafeInteger(data);
  // A double retains every decimal of up to 15 digits.
  if (typeof data === 'number')
    return Number(data.toPrecision(15)) !== data && !original.includes(String(data));
  if (!Array.isArray(data) && !isObject(data)) return false;
  return Object.values(data).some((part) => hasUnsafeNumber(part, original));
}

function measureJson(data: unknown): number {
  return Buffer.byteLength(JSON.stringify(data));
}

function toText(data: BytesData): string {
  return typeof data === 'string' ? data : `base64:${data.base64}`;
}

function cut(text: string, maxLength: number): string {
  return sliceText(text, 0, maxLength) + cutMarker;
}

/** Returns at most `maxLength` UTF-16 code units, and never ends within a surrogate pair. */
export function sliceText(text: string, start: number, maxLength: number): string {
  return text.slice(start, start + maxLength).replace(/[\ud800-\udbff]$/, '');
}

/** An integer or a decimal that a JavaScript number would round becomes a string. */
export function parseExactly(json: string): unknown {
  return JSON.parse(replaceRoundedNumbers(json, (token) => `"${token}"`));
}

/** @param json a JSON value, or JSON Lines */
export function replaceRoundedNumbers(json: string, replace: (token: string) => string): string {
  // A pattern for a whole string would overflow the stack on a string of several megabytes.
  let isInString = false;
  return json.replace(/\\.|["\n]|-?\d[\d.eE+-]*/g, (token) => {
    if (token === '"') isInString = !isInString;
    if (token === '\n') isInString = false;
    return !isInString && isRounded(token) ? replace(token) : token;
  });
}

function isRounded(token: string): boolean {
  if (/^-?\d+$/.test(token)) return !Number.isSafeInteger(Number(token));
  const toDigits = (text: string): string => text.replace(/e.*|\D/gi, '').replace(/^0+|(?<!0)0+$/g, '');
  return /^-?\d/.test(token) && toDigits(token) !== toDigits(String(Number(token)));
}
