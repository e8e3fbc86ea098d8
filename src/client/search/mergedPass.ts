/** Reads one range per partition, and tests the candidates oldest first in bounded memory. */

import { setImmediate as nextTurn } from 'node:timers/promises';
import { TaskQueue } from '../../base/async/taskQueue.ts';
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { monotonicNow } from '../../base/time/clock.ts';
import { estimateUnpackedBytes } from '../../formats/messages/formats/detectCompression.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import { isSameRecord } from '../../formats/messages/recordList.ts';
import { RecordError } from '../../formats/protocol/recordBatch.ts';
import type { ClusterService, ReadHandlers, Reading, ReadOptions } from '../clusterService.ts';
import type { BoundedRange } from '../consume/readRanges.ts';
import { SkippedBatchError } from '../consume/skippedBatchError.ts';
import { type KafkaError, localError } from '../errors.ts';
import { CandidateQueue } from './candidateQueue.ts';
import type { ScanState } from './scanState.ts';

/** Returns the number of matches that it accepted. The others remain unsearched. */
type MatchSink = (matches: readonly StoredRecord[]) => Promise<number> | number;

const responseBytes = 24 * 1024 * 1024;
/** The limits of the fetch size per partition. The more partitions are read, the smaller the size is. */
const minPartitionBytes = 16 * 1024;
const maxPartitionBytes = 256 * 1024;
const maxPrefilteredPartitionBytes = 16 * 1024 * 1024;
/** The limits for one call of `select`, which may not yield to the event loop. */
const maxChunkCount = 1_000;
const maxChunkBytes = 512 * 1024;
const sliceMs = 10;
/** Kafka's default limit for the size of a batch. */
const minUnmergedPartitionBytes = 1024 * 1024;
const defaultStallTimeoutMs = 30_000;

export class MergedPass {
  readonly #state: ScanState;
  readonly #ranges: readonly BoundedRange[];
  readonly #sink: MatchSink;
  readonly #queue: CandidateQueue;
  #reading: Reading | undefined;
  /** Serializes the tests of candidates. */
  readonly #testQueue = new TaskQueue();
  #thrown: { readonly error: unknown } | undefined;
  /** The last permanent error. The partitions that it affects end directly after it. */
  #partitionError: KafkaError | undefined;
  #readsAhead: boolean;
  #hasStalled = false;
  #isTesting = false;
  #advancedAtMs = monotonicNow();

  constructor(state: ScanState, ranges: readonly BoundedRange[], sink: MatchSink) {
    this.#state = state;
    this.#ranges = ranges;
    this.#sink = sink;
    this.#queue = new CandidateQueue(state, ranges);
    // The first message needs a batch of every partition. On a slow link, reading ahead would delay these.
    this.#readsAhead = state.request.prefilter !== undefined;
  }

  /**
   * Returns the unsearched end of each range, which can be empty.
   * @param rangeBytes the estimated size of the largest range. A larger fetch would read beyond its end.
   */
  async run(
    service: Pick<ClusterService, 'read'>,
    rangeBytes = responseBytes,
  ): Promise<readonly BoundedRange[]> {
    const { signal, prefilter } = this.#state.request;
    const limitBytes = prefilter === undefined ? maxPartitionBytes : maxPrefilteredPartitionBytes;
    // Only a merge buffers every partition. A share below the batch size yields one batch per round trip.
    const minShareBytes = this.#state.request.isUnmerged ? minUnmergedPartitionBytes : 0;
    const equalShareBytes = Math.max(minShareBytes, responseBytes / this.#ranges.length);
    const shareBytes = Math.min(limitBytes, rangeBytes, equalShareBytes);
    const partitionBytes = Math.max(minPartitionBytes, Math.floor(shareBytes));
    this.#reading = await service.read(
      this.#createOptions(partitionBytes),
      this.#createHandlers(partitionBytes),
    );
    const close = (): void => void this.#reading?.close();
    signal?.addEventListener('abort', close);
    if (!this.#isRunning()) close();
    await this.#reading.done;
    signal?.removeEventListener('abort', close);
    await this.#testQueue.settled();
    if (this.#thrown !== undefined) throw this.#thrown.error;
    const { remaining } = this.#queue;
    const isUnfinished = remaining.some(
      (range) => range.offset < range.until && !this.#state.hasFailed(range),
    );
    // Closing the client ends its readings without an error.
    if (isUnfinished && this.#isRunning() && !this.#hasStalled)
      throw localError('CLOSED', 'The connection was closed during the search.');
    return remaining;
  }

  #createOptions(partitionBytes: number): ReadOptions {
    return {
      ranges: this.#ranges,
      isolation: 'read_committed',
      isPipelined: true,
      maxBytes: responseBytes,
      maxPartitionBytes: partitionBytes,
      selectFilter: (topic, batch, partition, bytes) =>
        this.#queue.selectFilter({ topic, partition }, batch, bytes),
    };
  }

  #createHandlers(readAheadBytes: number): ReadHandlers {
    return {
      onRecords: (records) => {
        this.#queue.add(records);
        return this.#testNext();
      },
      onSkipped: (position) => {
        this.#queue.skipTo(position);
        void this.#testNext();
      },
      shouldFetch: (partition) =>
        this.#queue.blockedBytes(partition) <= (this.#readsAhead ? readAheadBytes : 0),
      onEnd: (partition) => this.#end(partition, this.#partitionError),
      onError: (error) => this.#onError(error),
    };
  }

  #testNext(): Promise<void> {
    const candidates = this.#queue.take();
    this.#readsAhead ||= candidates.length > 0;
    return this.#testQueue.run(() => this.#test(candidates).catch((error) => this.#throw(error)));
  }

