/** Sends the Fetch requests of a reader to one broker. At most one is in flight. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { partitionKey } from '../../base/kafka/topicPartition.ts';
import { zeroUuid } from '../../formats/protocol/bytes.ts';
import { fetchApi } from '../../formats/protocol/messages/fetch.ts';
import type { Decoded } from '../../formats/protocol/schema.ts';
import type { ReadOptions } from '../clusterService.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import { findTopicInfo, groupByTopic } from '../connection/metadata.ts';
import type { BrokerInfo, ClusterInfo } from '../model.ts';
import { FetchBuffer, type FetchPosition } from './fetchBuffer.ts';
import { FetchSizer } from './fetchSizer.ts';
import { isolationLevels } from './offsets.ts';

export interface CompletedFetch {
  readonly cluster: ClusterInfo;
  readonly positions: readonly FetchPosition[];
  readonly isolation: keyof typeof isolationLevels;
  readonly response: Decoded<typeof fetchApi.response>;
}

type RequestOptions = Pick<
  ReadOptions,
  'isolation' | 'stableOffsets' | 'isPipelined' | 'maxBytes' | 'maxPartitionBytes' | 'idleWaitMs'
>;

/** How long a broker may hold a fetch when there are no new records. */
const defaultWaitMs = 500;
const defaultPartitionBytes = 256 * 1024;
const defaultBytes = 4 * 1024 * 1024;
const batchAllowanceBytes = 64 * 1024 * 1024;
const minCapBytes = 6 * 1024 * 1024;
/** Many reads end after their first records. On a slow link, a prefetch would only delay them. */
const responsesBeforePrefetch = 2;

export class BrokerFetcher {
  readonly buffer: FetchBuffer;
  readonly #pool: ConnectionPool;
  readonly #broker: BrokerInfo;
  readonly #options: RequestOptions;
  readonly #sizer: FetchSizer;
  #prefetched: Promise<CompletedFetch> | undefined;
  #isInFlight = false;
  #isIdle = false;
  #capBytes = minCapBytes;

  constructor(pool: ConnectionPool, broker: BrokerInfo, options: RequestOptions) {
    const { maxBytes = defaultBytes, maxPartitionBytes = defaultPartitionBytes } = options;
    this.buffer = new FetchBuffer(pool.buffers);
    this.#pool = pool;
    this.#broker = broker;
    this.#options = options;
    const allowanceBytes = options.isPipelined ? batchAllowanceBytes : 0;
    this.#sizer = new FetchSizer({ maxBytes, partitionMaxBytes: maxPartitionBytes }, allowanceBytes);
  }

  /**
   * Returns the prefetched response, which can be for other positions, or else fetches these positions.
   * @param partitionCount includes the partitions of other brokers, because their responses use the same link
   */
  next(
    cluster: ClusterInfo,
    positions: readonly FetchPosition[],
    partitionCount: number,
  ): Promise<CompletedFetch> {
    // Large responses help only if decoding waits for the link. Unless reused, they pile up as garbage.
    if (!this.buffer.isReusable) this.#capBytes = minCapBytes;
    else if (this.#isInFlight) this.#capBytes *= 2;
    const completed = this.#prefetched ?? this.#fetch(cluster, positions, partitionCount);
    this.#prefetched = undefined;
    return completed;
  }

  /** Requests the batches after the buffered ones, without waiting for the response. */
  async prefetch(
    cluster: ClusterInfo,
    positions: readonly FetchPosition[],
    partitionCount: number,
  ): Promise<void> {
    const unfinished = positions.filter(
      (position) => position.until === undefined || this.buffer.getFetchOffset(position) < position.until,
    );
    if (!unfinished.some(({ servedCount }) => servedCount >= responsesBeforePrefetch)) return;
    this.#prefetched = this.#fetch(cluster, unfinished, partitionCount);
    // The caller of `next` receives the error, unless the read ends first.
    this.#prefetched.catch(() => undefined);
    // The request must be written before decoding occupies the thread.
    await nextTurn();
  }

  async #fetch(
    cluster: ClusterInfo,
    positions: readonly FetchPosition[],
    partitionCount: number,
  ): Promise<CompletedFetch> {
    // A response can reach its size limit before it includes the last partitions of the request (KIP-74).
    // For fairness, the partitions that returned records most recently are requested last, as in Kafka's
    // consumer.
    const ordered = positions.toSorted((a, b) => a.lastServed - b.lastServed);
    const capBytes = this.#options.isPipelined ? this.#capBytes : undefined;
    const { maxBytes, partitionMaxBytes } = this.#sizer.getSizes(partitionCount, capBytes);
    const topics = groupByTopic(ordered).map(({ topic, items }) => ({
      topic,
      topicId: findTopicInfo(cluster, topic)?.id ?? zeroUuid,
      partitions: items.map((position) => ({
        partition: position.partition,
        fetchOffset: this.buffer.getFetchOffset(position),
        partitionMaxBytes,
      })),
    }));
    const { idleWaitMs = defaultWaitMs } = this.#options;
    const isolation = this.#chooseIsolation(positions);
    this.#isInFlight = true;
    const startMs = performance.now();
    const response = await this.#pool.request(fetchApi, this.#broker, {
      maxWaitMs: this.#isIdle ? idleWaitMs : defaultWaitMs,
      minBytes: 1,
      maxBytes,
      isolationLevel: isolationLevels[isolation],
      topics,
      forgottenTopicsData: [],
    });
    this.#isInFlight = false;
    const results = response.responses.flatMap(({ partitions }) => partitions);
    const recordSets = results.map(({ records }) => records).filter((records) => records !== null);
    this.#isIdle = recordSets.every(({ length }) => length === 0);
    this.#sizer.update(recordSets, performance.now() - startMs, partitionCount);
    return { cluster, positions, isolation, response };
  }

  #chooseIsolation(positions: readonly FetchPosition[]): CompletedFetch['isolation'] {
    const { isolation = 'read_uncommitted', stableOffsets } = this.#options;
    if (stableOffsets === undefined) return isolation;
    const isStable = (position: FetchPosition): boolean =>
      this.buffer.getFetchOffset(position) <
      (stableOffsets.get(partitionKey(position.topic, position.partition)) ?? 0);
    return positions.some(isStable) ? 'read_committed' : isolation;
  }
}
