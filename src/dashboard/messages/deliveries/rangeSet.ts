/** A set of offsets in several partitions. */
import { addTo } from '../../../base/multimap.ts';
import { partitionPoint } from '../../../base/partitionPoint.ts';
import type { BoundedRange } from '../../../client/consume/readRanges.ts';
import type { PartitionOffset } from '../../../client/model.ts';
import type { PartitionSpans } from '../../../diagnosis/history/messageHistory.ts';
import { toPartitionKey } from '../../../base/topicPartition.ts';

/** Reading this many unwanted offsets is cheaper than starting another read. */
const maxBridgedOffsets = 1_000;

export class RangeSet {
  /** Sorted by offset. None is empty. */
  readonly #ranges: readonly BoundedRange[];
  readonly #byPartition = new Map<string, BoundedRange[]>();

  /** The ranges must not overlap. */
  constructor(ranges: readonly BoundedRange[] = []) {
    this.#ranges = ranges.filter((range) => getLength(range) > 0).sort((a, b) => a.offset - b.offset);
    for (const range of this.#ranges) addTo(this.#byPartition, toPartitionKey(range), range);
  }

  /** The number of offsets. */
  get size(): number {
    return this.#ranges.reduce((sum, range) => sum + getLength(range), 0);
  }

  has(position: PartitionOffset): boolean {
    const range = this.#findFrom(position);
    return range !== undefined && range.offset <= position.offset;
  }

  subtract(other: RangeSet): RangeSet {
    const remaining: BoundedRange[] = [];
    for (const range of this.#ranges) {
      let { offset } = range;
      while (offset < range.until) {
        const removed = other.#findFrom({ ...range, offset });
        remaining.push({ ...range, offset, until: Math.min(range.until, removed?.offset ?? range.until) });
        offset = removed?.until ?? range.until;
      }
    }
    return new RangeSet(remaining);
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
    for (const ranges of this.#byPartition.values()) {
      for (const [index, range] of joinNearby(ranges).entries()) {
        reads[index] ??= [];
        reads[index].push(range);
      }
    }
    return reads;
  }

  /** Returns the range that contains the position, or else the next one in its partition. */
  #findFrom(position: PartitionOffset): BoundedRange | undefined {
    const ranges = this.#byPartition.get(toPartitionKey(position)) ?? [];
    return ranges[partitionPoint(ranges, ({ until }) => until <= position.offset)];
  }
}

export function toRanges(partitions: readonly PartitionSpans[]): readonly BoundedRange[] {
  return partitions.flatMap(({ topic, partition, spans }) =>
    spans.map(({ start, end }) => ({ topic, partition, offset: start, until: end })),
  );
}

function joinNearby(ranges: readonly BoundedRange[]): readonly BoundedRange[] {
  const joined: BoundedRange[] = [];
  for (const range of ranges) {
    const previous = joined.at(-1);
    if (previous === undefined || range.offset - previous.until > maxBridgedOffsets) joined.push(range);
    else joined[joined.length - 1] = { ...previous, until: range.until };
  }
  return joined;
}

function getLength({ offset, until }: BoundedRange): number {
  return until - offset;
}
