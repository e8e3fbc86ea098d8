/** Repairs a damaged log from other brokers' copies, and tracks the offsets that no copy has. */
import type { Compression } from '../../../formats/protocol/compression.ts';
import { controlRecordType, encodeControlKey } from '../../../formats/protocol/controlRecords.ts';
import {
  readBaseOffset,
  readLastOffset,
  readLastOffsetDelta,
  readLeaderEpoch,
  writeBaseOffset,
  writeLeaderEpoch,
} from '../../../formats/protocol/recordBatch.ts';
import { encodeBatch } from '../../../formats/protocol/records.ts';
import { type EpochEntry, LeaderEpochCache } from '../log/leaderEpochCache.ts';
import { computeMaxTimestamp, setMaxTimestamp } from '../log/maxTimestamp.ts';
import type { LogSegment } from '../log/segment.ts';
import type { LogPosition } from './batchScanning.ts';
import type { LogCopies } from './logCopies.ts';
import type { ReportRepair } from './storage.ts';

/**
 * Offsets in a segment are stored as 32-bit values relative to its base offset, so no gap in a segment is
 * larger than this.
 */
export const maxRelativeOffset = 0x7fffffff;

/** The result of repairing one log. */
export interface RepairSummary {
  /** The number of records copied from other brokers. */
  readonly repairedCount: number;
  /** The offset ranges [from, to) that no broker has. */
  readonly lostRanges: readonly (readonly [from: number, to: number])[];
}

export class LogRepair {
  readonly #copies: LogCopies;
  readonly #epochs: LeaderEpochCache;
  readonly #compression: Compression | undefined;
  readonly #lostRanges: [number, number][] = [];
  readonly #modifiedSegments = new WeakSet<LogSegment>();
  #repairedCount = 0;

  /** @param epochs the entries of the log's leader epoch checkpoint */
  constructor(copies: LogCopies, epochs: readonly EpochEntry[], compression: Compression | undefined) {
    this.#compression = compression;
    this.#copies = copies;
    this.#epochs = new LeaderEpochCache(epochs);
  }

