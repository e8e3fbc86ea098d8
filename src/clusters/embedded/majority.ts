/**
 * What a cluster says of itself while brokers are down is what its controller knew last: without a majority
 * nobody elects, and nobody corrects it. Here it is put right, as far as somebody knows better. Pure.
 */
import type { ClusterInfo } from '../../client/model.ts';
import type { NodeStatus } from '../../server/control.ts';

/** @param nodes of the embedded cluster; undefined for any other */
export function hasMajority(cluster: ClusterInfo, nodes: readonly NodeStatus[] | undefined): boolean {
  return nodes === undefined ? cluster.isQuorumSilent !== true : hasRunningMajority(nodes);
}

/** Each node of the embedded cluster has a vote. */
export function hasRunningMajority(nodes: readonly NodeStatus[]): boolean {
  const connected = nodes.filter(({ state, drill }) => state === 'running' && drill?.kind !== 'isolated');
  return connected.length > nodes.length / 2;
}

/** A broker that is down neither leads nor is in sync, whatever the metadata still say. */
export function withoutDeadBrokers(cluster: ClusterInfo, nodes: readonly NodeStatus[]): ClusterInfo {
  const dead = new Set(nodes.filter(({ state }) => state !== 'running').map(({ nodeId }) => nodeId));
  const isAlive = (id: number): boolean => !dead.has(id);
  if (dead.size === 0) return cluster;
  return {
    ...cluster,
    controllerId: isAlive(cluster.controllerId) ? cluster.controllerId : -1,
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
