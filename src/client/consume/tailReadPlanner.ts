/**
 * Plans which offset ranges to read to find the newest N records of a set of partitions. The ranges cannot be
 * computed in advance, because offsets have gaps and a partition may contain only very old records. The plan
 * therefore reads backward from the end in several rounds. Each round includes only the partitions that may
 * still contain some of the newest records.
 */
import type { StoredRecord } from '../../formats/messages/message.ts';

export interface ReadablePartition {
  readonly partition: number;
  /** The log start offset, or the lowest offset to consider. */
  readonly low: number;
  readonly end: number;
  /**
   * The last stable offset. The first round reads the offsets between it and `end`, but at most N of them.
   */
  readonly lastStableOffset: number;
}

export interface PlannedRange {
  readonly partition: number;
  readonly offset: number;
  readonly until: number;
}

/** The position and timestamp of a record, which is all that the plan needs. */
export type RecordStamp = Pick<StoredRecord, 'partition' | 'offset' | 'timestamp'>;

interface PartitionProgress {
  readonly partition: number;
  low: number;
  /** All offsets from here to the end have been read. */
  readStart: number;
  /** The number of offsets in the last range, and the number of records that it contained. */
  rangeLength: number;
  recordCount: number;
  /**
   * The timestamp of the record with the lowest offset found so far. The unread records before it are usually
   * older.
   */
  firstTimestamp: number;
}

/**
 * A range is at most this many times longer than the previous range, unless the number of records needed from
 * the partition is higher. Older offsets may have fewer gaps, so a much longer range could contain far too
 * many records.
 */
const maxGrowthFactor = 8;
/**
 * Each round reads this many times the number of records that are still needed. The surplus avoids an extra
 * round for the last few records.
 */
const overreadFactor = 1.2;
/**
 * If timestamps are out of order, any unread record could be among the newest. These limits stop the search
 * from reading the whole topic.
 */
const maxRounds = 30;
const maxExtraRecords = 10_000;
const maxShrinks = 4;

export class TailReadPlanner {
  readonly #count: number;
  readonly #partitions: readonly PartitionProgress[];
  /** The timestamps of all records found, newest first. */
  readonly #timestamps: number[] = [];
  #ranges: readonly PlannedRange[] = [];
  #roundCount = 0;
  #shrinkCount = 0;

  constructor(count: number, partitions: readonly ReadablePartition[]) {
    this.#count = count;
    const nonEmpty = partitions.filter(({ low, end }) => low < end);
    const recordsPerPartition =
      nonEmpty.length < 2 ? count : Math.ceil((count * overreadFactor) / nonEmpty.length);
    this.#partitions = nonEmpty.map(({ partition, low, end, lastStableOffset }) => {
      const rangeLength = Math.min(
        end - low,
        Math.max(recordsPerPartition, Math.min(end - lastStableOffset, count)),
      );
      // If the first range starts after the last stable offset, earlier offsets of the partition are not
      // read. Brokers do not report which transactions were aborted after the last stable offset.
      const lowestOffset = end - rangeLength > lastStableOffset ? end - rangeLength : low;
      return {
        partition,
        low: lowestOffset,
        readStart: end,
        rangeLength,
        recordCount: 0,
        firstTimestamp: Number.POSITIVE_INFINITY,
      };
    });
  }

  /**
   * Returns the next ranges to read. Each range ends where the previous range of its partition started.
   * Returns an empty list when the search is finished.
   */
  next(): readonly PlannedRange[] {
    const candidates = this.#roundCount++ === 0 ? this.#partitions : this.#nextCandidates();
    this.#ranges = candidates.map(({ partition, low, readStart, rangeLength }) => ({
      partition,
      offset: Math.max(low, readStart - rangeLength),
      until: readStart,
    }));
    return this.#ranges;
  }

  /** Adds the records that were read from the ranges of the last `next` call. */
  addResults(records: readonly RecordStamp[]): void {
    for (const { partition, offset, until } of this.#ranges) {
      const progress = this.#findProgress(partition);
      const partitionRecords = records.filter((record) => record.partition === partition);
      const first = partitionRecords.reduce<RecordStamp | undefined>(
        (lowest, record) => (lowest === undefined || record.offset < lowest.offset ? record : lowest),
        undefined,
      );
      progress.readStart = offset;
      progress.rangeLength = until - offset;
      progress.recordCount = partitionRecords.length;
      progress.firstTimestamp = first?.timestamp ?? progress.firstTimestamp;
      // If a record has a lower timestamp than the first record of its range, the timestamp of that first
      // record is used instead.
      for (const { timestamp } of partitionRecords)
        this.#timestamps.push(Math.max(timestamp, progress.firstTimestamp));
    }
    this.#timestamps.sort((a, b) => b - a);
  }

  /** Discards the last ranges because they held too much data. The next ranges will be shorter. */
  shrink(): void {
    this.#shrinkCount++;
    for (const { partition } of this.#ranges) {
      const progress = this.#findProgress(partition);
      progress.recordCount = progress.rangeLength;
    }
  }

  /**
   * Returns the partitions that may still contain some of the newest records, each with the length of its
   * next range.
   */
  #nextCandidates(): readonly PartitionProgress[] {
    const unfinished = this.#partitions.filter(({ low, readStart }) => readStart > low);
    const maxUnreadTimestamp = unfinished.reduce(
      (latest, { firstTimestamp }) => Math.max(latest, firstTimestamp),
      Number.NEGATIVE_INFINITY,
    );
    const foundCount = this.#timestamps.length;
    const confirmedCount = this.#timestamps.filter((time) => time >= maxUnreadTimestamp).length;
    const isExhausted = this.#roundCount > maxRounds || this.#shrinkCount > maxShrinks;
    if (isExhausted || confirmedCount >= this.#count || foundCount >= this.#count + maxExtraRecords)
      return [];
    // A partition skips this round if its unread records are older than this cutoff. The other partitions may
    // provide enough newer records.
    const cutoffTimestamp =
      this.#timestamps[2 * confirmedCount + unfinished.length] ?? Number.NEGATIVE_INFINITY;
    const recentPartitions = unfinished.filter(
      ({ firstTimestamp }) => firstTimestamp === maxUnreadTimestamp || firstTimestamp > cutoffTimestamp,
    );
    const candidates = foundCount < this.#count ? unfinished : recentPartitions;
    const missingCount = this.#count - (foundCount < this.#count ? foundCount : confirmedCount);
    const perPartition = Math.ceil(
      (missingCount * overreadFactor) / Math.max(1, candidates.length) / maxGrowthFactor ** this.#shrinkCount,
    );
    return candidates.map((progress) => {
      const { rangeLength, recordCount } = progress;
      const neededLength =
        recordCount === 0
          ? rangeLength * maxGrowthFactor
          : Math.ceil((perPartition * rangeLength) / recordCount);
      return {
        ...progress,
        rangeLength: Math.min(neededLength, Math.max(perPartition, rangeLength * maxGrowthFactor)),
      };
    });
  }

  #findProgress(partition: number): PartitionProgress {
    return this.#partitions.find((progress) => progress.partition === partition) as PartitionProgress;
  }
}
