/**
 * Parses the records of a batch lazily for viewers, replay and compaction, and builds batches for internal
 * topics and tests. The produce and fetch paths avoid decoding. They use the batch headers
 * (`recordBatch.ts`) and `scanMaxTimestamp`.
 */
import type { Compression } from './compression.ts';
import { compressionCodec } from './compression.ts';
import { crc32c } from './crc32c.ts';
import {
  batchHeaderSize,
  batchSizeAt,
  batchView,
  compressionMask,
  controlBit,
  crcStart,
  deleteHorizonBit,
  isLogAppendTime,
  logAppendTimeBit,
  noProducerId,
  noSequence,
  noTimestamp,
  RecordError,
  readBaseOffset,
  readBaseTimestamp,
  readBatchSize,
  readCompressionCodec,
  readMagic,
  readMaxTimestamp,
  readRecordCount,
  transactionalBit,
  writeAttributes,
  writeBaseOffset,
  writeBatchSize,
  writeCounts,
  writeCrc,
  writeLeaderEpoch,
  writeMagic,
  writeProducer,
  writeTimestamps,
} from './recordBatch.ts';
import {
  scanMaxTimestampDelta,
  utf8Length,
  VarintReader,
  VarintWriter,
  varintSize,
} from './recordVarints.ts';

export interface RecordHeader<Bytes extends Uint8Array = Buffer> {
  readonly key: string;
  readonly value: Bytes | null;
}

/**
 * A decoded record. The key, the value and the header values are views of the batch or of its decompressed
 * bytes.
 */
export interface DecodedRecord {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly RecordHeader[];
  /** The record's size in bytes before compression. */
  readonly storedSize: number;
}

/**
 * A record to write. `timestamp` is in milliseconds, or -1 for none. `offsetDelta` is needed only for the
 * gaps that compaction leaves.
 */
export interface NewRecord<Bytes extends Uint8Array = Buffer> {
  readonly key: Bytes | null;
  readonly value: Bytes | null;
  readonly headers?: readonly RecordHeader<Bytes>[] | undefined;
  readonly timestamp?: number;
  readonly offsetDelta?: number;
}

/** The part of a record that does not depend on its position in a batch. */
interface RecordFields {
  readonly key?: Uint8Array | null | undefined;
  readonly value: Uint8Array | null;
  readonly headers?: readonly RecordHeader<Uint8Array>[] | undefined;
}

/** The fields of a batch header that are derived from the records. */
interface RecordsSummary {
  readonly count: number;
  readonly maxOffsetDelta: number;
  readonly baseTimestamp: number;
  readonly maxTimestamp: number;
}

export interface BatchHeader {
  readonly baseOffset?: number;
  readonly leaderEpoch?: number;
  readonly producerId?: number;
  readonly producerEpoch?: number;
  readonly baseSequence?: number;
  readonly transactional?: boolean;
  readonly control?: boolean;
  /** The leader's append time, if the topic uses LogAppendTime. */
  readonly logAppendTime?: number;
  /**
   * The earliest time at which compaction can remove tombstones or the transaction marker (KIP-534). It is
   * stored in place of the base timestamp.
   */
  readonly deleteHorizon?: number;
  /** Set by compaction, which may have removed the last record. */
  readonly lastOffsetDelta?: number;
  /** The codec ID, from 1 (gzip) to 4 (zstd). Requires `compression`. */
  readonly codec?: 1 | 2 | 3 | 4 | undefined;
}

export interface NewBatch extends BatchHeader {
  readonly records: readonly NewRecord<Uint8Array>[];
  readonly compression?: Compression;
}

/**
 * Receives the uncompressed records of a batch. Returns a test that is called for each record in order, or
 * undefined to skip the whole batch. It must not retain the bytes, because their memory is reused.
 */
export type RecordFilter = (records: Buffer) => RecordBytesTest | undefined;

/** The key, the value and the headers of a record are between `keyStart` and `end`. */
export type RecordBytesTest = (
  keyStart: number,
  keyLength: number,
  valueStart: number,
  valueLength: number,
  end: number,
) => boolean;

