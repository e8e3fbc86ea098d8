/**
 * Fetches partitions from their leaders, with one loop per broker, and follows leader changes. Group
 * membership and commits are left to the caller.
 */

import { setImmediate as nextTurn } from 'node:timers/promises';
import { partitionKey, type TopicPartition } from '../../base/kafka/topicPartition.ts';
import { monotonicNow } from '../../base/time/clock.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import type { ReadHandlers, ReadOptions, ReadRange } from '../clusterService.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import { describeCluster, findPartitionLeader, groupByBroker, topicError } from '../connection/metadata.ts';
import { brokerError, KafkaError, toKafkaError } from '../errors.ts';
import type { BrokerInfo, ClusterInfo } from '../model.ts';
import { BrokerFetcher, type CompletedFetch } from './brokerFetcher.ts';
import { deliverSlice, type RecordHandlers } from './deliverSlice.ts';
import { FetchBatcher } from './fetchBatcher.ts';
import type { FetchBuffer, FetchedPart, FetchPosition } from './fetchBuffer.ts';
import { listOffsets } from './offsets.ts';
import { readFetchedRecords } from './recordReader.ts';

export interface FetchHandlers extends RecordHandlers, Pick<ReadHandlers, 'onMetadata'> {
  /**
   * Returns false to pause fetching a partition. Checked before each request and again after each delivery.
   */
  shouldFetch?(partition: TopicPartition): boolean;
  /** Called after a response or a slice of it was delivered. The broker's loop waits for the result. */
  onFetched?(): Promise<void> | undefined;
  /** Called when a partition has reached its `until` or failed permanently. */
  onEnd?(partition: TopicPartition): void;
  onError(error: KafkaError): void;
  /** Called when all partitions are being fetched again after errors. */
  onRecovered?(): void;
}

type FetchOptions = Omit<ReadOptions, 'ranges'>;

const retryDelayMs = 250;
const emptyBuffer = Buffer.alloc(0);
/** A new topic may be missing for this long while its metadata propagates to all brokers. */
const missingTopicGraceMs = 5_000;
const noLeaderMessage = 'A partition has no leader. Try again when its brokers are running.';

export class FetchLoop {
  readonly #pool: ConnectionPool;
  readonly #handlers: FetchHandlers;
  readonly #options: FetchOptions;
  readonly #batcher: FetchBatcher | undefined;
  readonly #brokerLoops = new Map<number, Promise<void>>();
  #positions: ReadonlyMap<string, FetchPosition> = new Map();
  #cluster: ClusterInfo | undefined;
  #refreshing: Promise<void> | undefined;
  #responseCount = 0;
  /** Callbacks that resume the waiting broker loops. A loop waits while all of its partitions are paused. */
  #wakeUps: (() => void)[] = [];
  #closed = false;

  /**
   * Takes ownership of the pool and closes it at the end. The pool must not be shared, because a waiting
   * fetch blocks other requests on its connection.
   */
  constructor(pool: ConnectionPool, handlers: FetchHandlers, options: FetchOptions = {}) {
    this.#pool = pool;
    this.#options = options;
    this.#handlers = handlers;
    if (options.batchIntervalMs !== undefined) this.#batcher = new FetchBatcher(options.batchIntervalMs);
  }

