/** The reasons for which the cluster's limits reject a write. Producers, the log and `doctor` show them. */
import { errorCodes } from '../../formats/protocol/errors.ts';
import { minFreeDiskBytes } from './diskBudget.ts';
import type { LaggingGroup } from './groupPositions.ts';
import { isInternalTopic } from './internalTopics.ts';
import { sumSizeBytes } from './log/cleanableRange.ts';
import { hasUnlimitedRetention, type LogConfig } from './log/logConfig.ts';
import type { AppendOrigin, AppendRejection } from './log/validateRecords.ts';
import type { Backlog } from './measureBacklogs.ts';
import type { Partition } from './replica/partition.ts';
import type { MeasuredTopic } from './storedTopics.ts';

export const fullTombstoneReserveReason =
  'The cluster is full, and so is its reserve for tombstones. Retry after compaction has freed space, or delete topics.';

/** The reasons why the last search for messages to delete has found too few. */
export interface Obstacles {
  /** True if the store has started above the default disk limit. */
  readonly isOversized?: boolean;
  readonly largestTopic?: MeasuredTopic | undefined;
  readonly laggingGroup?: LaggingGroup | undefined;
}

/**
 * Returns the error for an append that exceeds the limit.
 *
 * Producers get POLICY_VIOLATION, because clients fail immediately on this error and show its message.
 * KAFKA_STORAGE_ERROR would describe the problem better, but clients would retry until the delivery timeout
 * and then report only a timeout.
 *
 * Coordinators get KAFKA_STORAGE_ERROR and map it to NOT_COORDINATOR, so that group members retry later.
 */
export function createFullRejection(origin: AppendOrigin, message: string): AppendRejection {
  const error = origin === 'client' ? errorCodes.POLICY_VIOLATION : errorCodes.KAFKA_STORAGE_ERROR;
  return { error, message };
}

export function describeFullCluster(
  place: 'memory' | 'disk',
  limitBytes: number,
  { isOversized, largestTopic, laggingGroup }: Obstacles,
): string {
  if (isOversized) return describeOversizedStore(limitBytes);
  const isUserTopic = largestTopic !== undefined && !isInternalTopic(largestTopic.name);
  const configs = isUserTopic ? largestTopic.configs : undefined;
  const consequence = place === 'memory' ? ' (outside the editor, that deletes all records)' : '';
  return [
    `The cluster has reached its ${place} limit of ${Math.floor(limitBytes / 2 ** 20)} MiB, and no records can be dropped.`,
    ...(largestTopic === undefined ? [] : describeLargestTopic(largestTopic)),
    ...(laggingGroup === undefined ? [] : [describeLaggingGroup(laggingGroup)]),
    describeRemedies(configs, `restart the cluster with a higher limit${consequence}`),
  ].join(' ');
}

export function describeLargeBacklog(
  place: 'memory' | 'disk',
  limitBytes: number,
  { topic: { name }, groupId }: Backlog,
): string {
  return [
    `The backlog of ${name} has used up its share of the ${place} limit of ${Math.floor(limitBytes / 2 ** 20)} MiB.`,
    describeLaggingGroup({ groupId, topic: name }),
  ].join(' ');
}

function describeOversizedStore(limitBytes: number): string {
  return (
    `The stored messages exceed the default disk limit of ${Math.floor(limitBytes / 2 ** 20)} MiB. Nothing was deleted. ` +
    'Delete topics or records, or restart the cluster with a higher --disk-limit (diskLimit in the settings and in startCluster).'
  );
}

export function describeFullDisk(topic: string, configs: LogConfig, group: LaggingGroup | undefined): string {
  const start = `The disk has less than ${minFreeDiskBytes / 2 ** 30} GiB free, and the large topic ${topic}`;
  const remedies = describeRemedies(configs, 'free disk space');
  if (hasUnlimitedRetention(configs)) return `${start} has unlimited retention. ${remedies}`;
  if (group !== undefined) return `${start} cannot be trimmed. ${describeLaggingGroup(group)} ${remedies}`;
  return `${start} has too many unreplicated records. ${remedies}`;
}

function describeLaggingGroup({ groupId, topic }: LaggingGroup): string {
  if (groupId === undefined)
    return `A group coordinator is unavailable, so a running group may still need the records of ${topic}. Start the stopped brokers.`;
  return (
    `The running group ${groupId} has yet to consume or commit the oldest records of ${topic}. ` +
    `Let the group catch up, or raise the limit. If you stop the group or set retention.bytes on ${topic}, Eddy deletes unread records.`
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
  if (configs === undefined || !hasUnlimitedRetention(configs))
    return `Delete topics or records, or ${lastRemedy}.`;
  if (configs.cleanupPolicy.includes('delete'))
    return `Set its retention.bytes, delete topics or records, or ${lastRemedy}.`;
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
  configs,
}: MeasuredTopic): string[] {
  if (!isTrimmable && configs.cleanupPolicy.includes('delete'))
    return [`The largest topic, ${name}, has unlimited retention.`];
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