/** The default limit for a batch's uncompressed size. Eddy publishes values of up to 100 MiB. */
const defaultMaxBytes = 128 * 1024 * 1024;
/** A record has at least a length, attributes, two deltas, two lengths and a header count. */
const minRecordBytes = 7;

/**
 * Lazily yields the records of the first batch in `batch`.
 * @param compression required for compressed batches
 * @param maxBytes the limit for the uncompressed size
 * @param filter skips records before any memory is allocated for them
 * @throws RecordError if the input is malformed or cannot be decompressed, or a timestamp exceeds 2^53
 */
export function decodeRecords(
  batch: Buffer,
  compression?: Compression,
  maxBytes = defaultMaxBytes,
  filter?: RecordFilter,
): Generator<DecodedRecord, void, undefined> {
  return generateRecords(batch, compression, maxBytes, filter, false);
}

/** Like `decodeRecords`, for a batch that is not validated yet. Rounds a timestamp beyond 2^53. */
export function peekRecords(
  batch: Buffer,
  compression?: Compression,
): Generator<DecodedRecord, void, undefined> {
  return generateRecords(batch, compression, defaultMaxBytes, undefined, true);
}

function* generateRecords(
  batch: Buffer,
  compression: Compression | undefined,
  maxBytes: number,
  filter: RecordFilter | undefined,
  allowsRounding: boolean,
): Generator<DecodedRecord, void, undefined> {
  const size = batchSizeAt(batch, 0);
  if (size === 0) throw RecordError.corrupt('Record batch is truncated');
  if (readMagic(batch, 0) !== 2) throw RecordError.invalid('Only record batches of magic 2 can be read');
  const count = readRecordCount(batch, 0);
  const records = decompressRecords(batch.subarray(0, size), compression, maxBytes);
  const test = filter?.(records);
  if (filter !== undefined && test === undefined) {
    if (readCompressionCodec(batch, 0) !== 0) compression?.release?.(records);
    return;
  }
  const reader = new VarintReader(records);
  if (count < 0 || count * minRecordBytes > reader.remaining) {
    throw RecordError.invalid(`Record batch declares ${count} records in ${reader.remaining} bytes`);
  }
  const baseOffset = readBaseOffset(batch, 0);
  const baseTimestamp = readBaseTimestamp(batch, 0);
  const appendTime = isLogAppendTime(batch, 0) ? readMaxTimestamp(batch, 0) : undefined;
  let previousHeaders = noHeaders;
  for (let index = 0; index < count; index++) {
    if (test !== undefined && skipIfRejected(reader, test)) continue;
    const record = decodeRecord(reader, baseOffset, baseTimestamp, appendTime, previousHeaders);
    if (appendTime === undefined && !allowsRounding && !isExactTimestamp(record.timestamp, baseTimestamp))
      throw RecordError.invalid(`Record at offset ${record.offset} has a timestamp that is too large`);
    previousHeaders = record.headers;
    yield record;
  }
  if (reader.remaining > 0) throw RecordError.invalid(`${reader.remaining} bytes follow the last record`);
}

/** Checks the timestamp, its base and its delta. A varint stores twice the delta. */
function isExactTimestamp(timestamp: number, baseTimestamp: number): boolean {
  const delta = timestamp - baseTimestamp;
  return (
    Math.max(Math.abs(timestamp), Math.abs(baseTimestamp), 2 * Math.abs(delta)) <= Number.MAX_SAFE_INTEGER
  );
}

/**
 * Returns the largest create time of the records in the batch at `position`, or -1 if they have none. It is
 * rounded if it or the base timestamp exceeds 2^53.
 * @throws RecordError if the input is malformed or cannot be decompressed
 */
export function scanMaxTimestamp(bytes: Buffer, position: number, compression?: Compression): number {
  let maxDelta: number;
  if (readCompressionCodec(bytes, position) === 0) {
    maxDelta = scanMaxTimestampDelta(
      bytes,
      position + batchHeaderSize,
      position + readBatchSize(bytes, position),
    );
  } else {
    const records = decompressRecords(batchView(bytes, position), compression, defaultMaxBytes);
    maxDelta = scanMaxTimestampDelta(records, 0, records.length);
  }
  const maxTimestamp = readBaseTimestamp(bytes, position) + maxDelta;
  if (!Number.isFinite(maxTimestamp)) throw RecordError.invalid('Record batch has no valid timestamp');
  return Math.max(maxTimestamp, noTimestamp);
}

