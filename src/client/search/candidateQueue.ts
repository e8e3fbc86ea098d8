/**
 * Orders the candidates of a pass as a `TimeMerge` of all messages would, and tracks how far each range has
 * been searched. In the merge, a placeholder represents each run of messages that the prefilter rejected.
 */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import type { StoredBatch, StoredRecord } from '../../formats/messages/message.ts';
import { type MergeItem, TimeMerge } from '../../formats/messages/timeMerge.ts';
import type { RecordFilter } from '../../formats/protocol/records.ts';
import { copyRecord } from '../consume/copyRecord.ts';
import type { BoundedRange } from '../consume/readRanges.ts';
import type { PartitionOffset } from '../model.ts';
import type { ScanState } from './scanState.ts';
import { SkippedTimestamps } from './skippedTimestamps.ts';

interface RangeCursor {
  readonly range: BoundedRange;
  readonly skipped: SkippedTimestamps;
  /** Both offsets are exclusive. */
  receivedUntil: number;
  searchedUntil: number;
  /** The number of received candidates that have not been tested. */
  pendingCount: number;
}

/** Candidates are copied if they are rarer than this, because each would retain a whole fetch response. */
const sparseRatio = 1 / 4;

export class CandidateQueue {
  readonly #state: ScanState;
  readonly #ranges: readonly BoundedRange[];
  readonly #merge: TimeMerge<StoredRecord | MergeItem>;
  /** The candidates that bypass the merge. */
  #unmerged: readonly MergeItem[] = [];
  /** The cursors by topic and partition. */
  readonly #cursors = new Map<string, RangeCursor[]>();
  /** The number of messages that went through the prefilter since the last `add`. */
  #filteredCount = 0;

  /** @param ranges at most one per partition */
  constructor(state: ScanState, ranges: readonly BoundedRange[]) {
    this.#state = state;
    this.#ranges = ranges;
    this.#merge = new TimeMerge(state.request.isUnmerged ? [] : ranges);
    for (const range of ranges) {
      const { topic, partition, offset } = range;
      const cursors = this.#cursors.get(topic) ?? [];
      const skipped = new SkippedTimestamps(offset);
      cursors[partition] = { range, skipped, receivedUntil: offset, searchedUntil: offset, pendingCount: 0 };
      this.#cursors.set(topic, cursors);
    }
  }

  /** The unsearched end of each range, which can be empty. */
  get remaining(): readonly BoundedRange[] {
    return this.#ranges.map((range) => ({ ...range, offset: this.#getCursor(range).searchedUntil }));
  }

  selectFilter(partition: TopicPartition, batch: StoredBatch, bytes: Buffer): RecordFilter | undefined {
    const { range, skipped } = this.#getCursor(partition);
    const filter = this.#state.openBatch(range, batch);
    if (filter === undefined) return undefined;
    this.#filteredCount += batch.records;
    return this.#ranges.length === 1 || this.#state.request.isUnmerged
      ? filter
      : skipped.observe(bytes, filter);
  }

  add(candidates: readonly StoredRecord[]): void {
    const isSparse = candidates.length < this.#filteredCount * sparseRatio;
    this.#filteredCount = 0;
    const items: MergeItem[] = [];
    for (const candidate of candidates) {
      const { topic, partition, offset } = candidate;
      const cursor = this.#getCursor(candidate);
      const timestamp = cursor.skipped.takeBefore(offset) ?? candidate.timestamp;
      if (timestamp > candidate.timestamp) items.push({ topic, partition, timestamp, size: 0 });
      items.push(isSparse ? copyRecord(candidate) : candidate);
      if (cursor.pendingCount++ === 0) this.#advance(cursor, offset);
      cursor.receivedUntil = offset + 1;
    }
    if (this.#state.request.isUnmerged) this.#unmerged = this.#unmerged.concat(items);
    else this.#merge.add(items);
  }

  /** Records that the partition has no further candidates before the offset. */
  skipTo({ topic, partition, offset }: PartitionOffset): void {
    const cursor = this.#getCursor({ topic, partition });
    const timestamp = cursor.skipped.takeBefore(offset);
    if (timestamp !== undefined) this.#merge.add([{ topic, partition, timestamp, size: 0 }]);
    cursor.receivedUntil = Math.max(cursor.receivedUntil, Math.min(offset, cursor.range.until));
    if (cursor.pendingCount === 0) this.#advance(cursor, cursor.receivedUntil);
  }

  end(partition: TopicPartition): void {
    this.#merge.end(partition);
  }

  isReceived(partition: TopicPartition): boolean {
    const { receivedUntil, range } = this.#getCursor(partition);
    return receivedUntil >= range.until;
  }

  blockedBytes(partition: TopicPartition): number {
    return this.#merge.blockedBytes(partition);
  }

  /** Removes and returns the candidates whose order is certain. */
  take(): readonly StoredRecord[] {
    const items: readonly (StoredRecord | MergeItem)[] = this.#unmerged.concat(this.#merge.take());
    this.#unmerged = [];
    return items.filter((item) => 'offset' in item);
  }

  markSearched(candidate: StoredRecord): void {
    const cursor = this.#getCursor(candidate);
    cursor.pendingCount--;
    this.#advance(cursor, cursor.pendingCount === 0 ? cursor.receivedUntil : candidate.offset + 1);
  }

  #advance(cursor: RangeCursor, offset: number): void {
    this.#state.addSearched(offset - cursor.searchedUntil);
    cursor.searchedUntil = offset;
  }

  #getCursor({ topic, partition }: TopicPartition): RangeCursor {
    return this.#cursors.get(topic)?.[partition] as RangeCursor;
  }
}
