/** Puts into a damaged log what other nodes' copies of it have, and keeps count of what nobody has. */
import {
  readBaseOffset,
  readLastOffset,
  readLastOffsetDelta,
  readLeaderEpoch,
  writeBaseOffset,
  writeLeaderEpoch,
} from '../../protocol/recordBatch.ts';
import { type EpochEntry, LeaderEpochCache } from '../log/leaderEpochCache.ts';
import type { Segment } from '../log/segment.ts';
import type { LogCopies } from './logCopies.ts';
import type { LogPosition } from './wholeBatches.ts';

/** Offsets of a segment are stored relative to its first, in 32 bits: no log leaves a larger gap in one. */
export const maxRelativeOffset = 0x7fffffff;

/** What became of the damage in one log, in messages. */
export interface RepairSummary {
  /** Taken from other nodes. */
  readonly repairedCount: number;
  /** From the first of these offsets to before the second, nobody has them. */
  readonly lostRanges: readonly (readonly [from: number, to: number])[];
}

export class LogRepair {
  readonly #copies: LogCopies;
  readonly #epochs: LeaderEpochCache;
  readonly #lostRanges: [number, number][] = [];
  readonly #modifiedSegments = new Set<Segment>();
  #repairedCount = 0;

  /** @param epochs what the log's own checkpoint says */
  constructor(copies: LogCopies, epochs: readonly EpochEntry[]) {
    this.#copies = copies;
    this.#epochs = new LeaderEpochCache(epochs);
  }

  get summary(): RepairSummary {
    return { repairedCount: this.#repairedCount, lostRanges: this.#lostRanges };
  }

  /** Whether a segment is not as its file has it. */
  isModified(segment: Segment): boolean {
    return this.#modifiedSegments.has(segment);
  }

  markModified(segment: Segment): void {
    this.#modifiedSegments.add(segment);
  }

  /** Everything from the segment's end to before `to` is damaged: what others have of it is appended. */
  repairUpTo(segment: Segment, to: number): void {
    this.#modifiedSegments.add(segment);
    for (const batch of this.findMissingBatches(segment.nextOffset, to)) {
      this.recordLoss(segment.nextOffset, readBaseOffset(batch, 0));
      segment.append(batch, 0);
    }
    this.recordLoss(segment.nextOffset, to);
  }

  /**
   * A batch whose contents are whole, as it was written. Where it belongs its checksum does not cover: its
   * neighbours say it, and behind the last one of a log others that have it too, or else the checkpoint of
   * epochs, which is written first. A flipped bit takes it too far, or back before what is there.
   * @returns undefined when there is no room for it
   */
  repairPosition(batch: Buffer, before: LogPosition, after: LogPosition): Buffer | undefined {
    const stated = { nextOffset: Number(batch.readBigInt64BE(0)), epoch: readLeaderEpoch(batch, 0) };
    if (stated.nextOffset === before.nextOffset && stated.epoch === before.epoch) return batch;
    const maxBaseOffset = after.nextOffset - readLastOffsetDelta(batch, 0) - 1;
    if (maxBaseOffset < before.nextOffset) return undefined;
    const others = this.#copies.findPositions(batch, before.nextOffset);
    const offsets = [stated, ...others].map((position) => position.nextOffset);
    const nextOffset = minInRange(before.nextOffset, maxBaseOffset, offsets);
    // The last offset: where a log begins inside a batch, the checkpoint knows nothing of what was before.
    const checkpointEpoch = this.#epochs.epochForOffset(nextOffset + readLastOffsetDelta(batch, 0));
    const epochs =
      others.length > 0 ? others.map((position) => position.epoch) : [checkpointEpoch ?? stated.epoch];
    // Where the checkpoint says the same, it is the batch behind that is damaged.
    const isConfirmed = stated.epoch === checkpointEpoch && checkpointEpoch >= before.epoch;
    const epoch = isConfirmed
      ? stated.epoch
      : minInRange(before.epoch, after.epoch, [stated.epoch, ...epochs]);
    if (stated.nextOffset === nextOffset && stated.epoch === epoch) return batch;
    const repaired = Buffer.from(batch);
    writeBaseOffset(repaired, 0, nextOffset);
    writeLeaderEpoch(repaired, 0, epoch);
    return repaired;
  }

  /**
   * What others have between two offsets, where a file may be missing, or nothing; `isBeginning` as in
   * `LogCopies`.
   */
  findMissingBatches(from: number, to: number, isLogStart = false): readonly Buffer[] {
    if (from >= to) return [];
    const matchesEpoch = (offset: number, epoch: number): boolean => this.#matchesEpoch(offset, epoch);
    const batches = this.#copies.between(from, to, matchesEpoch, isLogStart);
    for (const batch of batches)
      this.#repairedCount += readLastOffset(batch, 0) - readBaseOffset(batch, 0) + 1;
    return batches;
  }

  /**
   * Another node may have written there in an epoch that this log never saw, before it followed the same
   * leader.
   */
  #matchesEpoch(offset: number, epoch: number): boolean {
    return (this.#epochs.epochForOffset(offset) ?? epoch) === epoch;
  }

  /** Nobody has what was between two offsets; it is counted once. */
  recordLoss(from: number, to: number): void {
    const start = Math.max(from, this.#lostRanges.at(-1)?.[1] ?? 0);
    if (start < to) this.#lostRanges.push([start, to]);
  }
}

/** The least of these numbers that is possible, or the first possible one when none is. */
function minInRange(first: number, last: number, numbers: readonly number[]): number {
  const possible = numbers.filter(
    (number) => number >= first && number <= last && number - first < maxRelativeOffset,
  );
  return possible.length === 0 ? first : Math.min(...possible);
}
