/**
 * Records the order in which messages arrived in a topic's partitions. Timestamps cannot provide this
 * order, because producers choose them. File times cannot either, because a copy or a restore changes them.
 */
import { partitionPoint } from '../../base/collections/partitionPoint.ts';
import type { Partition } from './replica/partition.ts';

/** Adjacent batches, which all count as new as the last one. */
interface ArrivalRange {
  readonly baseOffset: number;
  sizeBytes: number;
  rank: number;
}

interface PartitionArrivals {
  /** The offsets of the messages that were already stored. Their order of arrival is unknown. */
  readonly storedStartOffset: number;
  readonly storedEndOffset: number;
  readonly ranges: ArrivalRange[];
}

/** A range ends at this fraction of its log's size. */
const rangeRatio = 1 / 16;
const minRangeBytes = 4096;
/** Compaction keeps a log small without moving its start, so its ranges never become obsolete. */
const maxRanges = 256;

export class ArrivalOrder {
  readonly #topics = new Map<string, PartitionArrivals[]>();
  #appendCount = 0;

  /** Called before the leader appends `sizeBytes`. */
  record(leader: Partition, sizeBytes: number): void {
    const { log } = leader;
    const arrivals = this.#getArrivals(leader);
    let range = arrivals.ranges.at(-1);
    const maxBytes = Math.max(minRangeBytes, log.sizeBytes * rangeRatio);
    if (range === undefined || range.sizeBytes >= maxBytes || range.baseOffset > log.logEndOffset) {
      range = { baseOffset: log.logEndOffset, sizeBytes: 0, rank: 0 };
      const end = countRangesBefore(arrivals, log.logEndOffset);
      const start = Math.max(0, end - maxRanges, countRangesBefore(arrivals, log.logStartOffset) - 1);
      arrivals.ranges.length = end;
      arrivals.ranges.push(range);
      if (start > 0) arrivals.ranges.splice(0, start);
    }
    this.#appendCount += 1;
    range.sizeBytes += sizeBytes;
    range.rank = this.#appendCount;
  }

  /**
   * Ranks the message before `endOffset`. A later arrival has a higher rank. Messages from before the
   * cluster's start rank from 0 to 1, so that each partition loses the same share of them.
   */
  getRank(leader: Partition, endOffset: number): number {
    const arrivals = this.#getArrivals(leader);
    const range = arrivals.ranges[countRangesBefore(arrivals, endOffset) - 1];
    if (range !== undefined) return range.rank;
    const { storedStartOffset, storedEndOffset } = arrivals;
    return Math.min(1, (endOffset - storedStartOffset) / (storedEndOffset - storedStartOffset + 1));
  }

  removeTopic(topicId: string): void {
    this.#topics.delete(topicId);
  }

  #getArrivals({ topic, index, log }: Partition): PartitionArrivals {
    let partitions = this.#topics.get(topic.id);
    if (partitions === undefined) {
      partitions = [];
      this.#topics.set(topic.id, partitions);
    }
    partitions[index] ??= {
      storedStartOffset: log.logStartOffset,
      storedEndOffset: log.logEndOffset,
      ranges: [],
    };
    return partitions[index];
  }
}

function countRangesBefore({ ranges }: PartitionArrivals, offset: number): number {
  return partitionPoint(ranges, ({ baseOffset }) => baseOffset < offset);
}