/**
 * Encodes a batch with its CRC, and compresses it if `codec` is set. Offsets start at `baseOffset`, which
 * defaults to 0.
 */
export function encodeBatch(batch: NewBatch): Buffer {
  const { records, codec, compression } = batch;
  const baseTimestamp = batch.deleteHorizon ?? records[0]?.timestamp ?? noTimestamp;
  let bytes = encodeRecords(records, baseTimestamp);
  if (codec !== undefined) {
    if (compression === undefined) throw new TypeError('The codec option requires the compression option');
    const compressed = compression.compress(codec, bytes.subarray(batchHeaderSize));
    bytes = Buffer.alloc(batchHeaderSize + compressed.length);
    bytes.set(compressed, batchHeaderSize);
  }
  writeBatchHeader(bytes, batch, {
    count: records.length,
    maxOffsetDelta: records.reduce((max, record, index) => Math.max(max, record.offsetDelta ?? index), 0),
    baseTimestamp,
    maxTimestamp: records.reduce(
      (max, record) => Math.max(max, record.timestamp ?? noTimestamp),
      noTimestamp,
    ),
  });
  return bytes;
}

/** Completes a batch whose records are already in `bytes`, after the room for the header. */
export function writeBatchHeader(bytes: Buffer, batch: BatchHeader, records: RecordsSummary): void {
  writeBatchSize(bytes, 0, bytes.length);
  writeMagic(bytes, 0);
  writeAttributes(
    bytes,
    0,
    ((batch.codec ?? 0) & compressionMask) |
      (batch.logAppendTime === undefined ? 0 : logAppendTimeBit) |
      (batch.transactional ? transactionalBit : 0) |
      (batch.control ? controlBit : 0) |
      (batch.deleteHorizon === undefined ? 0 : deleteHorizonBit),
  );
  writeCounts(bytes, 0, batch.lastOffsetDelta ?? records.maxOffsetDelta, records.count);
  writeTimestamps(bytes, 0, records.baseTimestamp, batch.logAppendTime ?? records.maxTimestamp);
  const { producerId = noProducerId, producerEpoch = -1, baseSequence = noSequence } = batch;
  writeProducer(bytes, 0, producerId, producerEpoch, baseSequence);
  writeCrc(bytes, 0, crc32c(bytes, crcStart));
  // The CRC does not cover these two fields, because the partition leader sets them on append.
  writeBaseOffset(bytes, 0, batch.baseOffset ?? 0);
  writeLeaderEpoch(bytes, 0, batch.leaderEpoch ?? -1);
}

function decompressRecords(batch: Buffer, compression: Compression | undefined, maxBytes: number): Buffer {
  const records = batch.subarray(batchHeaderSize);
  const codecId = readCompressionCodec(batch, 0);
  if (codecId === 0) return records;
  const codec = compressionCodec(codecId);
  if (codec === undefined) throw RecordError.invalid(`Unknown compression codec ${codecId}`);
  if (compression === undefined)
    throw RecordError.invalid('Record batch is compressed but no codec is available');
  try {
    return compression.decompress(codec, records, maxBytes);
  } catch (error) {
    throw RecordError.invalid(
      `Record batch cannot be decompressed: ${error instanceof Error ? error.message : error}`,
    );
  }
}

/** Skips the next record and returns true, unless the test accepts it. */
function skipIfRejected(reader: VarintReader, test: RecordBytesTest): boolean {
  const start = reader.position;
  const end = reader.varint() + reader.position;
  reader.skip(1);
  reader.varlong();
  reader.varint();
  const keyLength = Math.max(0, reader.varint());
  const keyStart = reader.position;
  reader.skip(keyLength);
  const valueLength = Math.max(0, reader.varint());
  // A malformed record is not skipped, so that decoding reports it.
  const isRejected = end > reader.position && !test(keyStart, keyLength, reader.position, valueLength, end);
  if (isRejected) reader.skip(end - reader.position);
  else reader.rewind(start);
  return isRejected;
}

