/**
 * Fetches partitions from their leaders, with one loop per broker, and follows leader changes. Group
 * membership and commits are left to the caller.
 */
import type { StoredRecord } from '../../messages/message.ts';
import { zeroUuid } from '../../protocol/bytes.ts';
import { fetchApi } from '../../protocol/messages/fetch.ts';
import type { Decoded } from '../../protocol/schema.ts';
import type { ReadOptions, ReadRange } from '../clusterService.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import {
  describeCluster,
  findPartitionLeader,
  findTopicInfo,
  groupByBroker,
  groupByTopic,
  partitionKey,
  topicError,
} from '../connection/metadata.ts';
import { KafkaError, toKafkaError } from '../errors.ts';
import type { BrokerInfo, ClusterInfo, PartitionOffset, TopicPartition } from '../model.ts';
import { FetchSizer } from './fetchSizer.ts';
import { isolationLevels, listOffsets } from './offsets.ts';
import { readFetchedRecords } from './recordReader.ts';

export interface FetchHandlers {
  /** Awaited before each record. The record is dropped if its partition is removed in the meantime. */
  readonly beforeRecord?: () => Promise<void> | undefined;
  onRecord(record: StoredRecord): void;
  /**
   * Returns false to pause fetching a partition. Checked before each request and again after each delivery.
   */
  shouldFetch?(partition: TopicPartition): boolean;
  /**
   * Called when the position advances to `offset` past entries that consumers never receive, such as
   * transaction markers.
   */
  onSkipped?(position: PartitionOffset): void;
  /** Called after a response has been delivered. Awaited before the next fetch from that broker. */
  onFetched?(): Promise<void> | undefined;
  /** Called when a partition has reached its `until` or failed permanently. */
  onEnd?(partition: TopicPartition): void;
  onError(error: KafkaError): void;
  /** Called when all partitions are being fetched again after errors. */
  onRecovered?(): void;
}

type FetchOptions = Omit<ReadOptions, 'ranges'>;

/** How long a broker may hold a fetch when there are no new records. */
const maxWaitMs = 500;
const defaultPartitionBytes = 256 * 1024;
const defaultBytes = 4 * 1024 * 1024;
const retryDelayMs = 250;
const emptyBuffer = Buffer.alloc(0);
/** A new topic may be missing for this long while its metadata propagates to all brokers. */
const missingTopicGraceMs = 5_000;

type FetchResponse = Decoded<typeof fetchApi.response>;

/**
 * The next offset to read in a partition. If a partition is removed and added again, it gets a new object, so
 * that responses for the old position can be ignored.
 */
interface FetchPosition {
  readonly topic: string;
  readonly partition: number;
  /** The end offset (exclusive). If undefined, the partition is read indefinitely. */
  readonly until?: number | undefined;
  offset: number;
  /** The sequence number of the last response that had records for this partition. */
  lastServed: number;
  /** True from a reported error until the next successful fetch. */
  failing?: boolean;
}

/** The records of one partition in a response. */
interface PartitionRecords {
  readonly position: FetchPosition;
  readonly records: Iterator<StoredRecord>;
  /** The offset after the last delivered record. */
  delivered: number;
}

