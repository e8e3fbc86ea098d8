/** Measures the messages that a limit must spare for running groups, and each topic's room for them. */
import { findLaggingGroup, type GroupPosition, type GroupPositions } from './groupPositions.ts';
import { measureSuffix } from './log/measureSegment.ts';
import type { Partition } from './replica/partition.ts';
import type { MeasuredTopic } from './storedTopics.ts';

/** The messages of a topic that a running group has yet to commit. */
export interface Backlog {
  readonly topic: MeasuredTopic;
  /** The group that is furthest behind. Undefined while a coordinator is unavailable. */
  readonly groupId: string | undefined;
  readonly sizeBytes: number;
  /** The size that the limit spares in all topics in which the group is behind. */
  readonly groupSizeBytes: number;
  readonly shareBytes: number;
  /**
   * Changes with each commit of the slowest group, also with a first one that equals its fetch offset.
   * Undefined while a coordinator or a leader is unavailable.
   */
  readonly positionKey: string | undefined;
  /** True if Kafka Streams both writes and reads the topic. Its group ID is the application ID. */
  readonly isRepartition: boolean;
  /** True if the group also has a backlog in another topic, so this one may be its own output. */
  readonly hasOtherInput: boolean;
}

export interface Backlogs {
  /** The size of all messages that the limit spares for groups. */
  readonly totalBytes: number;
  /** The part of that size that is committed but has unlimited retention, by topic ID. */
  readonly retainedBytes: ReadonlyMap<string, number>;
  /** Omits the backlogs that are too small to exceed any share. */
  readonly byTopic: readonly Backlog[];
}

export interface LimitUsage {
  readonly limitBytes: number;
  /** Includes the unused parts of buffers, which belong to no topic. */
  readonly usedBytes: number;
}

/** The share of a topic when the others leave no room, so that they do not slow a group that keeps up. */
export const minShareRatio = 1 / 64;

export function measureBacklogs(
  topics: readonly MeasuredTopic[],
  positions: GroupPositions,
  { limitBytes, usedBytes }: LimitUsage,
): Backlogs {
  const sizesBytes = new Map<string, number>();
  const retainedBytes = new Map<string, number>();
  const getSparedBytes = (topic: MeasuredTopic): number =>
    topic.isTrimmable ? (sizesBytes.get(topic.id) ?? 0) : topic.sizeBytes;
  let totalBytes = 0;
  for (const topic of topics.filter(({ leaders }) => leaders.some((leader) => positions.has(leader)))) {
    const sizeBytes = measureBacklog(topic, positions);
    sizesBytes.set(topic.id, sizeBytes);
    if (!topic.isTrimmable) retainedBytes.set(topic.id, topic.sizeBytes - sizeBytes);
    totalBytes += getSparedBytes(topic);
  }
  const deletableBytes = topics.reduce((sum, topic) => sum + measureDeletableBytes(topic, sizesBytes, 0), 0);
  const backlogs: Backlog[] = [];
  for (const topic of topics) {
    const sizeBytes = sizesBytes.get(topic.id) ?? 0;
    if (sizeBytes <= limitBytes * minShareRatio) continue;
    const sharedBytes = limitBytes - usedBytes + deletableBytes + sizeBytes;
    // A write to a backlog trims no other topic below the size of its own.
    const roomBytes = topics.reduce(
      (sum, other) => sum + measureDeletableBytes(other, sizesBytes, topic.sizeBytes),
      limitBytes - usedBytes + topic.sizeBytes - (retainedBytes.get(topic.id) ?? 0),
    );
    if (getMaxRetainedBytes(topic) <= roomBytes) continue;
    const groupId = findLaggingGroup(topic, positions)?.groupId;
    const isRepartition = topic.name.startsWith(`${groupId}-`) && topic.name.endsWith('-repartition');
    // A backlog can equal the room that it leaves: half of the limit for one, or a third each for two.
    // A repartition topic gets all room, because its group reads no input while it waits.
    const shareBytes = isRepartition ? roomBytes : Math.min(sharedBytes / 2, roomBytes);
    const isKnown = groupId !== undefined && !topic.hasOfflineRecords;
    const positionKey = isKnown
      ? topic.leaders.map((leader) => toKey(positions.get(leader))).join()
      : undefined;
    const others = topics.filter((other) => other !== topic && isBehind(groupId, other, positions));
    const groupSizeBytes = [topic, ...others].reduce((sum, input) => sum + getSparedBytes(input), 0);
    const hasOtherInput = others.length > 0;
    backlogs.push({
      topic,
      groupId,
      sizeBytes,
      groupSizeBytes,
      shareBytes,
      positionKey,
      isRepartition,
      hasOtherInput,
    });
  }
  return { totalBytes, retainedBytes, byTopic: backlogs };
}

function toKey(position: GroupPosition | undefined): string {
  return `${position?.offset} ${position?.isCommitted}`;
}

function isBehind(groupId: string | undefined, topic: MeasuredTopic, positions: GroupPositions): boolean {
  return topic.leaders.some((leader) => positions.get(leader)?.laggingGroupIds.has(groupId));
}

function measureBacklog(topic: MeasuredTopic, positions: GroupPositions): number {
  let sizeBytes = 0;
  for (const leader of topic.leaders) {
    const offset = positions.get(leader)?.offset ?? leader.log.logEndOffset;
    for (const segment of leader.log.segments) sizeBytes += measureSuffix(segment, offset);
  }
  return sizeBytes;
}

/** Returns by how much the limit can trim a topic, if the topic keeps at least `minBytes`. */
function measureDeletableBytes(
  { id, sizeBytes, isTrimmable, hasOfflineRecords }: MeasuredTopic,
  backlogSizesBytes: ReadonlyMap<string, number>,
  minBytes: number,
): number {
  if (!isTrimmable || hasOfflineRecords) return 0;
  return Math.max(0, sizeBytes - Math.max(minBytes, backlogSizesBytes.get(id) ?? 0));
}

/** A backlog cannot exceed the topic's `retention.bytes`, which applies to each partition. */
function getMaxRetainedBytes({ configs, leaders, isTrimmable }: MeasuredTopic): number {
  if (!isTrimmable || configs.retentionBytes < 0) return Number.POSITIVE_INFINITY;
  return configs.retentionBytes * (leaders[0] as Partition).topic.partitions.length;
}
