/**
 * A client that reassigns partitions, cancels reassignments and triggers preferred leader elections during
 * faults.
 */
import { alterPartitionReassignmentsApi } from '../../../src/formats/protocol/messages/alterPartitionReassignments.ts';
import { electLeadersApi } from '../../../src/formats/protocol/messages/electLeaders.ts';
import { type ClientHost, randomInt, schedule } from './clientHost.ts';
import { WireClient } from './wireClient.ts';

export interface ReassignedTopic {
  readonly name: string;
  readonly partitions: number;
  /**
   * The minimum number of replicas in a reassignment. With fewer, acknowledged records could not be on this
   * many replicas.
   */
  readonly minInsyncReplicas: number;
}

const timeoutMs = 5_000;

export class Reassigner {
  readonly #host: ClientHost;
  readonly #topics: readonly ReassignedTopic[];
  readonly #client: WireClient;
  #isRunning = true;

  constructor(host: ClientHost, topics: readonly ReassignedTopic[]) {
    this.#host = host;
    this.#topics = topics;
    this.#client = new WireClient(host.network, 'mover');
  }

  /** Sends a request at random intervals of up to `intervalMs`. */
  startRandomChanges(intervalMs: number): void {
    schedule(this.#host, 1 + randomInt(this.#host, intervalMs), () => {
      if (!this.#isRunning) return;
      const kind = randomInt(this.#host, 6);
      if (kind === 0) this.#electPreferredLeaders();
      else this.#reassign(kind === 1);
      this.startRandomChanges(intervalMs);
    });
  }

  finish(): void {
    this.#isRunning = false;
  }

  close(): void {
    this.#client.close();
  }

  #electPreferredLeaders(): void {
    this.#host.note('elect preferred leaders');
    const body = { electionType: 0, topicPartitions: null, timeoutMs };
    this.#client.request(this.#pickRandom(this.#host.nodeIds), electLeadersApi, body, timeoutMs, () => {});
  }

  #reassign(isCancel: boolean): void {
    const topic = this.#pickRandom(this.#topics);
    const partitionIndex = randomInt(this.#host, topic.partitions);
    const replicas = isCancel ? null : this.#randomReplicas(topic.minInsyncReplicas);
    this.#host.note(
      `move ${topic.name}-${partitionIndex} to ${replicas === null ? 'its original replicas' : replicas}`,
    );
    const body = { timeoutMs, topics: [{ name: topic.name, partitions: [{ partitionIndex, replicas }] }] };
    this.#client.request(
      this.#pickRandom(this.#host.nodeIds),
      alterPartitionReassignmentsApi,
      body,
      timeoutMs,
      () => {},
    );
  }

  #randomReplicas(minCount: number): number[] {
    const nodes = [...this.#host.nodeIds];
    const count = minCount + randomInt(this.#host, nodes.length - minCount + 1);
    return Array.from(
      { length: count },
      () => nodes.splice(randomInt(this.#host, nodes.length), 1)[0] as number,
    );
  }

  #pickRandom<Item>(items: readonly Item[]): Item {
    return items[randomInt(this.#host, items.length)] as Item;
  }
}
