/**
 * Compacts one batch by the rules of Kafka's Cleaner and KIP-534. When records are removed, the batch keeps
 * its offset range, producer, sequence and epochs. The offsets of the remaining records therefore do not
 * change.
 */
import { type Compression, compressionCodec } from '../../../formats/protocol/compression.ts';
import { crc32c } from '../../../formats/protocol/crc32c.ts';
import {
  batchHeaderSize,
  compressionMask,
  crcStart,
  deleteHorizonBit,
  isControl,
  isLogAppendTime,
  isTransactional,
  noTimestamp,
  RecordError,
  readAttributes,
  readBaseOffset,
  readBaseSequence,
  readCompressionCodec,
  readDeleteHorizon,
  readLastOffset,
  readLastOffsetDelta,
  readLeaderEpoch,
  readMaxTimestamp,
  readProducerEpoch,
  readProducerId,
  readRecordCount,
  writeAttributes,
  writeBatchSize,
  writeCounts,
  writeCrc,
  writeTimestamps,
} from '../../../formats/protocol/recordBatch.ts';
import { type DecodedRecord, decodeRecords, encodeBatch } from '../../../formats/protocol/records.ts';
import type { OffsetMap } from './offsetMap.ts';

export interface CleaningRules {
  readonly lastOffsets: OffsetMap;
  /** The start time of this round, in milliseconds. */
  readonly now: number;
  /** `delete.retention.ms` */
  readonly deleteRetentionMs: number;
  /** Decompresses batches. If undefined, compressed batches are not compacted. */
  readonly compression: Compression | undefined;
  /** The first offset that this round must not clean. */
  readonly upperBound: number;
  /** Returns true for a producer's last batch before `upperBound`. */
  isLastOfProducer(batch: Buffer): boolean;
  /** Returns true if the leader epoch changes at this batch. */
  isFirstOfEpoch(batch: Buffer): boolean;
}

/**
 * The latest time that can be set for removing tombstones and transaction markers. It is far in the future,
 * but small enough that its difference from a record's timestamp is an exact integer.
 */
const maxDeleteHorizonMs = 2 ** 52 - 1;

/**
 * Compacts a batch. Returns the same batch if nothing changes, a rewritten batch if something does, or
 * undefined if the batch can be removed.
 * @param isDiscardable true for aborted records, and for a transaction marker whose transaction has no
 * records left
 */
export function cleanBatch(batch: Buffer, isDiscardable: boolean, rules: CleaningRules): Buffer | undefined {
  if (readRecordCount(batch, 0) === 0) return mustKeepEmptyBatch(batch, rules) ? batch : undefined;
  const horizon = readDeleteHorizon(batch, 0);
  // Transaction markers are retained for the same time as tombstones, so that a consumer that has read part
  // of a transaction still finds its end.
  const canDiscardNow = !isControl(batch, 0) || (horizon !== undefined && horizon <= rules.now);
  const retained = isDiscardable && canDiscardNow ? [] : filterRetainedRecords(batch, rules);
  if (retained === undefined) return batch;
  if (retained.length === 0) return mustKeepEmptyBatch(batch, rules) ? toEmptyBatch(batch) : undefined;
  const needsHorizon = isControl(batch, 0) ? isDiscardable : retained.some(({ value }) => value === null);
  const newHorizon = needsHorizon
    ? Math.min(rules.now + rules.deleteRetentionMs, maxDeleteHorizonMs)
    : undefined;
  if (retained.length === readRecordCount(batch, 0) && (horizon ?? newHorizon) === horizon) return batch;
  return rewriteBatch(batch, retained, horizon ?? newHorizon, rules.compression);
}

/** Decodes the records of a batch. Returns undefined if the batch is malformed or no codec is available. */
export function tryDecodeRecords(
  batch: Buffer,
  compression: Compression | undefined,
): DecodedRecord[] | undefined {
  try {
    return [...decodeRecords(batch, compression)];
  } catch (error) {
    if (error instanceof RecordError) return undefined;
    throw error;
  }
}

/**
 * Returns true if a batch without records must be kept. There are three reasons:
 * - It holds a producer's last sequence number, which a new leader needs.
 * - It marks the end of the cleaned range, which consumers need.
 * - It starts a leader epoch. A follower that later becomes the leader needs the epoch to detect diverging
 *   replicas.
 */
function mustKeepEmptyBatch(batch: Buffer, rules: CleaningRules): boolean {
  const endsCleanedRange = readLastOffset(batch, 0) + 1 === rules.upperBound;
  return endsCleanedRange || rules.isLastOfProducer(batch) || rules.isFirstOfEpoch(batch);
}

function filterRetainedRecords(batch: Buffer, rules: CleaningRules): readonly DecodedRecord[] | undefined {
  const records = tryDecodeRecords(batch, rules.compression);
  if (records === undefined || isControl(batch, 0)) return records;
  const horizon = readDeleteHorizon(batch, 0);
  const keepsTombstones = horizon === undefined || rules.now < horizon;
  return records.filter(({ key, value, offset }) => {
    if (offset > rules.lastOffsets.latestOffset) return true;
    if (key === null || offset < rules.lastOffsets.get(key)) return false;
    return value !== null || keepsTombstones;
  });
}

function rewriteBatch(
  batch: Buffer,
  records: readonly DecodedRecord[],
  deleteHorizon: number | undefined,
  compression: Compression | undefined,
): Buffer {
  const baseOffset = readBaseOffset(batch, 0);
  const codec = compressionCodec(readCompressionCodec(batch, 0));
  return encodeBatch({
    records: records.map((record) => ({ ...record, offsetDelta: record.offset - baseOffset })),
    baseOffset,
    leaderEpoch: readLeaderEpoch(batch, 0),
    producerId: readProducerId(batch, 0),
    producerEpoch: readProducerEpoch(batch, 0),
    baseSequence: readBaseSequence(batch, 0),
    transactional: isTransactional(batch, 0),
    control: isControl(batch, 0),
    lastOffsetDelta: readLastOffsetDelta(batch, 0),
    ...(isLogAppendTime(batch, 0) ? { logAppendTime: readMaxTimestamp(batch, 0) } : {}),
    ...(deleteHorizon === undefined ? {} : { deleteHorizon }),
    ...(codec === undefined || compression === undefined ? {} : { codec, compression }),
  });
}

/** Returns only the header, which preserves the offsets, epochs, producer and largest timestamp. */
function toEmptyBatch(batch: Buffer): Buffer {
  const bytes = Buffer.from(batch.subarray(0, batchHeaderSize));
  writeBatchSize(bytes, 0, batchHeaderSize);
  writeAttributes(bytes, 0, readAttributes(batch, 0) & ~(compressionMask | deleteHorizonBit));
  writeTimestamps(bytes, 0, noTimestamp, readMaxTimestamp(batch, 0));
  writeCounts(bytes, 0, readLastOffsetDelta(batch, 0), 0);
  writeCrc(bytes, 0, crc32c(bytes, crcStart));
  return bytes;
}