  /** Starts reading these partitions, each from its offset. */
  add(positions: readonly ReadRange[]): void {
    const all = new Map(this.#positions);
    for (const position of positions) {
      all.set(partitionKey(position.topic, position.partition), {
        ...position,
        lastServed: 0,
        servedCount: 0,
      });
    }
    this.#positions = all;
    this.#refresh();
  }

  /** Stops delivering records of these partitions. By default, all are removed. */
  remove(partitions: readonly TopicPartition[] = [...this.#positions.values()]): void {
    const removed = new Set(partitions.map(({ topic, partition }) => partitionKey(topic, partition)));
    this.#positions = new Map([...this.#positions].filter(([key]) => !removed.has(key)));
  }

  /** No handler is called after this resolves. */
  async close(): Promise<void> {
    this.#closed = true;
    this.#positions = new Map();
    this.#wake();
    this.#batcher?.dispose();
    await this.#pool.close();
    await Promise.all([...this.#brokerLoops.values(), this.#refreshing]);
  }

  #refresh(): void {
    if (this.#positions.size > 0 && !this.#closed) {
      this.#refreshing ??= this.#findLeaders().finally(() => {
        this.#refreshing = undefined;
      });
    }
  }

  /** Refreshes the metadata until every partition has a leader with a running loop. */
  async #findLeaders(): Promise<void> {
    const missingSince = new Map<string, number>();
    while (!this.#closed && this.#positions.size > 0) {
      const topics = [...new Set([...this.#positions.values()].map((position) => position.topic))];
      try {
        const { cluster, errors } = await describeCluster(this.#pool, topics);
        this.#cluster = cluster;
        this.#handlers.onMetadata?.(cluster);
        this.#dropMissing(errors, missingSince);
        if (this.#startBrokerLoops()) {
          return;
        }
        if (this.#options.isPipelined)
          this.#report(brokerError(errorCodes.LEADER_NOT_AVAILABLE, noLeaderMessage));
      } catch (error) {
        this.#fail(error, [...this.#positions.values()]);
      }
      await this.#pause(retryDelayMs);
    }
  }

  #dropMissing(errors: ReadonlyMap<string, KafkaError>, since: Map<string, number>): void {
    for (const [topic, error] of errors) {
      const start = since.get(topic) ?? monotonicNow();
      since.set(topic, start);
      if (!error.retriable || monotonicNow() - start > missingTopicGraceMs) {
        const missing = [...this.#positions.values()].filter((position) => position.topic === topic);
        const { code, name, message } = topicError(error, topic, 'Read');
        this.#report(new KafkaError({ code, name, retriable: false, message }, error));
        for (const position of missing) this.#end(position);
      }
    }
  }

  /** Starts a loop for each leader that has none. Returns false if a partition has no leader. */
  #startBrokerLoops(): boolean {
    const cluster = this.#cluster;
    if (cluster === undefined) {
      return false;
    }
    this.#wake();
    const positions = [...this.#positions.values()];
    const leaders = groupByBroker(positions, (position) =>
      findPartitionLeader(cluster, position.topic, position.partition),
    );
    for (const { broker } of leaders) {
      if (!this.#brokerLoops.has(broker.id)) {
        const loop = this.#runBrokerLoop(broker);
        this.#brokerLoops.set(broker.id, loop);
        void loop.finally(() => {
          this.#brokerLoops.delete(broker.id);
          this.#refresh();
        });
      }
    }
    return leaders.reduce((count, leader) => count + leader.items.length, 0) === positions.length;
  }

  /** Fetches from one broker until it leads none of the partitions, or an error suggests a leader change. */
  async #runBrokerLoop(broker: BrokerInfo): Promise<void> {
    const fetcher = new BrokerFetcher(this.#pool, broker, this.#options);
    while (!this.#closed) {
      const cluster = this.#cluster;
      const positions = [...this.#positions.values()].filter(
        (position) =>
          cluster !== undefined &&
          findPartitionLeader(cluster, position.topic, position.partition)?.id === broker.id,
      );
      if (cluster === undefined || positions.length === 0) {
        return;
      }
      const fetchable = positions.filter((position) => this.#isFetchable(position));
      if (fetchable.length === 0) {
        await new Promise<void>((resolve) => this.#wakeUps.push(resolve));
        continue;
      }
      try {
        const offsetsBefore = sumOffsets(fetchable);
        const isBuffered = fetchable.some((position) => fetcher.buffer.has(position));
        const leadersValid = isBuffered || (await this.#receive(fetcher, cluster, fetchable));
        await this.#deliver(fetcher.buffer, this.#options.isPipelined ? positions : fetchable);
        this.#markRecovered(fetchable);
        if (!leadersValid) {
          await this.#pause(retryDelayMs);
          return;
        }
        if (this.#batcher !== undefined && !this.#closed)
          await this.#batcher.waitAfter(sumOffsets(fetchable) - offsetsBefore, fetchable.some(hasBacklog));
      } catch (error) {
        this.#fail(error, fetchable);
        await this.#pause(retryDelayMs);
        return;
      }
    }
  }

  #wake(): void {
    for (const wake of this.#wakeUps.splice(0)) wake();
  }

  #isFetchable(position: FetchPosition): boolean {
    return this.#handlers.shouldFetch?.(position) !== false;
  }

  /** Buffers the next response. Returns false if the leaders must be looked up again. */
  async #receive(
    fetcher: BrokerFetcher,
    cluster: ClusterInfo,
    positions: readonly FetchPosition[],
  ): Promise<boolean> {
    const completed = await fetcher.next(cluster, positions, this.#positions.size);
    if (!(await this.#handleResponse(completed, fetcher.buffer))) return false;
    const assigned = positions.filter((position) => this.#isAssigned(position));
    if (this.#options.isPipelined) await fetcher.prefetch(cluster, assigned, this.#positions.size);
    return true;
  }

  /** Returns false if the leaders must be looked up again. */
  async #handleResponse(
    { cluster, positions, isolation, response }: CompletedFetch,
    buffer: FetchBuffer,
  ): Promise<boolean> {
    this.#pool.check(response.errorCode);
    let leadersValid = true;
    this.#responseCount++;
    const parts: FetchedPart[] = [];
    for (const topic of response.responses) {
      // Older versions return the topic name, and newer versions the topic ID.
      const name = topic.topic || cluster.topics.find((candidate) => candidate.id === topic.topicId)?.name;
      for (const result of topic.partitions) {
        const position = positions.find(
          (item) => item.topic === name && item.partition === result.partitionIndex,
        );
        const error = this.#pool.error(result.errorCode, undefined, { operation: 'Read', topic: name });
        if (position === undefined) {
          continue;
        }
        if (error === undefined) {
          const { transactions, selectFilter } = this.#options;
          position.readableEnd =
            isolation === 'read_committed' ? result.lastStableOffset : result.highWatermark;
          const batches = result.records ?? emptyBuffer;
          if (batches.length === 0) continue;
          position.lastServed = this.#responseCount;
          position.servedCount++;
          const records = readFetchedRecords(position, batches, {
            aborted: result.abortedTransactions ?? [],
            open: transactions,
            isolation,
            selectFilter,
          });
          parts.push({ position, batches, records });
        } else if (!buffer.has(position)) {
          // Buffered records come first. If the error persists, a later fetch returns it again.
          leadersValid = (await this.#recover(position, cluster, error)) && leadersValid;
        }
      }
    }
    buffer.add(parts, this.#options.selectFilter !== undefined);
    return leadersValid;
  }

  /** Delivers the buffered records. In a pipelined read, those of paused partitions stay in the buffer. */
  async #deliver(buffer: FetchBuffer, positions: readonly FetchPosition[]): Promise<void> {
    const { isPipelined } = this.#options;
    const isReady = (position: FetchPosition): boolean =>
      buffer.has(position) && this.#isAssigned(position) && (!isPipelined || this.#isFetchable(position));
    do {
      const assigned = this.#positions;
      await deliverSlice(buffer, positions.filter(isReady), this.#handlers, {
        isLimited: isPipelined === true,
        isAssigned: (position) => assigned === this.#positions || this.#isAssigned(position),
      });
      // During `onFetched`, the loop of a new leader can advance a position past undelivered records.
      const ended = positions.filter(hasEnded);
      await this.#handlers.onFetched?.();
      for (const position of ended) this.#end(position);
      this.#wake();
      if (isPipelined) await nextTurn();
    } while (positions.some(isReady));
  }

  #isAssigned(position: FetchPosition): boolean {
    return this.#positions.get(partitionKey(position.topic, position.partition)) === position;
  }

  /** Handles a partition error. Returns true if reading can continue with the known leaders. */
  async #recover(position: FetchPosition, cluster: ClusterInfo, error: KafkaError): Promise<boolean> {
    if (error.name !== 'OFFSET_OUT_OF_RANGE') {
      if (!error.retriable || this.#options.isPipelined) this.#report(error);
      if (!error.retriable) this.#end(position);
      return !error.retriable;
    }
    const [range] = await listOffsets(this.#pool, cluster, [position]);
    if (range === undefined) return false;
    const offset = Math.min(Math.max(position.offset, range.low), range.high);
    // The offset is valid again, probably because a new leader has caught up. The fetch is retried with the
    // same offset.
    if (offset === position.offset) return false;
    this.#report(error);
    position.offset = offset;
    return true;
  }

  /**
   * Reports an error. Reading continues after an unreadable batch, but ends after a non-retriable broker
   * error.
   */
  #fail(error: unknown, positions: readonly FetchPosition[]): void {
    this.#report(error);
    for (const position of positions) {
      position.failing = true;
      if (error instanceof KafkaError && !error.retriable) this.#end(position);
    }
  }

  #markRecovered(positions: readonly FetchPosition[]): void {
    const failing = positions.filter((position) => position.failing);
    for (const position of failing) position.failing = false;
    const allRecovered =
      failing.length > 0 && ![...this.#positions.values()].some((position) => position.failing);
    if (allRecovered && !this.#closed) this.#handlers.onRecovered?.();
  }

  #end(position: FetchPosition): void {
    if (this.#isAssigned(position)) {
      const { topic, partition } = position;
      this.#positions = new Map([...this.#positions].filter(([, item]) => item !== position));
      this.#handlers.onEnd?.({ topic, partition });
      this.#wake();
    }
  }

  #report(error: unknown): void {
    if (!this.#closed) {
      this.#handlers.onError(toKafkaError(error));
    }
  }

  /** Delays are short, so `close` does not need to interrupt them. */
  async #pause(delayMs: number): Promise<void> {
    if (!this.#closed) await new Promise((resolve) => setTimeout(resolve, delayMs));
  }
}

function sumOffsets(positions: readonly FetchPosition[]): number {
  return positions.reduce((sum, { offset }) => sum + offset, 0);
}

function hasBacklog({ offset, readableEnd }: FetchPosition): boolean {
  return readableEnd !== undefined && offset < readableEnd;
}

function hasEnded({ offset, until }: FetchPosition): boolean {
  return until !== undefined && offset >= until;
}