export class FetchLoop {
  readonly #pool: ConnectionPool;
  readonly #handlers: FetchHandlers;
  readonly #options: FetchOptions;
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
  }

  /** Starts reading these partitions, each from its offset. */
  add(positions: readonly ReadRange[]): void {
    const all = new Map(this.#positions);
    for (const position of positions) {
      all.set(partitionKey(position.topic, position.partition), { ...position, lastServed: 0 });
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
        this.#dropMissing(errors, missingSince);
        if (this.#startBrokerLoops()) {
          return;
        }
      } catch (error) {
        this.#fail(error, [...this.#positions.values()]);
      }
      await this.#pause(retryDelayMs);
    }
  }

  #dropMissing(errors: ReadonlyMap<string, KafkaError>, since: Map<string, number>): void {
    for (const [topic, error] of errors) {
      const start = since.get(topic) ?? Date.now();
      since.set(topic, start);
      if (!error.retriable || Date.now() - start > missingTopicGraceMs) {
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
    const { maxBytes = defaultBytes, maxPartitionBytes = defaultPartitionBytes } = this.#options;
    const sizer = new FetchSizer({ maxBytes, partitionMaxBytes: maxPartitionBytes });
    while (!this.#closed) {
      const cluster = this.#cluster;
      const positions = [...this.#positions.values()].filter(
        (position) =>
          cluster !== undefined &&
          findPartitionLeader(cluster, position.topic, position.partition)?.id === broker.id,
      );
      // A response can reach its size limit before it includes the last partitions of the request (KIP-74).
      // For fairness, the partitions that returned records most recently are requested last, as in Kafka's
      // consumer.
      const ordered = positions.sort((a, b) => a.lastServed - b.lastServed);
      if (cluster === undefined || ordered.length === 0) {
        return;
      }
      const fetchable = ordered.filter((position) => this.#handlers.shouldFetch?.(position) !== false);
      if (fetchable.length === 0) {
        await new Promise<void>((resolve) => this.#wakeUps.push(resolve));
        continue;
      }
      try {
        const response = await this.#fetch(broker, cluster, fetchable, sizer);
        const leadersValid = await this.#handleResponse(response, cluster, fetchable);
        this.#wake();
        this.#markRecovered(fetchable);
        if (!leadersValid) {
          await this.#pause(retryDelayMs);
          return;
        }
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

  async #fetch(
    broker: BrokerInfo,
    cluster: ClusterInfo,
    positions: readonly FetchPosition[],
    sizer: FetchSizer,
  ): Promise<FetchResponse> {
    // The partitions of the other brokers count too, because their responses use the same link.
    const partitionCount = this.#positions.size;
    const { maxBytes, partitionMaxBytes } = sizer.getSizes(partitionCount);
    const topics = groupByTopic(positions).map(({ topic, items }) => ({
      topic,
      topicId: findTopicInfo(cluster, topic)?.id ?? zeroUuid,
      partitions: items.map((position) => ({
        partition: position.partition,
        fetchOffset: position.offset,
        partitionMaxBytes,
      })),
    }));
    const startMs = performance.now();
    const response = await this.#pool.request(fetchApi, broker, {
      maxWaitMs,
      minBytes: 1,
      maxBytes,
      isolationLevel: isolationLevels[this.#options.isolation ?? 'read_uncommitted'],
      topics,
      forgottenTopicsData: [],
    });
    const results = response.responses.flatMap(({ partitions }) => partitions);
    const recordSets = results.map(({ records }) => records ?? emptyBuffer);
    sizer.update(recordSets, performance.now() - startMs, partitionCount);
    return response;
  }

  /** Delivers the records, interleaving partitions. Returns false if the leaders must be looked up again. */
  async #handleResponse(
    response: FetchResponse,
    cluster: ClusterInfo,
    positions: readonly FetchPosition[],
  ): Promise<boolean> {
    this.#pool.check(response.errorCode);
    let leadersValid = true;
    this.#responseCount++;
    const sources: PartitionRecords[] = [];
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
          if ((result.records?.length ?? 0) > 0) position.lastServed = this.#responseCount;
          const { isolation, transactions, selectFilter } = this.#options;
          const records = readFetchedRecords(position, result.records ?? emptyBuffer, {
            aborted: result.abortedTransactions ?? [],
            open: transactions,
            isolation,
            selectFilter,
          });
          sources.push({ position, records, delivered: position.offset });
        } else {
          leadersValid = (await this.#recover(position, cluster, error)) && leadersValid;
        }
      }
    }
    await this.#deliver(sources);
    await this.#handlers.onFetched?.();
    for (const position of positions.filter(hasEnded)) this.#end(position);
    return leadersValid;
  }

  async #deliver(sources: readonly PartitionRecords[]): Promise<void> {
    const assigned = this.#positions;
    let active = sources.filter(({ position }) => this.#isAssigned(position));
    while (active.length > 0) {
      const remaining: (typeof active)[number][] = [];
      for (const source of active) {
        const { done, value } = source.records.next();
        const { topic, partition, offset } = source.position;
        if (done === true) {
          if (offset > source.delivered && this.#isAssigned(source.position)) {
            this.#handlers.onSkipped?.({ topic, partition, offset });
          }
          continue;
        }
        const ready = this.#handlers.beforeRecord?.();
        if (ready !== undefined) await ready;
        if (assigned === this.#positions || this.#isAssigned(source.position)) {
          this.#handlers.onRecord(value);
          source.position.offset = value.offset + 1;
          source.delivered = source.position.offset;
          remaining.push(source);
        }
      }
      active = remaining;
    }
  }

  #isAssigned(position: FetchPosition): boolean {
    return this.#positions.get(partitionKey(position.topic, position.partition)) === position;
  }

  /** Handles a partition error. Returns true if reading can continue with the known leaders. */
  async #recover(position: FetchPosition, cluster: ClusterInfo, error: KafkaError): Promise<boolean> {
    if (error.name !== 'OFFSET_OUT_OF_RANGE') {
      if (!error.retriable) {
        this.#report(error);
        this.#end(position);
      }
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

function hasEnded({ offset, until }: FetchPosition): boolean {
  return until !== undefined && offset >= until;
}
