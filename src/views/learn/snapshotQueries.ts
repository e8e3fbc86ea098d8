/** Pure queries over cluster snapshots: the offsets, members and leaders of the lesson topic and group. */
import { sum } from '../../base/collections/sum.ts';
import type { GroupDetail, GroupMember, PartitionInfo } from '../../client/model.ts';
import type { ClusterEvent, NodeRequest } from '../../cluster/server/control.ts';
import type { ConsumerProgress } from '../dashboard/groups/practicePool.ts';
import {
  type LessonSnapshot,
  learnGroup,
  learnTopic,
  type StepHistory,
  type WrittenMessage,
} from './lesson.ts';

/** Returns the partitions of the lesson topic, or none if it does not exist. */
export function topicPartitions({ reading }: LessonSnapshot): readonly PartitionInfo[] {
  return reading.cluster.topics.find(({ name }) => name === learnTopic)?.partitions ?? [];
}

/** Returns the end offsets by partition, for the partitions whose leader responded. */
export function endOffsets({ reading }: LessonSnapshot): ReadonlyMap<number, number> {
  const topicOffsets = reading.offsets.filter(({ topic }) => topic === learnTopic);
  return new Map(topicOffsets.map(({ partition, high }) => [partition, high]));
}

/**
 * Counts the messages that each partition has received since the step started. Partitions without new
 * messages are omitted.
 */
export function newMessageCounts(run: StepHistory): readonly { partition: number; count: number }[] {
  return [...endOffsets(run.now)]
    .map(([partition, end]) => ({ partition, count: end - endOffsetAtStepStart(run, partition) }))
    .filter(({ count }) => count > 0)
    .toSorted((a, b) => a.partition - b.partition);
}

/**
 * Returns a partition's end offset at the start of the step. If the partition had no leader at that time, the
 * offset is unknown, and another snapshot is used. A partition created during the lesson starts at 0.
 */
function endOffsetAtStepStart({ start, before, snapshots }: StepHistory, partition: number): number {
  const isNew = partition >= topicPartitions(start).length;
  const ends = (isNew ? [before] : [before, start, ...snapshots]).map((snapshot) =>
    endOffsets(snapshot).get(partition),
  );
  return ends.find((end) => end !== undefined) ?? 0;
}

export function findLessonGroup({ reading }: LessonSnapshot): GroupDetail | undefined {
  return reading.groups.find(({ groupId }) => groupId === learnGroup);
}

/** Returns the group's lag on the lesson topic, or undefined if it is unknown for any partition. */
export function totalLag(snapshot: LessonSnapshot): number | undefined {
  const partitions =
    findLessonGroup(snapshot)?.progress?.partitions.filter(({ topic }) => topic === learnTopic) ?? [];
  const lags = partitions.flatMap(({ waiting }) => waiting ?? []);
  return lags.length === 0 || lags.length < partitions.length ? undefined : sum(lags);
}

/** Returns the group's committed offsets by partition. */
export function committedOffsets(snapshot: LessonSnapshot): ReadonlyMap<number, number> {
  const partitions = findLessonGroup(snapshot)?.partitions.filter(({ topic }) => topic === learnTopic) ?? [];
  return new Map(
    partitions.flatMap(({ partition, committed }) =>
      committed === undefined ? [] : [[partition, committed] as const],
    ),
  );
}

export interface LessonMember {
  readonly name: string;
  readonly partitions: readonly number[];
}

/** Returns the group's members with their partitions, or undefined unless the group is stable. */
export function stableMembers(snapshot: LessonSnapshot): readonly LessonMember[] | undefined {
  const group = findLessonGroup(snapshot);
  return group?.state === 'Stable' ? group.members.map(toLessonMember) : undefined;
}

export function toLessonMember({ clientId, assignment }: GroupMember): LessonMember {
  const topicAssignment = assignment.find(({ topic }) => topic === learnTopic);
  return { name: clientId, partitions: topicAssignment?.partitions ?? [] };
}

/**
 * Returns the latest snapshot that precedes the current reading by at least `ageMs`, if the condition has
 * held since then. While a poll is slow, the snapshots repeat an old reading, which is no evidence.
 */
export function findSteadyStart(
  { snapshots, now }: StepHistory,
  ageMs: number,
  condition: (snapshot: LessonSnapshot) => boolean,
): LessonSnapshot | undefined {
  const steady = snapshots.slice(snapshots.findLastIndex((snapshot) => !condition(snapshot)) + 1);
  return steady.findLast(({ at }) => now.reading.at - at >= ageMs);
}

/** Returns the time between two readings. A snapshot can repeat the reading of the previous one. */
export function secondsBetween(earlier: LessonSnapshot, later: LessonSnapshot): number {
  return Math.max(1, Math.round((later.reading.at - earlier.reading.at) / 1_000));
}

/** Returns the highest lag of the step, with the last snapshot that had it. */
export function findPeakLag({ snapshots }: StepHistory): { snapshot: LessonSnapshot; lag: number } {
  const samples = snapshots.map((snapshot) => ({ snapshot, lag: totalLag(snapshot) ?? 0 }));
  return samples.reduce((peak, sample) => (sample.lag >= peak.lag ? sample : peak));
}

export function writtenSince(before: LessonSnapshot, now: LessonSnapshot): readonly WrittenMessage[] {
  return now.written.slice(before.written.length);
}

/**
 * Returns the first matching practice consumer that was killed during the step, with its state and the time
 * at which the kill was detected.
 */
export function findKilledConsumer(
  { before, snapshots }: StepHistory,
  matches: (name: string) => boolean = () => true,
): (ConsumerProgress & { readonly at: number }) | undefined {
  const alreadyKilled = new Set(before.consumers.filter(({ isKilled }) => isKilled).map(({ name }) => name));
  for (const { at, consumers } of snapshots) {
    const killed = consumers.find(
      ({ name, isKilled }) => isKilled && !alreadyKilled.has(name) && matches(name),
    );
    if (killed !== undefined) return { ...killed, at };
  }
  return undefined;
}

/** Returns the actions of one type, such as kills, that were applied to brokers during the step. */
export function nodeActions(
  { events }: StepHistory,
  type: NodeRequest['type'],
): readonly { readonly nodeId: number; readonly at: number }[] {
  return events.flatMap((event) =>
    event.type === 'nodeAction' && event.request.type === type && 'nodeId' in event.request
      ? [{ nodeId: event.request.nodeId, at: event.at }]
      : [],
  );
}

/** Returns the step's events of one type that occurred at or after `sinceMs`. */
export function eventsSince<Type extends ClusterEvent['type']>(
  { events }: StepHistory,
  type: Type,
  sinceMs: number,
): readonly Extract<ClusterEvent, { readonly type: Type }>[] {
  return events.filter(
    (event): event is Extract<ClusterEvent, { readonly type: Type }> =>
      event.type === type && event.at >= sinceMs,
  );
}
