/**
 * Reads partition ranges in batches, as fast as the caller accepts them. It closes itself when all ranges
 * have been read. It joins no group and commits no offsets.
 */

import { TaskQueue } from '../../base/async/taskQueue.ts';
import { partitionKey, type TopicPartition } from '../../base/kafka/topicPartition.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { ReadHandlers, Reading, ReadOptions } from '../clusterService.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import { toKafkaError } from '../errors.ts';
import type { PartitionOffset } from '../model.ts';
import { FetchLoop } from './fetchLoop.ts';

export class TopicReader implements Reading {
  readonly done: Promise<void>;
  readonly #handlers: ReadHandlers;
  readonly #loop: FetchLoop;
  readonly #unfinished = new Set<string>();
  readonly #finish: () => void;
  #buffered: StoredRecord[] = [];
  #skipped: PartitionOffset[] = [];
  readonly #deliveryQueue = new TaskQueue();
  #paused: Deferred | undefined;
  #closing: Promise<void> | undefined;

  /** Takes ownership of the connection pool and closes it at the end. */
  constructor(pool: ConnectionPool, options: ReadOptions, handlers: ReadHandlers) {
    const done = deferred();
    this.done = done.promise;
    this.#finish = done.resolve;
    this.#handlers = handlers;
    this.#loop = new FetchLoop(
      pool,
      {
        onRecord: (record) => this.#buffered.push(record),
        onSkipped: (position) => this.#skipped.push(position),
        shouldFetch: (partition) => handlers.shouldFetch?.(partition) !== false,
        onFetched: () => this.#deliver(),
        onEnd: (partition) => this.#onPartitionEnd(partition),
        onError: (error) => this.#closing === undefined && handlers.onError(error),
        onRecovered: () => this.#closing === undefined && handlers.onRecovered?.(),
        onMetadata: (cluster) => this.#closing === undefined && handlers.onMetadata?.(cluster),
      },
      options,
    );
    const emptyRanges = options.ranges.filter(({ offset, until }) => until !== undefined && offset >= until);
    const ranges = options.ranges.filter((range) => !emptyRanges.includes(range));
    for (const { topic, partition } of ranges) this.#unfinished.add(partitionKey(topic, partition));
    this.#loop.add(ranges);
    // Runs later, so that the constructor returns before `onEnd` is called.
    setImmediate(() => {
      for (const { topic, partition } of emptyRanges) this.#handlers.onEnd?.({ topic, partition });
      this.#endIfDone();
    });
  }

  pause(): void {
    this.#paused ??= deferred();
  }

  resume(): void {
    this.#paused?.resolve();
    this.#paused = undefined;
  }

  async close(): Promise<void> {
    this.#closing ??= this.#close();
    await this.#closing;
  }

  async #close(): Promise<void> {
    this.resume();
    await this.#loop.close();
    this.#finish();
  }

  /** Delivers the responses of different brokers one at a time. */
  #deliver(): Promise<void> {
    return this.#deliveryQueue.run(async () => {
      try {
        while (this.#paused !== undefined) await this.#paused.promise;
        const records = this.#buffered;
        const skipped = this.#skipped.splice(0);
        this.#buffered = [];
        if (records.length > 0 && this.#closing === undefined) {
          await this.#handlers.onRecords(records);
        }
        if (this.#closing === undefined) for (const position of skipped) this.#handlers.onSkipped?.(position);
      } catch (error) {
        // If `onRecords` throws, the error is reported once and reading stops.
        this.#handlers.onError(toKafkaError(error));
        void this.close();
      }
    });
  }

  #onPartitionEnd({ topic, partition }: TopicPartition): void {
    this.#unfinished.delete(partitionKey(topic, partition));
    if (this.#closing === undefined) this.#handlers.onEnd?.({ topic, partition });
    this.#endIfDone();
  }

  /**
   * Closes the reader when all partitions have ended. The close runs later, because it awaits the fetch loop,
   * and this method is called from that loop.
   */
  #endIfDone(): void {
    if (this.#unfinished.size === 0) void Promise.resolve().then(() => this.close());
  }
}

interface Deferred {
  readonly promise: Promise<void>;
  resolve(): void;
}

function deferred(): Deferred {
  let resolve = (): void => undefined;
  const promise = new Promise<void>((done) => {
    resolve = done;
  });
  return { promise, resolve };
}
