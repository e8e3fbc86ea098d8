/**
 * Determines whether the lists of topics and groups are complete. It sends no request, because Kafka logs a
 * denial for a query of the cluster permissions, even for the authorized operations of DescribeCluster.
 */
import type { Completeness, ListCompleteness } from '../base/kafka/completeness.ts';
import type { ClusterService } from './clusterService.ts';
import type { ClusterInfo, GroupDetail } from './model.ts';

/**
 * ListGroups is filtered unless the user has the Describe permission on the cluster. The controller lookup
 * requires the same permission, so its result is reused. No permission guarantees a complete topic list. That
 * list counts as filtered if the cluster is denied.
 */
export function assessPermissions(
  lookup: Pick<ClusterInfo, 'controllerId' | 'hasQuorum' | 'isControllerAccessDenied'>,
): Completeness {
  if (lookup.isControllerAccessDenied) return 'filtered';
  return lookup.hasQuorum === false || lookup.controllerId === -1 ? 'unavailable' : 'complete';
}

/**
 * Combines the completeness of the metadata with the evidence from reading the groups.
 * @param source the service, after it has listed the groups, or the snapshot that contains them
 * @param groups the described groups, if the caller depends on their topics or members
 */
export function assessLists(
  cluster: ClusterInfo,
  source: Pick<ClusterService, 'isGroupListPartial'>,
  groups: readonly Pick<GroupDetail, 'failure'>[] = [],
): ListCompleteness {
  if (cluster.completeness === 'filtered' || groups.some(isDeniedGroup))
    return { topics: 'filtered', groups: 'filtered' };
  if (cluster.completeness === 'unavailable') return { topics: 'unavailable', groups: 'unavailable' };
  // Every broker lists all topics, but only the groups that it coordinates.
  const hasUnreachableBroker = cluster.brokers.some(({ unreachable }) => unreachable);
  const hasUnreadGroup = source.isGroupListPartial || groups.some(({ failure }) => failure !== undefined);
  return { topics: 'complete', groups: hasUnreachableBroker || hasUnreadGroup ? 'unavailable' : 'complete' };
}

export function isDeniedGroup({ failure }: Pick<GroupDetail, 'failure'>): boolean {
  return failure?.name === 'GROUP_AUTHORIZATION_FAILED';
}
