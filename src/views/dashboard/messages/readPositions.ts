/** Tracks where reading starts, continues and ends in each partition of a query. */

import { type TopicPartition, toPartitionKey } from '../../../base/kafka/topicPartition.ts';
import type { ReadRange } from '../../../client/clusterService.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { MessagesFrom } from './messagesRequests.ts';
import type { PartitionBounds } from './partitionBounds.ts';

export interface ReadPosition extends TopicPartition {
  /** The next offset to read. */
  next: number;
  /** The end of the range that is currently being read. */
  end: number;
  /** The partition's end offset when reading started. */
  initialEndOffset: number;
  /** The last stable offset when reading started. Transactions after it may be open. */
  lastStableOffset: number;
  /** True if the partition uses LogAppendTime. Its timestamps then increase with the offset. */
  usesLogAppendTime: boolean;
}

export class ReadPositions {
  readonly #positions = new Map<string, ReadPosition>();

  get all(): readonly ReadPosition[] {
    return [...this.#positions.values()];
  }

  /** The number of offsets that remain to be read. */
  get remainingOffsets(): number {
    return this.all.reduce((sum, { next, end }) => sum + end - next, 0);
  }

  has(partition: TopicPartition): boolean {
    return this.#positions.has(toPartitionKey(partition));
  }

  /** Adds a partition, to be read from `next` until `until` or its end. */
  add(bounds: PartitionBounds, next: number, until = bounds.end): void {
    const { topic, partition, end, lastStableOffset } = bounds;
    this.#positions.set(toPartitionKey(bounds), {
      topic,
      partition,
      next,
      end: Math.max(next, Math.min(until, end)),
      initialEndOffset: end,
      lastStableOffset,
      usesLogAppendTime: false,
    });
  }

  /**
   * Extends a position to the partition's current end, so that a live tail also reads the records that
   * arrived during an interruption.
   */
  extendToEnd(bounds: PartitionBounds): void {
    const position = this.#positions.get(toPartitionKey(bounds));
    if (position === undefined) return;
    position.end = Math.max(position.next, bounds.end);
    position.initialEndOffset = position.end;
    position.lastStableOffset = bounds.lastStableOffset;
  }

  advance(records: readonly StoredRecord[]): void {
    for (const record of records) {
      const position = this.#moveTo(record, record.offset + 1);
      if (position && record.batch.timestampType === 'LogAppendTime') position.usesLogAppendTime = true;
    }
  }

  /** `advance` is not enough at the end of a range, because its last offsets may hold no records. */
  advanceToRangeEnds(ranges: readonly ReadRange[]): void {
    for (const range of ranges) this.#moveTo(range, range.until ?? 0);
  }

  /**
   * Sets the ends for the search after a time range. Partitions that use LogAppendTime are skipped, because
   * no later record of theirs can be in the range.
   */
  extendForSearch(): void {
    for (const position of this.#positions.values()) {
      position.end = position.usesLogAppendTime ? position.next : position.initialEndOffset;
    }
  }

  #moveTo(partition: TopicPartition, offset: number): ReadPosition | undefined {
    const position = this.#positions.get(toPartitionKey(partition));
    if (position !== undefined) position.next = Math.max(position.next, offset);
    return position;
  }
}

/** @param offsetForTime The first offset at the start time, if the query has one. */
export function resolveStartOffset(
  from: MessagesFrom,
  { low, high, end }: PartitionBounds,
  offsetForTime: number | undefined,
): number {
  switch (from.kind) {
    case 'tail': // `readNewest` decides how far back to read.
    case 'earliest':
    case 'latestPerKey':
    case 'exceptional':
    case 'pending':
      return low;
    case 'latest':
      return end;
    case 'time':
      return offsetForTime ?? end;
    case 'offset':
      return Math.min(high, Math.max(low, from.offset));
  }
}
