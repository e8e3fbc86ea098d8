/** The reasons for which the cluster's limits reject a write. Producers, the log and `doctor` show them. */
import { minFreeDiskBytes } from './diskBudget.ts';
import { isInternalTopic } from './internalTopics.ts';
import { sumSizeBytes } from './log/cleanableRange.ts';
import type { LogConfig } from './log/logConfig.ts';
import type { Partition } from './replica/partition.ts';
import type { MeasuredTopic } from './storedTopics.ts';

export const fullTombstoneReserveReason =
  'The cluster is full, and so is its reserve for tombstones. Retry after compaction has freed space, or delete topics.';

export function describeFullCluster(
  place: 'memory' | 'disk',
  limitBytes: number,
  largest: MeasuredTopic | undefined,
): string {
  const configs = largest?.leaders[0]?.log.configs;
  const isUserTopic = largest !== undefined && !isInternalTopic(largest.name);
  return [
    `The cluster has reached its ${place} limit of ${Math.floor(limitBytes / 2 ** 20)} MiB, and no records can be dropped.`,
    ...(largest === undefined ? [] : describeLargestTopic(largest)),
    describeRemedies(isUserTopic ? configs : undefined, 'restart the cluster with a higher limit'),
  ].join(' ');
}

export function describeFullDisk(topic: string, configs: LogConfig, hasUnlimitedRetention: boolean): string {
  const obstacle = hasUnlimitedRetention ? 'has unlimited retention' : 'has too many unreplicated records';
  return (
    `The disk has less than ${minFreeDiskBytes / 2 ** 30} GiB free, and the large topic ${topic} ${obstacle}. ` +
    describeRemedies(configs, 'free disk space')
  );
}

/** Names a transaction that blocks the compaction of most of a partition. */
export function describeOpenTransaction(leaders: readonly Partition[]): readonly string[] {
  for (const { topic, index, log, highWatermark } of leaders) {
    const offset = log.lastStableOffset(highWatermark);
    if (offset === highWatermark || !log.configs.cleanupPolicy.includes('compact')) continue;
    // A recent transaction is not the cause, even if it is in a large segment.
    if (highWatermark - offset < offset - log.firstDirtyOffset) continue;
    const blockedBytes = sumSizeBytes(log.segments.filter(({ nextOffset }) => nextOffset > offset));
    if (blockedBytes <= log.sizeBytes / 2) continue;
    return [
      `An open transaction in ${topic.name}-${index} blocks compaction from offset ${offset}.`,
      'Commit or abort it.',
    ];
  }
  return [];
}

/** Kafka rejects DeleteRecords for a topic that is only compacted. */
function describeRemedies(configs: LogConfig | undefined, lastRemedy: string): string {
  const isOnlyCompacted =
    configs?.cleanupPolicy.includes('compact') && !configs.cleanupPolicy.includes('delete');
  if (configs === undefined || !isOnlyCompacted) return `Delete topics or records, or ${lastRemedy}.`;
  const firstRemedy =
    configs.minCompactionLagMs > 0 ? 'lower its min.compaction.lag.ms' : 'publish tombstones';
  return `Retry after its compaction. If that frees too little, ${firstRemedy}, delete topics, or ${lastRemedy}.`;
}

function describeLargestTopic({
  name,
  isTrimmable,
  hasOfflineRecords,
  hasStoppedCopy,
  leaders,
}: MeasuredTopic): string[] {
  if (!isTrimmable && hasStoppedCopy)
    return [
      `The largest topic, ${name}, is compacted.`,
      'Start the stopped brokers, because they retain its old records in memory.',
    ];
  if (!isTrimmable) return [`The largest topic, ${name}, is compacted.`, ...describeOpenTransaction(leaders)];
  if (hasOfflineRecords) return [`The largest topic, ${name}, is offline until its brokers return.`];
  if (leaders.some(({ log, highWatermark }) => highWatermark < log.logEndOffset))
    return [`The largest topic, ${name}, has unreplicated records.`];
  return [];
}
