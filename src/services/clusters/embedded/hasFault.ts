/** Checks whether a node or the whole cluster has faults that can be cleared. Pure. */
import type { NodeStatus, RegistryStatus } from '../../../cluster/server/control.ts';

export function hasAnyFault(cluster: {
  readonly nodes: readonly NodeStatus[];
  readonly schemaRegistry?: RegistryStatus | undefined;
}): boolean {
  return cluster.nodes.some(hasFault) || cluster.schemaRegistry?.isUnavailable === true;
}

export function hasFault({ networkFault, faults = [] }: NodeStatus): boolean {
  return networkFault !== undefined || faults.length > 0;
}
