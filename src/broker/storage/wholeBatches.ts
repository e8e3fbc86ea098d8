/**
 * Finds the batches of a segment's bytes that are whole, past whatever is damaged between them. The checksum
 * covers a batch's records, not its offset and its leader epoch: these are believed when the neighbours do
 * not say otherwise.
 */
import { crc32c } from '../../protocol/crc32c.ts';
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
} from '../../protocol/recordBatch.ts';

const magic = 2;
/** Of the magic byte, from a batch's first. */
const magicPosition = 16;

/**
 * A moment of a log: what is written from there on has this offset or a later one, and this leader epoch or a
 * later one.
 */
export interface LogPosition {
  readonly nextOffset: number;
  readonly epoch: number;
}

/** Whether a batch begins at `position` and is as it was written. */
export function isValidBatch(bytes: Buffer, position: number): boolean {
  return hasValidContent(bytes, position) && hasPlausibleOffset(bytes, position);
}

/** As far as the checksum tells: wherever the batch says that it belongs. */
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

/** Where a batch ends whose contents are whole, as its length says. */
export function findBatchEnd(bytes: Buffer, position: number): number | undefined {
  return hasValidContent(bytes, position) ? position + readBatchSize(bytes, position) : undefined;
}

/**
 * These bytes as a batch, when its contents are whole: how long it is, and its version, the checksum does not
 * cover.
 * @returns a copy where that was damaged, undefined when the contents are, too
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
 * Whether a whole batch stands where the log goes on. Where it leaves a gap, or begins an epoch, the batch
 * behind it is asked: of two that contradict each other, the one that also fits without the other is right.
 * @param later a place in the log that certainly comes after this batch
 */
export function isInSequence(
  bytes: Buffer,
  position: number,
  before: LogPosition,
  later: LogPosition,
): boolean {
  const baseOffset = readBaseOffset(bytes, position);
  const epoch = readLeaderEpoch(bytes, position);
  if (baseOffset === before.nextOffset && epoch === before.epoch) return true;
  if (baseOffset < before.nextOffset || epoch < before.epoch) return false;
  const next = position + readBatchSize(bytes, position);
  const after = readLogPosition(bytes, next) ?? later;
  const isNextPlausible = after.nextOffset >= before.nextOffset && after.epoch >= before.epoch;
  const isBefore = baseOffset === before.nextOffset || readLastOffset(bytes, position) < after.nextOffset;
  return !isNextPlausible || (isBefore && epoch <= after.epoch);
}

/** Where the log stands as the header of a batch says; undefined where none begins. */
export function readLogPosition(bytes: Buffer, position: number): LogPosition | undefined {
  if (!isPlausibleHeader(bytes, position)) return undefined;
  return { nextOffset: readBaseOffset(bytes, position), epoch: readLeaderEpoch(bytes, position) };
}

/**
 * Where, behind damage, the next whole batch begins; undefined when none does. Messages may hold batches of
 * their own: what counts is followed by another batch or by the end.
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
 * How many messages were in the batches from `position` on that are damaged, but all there. What was being
 * written when a process died ends too soon, and nobody was promised it.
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

/** All whole batches of a segment's bytes, by position. */
export function* validBatchPositions(bytes: Buffer): Generator<number, void, undefined> {
  let position: number | undefined = 0;
  while (position !== undefined && position < bytes.length) {
    if (isValidBatch(bytes, position)) {
      yield position;
      position += readBatchSize(bytes, position);
    } else position = findNextValidBatch(bytes, position + 1, 0);
  }
}

/** Whether these bytes could begin a batch, by its header alone. */
function isPlausibleHeader(bytes: Buffer, position: number): boolean {
  if (position + batchHeaderSize > bytes.length || bytes[position + magicPosition] !== magic) return false;
  return hasPlausibleOffset(bytes, position) && readBatchSize(bytes, position) >= batchHeaderSize;
}

/** Nobody has written 2^48 messages into one partition. */
function hasPlausibleOffset(bytes: Buffer, position: number): boolean {
  return bytes.readUInt16BE(position) === 0;
}
