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
import type { LogPlace } from './wholeBatches.ts';

/** Offsets of a segment are stored relative to its first, in 32 bits: no log leaves a larger gap in one. */
export const widestSegment = 0x7fffffff;

/** What became of the damage in one log, in messages. */
export interface Mending {
  /** Taken from other nodes. */
  readonly mended: number;
  /** From the first of these offsets to before the second, nobody has them. */
  readonly lost: readonly (readonly [from: number, to: number])[];
}

export class LogMender {
  readonly #copies: LogCopies;
  readonly #epochs: LeaderEpochCache;
  readonly #lost: [number, number][] = [];
  readonly #touched = new Set<Segment>();
  #mended = 0;

  /** @param epochs what the log's own checkpoint says */
  constructor(copies: LogCopies, epochs: readonly EpochEntry[]) {
    this.#copies = copies;
    this.#epochs = new LeaderEpochCache(epochs);
  }

  get mending(): Mending {
    return { mended: this.#mended, lost: this.#lost };
  }

  /** Whether a segment is not as its file has it. */
  hasTouched(segment: Segment): boolean {
    return this.#touched.has(segment);
  }

  touched(segment: Segment): void {
    this.#touched.add(segment);
  }

  /** Everything from the segment's end to before `to` is damaged: what others have of it is appended. */
  mend(segment: Segment, to: number): void {
    this.#touched.add(segment);
    for (const batch of this.missing(segment.nextOffset, to)) {
      this.lose(segment.nextOffset, readBaseOffset(batch, 0));
      segment.append(batch, 0);
    }
    this.lose(segment.nextOffset, to);
  }

  /**
   * A batch whose contents are whole, as it was written. Where it belongs its checksum does not cover: its
   * neighbours say it, and behind the last one of a log others that have it too, or else the checkpoint of
   * epochs, which is written first. A flipped bit takes it too far, or back before what is there.
   * @returns undefined when there is no room for it
   */
  inPlace(batch: Buffer, before: LogPlace, behind: LogPlace): Buffer | undefined {
    const said = { nextOffset: Number(batch.readBigInt64BE(0)), epoch: readLeaderEpoch(batch, 0) };
    if (said.nextOffset === before.nextOffset && said.epoch === before.epoch) return batch;
    const latest = behind.nextOffset - readLastOffsetDelta(batch, 0) - 1;
    if (latest < before.nextOffset) return undefined;
    const others = this.#copies.placesOf(batch, before.nextOffset);
    const offsets = [said, ...others].map((place) => place.nextOffset);
    const nextOffset = leastBetween(before.nextOffset, latest, offsets);
    // The last offset: where a log begins inside a batch, the checkpoint knows nothing of what was before.
    const known = this.#epochs.epochForOffset(nextOffset + readLastOffsetDelta(batch, 0));
    const epochs = others.length > 0 ? others.map((place) => place.epoch) : [known ?? said.epoch];
    // Where the checkpoint says the same, it is the batch behind that is damaged.
    const isConfirmed = said.epoch === known && known >= before.epoch;
    const epoch = isConfirmed
      ? said.epoch
      : leastBetween(before.epoch, behind.epoch, [said.epoch, ...epochs]);
    if (said.nextOffset === nextOffset && said.epoch === epoch) return batch;
    const placed = Buffer.from(batch);
    writeBaseOffset(placed, 0, nextOffset);
    writeLeaderEpoch(placed, 0, epoch);
    return placed;
  }

  /**
   * What others have between two offsets, where a file may be missing, or nothing; `isBeginning` as in
   * `LogCopies`.
   */
  missing(from: number, to: number, isBeginning = false): readonly Buffer[] {
    if (from >= to) return [];
    const isOurs = (offset: number, epoch: number): boolean => this.#isOurs(offset, epoch);
    const batches = this.#copies.between(from, to, isOurs, isBeginning);
    for (const batch of batches) this.#mended += readLastOffset(batch, 0) - readBaseOffset(batch, 0) + 1;
    return batches;
  }

  /**
   * Another node may have written there in an epoch that this log never saw, before it followed the same
   * leader.
   */
  #isOurs(offset: number, epoch: number): boolean {
    return (this.#epochs.epochForOffset(offset) ?? epoch) === epoch;
  }

  /** Nobody has what was between two offsets; it is counted once. */
  lose(from: number, to: number): void {
    const begin = Math.max(from, this.#lost.at(-1)?.[1] ?? 0);
    if (begin < to) this.#lost.push([begin, to]);
  }
}

/** The least of these numbers that is possible, or the first possible one when none is. */
function leastBetween(first: number, last: number, numbers: readonly number[]): number {
  const possible = numbers.filter(
    (number) => number >= first && number <= last && number - first < widestSegment,
  );
  return possible.length === 0 ? first : Math.min(...possible);
}
