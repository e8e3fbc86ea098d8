/** Sends single requests for the topic `orders`, for a client that is not the consumer of a scenario. */
import type { ClientFamily } from '../../../../src/cluster/diagnosis/clientFamily.ts';
import type { ObservedClient } from '../../../../src/cluster/diagnosis/events.ts';
import { type FakeCluster, fakeClient } from './fakeCluster.ts';

interface Scenario {
  readonly cluster: Pick<FakeCluster<unknown>, 'observe'>;
}

const topic = 'orders';
let nextId = 1_000_000;

export class PlayedConnection {
  readonly client: ObservedClient;
  readonly #cluster: Scenario['cluster'];

  constructor({ cluster }: Scenario, clientId = 'app', family: ClientFamily = 'java', brokerId?: number) {
    this.client = { ...fakeClient(clientId, family, nextId++), brokerId };
    this.#cluster = cluster;
  }

  heartbeat(groupId: string, memberId = `${this.client.clientId}-1`): this {
    this.#cluster.observe({ type: 'memberActive', client: this.client, groupId, memberId });
    return this;
  }

  readOffset(groupId: string, offset?: number, partition = 0): this {
    this.#cluster.observe({ type: 'offsetRead', client: this.client, groupId, topic, partition, offset });
    return this;
  }

  /** Without `until`, the fetch stays pending. */
  fetch(offset: number, until?: number, partition = 0): this {
    this.#cluster.observe({ type: 'fetched', client: this.client, topic, partition, offset });
    return until === undefined ? this : this.receive(until, partition);
  }

  receive(until: number, partition = 0): this {
    const delivered = [{ topic, partition, until }];
    this.#cluster.observe({ type: 'fetchCompleted', client: this.client, delivered });
    return this;
  }

  /** Sends the request, without changing the group's offset. */
  sendCommit(groupId: string, offset: number): this {
    this.#cluster.observe({ type: 'commitSent', client: this.client, groupId, topic, partition: 0, offset });
    return this;
  }

  setProcess(id: number): this {
    this.#cluster.observe({ type: 'processFound', client: this.client, process: { id, pid: id } });
    return this;
  }

  close(): this {
    this.#cluster.observe({ type: 'disconnected', client: this.client });
    return this;
  }
}