function decodeRecord(
  reader: VarintReader,
  baseOffset: number,
  baseTimestamp: number,
  appendTime: number | undefined,
  previousHeaders: readonly RecordHeader[],
): DecodedRecord {
  const length = reader.varint();
  if (length < 0) throw RecordError.invalid('Record has a negative length');
  const end = reader.narrow(length);
  reader.skip(1);
  const timestamp = baseTimestamp + reader.varlong();
  const offset = baseOffset + reader.varint();
  const key = reader.bytes(reader.varint());
  const value = reader.bytes(reader.varint());
  const headers = decodeHeaders(reader, previousHeaders);
  if (reader.remaining > 0)
    throw RecordError.invalid(`Record at offset ${offset} is longer than its contents`);
  reader.widen(end);
  return {
    offset,
    timestamp: appendTime ?? timestamp,
    key,
    value,
    headers,
    storedSize: varintSize(length) + length,
  };
}

const noHeaders: readonly RecordHeader[] = [];
const maxPreallocatedHeaders = 16;

/** @param previous the headers of the previous record, whose names are usually the same */
function decodeHeaders(reader: VarintReader, previous: readonly RecordHeader[]): readonly RecordHeader[] {
  const count = reader.varint();
  if (count === 0) return noHeaders;
  if (count < 0) throw RecordError.invalid(`Record declares ${count} headers`);
  // An array that grows takes far more memory than a few headers need. The count is untrusted.
  const headers: RecordHeader[] = new Array(Math.min(count, maxPreallocatedHeaders));
  for (let index = 0; index < count; index++) {
    const key = reader.text(reader.varint(), previous[index]?.key);
    if (key === null) throw RecordError.invalid('Record header has no key');
    headers[index] = { key, value: reader.bytes(reader.varint()) };
  }
  return headers;
}

/** Leaves room for the batch header before the records. */
function encodeRecords(records: readonly NewRecord<Uint8Array>[], baseTimestamp: number): Buffer {
  let batchBytes = batchHeaderSize;
  records.forEach((record, index) => {
    const { timestamp = noTimestamp, offsetDelta = index } = record;
    const size = measureRecordPrefix(timestamp - baseTimestamp, offsetDelta) + measureRecordFields(record);
    batchBytes += varintSize(size) + size;
  });
  const writer = new VarintWriter(batchBytes, batchHeaderSize);
  records.forEach((record, index) => {
    const { timestamp = noTimestamp, offsetDelta = index } = record;
    writeRecordPrefix(writer, timestamp - baseTimestamp, offsetDelta, measureRecordFields(record));
    writeRecordFields(writer, record);
  });
  return writer.buffer;
}

/** Returns the size of a record's attributes and deltas. */
export function measureRecordPrefix(timestampDelta: number, offsetDelta: number): number {
  return 1 + varintSize(timestampDelta) + varintSize(offsetDelta);
}

/** Writes a record's length, attributes and deltas. Its fields must follow. */
export function writeRecordPrefix(
  writer: VarintWriter,
  timestampDelta: number,
  offsetDelta: number,
  fieldsBytes: number,
): void {
  writer.varint(measureRecordPrefix(timestampDelta, offsetDelta) + fieldsBytes);
  writer.byte(0);
  writer.varint(timestampDelta);
  writer.varint(offsetDelta);
}

export function measureRecordFields({ key, value, headers = noHeaders }: RecordFields): number {
  let size = fieldSize(key?.length) + fieldSize(value?.length) + varintSize(headers.length);
  for (const header of headers) size += fieldSize(utf8Length(header.key)) + fieldSize(header.value?.length);
  return size;
}

export function writeRecordFields(
  writer: VarintWriter,
  { key, value, headers = noHeaders }: RecordFields,
): void {
  writer.bytes(key ?? null);
  writer.bytes(value);
  writer.varint(headers.length);
  for (const header of headers) {
    writer.text(header.key);
    writer.bytes(header.value);
  }
}

function fieldSize(length: number | undefined): number {
  return length === undefined ? 1 : varintSize(length) + length;
}
