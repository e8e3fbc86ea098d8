/**
 * Searches ranges from their ends. Kafka reads only forward, so the matches of a window are buffered until it
 * has been read. The first window is small, and the following ones grow while they are fast.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { partitionKey } from '../../base/kafka/topicPartition.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import { mergeByTime } from '../../formats/messages/timeMerge.ts';
import type { ClusterService } from '../clusterService.ts';
import { groupByTopic } from '../connection/metadata.ts';
import { copyRecord } from '../consume/copyRecord.ts';
import type { BoundedRange } from '../consume/readRanges.ts';
import { MergedPass } from './mergedPass.ts';
import { countOffsets, type ScanState } from './scanState.ts';

const initialWindowOffsets = 10_000;
const minPartitionOffsets = 100;
const maxGrowthFactor = 4;
/** Each window opens new connections, so a short window wastes time on a slow link. */
const targetWindowMs = 5_000;
const maxBufferedBytes = 32 * 1024 * 1024;
/** The approximate memory use of a copied message in addition to its data. */
const recordOverheadBytes = 800;
const matchesPerDelivery = 1_000;

export class BackwardWindows {
  readonly #state: ScanState;
  #windowOffsets = initialWindowOffsets;
  #fastestWindowMs = Number.POSITIVE_INFINITY;

  constructor(state: ScanState) {
    this.#state = state;
  }

  /**
   * Searches one window, and returns the unsearched parts of the ranges.
   * @param ranges at most one per partition
   */
  async searchNext(
    service: Pick<ClusterService, 'read'>,
    ranges: readonly BoundedRange[],
  ): Promise<readonly BoundedRange[]> {
    const state = this.#state;
    const window = this.#planWindow(ranges);
    const buffer = new NewestMatches(state.capacity, state.request.isUnmerged === true);
    const startMs = performance.now();
    const pass = new MergedPass(state, window, (matches) => buffer.add(matches));
    const unread = await pass.run(service, this.#estimateRangeBytes(window));
    this.#resize(performance.now() - startMs, buffer.addedBytes);
    while (buffer.records.length > 0 && state.capacity > 0) {
      const count = await state.deliver(buffer.records.slice(-matchesPerDelivery).reverse());
      buffer.records.length -= count;
      await nextTurn();
    }
    buffer.drop(buffer.records.length);
    const older = ranges.map((range, index) => {
      const start = (window[index] as BoundedRange).offset;
      const until = buffer.droppedUntil.get(partitionKey(range.topic, range.partition)) ?? start;
      state.addSearched(start - until);
      return { ...range, until };
    });
    return [...older, ...unread];
  }

  /** Each topic gets an equal share of the window, and divides it equally among its partitions. */
  #planWindow(ranges: readonly BoundedRange[]): readonly BoundedRange[] {
    const counts = new Map(groupByTopic(ranges).map(({ topic, items }) => [topic, items.length]));
    this.#windowOffsets = Math.max(this.#windowOffsets, ranges.length * minPartitionOffsets);
    return ranges.map((range) => {
      const share = Math.ceil(this.#windowOffsets / counts.size / (counts.get(range.topic) ?? 1));
      return { ...range, offset: Math.max(range.offset, range.until - share) };
    });
  }

  #estimateRangeBytes(window: readonly BoundedRange[]): number | undefined {
    const { readBytes, searchedCount } = this.#state.progress;
    if (readBytes === 0 || searchedCount === 0) return undefined;
    const maxOffsets = window.reduce((max, range) => Math.max(max, countOffsets([range])), 0);
    return (maxOffsets * readBytes) / searchedCount;
  }

  #resize(elapsedMs: number, matchBytes: number): void {
    // The fastest window approximates the time to connect, which a smaller window would not reduce.
    this.#fastestWindowMs = Math.min(this.#fastestWindowMs, elapsedMs);
    const timeFactor = Math.max(targetWindowMs, maxGrowthFactor * this.#fastestWindowMs) / elapsedMs;
    this.#windowOffsets *= Math.min(maxGrowthFactor, timeFactor, maxBufferedBytes / 2 / matchBytes);
  }
}

/** The newest matches of a window. The offsets of the dropped matches must be searched again. */
class NewestMatches {
  /** Oldest first. */
  records: StoredRecord[] = [];
  /** The offset after the last dropped match, by partition key. */
  readonly droppedUntil = new Map<string, number>();
  addedBytes = 0;
  readonly #maxCount: number;
  readonly #needsSorting: boolean;
  #droppedBytes = 0;

  constructor(maxCount: number, needsSorting: boolean) {
    this.#needsSorting = needsSorting;
    this.#maxCount = maxCount;
  }

  add(matches: readonly StoredRecord[]): number {
    for (const match of matches) {
      this.records.push(copyRecord(match));
      this.addedBytes += estimateMemoryBytes(match);
    }
    if (this.#needsSorting && matches.length > 0) this.records = [...mergeByTime(this.records)];
    this.drop(Math.max(0, this.records.length - this.#maxCount));
    while (this.records.length > 1 && this.addedBytes - this.#droppedBytes > maxBufferedBytes)
      this.drop(Math.ceil(this.records.length / 10));
    return matches.length;
  }

  drop(count: number): void {
    for (const record of this.records.splice(0, count)) {
      this.#droppedBytes += estimateMemoryBytes(record);
      this.droppedUntil.set(partitionKey(record.topic, record.partition), record.offset + 1);
    }
  }
}

function estimateMemoryBytes({ size, decoded }: StoredRecord): number {
  return recordOverheadBytes + size + (decoded?.value?.json?.length ?? 0);
}
