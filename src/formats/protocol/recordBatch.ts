/**
 * Reads and writes the 61-byte header of a record batch (message format v2) in place. The functions take a
 * buffer and a position, so no object is allocated per batch. Record parsing belongs in `records.ts`.
 */

/** The byte offsets of the header fields within a batch, as in Kafka's DefaultRecordBatch. */
const batchLengthOffset = 8;
const leaderEpochOffset = 12;
const magicOffset = 16;
const crcOffset = 17;
const attributesOffset = 21;
const lastOffsetDeltaOffset = 23;
const baseTimestampOffset = 27;
const maxTimestampOffset = 35;
const producerIdOffset = 43;
const producerEpochOffset = 51;
const baseSequenceOffset = 53;
const countOffset = 57;

/** The number of bytes before the first record. */
export const batchHeaderSize = 61;
/** The size of the `baseOffset` and `batchLength` fields, which `batchLength` does not include. */
const batchOverhead = 12;
/** The CRC covers a batch from its attributes to its end. */
export const crcStart = attributesOffset;

/** Bits of the attributes field. */
export const compressionMask = 0x07;
export const logAppendTimeBit = 0x08;
export const transactionalBit = 0x10;
export const controlBit = 0x20;
/** If set, the base timestamp is a delete horizon (KIP-534). */
export const deleteHorizonBit = 0x40;

export const noProducerId = -1;
export const noTimestamp = -1;
export const noSequence = -1;

/** Kafka's error codes for malformed records. They are duplicated here so that this file has no imports. */
const corruptMessage = 2;
const invalidRecord = 87;

/** Thrown for malformed records. `code` is 2 (CORRUPT_MESSAGE) or 87 (INVALID_RECORD). */
export class RecordError extends Error {
  readonly code: number;
  constructor(code: number, message: string) {
    super(message);
    this.name = 'RecordError';
    this.code = code;
  }
  /** Creates the error for bytes that are not a batch, such as an invalid length or magic byte. */
  static corrupt(message: string): RecordError {
    return new RecordError(corruptMessage, message);
  }
  /** Creates the error for a well-formed batch with invalid contents. */
  static invalid(message: string): RecordError {
    return new RecordError(invalidRecord, message);
  }
}

/**
 * Returns the size in bytes of the batch at `position`, or 0 if the batch is incomplete. Kafka ignores an
 * incomplete last batch.
 * @throws RecordError if the length or the magic byte is invalid
 */
export function batchSizeAt(buffer: Buffer, position: number): number {
  const remaining = buffer.length - position;
  if (remaining < magicOffset + 1) return 0;
  const size = readBatchSize(buffer, position);
  if (size < batchOverhead + 14) throw RecordError.corrupt(`Record batch of ${size} bytes is too small`);
  const magic = readMagic(buffer, position);
  if (magic > 2 || magic < 0) throw RecordError.corrupt(`Record batch has unknown magic ${magic}`);
  if (magic === 2 && size < batchHeaderSize) {
    throw RecordError.corrupt(`Record batch of ${size} bytes is shorter than its header`);
  }
  return size <= remaining ? size : 0;
}

/** Returns true if a complete batch starts at `position`. Throws like `batchSizeAt`. */
export function hasBatchAt(buffer: Buffer, position: number): boolean {
  return batchSizeAt(buffer, position) > 0;
}

/** Yields the position of each complete batch and skips an incomplete last one. Throws like `batchSizeAt`. */
export function* batchPositions(buffer: Buffer): Generator<number, void, undefined> {
  for (let position = 0; hasBatchAt(buffer, position); position += readBatchSize(buffer, position))
    yield position;
}

/** Returns a view of the complete batch that starts at `position`. */
export function batchView(buffer: Buffer, position: number): Buffer {
  return buffer.subarray(position, position + readBatchSize(buffer, position));
}

/** Compares the bytes that the CRC covers, except for the maximum timestamp, which a broker may correct. */
export function hasSameContent(batch: Buffer, other: Buffer): boolean {
  return (
    batch.subarray(crcStart, maxTimestampOffset).equals(other.subarray(crcStart, maxTimestampOffset)) &&
    batch.subarray(producerIdOffset).equals(other.subarray(producerIdOffset))
  );
}

export function readBaseOffset(buffer: Buffer, position: number): number {
  return readInt64(buffer, position);
}

/** Returns the total size in bytes, including the header. */
export function readBatchSize(buffer: Buffer, position: number): number {
  return batchOverhead + buffer.readInt32BE(position + batchLengthOffset);
}

export function readLeaderEpoch(buffer: Buffer, position: number): number {
  return buffer.readInt32BE(position + leaderEpochOffset);
}

export function readMagic(buffer: Buffer, position: number): number {
  return buffer.readInt8(position + magicOffset);
}

export function readCrc(buffer: Buffer, position: number): number {
  return buffer.readUInt32BE(position + crcOffset);
}

export function readAttributes(buffer: Buffer, position: number): number {
  return buffer.readInt16BE(position + attributesOffset);
}

/** 0 none, 1 gzip, 2 snappy, 3 lz4, 4 zstd; 5 to 7 are not defined by Kafka. */
export function readCompressionCodec(buffer: Buffer, position: number): number {
  return readAttributes(buffer, position) & compressionMask;
}

export function isLogAppendTime(buffer: Buffer, position: number): boolean {
  return (readAttributes(buffer, position) & logAppendTimeBit) !== 0;
}

export function isTransactional(buffer: Buffer, position: number): boolean {
  return (readAttributes(buffer, position) & transactionalBit) !== 0;
}

