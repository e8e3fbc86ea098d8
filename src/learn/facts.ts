/** What lessons ask of the facts: offsets, members and leaders of their own topic and group. Pure. */
import type { GroupDetail, GroupMember, PartitionInfo } from '../client/model.ts';
import type { ConsumerProgress } from '../dashboard/groups/practicePool.ts';
import type { ClusterEvent, NodeRequest } from '../server/control.ts';
import { type LessonSnapshot, learnGroup, learnTopic, type StepHistory } from './lesson.ts';

/** Empty while there is no topic. */
export function topicPartitions({ reading }: LessonSnapshot): readonly PartitionInfo[] {
  return reading.cluster.topics.find(({ name }) => name === learnTopic)?.partitions ?? [];
}

/** End offsets by partition, of those whose leader could say. */
function endOffsets({ reading }: LessonSnapshot): ReadonlyMap<number, number> {
  const topicOffsets = reading.offsets.filter(({ topic }) => topic === learnTopic);
  return new Map(topicOffsets.map(({ partition, high }) => [partition, high]));
}

/** How many messages each partition got since the step was opened; those that got none are left out. */
export function newMessageCounts(run: StepHistory): readonly { partition: number; count: number }[] {
  return [...endOffsets(run.now)]
    .map(([partition, end]) => ({ partition, count: end - endOffsetAtStepStart(run, partition) }))
    .filter(({ count }) => count > 0)
    .toSorted((a, b) => a.partition - b.partition);
}

/**
 * A partition without a leader has no known end offset: another look has to tell it. One that the lesson has
 * made began empty.
 */
function endOffsetAtStepStart({ start, before, snapshots }: StepHistory, partition: number): number {
  const isNew = partition >= topicPartitions(start).length;
  const ends = (isNew ? [before] : [before, start, ...snapshots]).map((snapshot) =>
    endOffsets(snapshot).get(partition),
  );
  return ends.find((end) => end !== undefined) ?? 0;
}

export function sum(numbers: Iterable<number>): number {
  return [...numbers].reduce((total, number) => total + number, 0);
}

export function findLessonGroup({ reading }: LessonSnapshot): GroupDetail | undefined {
  return reading.groups.find(({ groupId }) => groupId === learnGroup);
}

/** undefined while it cannot be told. */
export function totalLag(facts: LessonSnapshot): number | undefined {
  const partitions = findLessonGroup(facts)?.partitions.filter(({ topic }) => topic === learnTopic) ?? [];
  const lags = partitions.flatMap(({ lag }) => lag ?? []);
  return lags.length === 0 || lags.length < partitions.length ? undefined : sum(lags);
}

/** By partition. */
export function committedOffsets(facts: LessonSnapshot): ReadonlyMap<number, number> {
  const partitions = findLessonGroup(facts)?.partitions.filter(({ topic }) => topic === learnTopic) ?? [];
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

/** The members of the group with their partitions of the topic, once it is stable. */
export function stableMembers(facts: LessonSnapshot): readonly LessonMember[] | undefined {
  const group = findLessonGroup(facts);
  return group?.state === 'Stable' ? group.members.map(toLessonMember) : undefined;
}

export function toLessonMember({ clientId, assignment }: GroupMember): LessonMember {
  const topicOffsets = assignment.find(({ topic }) => topic === learnTopic);
  return { name: clientId, partitions: topicOffsets?.partitions ?? [] };
}

/** The last look that is at least so old (ms); undefined while the step is younger. */
export function findSnapshotOlderThan(
  { snapshots, now }: StepHistory,
  ageMs: number,
): LessonSnapshot | undefined {
  return snapshots.findLast(({ at }) => now.at - at >= ageMs);
}

export function isRunning({ nodes }: LessonSnapshot, nodeId: number): boolean {
  return nodes.some((node) => node.nodeId === nodeId && node.state === 'running');
}

/** The practice consumer that was killed first since the step was opened, as it was then, and when. */
export function findKilledConsumer({
  before,
  snapshots,
}: StepHistory): (ConsumerProgress & { readonly at: number }) | undefined {
  const alreadyKilled = new Set(before.consumers.filter(({ isKilled }) => isKilled).map(({ name }) => name));
  for (const { at, consumers } of snapshots) {
    const killed = consumers.find(({ name, isKilled }) => isKilled && !alreadyKilled.has(name));
    if (killed !== undefined) return { ...killed, at };
  }
  return undefined;
}

/** What was done to brokers since the step was opened. */
export function nodeActions(
  { events }: StepHistory,
  type: NodeRequest['type'],
): readonly { readonly nodeId: number; readonly at: number }[] {
  return events.flatMap((event) =>
    event.type === 'drill' && event.request.type === type && 'nodeId' in event.request
      ? [{ nodeId: event.request.nodeId, at: event.at }]
      : [],
  );
}

/** The events of one type since a moment. */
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
