/** Converts the polled state of a cluster into the input of the flow graph. */

import { assessLists, isDeniedGroup } from '../../../client/assessLists.ts';
import { findOutage } from '../../../client/findOutage.ts';
import type { MemberProcess } from '../../../cluster/diagnosis/connections/clientProcess.ts';
import { advanceTimeLag } from '../../../services/clusters/live/advanceTimeLag.ts';
import {
  type ClusterSnapshot,
  isStale,
  type PolledGroup,
  withLastWarning,
} from '../../../services/clusters/live/clusterSnapshot.ts';
import type { DeniedTopics } from '../../../services/clusters/live/deniedTopics.ts';
import type { FlowCluster, FlowFinding, FlowGroup, FlowPublisher } from '../../../services/flow/flowInput.ts';

/**
 * Rates are known only if the cluster reports its publishers. They are not derived from offsets, because
 * offsets also count transaction markers.
 */
export function toFlowCluster(
  snapshot: ClusterSnapshot,
  publishers: readonly FlowPublisher[] | undefined,
  findings: readonly FlowFinding[],
  deniedTopics: Pick<DeniedTopics, 'has'>,
  members: readonly MemberProcess[] = [],
): FlowCluster {
  const { cluster, groups, messageCounts = [], offsetsAt, topicDetails } = snapshot;
  const ifStale = (at: number | undefined): number | undefined => (isStale(snapshot, at) ? at : undefined);
  const estimated = new Set(
    messageCounts.filter(({ isApproximate }) => isApproximate).map(({ topic }) => topic),
  );
  const rates = new Map<string | undefined, number>();
  for (const { topic, rate } of publishers ?? []) rates.set(topic, (rates.get(topic) ?? 0) + rate);
  const counts = new Map<string, number[]>();
  for (const { name } of cluster.topics) counts.set(name, []);
  for (const { topic, count } of messageCounts) counts.get(topic)?.push(count);
  const unreachableIds = new Set(
    cluster.brokers.filter(({ unreachable }) => unreachable).map(({ id }) => id),
  );
  const topics = cluster.topics.map(({ name, partitions }) => {
    const known = counts.get(name);
    const isComplete = known?.length === partitions.length;
    const { sizeBytes, retention } = topicDetails?.get(name) ?? {};
    const facts = {
      partitionCount: partitions.length,
      isApproximate: estimated.has(name),
      sizeBytes,
      retention,
      staleAt: ifStale(offsetsAt?.get(name)),
    };
    return {
      name,
      facts,
      outage: findOutage(partitions, unreachableIds),
      messageCount: isComplete ? known.reduce((sum, count) => sum + count, 0) : undefined,
      rate: publishers && roundRate(rates.get(name) ?? 0),
    };
  });
  const processes = Map.groupBy(members, (member) => member.groupId);
  return {
    topics,
    isDenied: (name) => !counts.has(name) && deniedTopics.has(name),
    groups: groups.map((group) => ({
      ...withLastWarning(advanceTimeLag(group, snapshot.at)),
      processes: processes.get(group.groupId),
      unreadReason: findUnreadReason(group),
      staleAt: ifStale(group.at),
    })),
    groupCompleteness: assessLists(cluster, snapshot).groups,
    findings,
    publishers: publishers?.map((publisher) => ({ ...publisher, rate: roundRate(publisher.rate) })),
  };
}

function findUnreadReason(group: PolledGroup): FlowGroup['unreadReason'] {
  if (group.isPending) return 'pending';
  return isDeniedGroup(group) ? 'denied' : undefined;
}

/** Drops the digits that no view shows, so that they cause no update. */
function roundRate(rate: number): number {
  return Math.round(rate * 10) / 10;
}
