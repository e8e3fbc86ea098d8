/** The topic that a query is about, as the cluster has it. */
import type { ClusterInfo, TopicInfo } from '../../client/model.ts';
import type { MessagesQuery } from './recordsRequests.ts';

/** Another one when the topic was created anew or has other partitions; empty while there is none. */
export function getTopicIdentity(cluster: ClusterInfo | undefined, query: MessagesQuery): string {
  const topic = findTopic(cluster, query);
  return topic === undefined ? '' : `${topic.id} ${topic.partitions.length}`;
}

/** Those of its partitions that are to be read. */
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
