/** Tracks when applications publish. Results are the only sign of progress within an uncommitted batch. */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import { isFailureName } from '../../../formats/naming/derivedTopics.ts';
import type { MemberState } from '../clusterState.ts';
import type { BatchSent, ObservedClient } from '../events.ts';
import type { ConnectionIndex } from './connectionIndex.ts';

interface Producer {
  readonly client: ObservedClient;
  /** The time of the latest batch, by topic. */
  readonly sentAt: BoundedMap<string, number>;
}

const maxProducers = 500;
const maxTopicsPerProducer = 32;

export class OutputIndex {
  readonly #producers = new BoundedMap<number, Producer>(maxProducers);
  readonly #connections: ConnectionIndex;
  /** All partitions of a member share one search, until the next batch arrives. */
  #latest: WeakMap<MemberState, number> | undefined;

  constructor(connections: ConnectionIndex) {
    this.#connections = connections;
  }

  add({ at, client, topic }: BatchSent): void {
    if (client.family === 'eddy') return;
    this.#latest = undefined;
    const { sentAt } = this.#producers.getOrCreate(client.connectionId, () => ({
      client,
      sentAt: new BoundedMap(maxTopicsPerProducer),
    }));
    if (sentAt.get(topic) !== at) sentAt.set(topic, at);
  }

  /** Returns the time at which the member's application last published a possible result, or 0. */
  getLatestTime(member: MemberState): number {
    this.#latest ??= new WeakMap();
    const cached = this.#latest.get(member);
    if (cached !== undefined) return cached;
    let latest = 0;
    for (const { client, sentAt } of this.#producers.values()) {
      if (!this.#isSameApplication(member, client)) continue;
      for (const [topic, at] of sentAt) if (at > latest && canBeOutput(member, topic)) latest = at;
    }
    this.#latest.set(member, latest);
    return latest;
  }

  #isSameApplication({ memberId, clientId }: MemberState, producer: ObservedClient): boolean {
    const consumerProcess = this.#connections.findMemberProcess(memberId);
    const producerProcess = this.#connections.findProcess(producer.connectionId);
    if (consumerProcess !== undefined && producerProcess !== undefined)
      return consumerProcess === producerProcess;
    // Kafka Streams names the clients of a thread with these suffixes.
    return [clientId, clientId.replace(/-consumer$/, '-producer')].includes(producer.clientId);
  }
}

/** More input and forwarded failures are not results. */
function canBeOutput({ subscription, assignment }: MemberState, topic: string): boolean {
  if (isFailureName(topic)) return false;
  return !subscription.includes(topic) && !assignment.some((partition) => partition.topic === topic);
}
