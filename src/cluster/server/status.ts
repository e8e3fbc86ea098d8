/** Collects the status of a cluster's nodes and its memory usage. */
import type { Cluster } from '../broker/cluster.ts';
import type { FaultInjectingNetwork } from '../broker/faultInjectingNetwork.ts';
import type { NodeState, NodeStatus, RegistryStatus, UsageStatus } from './control.ts';
import type { NodeListener } from './network/listener.ts';

export const noRegistryReason = 'The cluster has no schema registry. Start the cluster with a registry.';

export function getNodeStatuses(
  cluster: Cluster,
  network: FaultInjectingNetwork,
  listeners: Iterable<NodeListener>,
): readonly NodeStatus[] {
  return Array.from(listeners, ({ nodeId, port, routes }) => {
    const additionalAddresses = routes.map(({ address }) => `${address.host}:${address.port}`);
    const networkFault = network.getFault(nodeId);
    const faults = cluster.faults(nodeId).list;
    return {
      nodeId,
      port,
      state: getNodeState(cluster, nodeId),
      ...(routes.length === 0 ? {} : { additionalAddresses }),
      ...(networkFault === undefined ? {} : { networkFault }),
      ...(faults.length === 0 ? {} : { faults }),
    };
  });
}

/** Reports a stopping node as running, because it serves requests until it is down. */
export function getNodeState(cluster: Cluster, nodeId: number): NodeState {
  const state = cluster.nodeState(nodeId);
  return state === 'stopping' ? 'running' : state;
}

/** Returns the nodes that are registered and unfenced according to their own metadata. */
export function readyNodeIds(cluster: Cluster): readonly number[] {
  return cluster.nodeIds.filter((nodeId) => {
    const broker = cluster.broker(nodeId);
    return broker?.image.isActive(nodeId) && broker.image.brokers.get(nodeId)?.epoch === broker.brokerEpoch;
  });
}

export function getUsageStatus(cluster: Cluster): UsageStatus {
  let logBytes = 0;
  for (const nodeId of cluster.nodeIds) {
    for (const log of cluster.disk(nodeId).logs()) logBytes += log.sizeBytes;
  }
  return { logBytes, residentBytes: process.memoryUsage.rss(), ...cluster.limit.usage };
}

/** Returns true if a fault is injected, or if too few nodes run to form a majority. */
export function isDisturbed(nodes: readonly NodeStatus[], registry?: RegistryStatus): boolean {
  return (
    registry?.isUnavailable === true ||
    nodes.some(({ networkFault, faults }) => networkFault !== undefined || faults !== undefined) ||
    nodes.filter(({ state }) => state === 'running').length <= nodes.length / 2
  );
}
