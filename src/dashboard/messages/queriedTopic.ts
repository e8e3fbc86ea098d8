/** The topic that a query is about, as the cluster has it. */
import type { ClusterInfo, TopicInfo } from '../../client/model.ts';
import type { RecordsQuery } from './recordsRequests.ts';

/** Another one when the topic was created anew or has other partitions; empty while there is none. */
export function identityOf(cluster: ClusterInfo | undefined, query: RecordsQuery): string {
  const topic = topicOf(cluster, query);
  return topic === undefined ? '' : `${topic.id} ${topic.partitions.length}`;
}

/** Those of its partitions that are to be read. */
export function partitionsOf(cluster: ClusterInfo | undefined, query: RecordsQuery): readonly number[] {
  const all = topicOf(cluster, query)?.partitions.map(({ partition }) => partition) ?? [];
  const chosen = query.partitions;
  return chosen === null ? all : all.filter((partition) => chosen.includes(partition));
}

function topicOf(cluster: ClusterInfo | undefined, query: RecordsQuery): TopicInfo | undefined {
  return cluster?.topics.find(({ name }) => name === query.topic);
}
