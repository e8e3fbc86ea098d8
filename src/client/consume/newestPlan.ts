/**
 * Plans which ranges to read to find the newest N records of a set of partitions. Offsets have gaps and
 * partitions can be idle for years. So the plan adapts to the records found, and reads further back only
 * where newer records can still exist.
 */
import type { StoredRecord } from '../../messages/message.ts';

export interface ReadablePartition {
  readonly partition: number;
  /** The log start offset, or the lowest offset to consider. */
  readonly low: number;
  readonly end: number;
  /** The last stable offset. The range after it is read in the first round. */
  readonly stable: number;
}

export interface PlannedRange {
  readonly partition: number;
  readonly offset: number;
  readonly until: number;
}

/** The fields of a record that the plan needs. */
export type RecordMark = Pick<StoredRecord, 'partition' | 'offset' | 'timestamp'>;

interface PartitionProgress {
  readonly partition: number;
  low: number;
  /** All offsets from here to the end have been read. */
  start: number;
  /** The number of offsets in the last range, and the number of records that it contained. */
  width: number;
  recordCount: number;
  /** The timestamp of the lowest record found. Records before it are usually older. */
  firstTimestamp: number;
}

/** Limits how much longer a range can be than the previous one, because older offsets may have fewer gaps. */
const maxGrowthFactor = 8;
/** Reads slightly more than is missing, so that the last few records do not need another round. */
const overreadFactor = 1.2;
/** With unordered timestamps, any record could be newer. These limits end the search. */
const maxRounds = 30;
const maxExtraRecords = 10_000;
const maxShrinks = 4;

export class NewestPlan {
  readonly #count: number;
  readonly #partitions: readonly PartitionProgress[];
  /** The timestamps of all records found, newest first. */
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
      // Brokers do not report aborted transactions after the last stable offset, so this range cannot be
      // extended backward.
      const lowest = end - width > stable ? end - width : low;
      return {
        partition,
        low: lowest,
        start: end,
        width,
        recordCount: 0,
        firstTimestamp: Number.POSITIVE_INFINITY,
      };
    });
  }

  /**
   * Returns the next ranges to read, each just before the part of its partition that was already read.
   * Returns an empty list when done.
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

  /** Records the contents of the last ranges. */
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
      progress.firstTimestamp = first?.timestamp ?? progress.firstTimestamp;
      // A record is newer than those before it in its partition, whatever its timestamp is.
      for (const { timestamp } of partitionRecords)
        this.#times.push(Math.max(timestamp, progress.firstTimestamp));
    }
    this.#times.sort((a, b) => b - a);
  }

  /** Discards the last ranges because they held too much data. The next ranges will be shorter. */
  shrink(): void {
    this.#shrinks++;
    for (const { partition } of this.#ranges) {
      const progress = this.#findProgress(partition);
      progress.recordCount = progress.width;
    }
  }

  /**
   * Returns the partitions that may still contain some of the newest records, each with the width of its next
   * range.
   */
  #nextCandidates(): readonly PartitionProgress[] {
    const open = this.#partitions.filter(({ low, start }) => start > low);
    const frontier = open.reduce((latest, { firstTimestamp }) => Math.max(latest, firstTimestamp), -1);
    const foundCount = this.#times.length;
    const certain = this.#times.filter((time) => time >= frontier).length;
    const isExhausted = this.#rounds > maxRounds || this.#shrinks > maxShrinks;
    if (isExhausted || certain >= this.#count || foundCount >= this.#count + maxExtraRecords) return [];
    // Partitions that were read furthest back in time can wait, because the others may supply enough records.
    const near = this.#times[2 * certain + open.length] ?? Number.NEGATIVE_INFINITY;
    const late = open.filter(({ firstTimestamp }) => firstTimestamp === frontier || firstTimestamp > near);
    const candidates = foundCount < this.#count ? open : late;
    const missing = this.#count - (foundCount < this.#count ? foundCount : certain);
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
