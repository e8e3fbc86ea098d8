/**
 * Where to read for the newest records of some partitions. Offsets have gaps, and a partition may have
 * nothing new for years: so the plan learns from what was found, and goes back only where newer records may
 * be than those it knows. Pure.
 */
import type { StoredRecord } from '../../messages/message.ts';

export interface ReadablePartition {
  readonly partition: number;
  /** Where it begins, or where nothing older is wanted. */
  readonly low: number;
  readonly end: number;
  /** Where its oldest open transaction begins: that stretch is read at once. */
  readonly stable: number;
}

export interface PlannedRange {
  readonly partition: number;
  readonly offset: number;
  readonly until: number;
}

/** A record that was found; the plan needs no more of it. */
export type RecordMark = Pick<StoredRecord, 'partition' | 'offset' | 'timestamp'>;

interface PartitionProgress {
  readonly partition: number;
  low: number;
  /** Everything from here to the end has been read. */
  start: number;
  /** Offsets of the last stretch, and the records that were in it. */
  width: number;
  recordCount: number;
  /** Of the first record that was found; what lies before it is older, as a rule. */
  firstTime: number;
}

/** A stretch is at most so many times as long as the one before: what lies there may be denser. */
const maxGrowthFactor = 8;
/** A little more than is missing, so that the last few take no stretch of their own. */
const overreadFactor = 1.2;
/** Where timestamps are in no order at all, there is no end to what may be newer: then these are enough. */
const maxRounds = 30;
const maxExtraRecords = 10_000;
const maxShrinks = 4;

export class NewestPlan {
  readonly #count: number;
  readonly #partitions: readonly PartitionProgress[];
  /** Of all that were found, the newest first. */
  readonly #times: number[] = [];
  #ranges: readonly PlannedRange[] = [];
  #rounds = 0;
  #shrinks = 0;

  constructor(count: number, partitions: readonly ReadablePartition[]) {
    this.#count = count;
    const nonEmpty = partitions.filter(({ low, end }) => low < end);
    const share = nonEmpty.length < 2 ? count : Math.ceil((count * overreadFactor) / nonEmpty.length);
    this.#partitions = nonEmpty.map(({ partition, low, end, stable }) => {
      const width = Math.min(end - low, Math.max(share, Math.min(end - stable, count)));
      // Behind an open transaction nobody tells what was aborted: further back there is only what is settled.
      const lowest = end - width > stable ? end - width : low;
      return { partition, low: lowest, start: end, width, found: 0, firstTime: Number.POSITIVE_INFINITY };
    });
  }

  /**
   * What to read next, each stretch right before what was read of its partition; nothing when there is
   * enough.
   */
  next(): readonly PlannedRange[] {
    const candidates = this.#rounds++ === 0 ? this.#partitions : this.#nextCandidates();
    this.#ranges = candidates.map(({ partition, low, start, width }) => ({
      partition,
      offset: Math.max(low, start - width),
      until: start,
    }));
    return this.#ranges;
  }

  /** Tells all that the last stretches held. */
  addResults(records: readonly RecordMark[]): void {
    for (const { partition, offset, until } of this.#ranges) {
      const progress = this.#findProgress(partition);
      const partitionRecords = records.filter((record) => record.partition === partition);
      const first = partitionRecords.reduce<RecordMark | undefined>(
        (lowest, record) => (lowest === undefined || record.offset < lowest.offset ? record : lowest),
        undefined,
      );
      progress.start = offset;
      progress.width = until - offset;
      progress.recordCount = partitionRecords.length;
      progress.firstTime = first?.timestamp ?? progress.firstTime;
      // Whatever its timestamp says, a record is newer than those before it in its partition.
      for (const { timestamp } of partitionRecords) this.#times.push(Math.max(timestamp, progress.firstTime));
    }
    this.#times.sort((a, b) => b - a);
  }

  /** The last stretches hold more than can be kept, and count as not read: shorter ones are next. */
  shrink(): void {
    this.#shrinks++;
    for (const { partition } of this.#ranges) {
      const progress = this.#findProgress(partition);
      progress.recordCount = progress.width;
    }
  }

  /**
   * Partitions that may hold newer records than some of those wanted, each with the length of its next
   * stretch.
   */
  #nextCandidates(): readonly PartitionProgress[] {
    const open = this.#partitions.filter(({ low, start }) => start > low);
    const frontier = open.reduce((latest, { firstTime }) => Math.max(latest, firstTime), -1);
    const known = this.#times.length;
    const certain = this.#times.filter((time) => time >= frontier).length;
    const isExhausted = this.#rounds > maxRounds || this.#shrinks > maxShrinks;
    if (isExhausted || certain >= this.#count || known >= this.#count + maxExtraRecords) return [];
    // Those that go back furthest can wait: what the others have in between may be enough.
    const near = this.#times[2 * certain + open.length] ?? Number.NEGATIVE_INFINITY;
    const late = open.filter(({ firstTime }) => firstTime === frontier || firstTime > near);
    const candidates = known < this.#count ? open : late;
    const missing = this.#count - (known < this.#count ? known : certain);
    const perPartition = Math.ceil(
      (missing * overreadFactor) / Math.max(1, candidates.length) / maxGrowthFactor ** this.#shrinks,
    );
    return candidates.map((progress) => {
      const { width, recordCount } = progress;
      const needed =
        recordCount === 0 ? width * maxGrowthFactor : Math.ceil((perPartition * width) / recordCount);
      return { ...progress, width: Math.min(needed, Math.max(perPartition, width * maxGrowthFactor)) };
    });
  }

  #findProgress(partition: number): PartitionProgress {
    return this.#partitions.find((a) => a.partition === partition) as PartitionProgress;
  }
}
