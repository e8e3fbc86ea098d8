/**
 * Whether a cluster of Eddy can elect leaders, as far as it tells by its protocol: without a majority its
 * brokers answer what each of them knows, and keep silent when they are asked who leads the quorum. Silence
 * counts only while they answer what was asked later, so that a busy cluster or a slow network is not taken
 * for one without a majority. How long an election takes elsewhere nobody knows: of other clusters nothing is
 * concluded.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { describeQuorumApi } from '../../protocol/messages/describeQuorum.ts';
import { metadataApi } from '../../protocol/messages/metadata.ts';
import { isEddyCluster } from './metadata.ts';
import type { Wire } from './wire.ts';

/** Milliseconds that are not worth a word: whoever waits gives a new controller its time. */
const maxSilenceMs = 200;
const pollIntervalMs = 100;
/** Whoever has not looked for so long does not wait any more. */
const idleTimeoutMs = 1_000;

export class MajorityWatch {
  readonly #wire: Wire;
  readonly #quorumWire: Wire;
  #isWatching = false;
  #lastCheckMs = 0;
  /** When the brokers were asked who leads; undefined once one of them has said so. */
  #queryStartMs: number | undefined;
  /** What was asked by so much later (ms) has been answered. */
  #silenceMs = 0;

  /** @param quorumWire has connections of its own: whatever is asked there waits as well */
  constructor(wire: Wire, quorumWire: Wire) {
    this.#wire = wire;
    this.#quorumWire = quorumWire;
  }

  /** As far as is known by now; to be called every now and then while somebody waits for the cluster. */
  hasMajority(): boolean {
    this.#lastCheckMs = performance.now();
    if (!this.#isWatching) void this.#watch();
    return this.#silenceMs < maxSilenceMs;
  }

  async #watch(): Promise<void> {
    this.#isWatching = true;
    while (performance.now() - this.#lastCheckMs < idleTimeoutMs) {
      if (this.#queryStartMs === undefined) void this.#queryQuorum();
      await sleep(pollIntervalMs);
      await this.#measureSilence().catch(() => {});
    }
    this.#isWatching = false;
  }

  /** Every broker: one that is cut off from a majority keeps silent, too. */
  async #queryQuorum(): Promise<void> {
    this.#queryStartMs = performance.now();
    const topics = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }];
    const responses = this.#wire.brokers.map(async (broker) => {
      const { topics: described } = await this.#quorumWire.request(describeQuorumApi, broker, { topics });
      if ((described[0]?.partitions[0]?.leaderId ?? -1) < 0) throw new Error('no leader');
    });
    await Promise.any(responses).catch(() => {});
    this.#queryStartMs = undefined;
    this.#silenceMs = 0;
  }

  /** @throws {KafkaError} when nobody answers at all, which says nothing of a majority */
  async #measureSilence(): Promise<void> {
    const queryStartMs = this.#queryStartMs;
    if (queryStartMs === undefined) return;
    const elapsedMs = performance.now() - queryStartMs;
    const { clusterId } = await this.#wire.request(metadataApi, 'any', { topics: [] });
    if (this.#queryStartMs === queryStartMs && isEddyCluster({ clusterId: clusterId ?? '' }))
      this.#silenceMs = elapsedMs;
  }
}
