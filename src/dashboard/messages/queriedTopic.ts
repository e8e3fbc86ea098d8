/** Looks up the topic of a query in the cluster metadata. */
import type { ClusterInfo, TopicInfo } from '../../client/model.ts';
import type { MessagesQuery } from './messagesRequests.ts';

/**
 * Returns a key that changes when the topic is recreated or its partition count changes. It is empty if the
 * topic does not exist.
 */
export function getTopicIdentity(cluster: ClusterInfo | undefined, query: MessagesQuery): string {
  const topic = findTopic(cluster, query);
  return topic === undefined ? '' : `${topic.id} ${topic.partitions.length}`;
}

/** Returns the topic's partitions that the query selects. */
export function getQueriedPartitions(
  cluster: ClusterInfo | undefined,
  query: MessagesQuery,
): readonly number[] {
  const all = findTopic(cluster, query)?.partitions.map(({ partition }) => partition) ?? [];
  const selected = query.partitions;
  return selected === null ? all : all.filter((partition) => selected.includes(partition));
}

function findTopic(cluster: ClusterInfo | undefined, query: MessagesQuery): TopicInfo | undefined {
  return cluster?.topics.find(({ name }) => name === query.topic);
}
