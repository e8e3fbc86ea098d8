/** The limits, counters and failures of a scan, which all its passes share. */

import { partitionKey, type TopicPartition } from '../../base/kafka/topicPartition.ts';
import type { StoredBatch, StoredRecord } from '../../formats/messages/message.ts';
import type { RecordFilter } from '../../formats/protocol/records.ts';
import type { BoundedRange } from '../consume/readRanges.ts';
import type { ScanFailure, ScanProgress, ScanRequest, ScanResult } from './scanRequest.ts';

const sampleSize = 50;
const progressIntervalMs = 100;

export class ScanState {
  readonly request: ScanRequest;
  hasDeleted = false;
  readonly #totalCount: number;
  readonly #sampleCounts = new Map<string, number>();
  readonly #failedPartitions = new Set<string>();
  #searchedCount = 0;
  #readBytes = 0;
  #matchCount = 0;
  #matchSize = 0;
  #isSizeExceeded = false;
  #reportedAtMs = Number.NEGATIVE_INFINITY;

  constructor(request: ScanRequest) {
    this.request = request;
    this.#totalCount = countOffsets(request.ranges);
  }

  /** The number of matches that can still be delivered. */
  get capacity(): number {
    if (this.#isSizeExceeded) return 0;
    return (this.request.maxMatches ?? Number.POSITIVE_INFINITY) - this.#matchCount;
  }

  get isRunning(): boolean {
    return this.capacity > 0 && this.request.signal?.aborted !== true;
  }

  get progress(): ScanProgress {
    return {
      searchedCount: this.#searchedCount,
      totalCount: this.#totalCount,
      readBytes: this.#readBytes,
      matchCount: this.#matchCount,
    };
  }

  /** Counts a batch of the range, and returns its prefilter. */
  openBatch({ topic, offset }: BoundedRange, batch: StoredBatch): RecordFilter | undefined {
    this.#readBytes += batch.bytes;
    const sampleCount = this.#sampleCounts.get(topic) ?? 0;
    if (sampleCount >= sampleSize) return this.request.prefilter?.(topic, batch);
    this.#sampleCounts.set(topic, sampleCount + Math.min(batch.records, batch.lastOffset + 1 - offset));
    return undefined;
  }

  /** Delivers the matches that are within the limits, and returns their number. */
  async deliver(matches: readonly StoredRecord[]): Promise<number> {
    const { maxSize, measure } = this.request;
    let count = 0;
    for (const match of matches) {
      if (maxSize !== undefined) {
        this.#matchSize += measure?.(match) ?? match.size;
        this.#isSizeExceeded = this.#matchSize > maxSize && this.#matchCount > 0;
      }
      if (this.capacity <= 0) break;
      this.#matchCount++;
      count++;
    }
    if (count > 0) await this.request.onMatches(matches.slice(0, count));
    return count;
  }

  /** @param count negative if offsets must be searched again */
  addSearched(count: number): void {
    this.#searchedCount += count;
  }

  reportProgress(): void {
    if (performance.now() - this.#reportedAtMs < progressIntervalMs) return;
    this.#reportedAtMs = performance.now();
    this.request.onProgress?.(this.progress);
  }

  addFailure(failure: ScanFailure): void {
    if (failure.scope === 'partition')
      this.#failedPartitions.add(partitionKey(failure.topic, failure.partition));
    this.request.onFailure?.(failure);
  }

  hasFailed({ topic, partition }: TopicPartition): boolean {
    return this.#failedPartitions.has(partitionKey(topic, partition));
  }

  finish(remaining: readonly BoundedRange[]): ScanResult {
    this.request.onProgress?.(this.progress);
    const result = { ...this.progress, remaining, hasDeleted: this.hasDeleted };
    if (remaining.every((range) => this.hasFailed(range))) return { ...result, end: 'complete' };
    return { ...result, end: this.capacity > 0 ? 'aborted' : 'limit' };
  }
}

export function countOffsets(ranges: readonly BoundedRange[]): number {
  return ranges.reduce((sum, { offset, until }) => sum + Math.max(0, until - offset), 0);
}
