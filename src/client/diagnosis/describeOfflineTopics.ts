/** Names the topics with offline partitions, for the command line and agents. */
import { formatList } from '../../cluster/diagnosis/progress/findObstacle.ts';
import { findOutage } from '../findOutage.ts';
import type { ClusterInfo } from '../model.ts';

/** Returns one line, or none if all partitions are online. */
export function describeOfflineTopics({ brokers, topics }: ClusterInfo): readonly string[] {
  const unreachableIds = new Set(brokers.filter(({ unreachable }) => unreachable).map(({ id }) => id));
  const offline = topics.filter(({ partitions }) => findOutage(partitions, unreachableIds) !== undefined);
  if (offline.length === 0) return [];
  const names = formatList(offline.map(({ name }) => name).sort());
  return [`Topics with offline partitions: ${names}. Check the brokers that have their replicas.`];
}
