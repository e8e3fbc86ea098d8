/** What lessons ask of the facts: offsets, members and leaders of their own topic and group. Pure. */
import type { GroupDetail, GroupMember, PartitionInfo } from '../client/model.ts';
import type { ConsumerProgress } from '../dashboard/groups/practicePool.ts';
import type { ClusterEvent, NodeRequest } from '../server/control.ts';
import { type Facts, learnGroup, learnTopic, type Run } from './lesson.ts';

/** Empty while there is no topic. */
export function partitionsOf({ reading }: Facts): readonly PartitionInfo[] {
  return reading.cluster.topics.find(({ name }) => name === learnTopic)?.partitions ?? [];
}

/** End offsets by partition, of those whose leader could say. */
function endsOf({ reading }: Facts): ReadonlyMap<number, number> {
  const own = reading.offsets.filter(({ topic }) => topic === learnTopic);
  return new Map(own.map(({ partition, high }) => [partition, high]));
}

/** How many messages each partition got since the step was opened; those that got none are left out. */
export function arrivedIn(run: Run): readonly { partition: number; count: number }[] {
  return [...endsOf(run.now)]
    .map(([partition, end]) => ({ partition, count: end - endAtOpening(run, partition) }))
    .filter(({ count }) => count > 0)
    .toSorted((one, other) => one.partition - other.partition);
}

/**
 * A partition without a leader has no known end offset: another look has to tell it. One that the lesson has
 * made began empty.
 */
function endAtOpening({ start, before, looks }: Run, partition: number): number {
  const isNew = partition >= partitionsOf(start).length;
  const ends = (isNew ? [before] : [before, start, ...looks]).map((look) => endsOf(look).get(partition));
  return ends.find((end) => end !== undefined) ?? 0;
}

export function sum(numbers: Iterable<number>): number {
  return [...numbers].reduce((total, number) => total + number, 0);
}

export function groupOf({ reading }: Facts): GroupDetail | undefined {
  return reading.groups.find(({ groupId }) => groupId === learnGroup);
}

/** undefined while it cannot be told. */
export function lagOf(facts: Facts): number | undefined {
  const partitions = groupOf(facts)?.partitions.filter(({ topic }) => topic === learnTopic) ?? [];
  const lags = partitions.flatMap(({ lag }) => lag ?? []);
  return lags.length === 0 || lags.length < partitions.length ? undefined : sum(lags);
}

/** By partition. */
export function committedOf(facts: Facts): ReadonlyMap<number, number> {
  const partitions = groupOf(facts)?.partitions.filter(({ topic }) => topic === learnTopic) ?? [];
  return new Map(
    partitions.flatMap(({ partition, committed }) =>
      committed === undefined ? [] : [[partition, committed] as const],
    ),
  );
}

export interface Member {
  readonly name: string;
  readonly partitions: readonly number[];
}

/** The members of the group with their partitions of the topic, once it is stable. */
export function stableMembers(facts: Facts): readonly Member[] | undefined {
  const group = groupOf(facts);
  return group?.state === 'Stable' ? group.members.map(memberOf) : undefined;
}

export function memberOf({ clientId, assignment }: GroupMember): Member {
  const own = assignment.find(({ topic }) => topic === learnTopic);
  return { name: clientId, partitions: own?.partitions ?? [] };
}

/** The last look that is at least so old (ms); undefined while the step is younger. */
export function lookBefore({ looks, now }: Run, milliseconds: number): Facts | undefined {
  return looks.findLast(({ at }) => now.at - at >= milliseconds);
}

export function isRunning({ nodes }: Facts, nodeId: number): boolean {
  return nodes.some((node) => node.nodeId === nodeId && node.state === 'running');
}

/** The practice consumer that was killed first since the step was opened, as it was then, and when. */
export function killedSince({
  before,
  looks,
}: Run): (ConsumerProgress & { readonly at: number }) | undefined {
  const earlier = new Set(before.consumers.filter(({ isKilled }) => isKilled).map(({ name }) => name));
  for (const { at, consumers } of looks) {
    const killed = consumers.find(({ name, isKilled }) => isKilled && !earlier.has(name));
    if (killed !== undefined) return { ...killed, at };
  }
  return undefined;
}

/** What was done to brokers since the step was opened. */
export function doneTo(
  { events }: Run,
  type: NodeRequest['type'],
): readonly { readonly nodeId: number; readonly at: number }[] {
  return events.flatMap((event) =>
    event.type === 'drill' && event.request.type === type && 'nodeId' in event.request
      ? [{ nodeId: event.request.nodeId, at: event.at }]
      : [],
  );
}

/** The events of one type since a moment. */
export function toldAfter<Type extends ClusterEvent['type']>(
  { events }: Run,
  type: Type,
  at: number,
): readonly Extract<ClusterEvent, { readonly type: Type }>[] {
  return events.filter(
    (event): event is Extract<ClusterEvent, { readonly type: Type }> => event.type === type && event.at >= at,
  );
}
