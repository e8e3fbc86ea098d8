/** Converts a message to JSON data of a limited size, for a reader that does not need the exact bytes. */
import { asBuffer, decodeLosslessText } from './bytes.ts';
import { decodedText } from './decoded.ts';
import { isJson } from './jsonDocument.ts';
import type { StoredRecord } from './message.ts';

const maxHeaders = 20;
const maxHeaderLength = 200;
const maxKeyLength = 1_000;
/** The length of a key or value that was cut. */
const maxExcerptLength = 2_000;

/** @param maxValueLength a longer value is replaced by its beginning, as text */
export function previewMessage(record: StoredRecord, maxValueLength = maxExcerptLength) {
  const { partition, offset, timestamp, decoded } = record;
  const headers = record.headers.slice(0, maxHeaders).map(({ key, value }, index) => {
    const text = decoded?.headers?.[index] ?? (value && toText(value));
    return [shorten(key, maxHeaderLength), text && shorten(text, maxHeaderLength)];
  });
  return {
    partition,
    offset,
    time: timestamp < 0 ? null : new Date(timestamp).toJSON(),
    ...previewSide(record, 'key', maxKeyLength),
    ...previewSide(record, 'value', maxValueLength),
    ...(headers.length > 0 && { headers }),
    ...(record.headers.length > maxHeaders && { omittedHeaders: record.headers.length - maxHeaders }),
  };
}

function previewSide(record: StoredRecord, side: 'key' | 'value', maxLength: number) {
  const [bytes, decoded] = [record[side], record.decoded?.[side]];
  if (bytes === null) return { [side]: null };
  const text = decoded?.json ?? toText(bytes);
  const isCut = text.length > maxLength;
  const isParsed = !isCut && (decoded?.json !== undefined || (/^\s*[{[]/.test(text) && isJson(text)));
  const excerpt = () =>
    shorten(decodedText(decoded) ?? text, isCut ? Math.min(maxLength, maxExcerptLength) : maxLength);
  const format = decoded?.format ?? decoded?.schema?.kind.toLowerCase();
  return {
    [side]: isParsed ? parseExactly(text) : excerpt(),
    ...(format !== undefined && { [`${side}Format`]: format }),
    ...(decoded?.reason !== undefined && { [`${side}NotDecoded`]: decoded.reason }),
    ...(isCut && { [`${side}CutFromBytes`]: bytes.length }),
  };
}

function toText(bytes: Uint8Array): string {
  return decodeLosslessText(bytes) ?? `base64:${asBuffer(bytes).toString('base64')}`;
}

function shorten(text: string, maxLength: number): string {
  return text.length > maxLength ? `${text.slice(0, maxLength)}…` : text;
}

/** An integer that a JavaScript number would round becomes a string. */
function parseExactly(json: string): unknown {
  const quoteUnsafe = (token: string): string =>
    /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${token}"` : token;
  return JSON.parse(json.replace(/"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g, quoteUnsafe));
}