export function isControl(buffer: Buffer, position: number): boolean {
  return (readAttributes(buffer, position) & controlBit) !== 0;
}

export function readLastOffsetDelta(buffer: Buffer, position: number): number {
  return buffer.readInt32BE(position + lastOffsetDeltaOffset);
}

/** Returns the offset of the last record, even if compaction has removed that record. */
export function readLastOffset(buffer: Buffer, position: number): number {
  return readBaseOffset(buffer, position) + readLastOffsetDelta(buffer, position);
}

/**
 * Returns the base timestamp. Each record stores its timestamp as a delta from this value. If
 * `deleteHorizonBit` is set, the value is also the delete horizon. It is rounded beyond 2^53, because a batch
 * with LogAppendTime retains the producer's value, whatever it is.
 */
export function readBaseTimestamp(buffer: Buffer, position: number): number {
  return readRoundedInt64(buffer, position + baseTimestampOffset);
}

/**
 * Returns the delete horizon, or undefined if it is not set (KIP-534). From this time on, compaction can
 * remove the batch's tombstones or its transaction marker.
 */
export function readDeleteHorizon(buffer: Buffer, position: number): number | undefined {
  const hasHorizon = (readAttributes(buffer, position) & deleteHorizonBit) !== 0;
  return hasHorizon ? readBaseTimestamp(buffer, position) : undefined;
}

export function readMaxTimestamp(buffer: Buffer, position: number): number {
  return readInt64(buffer, position + maxTimestampOffset);
}

export function readProducerId(buffer: Buffer, position: number): number {
  return readInt64(buffer, position + producerIdOffset);
}

/** For a batch that is not validated yet. Rounds a value beyond 2^53 instead of throwing. */
export function peekMaxTimestamp(buffer: Buffer, position: number): number {
  return readRoundedInt64(buffer, position + maxTimestampOffset);
}

/** For a batch that is not validated yet. Rounds a value beyond 2^53 instead of throwing. */
export function peekProducerId(buffer: Buffer, position: number): number {
  return readRoundedInt64(buffer, position + producerIdOffset);
}

export function readProducerEpoch(buffer: Buffer, position: number): number {
  return buffer.readInt16BE(position + producerEpochOffset);
}

export function readBaseSequence(buffer: Buffer, position: number): number {
  return buffer.readInt32BE(position + baseSequenceOffset);
}

/** Returns the sequence number of the last record. Sequence numbers wrap from 2^31-1 to 0. */
export function readLastSequence(buffer: Buffer, position: number): number {
  const base = readBaseSequence(buffer, position);
  return base === noSequence ? noSequence : (base + readLastOffsetDelta(buffer, position)) % 0x80000000;
}

export function readRecordCount(buffer: Buffer, position: number): number {
  return buffer.readInt32BE(position + countOffset);
}

/**
 * The CRC does not cover the base offset or the leader epoch, so they can be written without recomputing the
 * CRC.
 */
export function writeBaseOffset(buffer: Buffer, position: number, offset: number): void {
  writeInt64(buffer, position, offset);
}

export function writeLeaderEpoch(buffer: Buffer, position: number, leaderEpoch: number): void {
  buffer.writeInt32BE(leaderEpoch, position + leaderEpochOffset);
}

export function writeBatchSize(buffer: Buffer, position: number, size: number): void {
  buffer.writeInt32BE(size - batchOverhead, position + batchLengthOffset);
}

export function writeMagic(buffer: Buffer, position: number): void {
  buffer.writeInt8(2, position + magicOffset);
}

export function writeCrc(buffer: Buffer, position: number, crc: number): void {
  buffer.writeUInt32BE(crc, position + crcOffset);
}

/** The CRC covers this field and all fields below, so the caller must recompute it. */
export function writeAttributes(buffer: Buffer, position: number, attributes: number): void {
  buffer.writeInt16BE(attributes, position + attributesOffset);
}

export function writeTimestamps(buffer: Buffer, position: number, base: number, max: number): void {
  writeInt64(buffer, position + baseTimestampOffset, base);
  writeInt64(buffer, position + maxTimestampOffset, max);
}

export function writeMaxTimestamp(buffer: Buffer, position: number, max: number): void {
  writeInt64(buffer, position + maxTimestampOffset, max);
}

export function writeProducer(
  buffer: Buffer,
  position: number,
  id: number,
  epoch: number,
  sequence: number,
): void {
  writeInt64(buffer, position + producerIdOffset, id);
  buffer.writeInt16BE(epoch, position + producerEpochOffset);
  buffer.writeInt32BE(sequence, position + baseSequenceOffset);
}

export function writeCounts(buffer: Buffer, position: number, lastOffsetDelta: number, count: number): void {
  buffer.writeInt32BE(lastOffsetDelta, position + lastOffsetDeltaOffset);
  buffer.writeInt32BE(count, position + countOffset);
}

/** Reads an int64 as a number. Throws RecordError if the value exceeds 2^53. */
function readInt64(buffer: Buffer, position: number): number {
  const value = readRoundedInt64(buffer, position);
  if (Math.abs(value) > Number.MAX_SAFE_INTEGER) throw RecordError.invalid('A 64-bit field exceeds 2^53');
  return value;
}

function readRoundedInt64(buffer: Buffer, position: number): number {
  return buffer.readInt32BE(position) * 0x100000000 + buffer.readUInt32BE(position + 4);
}

function writeInt64(buffer: Buffer, position: number, value: number): void {
  buffer.writeInt32BE(Math.floor(value / 0x100000000), position);
  buffer.writeUInt32BE(value >>> 0, position + 4);
}
