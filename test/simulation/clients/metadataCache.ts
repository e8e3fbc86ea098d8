/**
 * One client's cached metadata: leaders, leader epochs and topic IDs. A stale response never replaces a newer
 * leader epoch (KIP-320).
 */
import { metadataApi } from '../../../src/formats/protocol/messages/metadata.ts';
import { zeroUuid } from '../../../src/formats/protocol/schema.ts';
import { type ClientHost, randomInt, requestTimeoutMs } from './clientHost.ts';
import type { WireClient } from './wireClient.ts';

interface Leader {
  readonly nodeId: number;
  readonly epoch: number;
}

export class MetadataCache {
  readonly #host: ClientHost;
  readonly #client: WireClient;
  readonly #topics: readonly string[];
  readonly #leaders = new Map<string, Leader>();
  readonly #topicIds = new Map<string, string>();
  #refreshCallbacks: (() => void)[] | undefined;

  constructor(host: ClientHost, client: WireClient, topics: readonly string[]) {
    this.#host = host;
    this.#client = client;
    this.#topics = topics;
  }

  leader(topic: string, partition: number): Leader | undefined {
    const leader = this.#leaders.get(`${topic}-${partition}`);
    return leader === undefined || leader.nodeId < 0 ? undefined : leader;
  }

  /**
   * Returns the topic ID, or the zero UUID if it is unknown or the client's API versions have no topic IDs.
   */
  topicId(topic: string): string {
    return this.#topicIds.get(topic) ?? zeroUuid;
  }

  /** Requests metadata from a random node. Calls `done` even if the request fails. */
  refresh(done: () => void): void {
    if (this.#refreshCallbacks !== undefined) {
      this.#refreshCallbacks.push(done);
      return;
    }
    this.#refreshCallbacks = [done];
    const nodeId = this.#host.nodeIds[randomInt(this.#host, this.#host.nodeIds.length)] as number;
    const topics = this.#topics.map((name) => ({ topicId: zeroUuid, name }));
    const body = { topics, allowAutoTopicCreation: true };
    this.#client.request(nodeId, metadataApi, body, requestTimeoutMs, (response) => {
      for (const { name, topicId, partitions } of response?.topics ?? []) {
        if (name === null) continue;
        if (topicId !== zeroUuid) this.#topicIds.set(name, topicId);
        for (const { partitionIndex, leaderId, leaderEpoch } of partitions) {
          const key = `${name}-${partitionIndex}`;
          const cached = this.#leaders.get(key);
          const isStale = cached !== undefined && leaderEpoch !== -1 && leaderEpoch < cached.epoch;
          if (!isStale) this.#leaders.set(key, { nodeId: leaderId, epoch: leaderEpoch });
        }
      }
      const waiting = this.#refreshCallbacks ?? [];
      this.#refreshCallbacks = undefined;
      for (const callback of waiting) callback();
    });
  }
}
