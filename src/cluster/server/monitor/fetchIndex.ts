/**
 * Tracks the partitions that each consumer connection fetches. A consumer fetches a partition only after it
 * has chosen its start offset, so a fetch proves that it will receive the next message.
 */

import { fetchApi } from '../../../formats/protocol/messages/fetch.ts';
import { shareFetchApi } from '../../../formats/protocol/messages/shareFetch.ts';
import type { Decoded } from '../../../formats/protocol/schema.ts';
import type { ClientConnection, ClientRequest } from '../../broker/clusterObserver.ts';
import type { GroupEvent } from '../../broker/group/groupEvents.ts';
import type { LatestFetch } from '../../diagnosis/connections/connectionIndex.ts';
import type { ObservedClient } from '../../diagnosis/events.ts';

/** A request names a topic either by its name or by its ID. */
export interface TopicIdentity {
  readonly name: string;
  readonly id: string;
}

interface FetchedPartitions extends LatestFetch {
  /** The partition numbers by topic name or topic ID. */
  readonly topics: Map<string, Set<number>>;
}

/** The partitions that a request adds to its fetch session, and those that it removes. */
interface SessionChange {
  readonly isFull: boolean;
  readonly added: readonly (readonly [topic: string, partitions: readonly number[]])[];
  readonly removed: SessionChange['added'];
}

export class FetchIndex {
  readonly #fetches = new Map<object, FetchedPartitions>();
  /** The time of each group's latest rebalance step. */
  readonly #rebalanceTimes = new Map<string, number>();

  addRequest(request: ClientRequest, client: ObservedClient): void {
    const change = readSessionChange(request);
    if (change === undefined) return;
    const { connection, at } = request;
    const previous = change.isFull ? undefined : this.#fetches.get(connection);
    const topics = previous?.topics ?? new Map<string, Set<number>>();
    for (const [topic, partitions] of change.added) {
      const fetched = topics.get(topic) ?? new Set();
      for (const partition of partitions) fetched.add(partition);
      topics.set(topic, fetched);
    }
    for (const [topic, partitions] of change.removed)
      for (const partition of partitions) topics.get(topic)?.delete(partition);
    this.#fetches.set(connection, { client, at, topics });
  }

  removeConnection(connection: ClientConnection): void {
    this.#fetches.delete(connection);
  }

  addGroupEvent({ type, groupId, at }: GroupEvent): void {
    if (type === 'removed') this.#rebalanceTimes.delete(groupId);
    else this.#rebalanceTimes.set(groupId, at);
  }

  /** Returns the name or the ID of each topic that the connection fetches. */
  listTopics(connection: object): readonly string[] {
    const topics = this.#fetches.get(connection)?.topics ?? [];
    return [...topics].filter(([, partitions]) => partitions.size > 0).map(([topic]) => topic);
  }

  /** Returns 0 if the group has not rebalanced since the cluster started. */
  getRebalanceTime(groupId: string): number {
    return this.#rebalanceTimes.get(groupId) ?? 0;
  }

  /** Returns the latest fetch of each connection with this client ID that reads the partition. */
  listFetches(clientId: string, { name, id }: TopicIdentity, partition: number): readonly LatestFetch[] {
    return [...this.#fetches.values()]
      .filter((fetch) => fetch.client.clientId === clientId)
      .filter(({ topics }) => (topics.get(name) ?? topics.get(id))?.has(partition));
  }
}

function readSessionChange({ api, body }: ClientRequest): SessionChange | undefined {
  if (api === fetchApi) {
    const { sessionEpoch, topics, forgottenTopicsData } = body as Decoded<typeof fetchApi.request>;
    return {
      isFull: sessionEpoch <= 0,
      added: topics.map(({ topic, topicId, partitions }) => [
        topic || topicId,
        partitions.map(({ partition }) => partition),
      ]),
      removed: forgottenTopicsData.map(({ topic, topicId, partitions }) => [topic || topicId, partitions]),
    };
  }
  if (api !== shareFetchApi) return undefined;
  const { shareSessionEpoch, topics, forgottenTopicsData } = body as Decoded<typeof shareFetchApi.request>;
  return {
    isFull: shareSessionEpoch <= 0,
    added: topics.map(({ topicId, partitions }) => [
      topicId,
      partitions.map(({ partitionIndex }) => partitionIndex),
    ]),
    removed: forgottenTopicsData.map(({ topicId, partitions }) => [topicId, partitions]),
  };
}
