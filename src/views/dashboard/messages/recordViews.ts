/** Converts a record for the webview, either into a table row or into its full details. */

import { escapeLength, unescapePrintable } from '../../../base/text/printableEscapes.ts';
import {
  decodeUtf8,
  formatHex,
  isReadableText,
  trimPartialCharacter,
} from '../../../formats/messages/bytes.ts';
import { findOriginalTopic } from '../../../formats/messages/deadLetters/deadLetter.ts';
import { withEnvelopeHeaders } from '../../../formats/messages/deadLetters/failureEnvelope.ts';
import {
  findStackTrace,
  readFailedGroup,
  readFailureOrigin,
  readFailureReason,
} from '../../../formats/messages/deadLetters/readFailure.ts';
import { type DecodedPayload, decodedText } from '../../../formats/messages/decoded.ts';
import { getUncommittedStatus } from '../../../formats/messages/jsonLines/jsonLine.ts';
import type { RecordHeader, StoredRecord } from '../../../formats/messages/message.ts';
import { findEnvelopePayload, summarizeSide } from '../../../formats/messages/summarizeSide.ts';
import { isDeadLetterName } from '../../../formats/naming/derivedTopics.ts';
import type { InspectedSides } from './messagesDecoder.ts';
import type {
  FailureDetail,
  FormatLabel,
  HeaderDetail,
  RecordBytes,
  RecordDetail,
  RecordRow,
  ValueKind,
} from './messagesProtocol.ts';
import { maxShorteningFactor, shortenUuids } from './shortenUuids.ts';

const maxKeyLength = 120;
const maxValueLength = 320;
const maxHexBytes = 24;
/** The number of bytes of a key or value that are sent unless the user requests all of them. */
export const previewBytes = 256 * 1024;
/** The hard limit for one key or value, because a webview limits the length of strings. */
const maxDetailBytes = 64 * 1024 * 1024;
const maxStackTraceBytes = 64 * 1024;
const maxHeaders = 500;
const maxHeaderBytes = 8 * 1024;
/** A class name would fill a narrow row. Only a message of one word, such as an ID, needs it. */
const exceptionPrefix = /^\w*(?:Exception|Error): (?=\S+ \S)/;
/** Cached because the same rows are posted many times, and an envelope has to be parsed. */
const rowReasons = new WeakMap<StoredRecord, string | undefined>();

export function toRecordRow(
  record: StoredRecord,
  isNew = false,
  cells: readonly (string | null)[] = [],
  sentBack?: RecordRow['sentBack'],
): RecordRow {
  const { topic, partition, offset, timestamp, headers, size, decoded } = record;
  const { bytes: key } = summarizeSide(record, 'key');
  const { bytes: value, operation } = summarizeSide(record, 'value');
  const undecoded = { key: decoded?.key?.reason, value: decoded?.value?.reason };
  const formats = { key: toFormatLabel(decoded?.key), value: toFormatLabel(decoded?.value) };
  const binaryKey = key !== null && !isReadableText(key);
  const kind = classifyValue(value);
  return {
    topic,
    partition,
    offset,
    isNew,
    timestamp,
    key: key === null ? null : binaryKey ? formatHex(key, maxHexBytes) : toRowText(key, maxKeyLength),
    binaryKey,
    value:
      value === null
        ? ''
        : kind === 'binary'
          ? formatHex(value, maxHexBytes)
          : toRowText(value, maxValueLength),
    kind,
    failureReason: getRowReason(record),
    ...(operation && { operation }),
    ...((undecoded.key ?? undecoded.value) && { undecoded }),
    ...((formats.key ?? formats.value) && { formats }),
    cells,
    sentBack,
    headers: headers.length,
    size,
    uncommitted: getUncommittedStatus(record),
  };
}

/** Returns a record's details. Unless `isComplete` is true, key and value are truncated to 256 KB. */
export function toRecordDetail(
  record: StoredRecord,
  isComplete: boolean,
  inspected: InspectedSides = {},
  originalTopic: string | null = null,
): RecordDetail {
  const { batch, headers } = record;
  const keyPayload = findEnvelopePayload(record, 'key');
  const maxBytes = isComplete ? maxDetailBytes : previewBytes;
  return {
    topic: record.topic,
    partition: record.partition,
    offset: record.offset,
    timestamp: record.timestamp,
    timestampType: batch.timestampType,
    size: record.size,
    batchRecords: batch.records,
    codec: batch.compression,
    leaderEpoch: batch.leaderEpoch,
    transactional: batch.transactional,
    key: record.key && toFieldBytes(record.key, inspected.key, maxBytes),
    ...(keyPayload && { keyPayload: toSingleLine(keyPayload, maxKeyLength) }),
    headers: headers
      .slice(0, maxHeaders)
      .map((header, index) => toHeaderDetail(header, record.decoded?.headers?.[index], isComplete)),
    originalTopic,
    failure: toFailureDetail(record),
    moreHeaders: Math.max(0, headers.length - maxHeaders),
    value: record.value && toFieldBytes(record.value, inspected.value, maxBytes),
  };
}

