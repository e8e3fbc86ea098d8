/**
 * Detects through the Kafka protocol whether an Eddy cluster has lost its majority. Such brokers still
 * respond to Metadata, but not to DescribeQuorum. The delay counts only if a later Metadata request succeeds,
 * so a busy cluster or slow network is not mistaken for a lost majority. Other clusters are assumed to have a
 * majority, because their election times are unknown.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { describeQuorumApi } from '../../protocol/messages/describeQuorum.ts';
import { metadataApi } from '../../protocol/messages/metadata.ts';
import { isEddyCluster } from './metadata.ts';
import type { ConnectionPool } from './wire.ts';

/** Shorter delays are ignored, to leave time for electing a new controller. */
const maxQuorumDelayMs = 200;
const pollIntervalMs = 100;
/** Polling stops if `hasMajority` is not called for this long. */
const idleTimeoutMs = 1_000;

export class MajorityWatch {
  readonly #wire: ConnectionPool;
  readonly #quorumWire: ConnectionPool;
  #isWatching = false;
  #lastCheckMs = 0;
  /** The start of the pending DescribeQuorum requests. Undefined once a broker has reported a leader. */
  #queryStartMs: number | undefined;
  /** A Metadata request that was sent this long after the pending DescribeQuorum has already completed. */
  #quorumDelayMs = 0;

  /**
   * @param quorumWire separate connections, because a stalled DescribeQuorum blocks the requests behind it
   */
  constructor(wire: ConnectionPool, quorumWire: ConnectionPool) {
    this.#wire = wire;
    this.#quorumWire = quorumWire;
  }

  /** Returns the latest estimate. Call it periodically while waiting for the cluster. */
  hasMajority(): boolean {
    this.#lastCheckMs = performance.now();
    if (!this.#isWatching) void this.#watch();
    return this.#quorumDelayMs < maxQuorumDelayMs;
  }

  async #watch(): Promise<void> {
    this.#isWatching = true;
    while (performance.now() - this.#lastCheckMs < idleTimeoutMs) {
      if (this.#queryStartMs === undefined) void this.#queryQuorum();
      await sleep(pollIntervalMs);
      await this.#measureQuorumDelay().catch(() => {});
    }
    this.#isWatching = false;
  }

  /** Queries every broker, because a broker that is partitioned from the majority does not respond either. */
  async #queryQuorum(): Promise<void> {
    this.#queryStartMs = performance.now();
    const topics = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }];
    const responses = this.#wire.brokers.map(async (broker) => {
      const { topics: described } = await this.#quorumWire.request(describeQuorumApi, broker, { topics });
      if ((described[0]?.partitions[0]?.leaderId ?? -1) < 0) throw new Error('no leader');
    });
    await Promise.any(responses).catch(() => {});
    this.#queryStartMs = undefined;
    this.#quorumDelayMs = 0;
  }

  /** @throws {KafkaError} if no broker responds, which is no evidence about the majority */
  async #measureQuorumDelay(): Promise<void> {
    const queryStartMs = this.#queryStartMs;
    if (queryStartMs === undefined) return;
    const elapsedMs = performance.now() - queryStartMs;
    const { clusterId } = await this.#wire.request(metadataApi, 'any', { topics: [] });
    if (this.#queryStartMs === queryStartMs && isEddyCluster({ clusterId: clusterId ?? '' }))
      this.#quorumDelayMs = elapsedMs;
  }
}