  async #test(candidates: readonly StoredRecord[]): Promise<void> {
    this.#isTesting = true;
    let sliceEnd = performance.now() + sliceMs;
    for (let start = 0; start < candidates.length && this.#isRunning();) {
      const chunk = sliceChunk(candidates, start);
      start += chunk.length;
      await this.#testChunk(chunk);
      if (performance.now() < sliceEnd) continue;
      await nextTurn();
      sliceEnd = performance.now() + sliceMs;
    }
    // Time spent waiting for slow output does not count as a stall.
    this.#isTesting = false;
    this.#advancedAtMs = monotonicNow();
    this.#state.reportProgress();
    if (!this.#isRunning()) void this.#reading?.close();
  }

  async #testChunk(candidates: readonly StoredRecord[]): Promise<void> {
    const matches = await this.#state.request.select(candidates);
    if (!this.#isRunning()) return;
    const rejected = matches[await this.#sink(matches)];
    for (const candidate of candidates) {
      if (rejected !== undefined && isSameRecord(candidate, rejected)) return;
      this.#queue.markSearched(candidate);
    }
  }

  #end({ topic, partition }: TopicPartition, error: KafkaError | undefined): void {
    const position = { topic, partition, offset: Number.POSITIVE_INFINITY };
    if (error === undefined) this.#queue.skipTo(position);
    else if (!this.#queue.isReceived(position) && !this.#state.hasFailed(position))
      this.#state.addFailure({ topic, partition, scope: 'partition', error });
    this.#queue.end(position);
    void this.#testNext();
  }

  #onError(error: KafkaError): void {
    const { onFailure, stallTimeoutMs = defaultStallTimeoutMs } = this.#state.request;
    if (error.name === 'OFFSET_OUT_OF_RANGE') {
      this.#state.hasDeleted = true;
      return;
    }
    const isStalled = !this.#isTesting && monotonicNow() - this.#advancedAtMs > stallTimeoutMs;
    if (error.retriable && !isStalled) return;
    // Bytes that are not a batch cannot be skipped, so the reader would fetch them indefinitely.
    if (onFailure === undefined || error.cause instanceof RecordError) {
      this.#throw(error);
    } else if (error.cause instanceof SkippedBatchError) {
      this.#state.addFailure({ ...error.cause.location, scope: 'batch', error });
    } else if (error.retriable) {
      this.#endStalled(error);
    } else {
      this.#partitionError = error;
    }
  }

  /** Partitions that only waited for the stalled ones have not failed. The next pass continues them. */
  #endStalled(error: KafkaError): void {
    this.#hasStalled = true;
    const stalled = this.#ranges.filter((range) => this.#queue.blockedBytes(range) === 0);
    for (const range of stalled) this.#end(range, error);
    void this.#reading?.close();
  }

  #throw(error: unknown): void {
    this.#thrown ??= { error };
    void this.#reading?.close();
  }

  #isRunning(): boolean {
    return this.#thrown === undefined && this.#state.isRunning;
  }
}

function sliceChunk(records: readonly StoredRecord[], start: number): readonly StoredRecord[] {
  const maxEnd = Math.min(records.length, start + maxChunkCount);
  let end = start;
  for (let sizeBytes = 0; end < maxEnd && sizeBytes < maxChunkBytes; end++) {
    const { size, key, value } = records[end] as StoredRecord;
    sizeBytes += size + estimateUnpackedBytes(key) + estimateUnpackedBytes(value);
  }
  return records.slice(start, end);
}
