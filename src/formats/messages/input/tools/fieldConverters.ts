/**
 * Converts single fields of other tools to the JSON of Eddy's format. Unexpected JSON is returned unchanged,
 * so that `readJsonLine` reports it.
 */
import { isUtf8 } from 'node:buffer';
import { isObject } from '../../../../base/json/isObject.ts';
import { decodeLosslessText } from '../../bytes.ts';
import { isJson } from '../../json/jsonDocument.ts';
import { RawJson } from '../../json/rawJson.ts';
import { isBase64 } from '../../jsonLines/jsonLine.ts';

/** In each template, `{0}` is the name of the tool and `{1}` is the line. */
export interface FieldReporter {
  note(template: string): void;
  reject(template: string): never;
  /** Rejects the message, unless the user has selected the tool's format. */
  doubt(template: string): void;
  /** Reports that the field contains decoded data instead of the original bytes. */
  markDecoded(): void;
}

export type FieldConverter = (json: string, reporter: FieldReporter) => string;

export const replacedBytes =
  '{0} has replaced binary data with U+FFFD, so the original bytes are lost. Export with Eddy or kcat.';

export function rejectMissingData(_json: string, reporter: FieldReporter): never {
  return reporter.reject(
    '{0} did not export the bytes of this message. Export it again with its raw key and value.',
  );
}

/** In other tools, an object with only "base64" is ordinary JSON. */
export function keepJson(json: string): string {
  return json.includes('"base64"') && isBase64(JSON.parse(json)) ? JSON.stringify(json) : json;
}

/** Jackson writes a date as seconds with a fraction. */
export function readSeconds(json: string): string {
  const seconds = Number(json);
  return Number.isFinite(seconds) ? String(Math.round(seconds * 1000)) : json;
}

/** Go's zero time means that the message has no timestamp. */
export function readGoTime(json: string): string {
  return json.startsWith('"0001-01-01T') ? 'null' : json;
}

/** kcat alternates names and values in one list. */
export function pairHeaders(json: string): string {
  const items: unknown = JSON.parse(json);
  if (!Array.isArray(items)) return json;
  const pairs: unknown[] = [];
  for (let index = 0; index < items.length; index += 2) pairs.push(items.slice(index, index + 2));
  return JSON.stringify(pairs);
}

export function readNamedHeaders(json: string): string {
  return mapHeaders(json, (header) => [header.get('key') ?? header.get('name'), header.get('value')]);
}

/** `--output json` writes "Key" and "Value" in base64. Builds with franz-go write the name as text. */
export function readKafHeaders(json: string): string {
  return mapHeaders(json, (header) => {
    const [name, value] = [header.parse(header.find('Key')), header.get('Value')];
    if (typeof name !== 'string') return [];
    const bytes = decodeBase64(name);
    const decodedName = (bytes && decodeLosslessText(bytes)) ?? name;
    return [JSON.stringify(decodedName), value?.startsWith('"') ? `{"base64":${value}}` : value];
  });
}

/** kaf writes a missing key as an empty string. */
export function readKafKey(json: string, reporter: FieldReporter): string {
  return json === '""' ? 'null' : readKafValue(json, reporter);
}

/** kaf embeds JSON, so null is the text "null". */
export function readKafValue(json: string, reporter: FieldReporter): string {
  if (json === '""')
    reporter.reject('{0} exports a tombstone and an empty value alike. Export with Eddy or kcat.');
  return json === 'null' ? '"null"' : keepJson(json);
}

/** kafkactl switches to base64 for invalid UTF-8 without a marker. Many words are also valid base64. */
export function checkBase64(json: string, reporter: FieldReporter): string {
  const parsed: unknown = JSON.parse(json);
  for (const text of isObject(parsed) ? Object.values(parsed) : [parsed]) {
    const bytes = typeof text === 'string' && /^AA|^\/|[+=]/.test(text) ? decodeBase64(text) : undefined;
    if (bytes !== undefined && !isUtf8(bytes))
      reporter.doubt('{0} may have written binary data as base64. To send the bytes, write {"base64":"…"}.');
  }
  return json;
}

/** Reads a key or value of Redpanda Console, which is an object with the data and its encoding. */
export function readConsolePayload(json: string, reporter: FieldReporter): string {
  const parsed: unknown = JSON.parse(json);
  if (!isObject(parsed)) return json;
  const { payload, rawPayload, encoding, isPayloadNull, size } = parsed;
  if (isPayloadNull === true || encoding === 'null' || encoding === 'none') return 'null';
  if (rawPayload) {
    reporter.note('The "rawPayload" of {0} is sent, even if "payload" was edited, first in line {1}.');
    return JSON.stringify({ base64: rawPayload });
  }
  const source = RawJson.scan(Buffer.from(json))?.get('payload');
  const isLossy = encoding === 'binary' || encoding === 'utf8WithControlChars';
  const wasTooLarge = payload === '' && Number(size) > 0;
  if (source === undefined || isLossy || wasTooLarge) return rejectMissingData(json, reporter);
  if (encoding !== 'text' && encoding !== 'json') reporter.markDecoded();
  if (typeof payload === 'string' && encoding !== 'json') return source;
  // The indentation belongs to the export. Line breaks cannot occur inside a JSON string.
  return JSON.stringify(source.replace(/\n\s*(?:("(?:[^"\\]|\\.){0,1000}":) )?/g, '$1'));
}

/** Recent versions of Redpanda Console quote the text of a header twice. */
export function readConsoleHeaders(json: string, reporter: FieldReporter): string {
  return mapHeaders(json, (header) => {
    const value = readConsolePayload(header.get('value') ?? 'null', reporter);
    const text: unknown = JSON.parse(value);
    const isQuoted = typeof text === 'string' && text.startsWith('"') && isJson(text);
    return [header.get('key'), isQuoted ? text : value];
  });
}

/** @param toPair returns the JSON of the name and the value */
function mapHeaders(json: string, toPair: (header: RawJson) => readonly (string | undefined)[]): string {
  const list = json.startsWith('[') ? RawJson.scan(Buffer.from(json)) : undefined;
  if (list === undefined) return json;
  const pairs = list.entries.map((entry) => {
    const header = RawJson.scan(list.slice(entry.start, entry.end));
    const [name, value] = header?.isObject ? toPair(header) : [];
    return name === undefined || value === undefined ? list.textOf(entry) : `[${name},${value}]`;
  });
  return `[${pairs.join(',')}]`;
}

function decodeBase64(text: string): Buffer | undefined {
  const bytes = Buffer.from(text, 'base64');
  return bytes.toString('base64') === text ? bytes : undefined;
}