/** A message that was sent back can still have the headers of its earlier failure. */
function hasFailed(record: StoredRecord): boolean {
  return findOriginalTopic(record) !== undefined || isDeadLetterName(record.topic);
}

function getRowReason(record: StoredRecord): string | undefined {
  if (!hasFailed(record)) return undefined;
  if (!rowReasons.has(record)) {
    const reason = readFailureReason(withEnvelopeHeaders(record));
    rowReasons.set(record, reason && shortenUuids(reason.replace(exceptionPrefix, '')));
  }
  return rowReasons.get(record);
}

function toFailureDetail(record: StoredRecord): FailureDetail | undefined {
  const { topic } = record;
  if (!hasFailed(record)) return undefined;
  const headers = withEnvelopeHeaders(record);
  const original = readFailureOrigin(topic, headers);
  const reason = readFailureReason(headers);
  const trace = findStackTrace(headers);
  if ((original ?? reason ?? trace) === undefined) return undefined;
  let stackTrace = trace && decodeUtf8(trimPartialCharacter(trace.subarray(0, maxStackTraceBytes)));
  if (trace !== undefined && trace.length > maxStackTraceBytes) stackTrace += '…';
  return { reason, stackTrace, original, group: readFailedGroup(headers) };
}

function toFormatLabel(decoded: DecodedPayload | undefined): FormatLabel | undefined {
  return decoded?.format === undefined
    ? undefined
    : { name: decoded.format, isDetected: decoded.isDetected ?? false };
}

function toFieldBytes(bytes: Uint8Array, inspected: InspectedSides['key'], maxBytes: number): RecordBytes {
  if (inspected === undefined) return copyBytes(bytes, maxBytes);
  const { schema = null, reason = null } = inspected.decoded;
  const text = decodedText(inspected.decoded);
  const format = toFormatLabel(inspected.decoded);
  const json = text === undefined ? null : copyBytes(Buffer.from(text), maxBytes);
  return {
    ...copyBytes(bytes, maxBytes),
    decoding: { schema, ...(format && { format }), json, reason, unknownFields: inspected.unknownFields },
  };
}

function toHeaderDetail(
  { key, value }: RecordHeader,
  decoded: string | undefined,
  isComplete: boolean,
): HeaderDetail {
  if (value === null) return { key, value };
  const maxTextBytes = isComplete ? previewBytes : maxHeaderBytes;
  if (decoded === undefined && isReadableText(value))
    return { key, value: decodeUtf8(trimPartialCharacter(value.subarray(0, maxTextBytes))) };
  const hex = formatHex(value, maxHeaderBytes);
  return { key, value: decoded ?? hex, hex };
}

/**
 * Copies the bytes. A record shares its buffer with other records, so posting the original `Uint8Array` would
 * send the whole buffer.
 */
function copyBytes(bytes: Uint8Array, maxBytes: number): RecordBytes {
  const isText = isReadableText(bytes);
  const prefix = bytes.subarray(0, maxBytes);
  const truncated = prefix.length < bytes.length && isText ? trimPartialCharacter(prefix) : prefix;
  return { bytes: new Uint8Array(truncated), size: bytes.length, text: isText };
}

function classifyValue(value: Uint8Array | null): ValueKind {
  if (value === null) {
    return 'tombstone';
  }
  return value.length === 0 ? 'empty' : isReadableText(value) ? 'text' : 'binary';
}

function toRowText(bytes: Uint8Array, maxLength: number): string {
  const line = toSingleLine(bytes, maxLength * Math.max(maxShorteningFactor, escapeLength));
  return shortenUuids(unescapePrintable(line)).slice(0, maxLength);
}

function toSingleLine(bytes: Uint8Array, maxLength: number): string {
  const text = decodeUtf8(trimPartialCharacter(bytes.subarray(0, maxLength * 3)));
  return text.slice(0, maxLength).replace(/\s+/g, ' ');
}
