/** Finds the cluster that completion and hover query for a block. */
import type { ClusterProfile } from '../../client/model.ts';
import { matchesCluster } from './preconditions.ts';

export type ClusterRef = Pick<ClusterProfile, 'id' | 'name'>;

export interface BlockCluster {
  readonly cluster: ClusterRef;
  readonly isSelected: boolean;
  /** Whether a temporary connection is allowed. An untrusted file must not cause one. */
  readonly mayConnect: boolean;
}

/**
 * @param name the ID or name in the block, or else the ID of the selected cluster
 * @param connected the cluster of the open connection. It takes precedence over others with the same name.
 */
export function findBlockCluster(
  name: string,
  choices: { readonly selected: string; readonly all: readonly ClusterRef[] },
  connected: ClusterRef | undefined,
  isTrusted: boolean,
): BlockCluster {
  const candidates = connected === undefined ? choices.all : [connected, ...choices.all];
  const cluster = candidates.find((candidate) => matchesCluster(name, candidate)) ?? { id: name, name };
  return {
    cluster,
    isSelected: cluster === connected || cluster.id === choices.selected,
    mayConnect: isTrusted && choices.all.some(({ id }) => id === cluster.id),
  };
}