  get summary(): RepairSummary {
    return { repairedCount: this.#repairedCount, lostRanges: this.#lostRanges };
  }

  /** Returns true if the segment now differs from its file. */
  isModified(segment: LogSegment): boolean {
    return this.#modifiedSegments.has(segment);
  }

  markModified(segment: LogSegment): void {
    this.#modifiedSegments.add(segment);
  }

  /**
   * Corrects the maximum timestamp of a verified batch in place. Releases up to 0.3 stored the producer's
   * value. The file is not rewritten, because the batch keeps its size and every start has the same result.
   */
  correctMaxTimestamp(bytes: Buffer, position: number): void {
    setMaxTimestamp(bytes, position, computeMaxTimestamp(bytes, position, this.#compression));
  }

  /** Fills the damaged range between the end of the segment and `to` with batches from other copies. */
  repairUpTo(segment: LogSegment, to: number): void {
    this.#modifiedSegments.add(segment);
    for (const batch of this.findDamagedBatches(segment.nextOffset, to)) segment.append(batch, 0);
  }

  /** Yields the batches that other copies have in [from, to), and records the other offsets as lost. */
  *findDamagedBatches(from: number, to: number): Generator<Buffer> {
    let next = from;
    for (const batch of this.findMissingBatches(from, to)) {
      this.recordLoss(next, readBaseOffset(batch, 0));
      next = readLastOffset(batch, 0) + 1;
      yield batch;
    }
    this.recordLoss(next, to);
  }

  /**
   * Repairs the base offset and leader epoch of a batch. The CRC does not cover these fields, and a flipped
   * bit can make them too high or too low.
   *
   * The neighboring batches define the valid range of both values. The last batch of a log has no next batch,
   * so its values are taken from other brokers' copies. If there are no copies, the epoch checkpoint is used,
   * because it is written before the batch.
   * @returns the batch or a repaired copy, or undefined if the batch does not fit between its neighbors
   */
  repairPosition(batch: Buffer, before: LogPosition, after: LogPosition): Buffer | undefined {
    const headerPosition = { nextOffset: Number(batch.readBigInt64BE(0)), epoch: readLeaderEpoch(batch, 0) };
    if (headerPosition.nextOffset === before.nextOffset && headerPosition.epoch === before.epoch)
      return batch;
    const maxBaseOffset = after.nextOffset - readLastOffsetDelta(batch, 0) - 1;
    if (maxBaseOffset < before.nextOffset) return undefined;
    const copyPositions = this.#copies.findPositions(batch, before.nextOffset, after.nextOffset);
    const offsets = [headerPosition, ...copyPositions].map((position) => position.nextOffset);
    const nextOffset = minInRange(before.nextOffset, maxBaseOffset, offsets);
    // Look up the epoch by the batch's last offset. If the log starts inside the batch, the checkpoint has no
    // entry for its base offset.
    const checkpointEpoch = this.#epochs.epochForOffset(nextOffset + readLastOffsetDelta(batch, 0));
    const epochs =
      copyPositions.length > 0
        ? copyPositions.map((position) => position.epoch)
        : [checkpointEpoch ?? headerPosition.epoch];
    // If the checkpoint confirms this batch's epoch, keep it. A conflict with the next batch then means that
    // the next batch is damaged.
    const isConfirmed = headerPosition.epoch === checkpointEpoch && checkpointEpoch >= before.epoch;
    const epoch = isConfirmed
      ? headerPosition.epoch
      : minInRange(before.epoch, after.epoch, [headerPosition.epoch, ...epochs]);
    if (headerPosition.nextOffset === nextOffset && headerPosition.epoch === epoch) return batch;
    const repaired = Buffer.from(batch);
    writeBaseOffset(repaired, 0, nextOffset);
    writeLeaderEpoch(repaired, 0, epoch);
    return repaired;
  }

  /**
   * Yields the batches that other copies have in [from, to), and counts them as repaired. See
   * `LogCopies.between` for `isLogStart`.
   */
  *findMissingBatches(from: number, to: number, isLogStart = false): Generator<Buffer> {
    if (from >= to) return;
    const matchesEpoch = (offset: number, epoch: number): boolean => this.#matchesEpoch(offset, epoch);
    for (const batch of this.#copies.between(from, to, matchesEpoch, isLogStart)) {
      this.correctMaxTimestamp(batch, 0);
      this.#repairedCount += readLastOffset(batch, 0) - readBaseOffset(batch, 0) + 1;
      yield batch;
    }
  }

  /**
   * Returns false for a batch from another replica if this log's checkpoint has a different epoch at that
   * offset. The other replica has diverged there, so this log never had the batch.
   */
  #matchesEpoch(offset: number, epoch: number): boolean {
    return (this.#epochs.epochForOffset(offset) ?? epoch) === epoch;
  }

  /** Records that no broker has the offsets in [from, to). Overlapping ranges are counted once. */
  recordLoss(from: number, to: number): void {
    const start = Math.max(from, this.#lostRanges.at(-1)?.[1] ?? 0);
    if (start < to) this.#lostRanges.push([start, to]);
  }
}

export function reportRepairs(
  directory: string,
  { repairedCount, lostRanges }: RepairSummary,
  report: ReportRepair,
): void {
  if (repairedCount > 0)
    report(`${directory}: ${formatMessagesWere(repairedCount)} damaged and restored from other brokers`);
  for (const [from, to] of lostRanges) {
    const description = `${formatMessagesWere(to - from)} damaged on all brokers, starting at offset ${from}`;
    report(`${directory}: ${description}. All other messages are readable`, 'lost');
  }
}

/** Returns the start of a sentence, such as "2 messages were". */
export function formatMessagesWere(count: number): string {
  return count === 1 ? '1 message was' : `${count} messages were`;
}

/**
 * Returns a commit marker that covers the lost offsets in [baseOffset, end) and has no producer. All clients
 * skip this marker, and it is replicated and persisted like any batch. An empty batch would be valid in
 * Kafka, but KafkaJS would fetch it forever.
 */
export function createGapMarker(baseOffset: number, end: number, leaderEpoch: number): Buffer {
  const key = encodeControlKey(controlRecordType.commit);
  const marker = { key, value: Buffer.alloc(6), offsetDelta: end - baseOffset - 1 };
  return encodeBatch({ records: [marker], control: true, baseOffset, leaderEpoch });
}

/** Returns the smallest of the numbers in [first, last], or `first` if there is none. */
function minInRange(first: number, last: number, numbers: readonly number[]): number {
  const candidates = numbers.filter(
    (number) => number >= first && number <= last && number - first < maxRelativeOffset,
  );
  return candidates.length === 0 ? first : Math.min(...candidates);
}
