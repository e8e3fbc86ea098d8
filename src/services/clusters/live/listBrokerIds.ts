/** Lists the IDs of all brokers of a cluster. */
import type { ClusterInfo } from '../../../client/model.ts';
import type { NodeStatus } from '../../../cluster/server/control.ts';

/** Includes brokers that are down: they appear in replica lists, or among the embedded cluster's nodes. */
export function listBrokerIds(
  { brokers, topics }: ClusterInfo,
  nodes: readonly NodeStatus[],
): readonly number[] {
  const replicas = topics.flatMap(({ partitions }) => partitions.flatMap((partition) => partition.replicas));
  const ids = new Set([...brokers.map(({ id }) => id), ...replicas, ...nodes.map(({ nodeId }) => nodeId)]);
  return [...ids].toSorted((a, b) => a - b);
}
