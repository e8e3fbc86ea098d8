/** Reduces the snapshot of Groups to the consumers that the picture shows. Pure. */
import { isRebalancing } from '../../../cluster/diagnosis/progress/isRebalancing.ts';
import type { ConsumerRow, GroupTopicSnapshot } from '../groups/groupsProtocol.ts';
import { isIdle } from '../groups/isIdle.ts';
import type { PictureConsumer, PictureGroup } from './pictureProtocol.ts';

/** Only a share group can have more owners than a page has partitions. */
const maxOwners = 6;
const maxConsumers = 8;
/** A smaller or newer lag is normal between two commits. */
const minBacklog = { count: 10, ageMs: 10_000, share: 0.8 };

export function buildPictureGroup(
  snapshot: GroupTopicSnapshot,
  shownPartitions: readonly number[],
  isStale: boolean,
): PictureGroup {
  const { consumers, partitions, lag, isApproximate } = snapshot;
  const owners = consumers.filter((consumer) => consumer.partitions.length > 0);
  const idle = consumers.filter((consumer) => isIdle(consumer) && consumer.isSubscribed !== false);
  const shownOwners = owners.filter((owner) => owner.partitions.some((id) => shownPartitions.includes(id)));
  const shown = [...shownOwners.slice(0, maxOwners), ...idle].slice(0, maxConsumers);
  const topicRow = snapshot.topicRows.find(({ topic }) => topic === snapshot.topic);
  const group: PictureGroup = {
    name: snapshot.group,
    coordinator: snapshot.coordinator,
    state: isRebalancing(snapshot.state) ? 'rebalancing' : 'stable',
    isShare: snapshot.kind === 'share',
    isStopped: partitions.length > 0 && partitions.every(({ progress }) => progress?.status === 'stopped'),
    lag,
    isApproximate,
    trend: snapshot.trend.kind,
    publishedPerSecond: snapshot.publishedPerSecond,
    warning: topicRow?.warning ?? null,
    notableStatus: topicRow?.notableStatus,
    problemPartition: topicRow?.problemPartition ?? null,
    backlogPartition: findBacklogPartition(snapshot),
    consumers: shown.map((consumer) => buildConsumer(consumer, snapshot)),
    ownerCount: owners.length,
    idleCount: idle.length,
    otherTopicCount: consumers.length - owners.length - idle.length,
    ownedPartitionCount: partitions.filter((partition) => partition.owners.length > 0).length,
  };
  if (!isStale) return group;
  return { ...group, state: 'stale', coordinator: -1, trend: 'unknown', publishedPerSecond: null };
}

/** Uses the lag instead of the advice, which needs commits. A consumer can receive a burst in one batch. */
function findBacklogPartition({ lag: total, partitions }: GroupTopicSnapshot): number | undefined {
  if (total === null || partitions.some(({ lag }) => lag === null)) return undefined;
  const minLag = Math.max(minBacklog.count, minBacklog.share * total);
  const row = partitions.find(({ lag }) => (lag ?? 0) >= minLag);
  return (row?.timeLagMs ?? 0) >= minBacklog.ageMs ? row?.partition : undefined;
}

function buildConsumer(
  { name, partitions, killed }: ConsumerRow,
  snapshot: GroupTopicSnapshot,
): PictureConsumer {
  // The members of a share group have no lag of their own.
  const rows =
    snapshot.kind === 'share' ? [] : snapshot.partitions.filter((row) => row.owners.includes(name));
  const lags = rows.flatMap(({ lag }) => lag ?? []);
  return {
    name,
    partitions,
    isKilled: killed,
    lag: lags.length === 0 ? null : lags.reduce((sum, lag) => sum + lag),
    isApproximate: rows.some(({ lag, isApproximate }) => isApproximate || lag === null),
    warning: rows.find(({ progress }) => progress?.isWarning)?.progress?.label ?? null,
  };
}
