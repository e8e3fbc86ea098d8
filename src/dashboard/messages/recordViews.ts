/** A record as the webview gets it: a row of the table, or all of it. Pure. */
import { hexOf, isReadable, textOf, wholeCharacters } from '../../messages/bytes.ts';
import { originalTopicOf } from '../../messages/deadLetter.ts';
import type { Decoded } from '../../messages/decoded.ts';
import type { StoredRecord } from '../../messages/message.ts';
import type { InspectedSides } from './recordsDecoding.ts';
import type { RecordBytes, RecordDetail, RecordRow, Uncommitted, ValueKind } from './recordsProtocol.ts';

const shownKey = 120;
const shownValue = 320;
const shownHex = 24;
/** Bytes of a key or value that are sent unless all are asked for. */
export const firstBytes = 256 * 1024;
/** More of one value is not sent at all: a string in a webview has its limits. */
const mostBytes = 64 * 1024 * 1024;
const mostHeaders = 500;
const longestHeader = 8 * 1024;

export function rowOf(
  record: StoredRecord,
  isNew = false,
  cells: readonly (string | null)[] = [],
  sentBack = false,
): RecordRow {
  const { partition, offset, timestamp, headers, size, decoded } = record;
  const key = beginningOf(decoded?.key) ?? record.key;
  const value = beginningOf(decoded?.value) ?? record.value;
  const undecoded = { key: decoded?.key?.reason, value: decoded?.value?.reason };
  const binaryKey = key !== null && !isReadable(key);
  const kind = kindOf(value);
  return {
    partition,
    offset,
    isNew,
    timestamp,
    key: key === null ? null : binaryKey ? hexOf(key, shownHex) : oneLine(key, shownKey),
    binaryKey,
    value: value === null ? '' : kind === 'binary' ? hexOf(value, shownHex) : oneLine(value, shownValue),
    kind,
    ...((undecoded.key ?? undecoded.value) && { undecoded }),
    cells,
    sentBack,
    headers: headers.length,
    size,
    uncommitted: uncommittedOf(record),
  };
}

/** As it is now: a transaction that was open may have ended since the record was read. */
export function uncommittedOf({ transaction }: StoredRecord): Uncommitted | null {
  return transaction === undefined || transaction.outcome === 'committed' ? null : transaction.outcome;
}

/** `all` = more than the first 256 KB of key and value. */
export function detailOf(record: StoredRecord, all: boolean, inspected: InspectedSides = {}): RecordDetail {
  const { batch, headers } = record;
  const most = all ? mostBytes : firstBytes;
  return {
    partition: record.partition,
    offset: record.offset,
    timestamp: record.timestamp,
    timestampType: batch.timestampType,
    size: record.size,
    batchRecords: batch.records,
    batchBytes: batch.bytes,
    codec: batch.compression,
    leaderEpoch: batch.leaderEpoch,
    transactional: batch.transactional,
    key: record.key && sideOf(record.key, inspected.key, most),
    headers: headers
      .slice(0, mostHeaders)
      .map(({ key, value }) => ({ key, value: value && headerText(value) })),
    originalTopic: originalTopicOf(record) ?? null,
    moreHeaders: Math.max(0, headers.length - mostHeaders),
    value: record.value && sideOf(record.value, inspected.value, most),
  };
}

function beginningOf(decoded: Decoded | undefined): Uint8Array | undefined {
  return decoded?.json === undefined ? undefined : Buffer.from(decoded.json.slice(0, shownValue));
}

function sideOf(bytes: Uint8Array, inspected: InspectedSides['key'], most: number): RecordBytes {
  if (inspected === undefined) return bytesOf(bytes, most);
  const { schema = null, reason = null, json: text } = inspected.decoded;
  const json = text === undefined ? null : bytesOf(Buffer.from(text), most);
  return {
    ...bytesOf(bytes, most),
    decoding: { schema, json, reason, unknownFields: inspected.unknownFields },
  };
}

/** The text of a header's value, or its bytes in hex. */
function headerText(value: Uint8Array): string {
  return isReadable(value)
    ? textOf(wholeCharacters(value.subarray(0, longestHeader)))
    : hexOf(value, longestHeader);
}

/** A copy: the record's own bytes lie in a buffer with its neighbours', all of which would travel. */
function bytesOf(bytes: Uint8Array, most: number): RecordBytes {
  const text = isReadable(bytes);
  const part = bytes.subarray(0, most);
  const cut = part.length < bytes.length && text ? wholeCharacters(part) : part;
  return { bytes: new Uint8Array(cut), size: bytes.length, text };
}

function kindOf(value: Uint8Array | null): ValueKind {
  if (value === null) {
    return 'tombstone';
  }
  return value.length === 0 ? 'empty' : isReadable(value) ? 'text' : 'binary';
}

function oneLine(bytes: Uint8Array, most: number): string {
  const text = textOf(wholeCharacters(bytes.subarray(0, most * 3)));
  return text.slice(0, most).replace(/\s+/g, ' ');
}
