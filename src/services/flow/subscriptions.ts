/** Splits the groups by topic, and folds the retry and dead-letter groups into their main group. */

import { isEddyClientId } from '../../cluster/diagnosis/clientFamily.ts';
import type { ObservedProcess } from '../../cluster/diagnosis/connections/clientProcess.ts';
import type { PartitionProgress } from '../../cluster/diagnosis/progress/groupProgress.ts';
import { type DerivedTopic, isHiddenTopic, removeFailureSuffix } from '../../formats/naming/derivedTopics.ts';
import { compareIds } from './flowIds.ts';
import type { FlowGroup } from './flowInput.ts';
import { isToolProcess } from './program.ts';

export type FlowMember = FlowGroup['members'][number];

/** One group in one topic. Services that share a group ID have different subscriptions. */
export interface Subscription {
  readonly group: FlowGroup;
  /** Undefined if the group has no visible topic. */
  readonly topic: string | undefined;
  readonly members: Set<FlowMember>;
  readonly partitions: PartitionProgress[];
  readonly foldedGroups: Set<string>;
}

/** Returns at least one subscription for each group that is not folded, sorted by group ID and topic. */
export function listSubscriptions(
  groups: readonly FlowGroup[],
  derived: ReadonlyMap<string, DerivedTopic>,
): readonly Subscription[] {
  const byGroup = new Map<string, readonly Subscription[]>();
  // A main group precedes its retry groups in this order.
  for (const group of groups.toSorted((a, b) => compareIds(a.groupId, b.groupId))) {
    const subscriptions = splitGroup(group, derived);
    const main = byGroup.get(removeFailureSuffix(group.groupId)) ?? [];
    const targets = subscriptions.map(({ topic }) => main.find((target) => target.topic === topic));
    const readsOnlyDerived = () => listGroupTopics(group).every((topic) => derived.has(topic));
    if (targets.includes(undefined) || !readsOnlyDerived()) {
      byGroup.set(group.groupId, subscriptions);
      continue;
    }
    for (const [index, { partitions }] of subscriptions.entries()) {
      targets[index]?.foldedGroups.add(group.groupId);
      // A retry group that is no longer used must not make a running service look stopped.
      targets[index]?.partitions.push(
        ...partitions.filter(({ status, waiting }) => status !== 'stopped' || waiting !== 0),
      );
    }
  }
  return [...byGroup.values()].flat();
}

export function listApplicationMembers({ members }: Subscription): readonly FlowMember[] {
  return [...members].filter(({ clientId }) => !isEddyClientId(clientId));
}

/** Returns the processes of the members, or that of an empty group's last member. Tools are omitted. */
export function listProcesses({ group, members }: Subscription): readonly ObservedProcess[] {
  const memberIds = new Set([...members].map(({ memberId }) => memberId));
  // Members and processes are polled separately, so either list can be ahead of the other.
  const isOwn = (memberId: string | undefined): boolean =>
    memberId === undefined || group.members.length === 0 || memberIds.has(memberId);
  return (group.processes ?? [])
    .filter(({ memberId, process }) => isOwn(memberId) && !isToolProcess(process))
    .map(({ process }) => process);
}

/** A member that has disconnected stays in its group until its session times out. */
export function isActive(subscription: Subscription): boolean {
  const { group, partitions, members } = subscription;
  if (group.progress === undefined) return members.size > 0;
  // A consumer that assigns its partitions itself is not a member.
  if (partitions.length > 0)
    return partitions.some(
      ({ status }) => status !== 'stopped' && (status !== 'unassigned' || members.size > 0),
    );
  return members.size > 0 && group.progress.status !== 'stopped';
}

export function listGroupTopics({ members, progress }: FlowGroup): readonly string[] {
  return [...members.flatMap(listMemberTopics), ...(progress?.partitions ?? []).map(({ topic }) => topic)];
}

function listMemberTopics({ assignment, subscribedTopics = [] }: FlowMember): readonly string[] {
  return [...subscribedTopics, ...assignment.map(({ topic }) => topic)];
}

function splitGroup(group: FlowGroup, derived: ReadonlyMap<string, DerivedTopic>): readonly Subscription[] {
  const byTopic = new Map<string, Subscription>();
  const create = (topic: string | undefined): Subscription => ({
    group,
    topic,
    members: new Set(),
    partitions: [],
    foldedGroups: new Set(),
  });
  const get = (name: string): Subscription | undefined => {
    if (isHiddenTopic(name)) return undefined;
    const folded = derived.get(name);
    const topic = folded === undefined || folded.kind === 'streams' ? name : folded.owner;
    if (!byTopic.has(topic)) byTopic.set(topic, create(topic));
    return byTopic.get(topic);
  };
  for (const partition of group.progress?.partitions ?? []) get(partition.topic)?.partitions.push(partition);
  for (const member of group.members)
    for (const topic of listMemberTopics(member)) get(topic)?.members.add(member);
  if (byTopic.size === 0) return [{ ...create(undefined), members: new Set(group.members) }];
  return [...byTopic.values()].sort((a, b) => compareIds(a.topic ?? '', b.topic ?? ''));
}
