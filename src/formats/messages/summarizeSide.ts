/**
 * Selects the part of a key or value that a row of limited width shows: the payload of Kafka Connect's
 * envelope, and the table row of a Debezium change event. The part is not reformatted, so a search finds it.
 */
import type { RecordSide } from '../schema/wire.ts';
import { asBuffer, isReadableText } from './bytes.ts';
import { decodedSummary } from './decoded.ts';
import type { JsonEntry } from './json/jsonScanner.ts';
import { RawJson } from './json/rawJson.ts';
import type { StoredRecord } from './message.ts';

export type ChangeOperation = 'insert' | 'update' | 'delete' | 'snapshot' | 'truncate';

interface SideSummary {
  /** The end of a long decoded text is omitted. */
  readonly bytes: Uint8Array | null;
  /** The message does not contain this word, so a view must show it as a label. */
  readonly operation?: ChangeOperation;
}

const operationsByCode: ReadonlyMap<unknown, ChangeOperation> = new Map([
  ['c', 'insert'],
  ['u', 'update'],
  ['d', 'delete'],
  ['r', 'snapshot'],
  ['t', 'truncate'],
]);

/** The visible rows are summarized at each update, so only JSON with such a start is scanned. */
const wrapperStart = /^\s*\{\s*"(?:schema|payload|before|after|source|op)"/;
const maxScannedBytes = 1024 * 1024;
const maxStartLength = 64;
/** More than any row can show. */
const maxRowLength = 4096;

export function summarizeSide(record: StoredRecord, side: RecordSide, maxLength = maxRowLength): SideSummary {
  const bytes = readSide(record, side, maxLength);
  if (bytes === null) return { bytes };
  const json = scanWrapper(asBuffer(bytes));
  if (json === undefined) return { bytes };
  const payload = readPayload(json);
  const content = payload ?? bytes;
  if (side === 'key') return { bytes: content };
  const event = payload === undefined ? json : scanWrapper(payload);
  return summarizeChange(event, content);
}

/** Returns undefined unless the key or value is an envelope with a payload. */
export function findEnvelopePayload(record: StoredRecord, side: RecordSide): Buffer | undefined {
  const bytes = readSide(record, side, maxRowLength);
  if (bytes === null) return undefined;
  const json = scanWrapper(asBuffer(bytes));
  return json && readPayload(json);
}

function readSide(record: StoredRecord, side: RecordSide, maxLength: number): Uint8Array | null {
  const text = decodedSummary(record.decoded?.[side]);
  return text === undefined ? record[side] : encodeDecodedText(text, maxLength);
}

function encodeDecodedText(text: string, maxLength: number): Buffer {
  const needsScan = text.length <= maxScannedBytes && wrapperStart.test(text);
  return Buffer.from(needsScan ? text : text.slice(0, maxLength));
}

function scanWrapper(bytes: Buffer): RawJson | undefined {
  if (bytes.length > maxScannedBytes) return undefined;
  return wrapperStart.test(bytes.toString('latin1', 0, maxStartLength)) ? RawJson.scan(bytes) : undefined;
}

function readPayload(json: RawJson): Buffer | undefined {
  const schema = json.find('schema');
  if (schema === undefined || json.entries.length !== 2) return undefined;
  const isConnectSchema = json.startsWith(schema, '{') || json.startsWith(schema, 'n');
  return isConnectSchema ? readContent(json, json.find('payload')) : undefined;
}

/** An event without a table row, such as a truncation, is shown in full. */
function summarizeChange(event: RawJson | undefined, bytes: Uint8Array): SideSummary {
  const source = event?.find('source');
  if (event === undefined || source === undefined || !event.startsWith(source, '{')) return { bytes };
  const operation = operationsByCode.get(event.parse(event.find('op')));
  if (operation === undefined) return { bytes };
  const row = readContent(event, event.find(operation === 'delete' ? 'before' : 'after'));
  return { bytes: row ?? bytes, operation };
}

/**
 * Returns a string without its quotes, because outbox events and MongoDB documents are JSON in a string.
 * Returns undefined for null, which would look like a tombstone.
 */
function readContent(json: RawJson, entry: JsonEntry | undefined): Buffer | undefined {
  if (entry === undefined || json.startsWith(entry, 'n')) return undefined;
  const source = json.slice(entry.start, entry.end);
  if (!json.startsWith(entry, '"')) return source;
  const content = Buffer.from(json.parse(entry) as string);
  return content.length > 0 && isReadableText(content) ? content : source;
}
