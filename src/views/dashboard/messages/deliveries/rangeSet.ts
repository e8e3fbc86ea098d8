/** A set of offsets in several partitions. */

import { type TopicPartition, toPartitionKey } from '../../../../base/kafka/topicPartition.ts';
import { toPartitionSpans, toRanges } from '../../../../client/consume/partitionSpans.ts';
import type { BoundedRange } from '../../../../client/consume/readRanges.ts';
import type { PartitionOffset } from '../../../../client/model.ts';
import type { OffsetSpan, PartitionSpans } from '../../../../cluster/diagnosis/history/messageHistory.ts';
import { findSpan, listGaps, mergeSpans } from '../../../../cluster/diagnosis/history/spans.ts';

/** Reading this many unwanted offsets is cheaper than starting another read. */
const maxBridgedOffsets = 1_000;

export class RangeSet {
  /** Sorted by offset. None is empty. */
  readonly #ranges: readonly BoundedRange[];
  readonly #byPartition: ReadonlyMap<string, PartitionSpans>;

  /** The ranges must not overlap. */
  constructor(ranges: readonly BoundedRange[] = []) {
    this.#ranges = ranges.filter((range) => getLength(range) > 0).sort((a, b) => a.offset - b.offset);
    this.#byPartition = toPartitionSpans(this.#ranges);
  }

  /** The number of offsets. */
  get size(): number {
    return this.#ranges.reduce((sum, range) => sum + getLength(range), 0);
  }

  has(position: PartitionOffset): boolean {
    return findSpan(this.#getSpans(position), position.offset) !== undefined;
  }

  subtract(other: RangeSet): RangeSet {
    const remaining = this.#ranges.map((range) => ({
      ...range,
      spans: listGaps(other.#getSpans(range), { start: range.offset, end: range.until }),
    }));
    return new RangeSet(toRanges(remaining));
  }

  /** Keeps the start of each range. They share the limit equally, so a long range hides no short one. */
  limit(maxOffsets: number): RangeSet {
    let available = maxOffsets;
    const shortestFirst = this.#ranges.toSorted((a, b) => getLength(a) - getLength(b));
    const shortened = shortestFirst.map((range, index) => {
      const length = Math.min(getLength(range), Math.floor(available / (shortestFirst.length - index)));
      available -= length;
      return { ...range, until: range.offset + length };
    });
    return new RangeSet(shortened);
  }

  /** Returns reads that cover the set, and some offsets between. Each has at most one range per partition. */
  planReads(): readonly (readonly BoundedRange[])[] {
    const reads: BoundedRange[][] = [];
    for (const partition of this.#byPartition.values()) {
      const ranges = toRanges([{ ...partition, spans: mergeSpans(partition.spans, maxBridgedOffsets) }]);
      for (const [index, range] of ranges.entries()) {
        reads[index] ??= [];
        reads[index].push(range);
      }
    }
    return reads;
  }

  #getSpans(partition: TopicPartition): readonly OffsetSpan[] {
    return this.#byPartition.get(toPartitionKey(partition))?.spans ?? [];
  }
}

function getLength({ offset, until }: BoundedRange): number {
  return until - offset;
}
