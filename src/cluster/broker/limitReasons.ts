/** The reasons for which the cluster's limits reject a write. Producers, the log and `doctor` show them. */
import { minFreeDiskBytes } from './diskBudget.ts';
import type { MeasuredTopic } from './storedTopics.ts';

export function describeFullCluster(
  place: 'memory' | 'disk',
  limitBytes: number,
  largest: MeasuredTopic | undefined,
): string {
  return [
    `The cluster has reached its ${place} limit of ${Math.floor(limitBytes / 2 ** 20)} MiB, and no records can be dropped.`,
    ...(largest === undefined ? [] : describeLargestTopic(largest)),
    'Delete topics or records, or restart the cluster with a higher limit.',
  ].join(' ');
}

export function describeFullDisk(topic: string, hasUnlimitedRetention: boolean): string {
  const obstacle = hasUnlimitedRetention ? 'has unlimited retention' : 'has too many unreplicated records';
  return (
    `The disk has less than ${minFreeDiskBytes / 2 ** 30} GiB free, and the large topic ${topic} ${obstacle}. ` +
    'Free disk space, or delete topics or records.'
  );
}

function describeLargestTopic({ name, isTrimmable, hasOfflineRecords, leaders }: MeasuredTopic): string[] {
  if (!isTrimmable) return [`The largest topic, ${name}, is compacted.`];
  if (hasOfflineRecords) return [`The largest topic, ${name}, is offline until its brokers return.`];
  if (leaders.some(({ log, highWatermark }) => highWatermark < log.logEndOffset))
    return [`The largest topic, ${name}, has unreplicated records.`];
  return [];
}
