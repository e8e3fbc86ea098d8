/**
 * Corrects stale metadata with the known state of the nodes. If the controller quorum has no majority, no
 * controller updates the metadata, so it can still list brokers that are down. Pure.
 */
import type { ClusterInfo } from '../../../client/model.ts';
import type { NodeStatus } from '../../../cluster/server/control.ts';

/**
 * Returns true if more than half of the nodes are running and connected. Every node of the embedded cluster
 * is a voter in the controller quorum.
 */
export function hasRunningMajority(nodes: readonly NodeStatus[]): boolean {
  const connectedNodes = nodes.filter(
    ({ state, networkFault }) => state === 'running' && !isIsolatedFromQuorum(networkFault, nodes.length),
  );
  return connectedNodes.length > nodes.length / 2;
}

/** Isolation only cuts the links between nodes, so a single node remains its own majority. */
export function isIsolatedFromQuorum(fault: NodeStatus['networkFault'] | null, nodeCount: number): boolean {
  return fault?.kind === 'isolated' && nodeCount > 1;
}

/** Removes the brokers that are down from the broker list, the leaders and the ISRs. */
export function withoutDeadBrokers(cluster: ClusterInfo, nodes: readonly NodeStatus[]): ClusterInfo {
  const deadBrokerIds = new Set(nodes.filter(({ state }) => state !== 'running').map(({ nodeId }) => nodeId));
  const isAlive = (id: number): boolean => !deadBrokerIds.has(id);
  if (deadBrokerIds.size === 0) return cluster;
  return {
    ...cluster,
    controllerId: isAlive(cluster.controllerId) ? cluster.controllerId : -1,
    completeness: isAlive(cluster.controllerId) ? cluster.completeness : 'unavailable',
    brokers: cluster.brokers.filter(({ id }) => isAlive(id)),
    topics: cluster.topics.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map((partition) => ({
        ...partition,
        leader: isAlive(partition.leader) ? partition.leader : -1,
        isr: partition.isr.filter(isAlive),
      })),
    })),
  };
}
