/**
 * Finds the valid batches in a segment's bytes, skipping damaged ranges. The CRC does not cover a batch's
 * base offset and leader epoch. These two fields are assumed to be correct unless the neighboring batches
 * contradict them.
 */
import { crc32c } from '../../../formats/protocol/crc32c.ts';
import {
  batchHeaderSize,
  batchSizeAt,
  crcStart,
  RecordError,
  readBaseOffset,
  readBatchSize,
  readCrc,
  readLastOffset,
  readLastOffsetDelta,
  readLeaderEpoch,
  readMagic,
  readRecordCount,
  writeBatchSize,
  writeMagic,
} from '../../../formats/protocol/recordBatch.ts';

const magic = 2;
/** The position of the magic byte in a batch. */
const magicPosition = 16;

/** A point in a log. All later batches have at least this offset and this leader epoch. */
export interface LogPosition {
  readonly nextOffset: number;
  readonly epoch: number;
}

/** Returns true if an intact batch starts at `position`. */
export function isValidBatch(bytes: Buffer, position: number): boolean {
  return hasValidContent(bytes, position) && hasPlausibleOffset(bytes, position);
}

/** Checks the size, magic and CRC, but not the base offset or epoch. */
function hasValidContent(bytes: Buffer, position: number): boolean {
  try {
    const size = batchSizeAt(bytes, position);
    return (
      size > 0 &&
      readMagic(bytes, position) === magic &&
      readLastOffsetDelta(bytes, position) >= 0 &&
      crc32c(bytes, position + crcStart, position + size) === readCrc(bytes, position)
    );
  } catch (error) {
    if (!(error instanceof RecordError)) throw error;
    return false;
  }
}

/** Returns the end position of the batch, or undefined if its content is damaged. */
export function findBatchEnd(bytes: Buffer, position: number): number | undefined {
  return hasValidContent(bytes, position) ? position + readBatchSize(bytes, position) : undefined;
}

/**
 * Repairs the length and magic fields of a batch. The CRC does not cover these fields.
 * @returns the same batch if it is intact, a repaired copy if only these fields are damaged, or undefined if
 * the content is damaged too
 */
export function repairBatchFraming(batch: Buffer): Buffer | undefined {
  if (findBatchEnd(batch, 0) === batch.length) return batch;
  if (batch.length < batchHeaderSize) return undefined;
  const repaired = Buffer.from(batch);
  writeBatchSize(repaired, 0, repaired.length);
  writeMagic(repaired, 0);
  return hasValidContent(repaired, 0) ? repaired : undefined;
}

/**
 * Returns true if the offset and epoch of a valid batch fit after the previous batch. If the batch leaves a
 * gap or starts a new epoch, it is also compared with the next batch. If the two conflict and the next batch
 * fits after the previous one, this batch is treated as damaged.
 * @param laterPosition a position that is known to come after this batch
 */
export function isInSequence(
  bytes: Buffer,
  position: number,
  before: LogPosition,
  laterPosition: LogPosition,
): boolean {
  const baseOffset = readBaseOffset(bytes, position);
  const epoch = readLeaderEpoch(bytes, position);
  if (baseOffset === before.nextOffset && epoch === before.epoch) return true;
  if (baseOffset < before.nextOffset || epoch < before.epoch) return false;
  const next = position + readBatchSize(bytes, position);
  const after = readLogPosition(bytes, next) ?? laterPosition;
  const isNextPlausible = after.nextOffset >= before.nextOffset && after.epoch >= before.epoch;
  const isBefore = baseOffset === before.nextOffset || readLastOffset(bytes, position) < after.nextOffset;
  return !isNextPlausible || (isBefore && epoch <= after.epoch);
}

/** Returns the base offset and epoch from a batch header, or undefined if no batch starts here. */
export function readLogPosition(bytes: Buffer, position: number): LogPosition | undefined {
  if (!isPlausibleHeader(bytes, position)) return undefined;
  return { nextOffset: readBaseOffset(bytes, position), epoch: readLeaderEpoch(bytes, position) };
}

/**
 * Returns the position of the next valid batch after a damaged range, or undefined. A record's value can
 * itself contain a batch. To skip such values, a batch is accepted only if another batch header or the end of
 * the file follows it.
 */
export function findNextValidBatch(bytes: Buffer, from: number, minOffset: number): number | undefined {
  let magicIndex = bytes.indexOf(magic, from + magicPosition);
  for (; magicIndex !== -1; magicIndex = bytes.indexOf(magic, magicIndex + 1)) {
    const position = magicIndex - magicPosition;
    if (!isPlausibleHeader(bytes, position) || readBaseOffset(bytes, position) < minOffset) continue;
    const end = position + readBatchSize(bytes, position);
    if ((end === bytes.length || isPlausibleHeader(bytes, end)) && isValidBatch(bytes, position))
      return position;
  }
  return undefined;
}

/**
 * Counts the records in the complete but damaged batches from `position` on. An incomplete batch is not
 * counted, because it comes from an interrupted write that was never acknowledged.
 */
export function countDamagedRecords(bytes: Buffer, position: number): number {
  let count = 0;
  for (let next = position; isPlausibleHeader(bytes, next); next += readBatchSize(bytes, next)) {
    if (next + readBatchSize(bytes, next) > bytes.length) break;
    const offsets = readLastOffsetDelta(bytes, next) + 1;
    count += offsets === readRecordCount(bytes, next) ? offsets : 1;
  }
  return count;
}

/** Yields the positions of all valid batches. */
export function* validBatchPositions(bytes: Buffer): Generator<number, void, undefined> {
  let position: number | undefined = 0;
  while (position !== undefined && position < bytes.length) {
    if (isValidBatch(bytes, position)) {
      yield position;
      position += readBatchSize(bytes, position);
    } else position = findNextValidBatch(bytes, position + 1, 0);
  }
}

/** Returns true if the bytes look like a batch header. Does not verify the CRC. */
function isPlausibleHeader(bytes: Buffer, position: number): boolean {
  if (position + batchHeaderSize > bytes.length || bytes[position + magicPosition] !== magic) return false;
  return hasPlausibleOffset(bytes, position) && readBatchSize(bytes, position) >= batchHeaderSize;
}

/** Treats a base offset of 2^48 or more as damage. */
function hasPlausibleOffset(bytes: Buffer, position: number): boolean {
  return bytes.readUInt16BE(position) === 0;
}
