/** A record as the webview gets it: a row of the table, or all of it. Pure. */
import { hexOf, isReadable, textOf, wholeCharacters } from '../../messages/bytes.ts';
import { originalTopicOf } from '../../messages/deadLetter.ts';
import type { Decoded } from '../../messages/decoded.ts';
import type { StoredRecord } from '../../messages/message.ts';
import type { InspectedSides } from './recordsDecoding.ts';
import type {
  RecordBytes,
  RecordDetail,
  RecordRow,
  UncommittedStatus,
  ValueKind,
} from './recordsProtocol.ts';

const maxKeyLength = 120;
const maxValueLength = 320;
const maxHexBytes = 24;
/** Bytes of a key or value that are sent unless all are asked for. */
export const previewBytes = 256 * 1024;
/** More of one value is not sent at all: a string in a webview has its limits. */
const maxDetailBytes = 64 * 1024 * 1024;
const maxHeaders = 500;
const maxHeaderBytes = 8 * 1024;

export function toRecordRow(
  record: StoredRecord,
  isNew = false,
  cells: readonly (string | null)[] = [],
  sentBack = false,
): RecordRow {
  const { partition, offset, timestamp, headers, size, decoded } = record;
  const key = previewDecoded(decoded?.key) ?? record.key;
  const value = previewDecoded(decoded?.value) ?? record.value;
  const undecoded = { key: decoded?.key?.reason, value: decoded?.value?.reason };
  const binaryKey = key !== null && !isReadable(key);
  const kind = classifyValue(value);
  return {
    partition,
    offset,
    isNew,
    timestamp,
    key: key === null ? null : binaryKey ? hexOf(key, maxHexBytes) : toSingleLine(key, maxKeyLength),
    binaryKey,
    value:
      value === null
        ? ''
        : kind === 'binary'
          ? hexOf(value, maxHexBytes)
          : toSingleLine(value, maxValueLength),
    kind,
    ...((undecoded.key ?? undecoded.value) && { undecoded }),
    cells,
    sentBack,
    headers: headers.length,
    size,
    uncommitted: getUncommittedStatus(record),
  };
}

/** As it is now: a transaction that was open may have ended since the record was read. */
export function getUncommittedStatus({ transaction }: StoredRecord): UncommittedStatus | null {
  return transaction === undefined || transaction.outcome === 'committed' ? null : transaction.outcome;
}

/** `all` = more than the first 256 KB of key and value. */
export function toRecordDetail(
  record: StoredRecord,
  all: boolean,
  inspected: InspectedSides = {},
): RecordDetail {
  const { batch, headers } = record;
  const maxBytes = all ? maxDetailBytes : previewBytes;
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
    key: record.key && toFieldBytes(record.key, inspected.key, maxBytes),
    headers: headers
      .slice(0, maxHeaders)
      .map(({ key, value }) => ({ key, value: value && formatHeaderValue(value) })),
    originalTopic: originalTopicOf(record) ?? null,
    moreHeaders: Math.max(0, headers.length - maxHeaders),
    value: record.value && toFieldBytes(record.value, inspected.value, maxBytes),
  };
}

function previewDecoded(decoded: Decoded | undefined): Uint8Array | undefined {
  return decoded?.json === undefined ? undefined : Buffer.from(decoded.json.slice(0, maxValueLength));
}

function toFieldBytes(bytes: Uint8Array, inspected: InspectedSides['key'], maxBytes: number): RecordBytes {
  if (inspected === undefined) return copyBytes(bytes, maxBytes);
  const { schema = null, reason = null, json: text } = inspected.decoded;
  const json = text === undefined ? null : copyBytes(Buffer.from(text), maxBytes);
  return {
    ...copyBytes(bytes, maxBytes),
    decoding: { schema, json, reason, unknownFields: inspected.unknownFields },
  };
}

/** The text of a header's value, or its bytes in hex. */
function formatHeaderValue(value: Uint8Array): string {
  return isReadable(value)
    ? textOf(wholeCharacters(value.subarray(0, maxHeaderBytes)))
    : hexOf(value, maxHeaderBytes);
}

/** A copy: the record's own bytes lie in a buffer with its neighbours', all of which would travel. */
function copyBytes(bytes: Uint8Array, maxBytes: number): RecordBytes {
  const isText = isReadable(bytes);
  const part = bytes.subarray(0, maxBytes);
  const truncated = part.length < bytes.length && isText ? wholeCharacters(part) : part;
  return { bytes: new Uint8Array(truncated), size: bytes.length, text: isText };
}

function classifyValue(value: Uint8Array | null): ValueKind {
  if (value === null) {
    return 'tombstone';
  }
  return value.length === 0 ? 'empty' : isReadable(value) ? 'text' : 'binary';
}

function toSingleLine(bytes: Uint8Array, maxLength: number): string {
  const text = textOf(wholeCharacters(bytes.subarray(0, maxLength * 3)));
  return text.slice(0, maxLength).replace(/\s+/g, ' ');
}
