/** Finds the cluster that completion and hover query for a block. */
import type { ClusterProfile } from '../../client/model.ts';
import { findClusters } from './preconditions.ts';

export type ClusterRef = Pick<ClusterProfile, 'id' | 'name'>;

export interface BlockCluster {
  readonly cluster: ClusterRef;
  readonly isSelected: boolean;
  /** Whether a temporary connection is allowed. An untrusted file must not cause one. */
  readonly mayConnect: boolean;
}

/**
 * @param name the ID or name in the block, or else the ID of the selected cluster
 * @param connected the cluster of the open connection
 */
export function findBlockCluster(
  name: string,
  choices: { readonly selected: string; readonly all: readonly ClusterRef[] },
  connected: ClusterRef | undefined,
  isTrusted: boolean,
): BlockCluster {
  const others = choices.all.filter(({ id }) => id !== connected?.id);
  const [match, duplicate] = findClusters(name, connected === undefined ? others : [connected, ...others]);
  const cluster = match !== undefined && duplicate === undefined ? match : { id: name, name };
  return {
    cluster,
    isSelected: cluster === connected || cluster.id === choices.selected,
    mayConnect: isTrusted && choices.all.some(({ id }) => id === cluster.id),
  };
}
