/**
 * Detects whether an Eddy cluster has lost the majority of its controller quorum, using only the Kafka
 * protocol. Without a majority, the brokers still respond to Metadata, but not to DescribeQuorum.
 *
 * A DescribeQuorum request counts as delayed only if a later Metadata request has already completed. This
 * distinguishes a lost majority from a busy cluster or a slow network.
 *
 * Clusters other than Eddy are always assumed to have a majority, because it is unknown how long their
 * elections take. They are not polled.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { describeQuorumApi } from '../../formats/protocol/messages/describeQuorum.ts';
import { metadataApi } from '../../formats/protocol/messages/metadata.ts';
import type { ConnectionPool } from './connectionPool.ts';
import { isEddyCluster } from './metadata.ts';

/**
 * The quorum majority counts as lost when DescribeQuorum is delayed this long. A normal controller election
 * takes less time.
 */
const maxQuorumDelayMs = 200;
const pollIntervalMs = 100;
/** Polling stops if `hasMajority` is not called for this long. */
const idleTimeoutMs = 1_000;

export class MajorityWatch {
  readonly #pool: ConnectionPool;
  readonly #quorumPool: ConnectionPool;
  #isWatching = false;
  /** Undefined until a broker has responded. */
  #isEddy: boolean | undefined;
  #lastCheckMs = 0;
  /**
   * The time when the pending DescribeQuorum requests were sent. Undefined once a broker has reported a
   * leader.
   */
  #queryStartMs: number | undefined;
  /** How long DescribeQuorum had been pending when the last successful Metadata request was sent. */
  #quorumDelayMs = 0;

  /**
   * @param quorumPool separate connections for DescribeQuorum, because a stalled request blocks all later
   * requests on its connection
   */
  constructor(pool: ConnectionPool, quorumPool: ConnectionPool) {
    this.#pool = pool;
    this.#quorumPool = quorumPool;
  }

  /** Returns the latest estimate. Call it periodically while waiting for the cluster. */
  hasMajority(): boolean {
    this.#lastCheckMs = performance.now();
    if (!this.#isWatching) void this.#watch();
    return this.#quorumDelayMs < maxQuorumDelayMs;
  }

  async #watch(): Promise<void> {
    this.#isWatching = true;
    this.#isEddy ??= await this.#checkIsEddy().catch(() => undefined);
    while (this.#isEddy !== false && performance.now() - this.#lastCheckMs < idleTimeoutMs) {
      if (this.#queryStartMs === undefined) void this.#queryQuorum();
      await sleep(pollIntervalMs);
      await this.#measureQuorumDelay().catch(() => {});
    }
    this.#isWatching = false;
  }

  /** Queries every broker, because a single broker may be cut off from a healthy quorum and not respond. */
  async #queryQuorum(): Promise<void> {
    this.#queryStartMs = performance.now();
    const topics = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }];
    const responses = this.#pool.brokers.map(async (broker) => {
      const { topics: described } = await this.#quorumPool.request(describeQuorumApi, broker, { topics });
      if ((described[0]?.partitions[0]?.leaderId ?? -1) < 0) throw new Error('no leader');
    });
    await Promise.any(responses).catch(() => {});
    this.#queryStartMs = undefined;
    this.#quorumDelayMs = 0;
  }

  /** @throws {KafkaError} if no broker responds. The state of the quorum is then unknown. */
  async #measureQuorumDelay(): Promise<void> {
    const queryStartMs = this.#queryStartMs;
    if (queryStartMs === undefined) return;
    const elapsedMs = performance.now() - queryStartMs;
    this.#isEddy = await this.#checkIsEddy();
    if (this.#queryStartMs === queryStartMs && this.#isEddy) this.#quorumDelayMs = elapsedMs;
  }

  async #checkIsEddy(): Promise<boolean> {
    const { clusterId } = await this.#pool.request(metadataApi, 'any', { topics: [] });
    return isEddyCluster({ clusterId: clusterId ?? '' });
  }
}
