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
export interface LogPlace {
  readonly nextOffset: number;
  readonly epoch: number;
}

/** Whether a batch begins at `position` and is as it was written. */
export function isWhole(bytes: Buffer, position: number): boolean {
  return hasWholeContent(bytes, position) && hasOffset(bytes, position);
}

/** As far as the checksum tells: wherever the batch says that it belongs. */
function hasWholeContent(bytes: Buffer, position: number): boolean {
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
export function endOfContent(bytes: Buffer, position: number): number | undefined {
  return hasWholeContent(bytes, position) ? position + readBatchSize(bytes, position) : undefined;
}

/**
 * These bytes as a batch, when its contents are whole: how long it is, and its version, the checksum does not
 * cover.
 * @returns a copy where that was damaged, undefined when the contents are, too
 */
export function withWholeContent(batch: Buffer): Buffer | undefined {
  if (endOfContent(batch, 0) === batch.length) return batch;
  if (batch.length < batchHeaderSize) return undefined;
  const mended = Buffer.from(batch);
  writeBatchSize(mended, 0, mended.length);
  writeMagic(mended, 0);
  return hasWholeContent(mended, 0) ? mended : undefined;
}

/**
 * Whether a whole batch stands where the log goes on. Where it leaves a gap, or begins an epoch, the batch
 * behind it is asked: of two that contradict each other, the one that also fits without the other is right.
 * @param later a place in the log that certainly comes after this batch
 */
export function isInPlace(bytes: Buffer, position: number, before: LogPlace, later: LogPlace): boolean {
  const baseOffset = readBaseOffset(bytes, position);
  const epoch = readLeaderEpoch(bytes, position);
  if (baseOffset === before.nextOffset && epoch === before.epoch) return true;
  if (baseOffset < before.nextOffset || epoch < before.epoch) return false;
  const next = position + readBatchSize(bytes, position);
  const behind = placeAt(bytes, next) ?? later;
  const isBehindRight = behind.nextOffset >= before.nextOffset && behind.epoch >= before.epoch;
  const isBefore = baseOffset === before.nextOffset || readLastOffset(bytes, position) < behind.nextOffset;
  return !isBehindRight || (isBefore && epoch <= behind.epoch);
}

/** Where the log stands as the header of a batch says; undefined where none begins. */
export function placeAt(bytes: Buffer, position: number): LogPlace | undefined {
  if (!isHeader(bytes, position)) return undefined;
  return { nextOffset: readBaseOffset(bytes, position), epoch: readLeaderEpoch(bytes, position) };
}

/**
 * Where, behind damage, the next whole batch begins; undefined when none does. Messages may hold batches of
 * their own: what counts is followed by another batch or by the end.
 */
export function findWhole(bytes: Buffer, from: number, leastOffset: number): number | undefined {
  let found = bytes.indexOf(magic, from + magicPosition);
  for (; found !== -1; found = bytes.indexOf(magic, found + 1)) {
    const position = found - magicPosition;
    if (!isHeader(bytes, position) || readBaseOffset(bytes, position) < leastOffset) continue;
    const end = position + readBatchSize(bytes, position);
    if ((end === bytes.length || isHeader(bytes, end)) && isWhole(bytes, position)) return position;
  }
  return undefined;
}

/**
 * How many messages were in the batches from `position` on that are damaged, but all there. What was being
 * written when a process died ends too soon, and nobody was promised it.
 */
export function countDamaged(bytes: Buffer, position: number): number {
  let count = 0;
  for (let next = position; isHeader(bytes, next); next += readBatchSize(bytes, next)) {
    if (next + readBatchSize(bytes, next) > bytes.length) break;
    const offsets = readLastOffsetDelta(bytes, next) + 1;
    count += offsets === readRecordCount(bytes, next) ? offsets : 1;
  }
  return count;
}

/** All whole batches of a segment's bytes, by position. */
export function* wholeBatches(bytes: Buffer): Generator<number, void, undefined> {
  let position: number | undefined = 0;
  while (position !== undefined && position < bytes.length) {
    if (isWhole(bytes, position)) {
      yield position;
      position += readBatchSize(bytes, position);
    } else position = findWhole(bytes, position + 1, 0);
  }
}

/** Whether these bytes could begin a batch, by its header alone. */
function isHeader(bytes: Buffer, position: number): boolean {
  if (position + batchHeaderSize > bytes.length || bytes[position + magicPosition] !== magic) return false;
  return hasOffset(bytes, position) && readBatchSize(bytes, position) >= batchHeaderSize;
}

/** Nobody has written 2^48 messages into one partition. */
function hasOffset(bytes: Buffer, position: number): boolean {
  return bytes.readUInt16BE(position) === 0;
}
