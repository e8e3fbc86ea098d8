/** Converts the polled state of a cluster into the input of the flow graph. */
import { findOutage } from '../../client/findOutage.ts';
import { type ClusterSnapshot, withLastWarning } from '../../clusters/live/clusterSnapshot.ts';
import type { FlowCluster, FlowFinding, FlowPublisher } from '../../flow/flowInput.ts';

/**
 * Rates are known only if the cluster reports its publishers. They are not derived from offsets, because
 * offsets also count transaction markers.
 */
export function toFlowCluster(
  { cluster, groups, messageCounts = [] }: ClusterSnapshot,
  publishers: readonly FlowPublisher[] | undefined,
  findings: readonly FlowFinding[],
): FlowCluster {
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
    return {
      name,
      outage: findOutage(partitions, unreachableIds),
      messageCount: isComplete ? known.reduce((sum, count) => sum + count, 0) : undefined,
      rate: publishers && roundRate(rates.get(name) ?? 0),
    };
  });
  return {
    topics,
    groups: groups.map(withLastWarning),
    findings,
    publishers: publishers?.map((publisher) => ({ ...publisher, rate: roundRate(publisher.rate) })),
  };
}

/** Drops the digits that no view shows, so that they cause no update. */
function roundRate(rate: number): number {
  return Math.round(rate * 10) / 10;
}
