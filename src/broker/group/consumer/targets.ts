/** What the members of a group shall have: whether that must be made anew, and by which assignor. */
import { getNumericGroupConfig } from '../groupConfigs.ts';
import type { ShardState, TopicDirectory } from '../shardState.ts';
import type { AssignableTopic, Assignor } from './assignor.ts';
import type { ConsumerGroup } from './group.ts';
import type { ConsumerGroupChange } from './groupChange.ts';
import { haveSameKeys } from './partitions.ts';
import { assignRanges } from './rangeAssignor.ts';
import { assignUniformly } from './uniformAssignor.ts';

/** By the names that clients ask for; the first is the one of groups that ask for none. */
export const assignors: ReadonlyMap<string, Assignor> = new Map([
  ['uniform', assignUniformly],
  ['range', assignRanges],
]);

/** What most of the members ask for. */
export function preferredAssignorName({ members }: ConsumerGroup): string {
  const votes = new Map([...assignors.keys()].map((name) => [name, 0]));
  for (const { metadata } of members.values()) {
    const { serverAssignor: name } = metadata;
    if (name !== null && assignors.has(name)) votes.set(name, (votes.get(name) ?? 0) + 1);
  }
  const [winner] = [...votes].reduce((best, next) => (next[1] > best[1] ? next : best));
  return winner;
}

/**
 * Whether the targets are all of the partitions that the members read, and no others: not so when partitions
 * were added, or a topic came or went.
 */
export function targetMatchesTopics(group: ConsumerGroup, topics: TopicDirectory): boolean {
  const names = new Set([...group.members.values()].flatMap((member) => [...group.subscribedTopics(member)]));
  const subscribed = toAssignableTopics(names, topics);
  const { targetCounts } = group;
  return (
    subscribed.length === targetCounts.size &&
    subscribed.every(({ id, partitions }) => targetCounts.get(id) === partitions)
  );
}

/**
 * Whether targets are out of date, and may be made anew: `consumer.assignment.interval.ms` has passed since
 * the last ones.
 */
export function isTargetAssignmentDue({ configs, timers }: ShardState, group: ConsumerGroup): boolean {
  const { epoch, targetEpoch, assignmentTimestamp, groupId } = group;
  const intervalMs = getNumericGroupConfig(configs, groupId, 'consumer.assignment.interval.ms');
  return epoch > targetEpoch && (assignmentTimestamp === 0 || timers.now >= assignmentTimestamp + intervalMs);
}

/** Makes the targets for the group's present epoch. */
export function updateTargetAssignment({ topics, timers }: ShardState, change: ConsumerGroupChange): void {
  const { group } = change;
  const { epoch, members, targets } = group;
  const subscribers = [...members.values()].map((member) => ({
    memberId: member.memberId,
    topics: toAssignableTopics(group.subscribedTopics(member), topics),
    before: group.target(member.memberId),
  }));
  const assign = assignors.get(preferredAssignorName(group)) ?? assignUniformly;
  for (const [memberId, partitions] of assign(subscribers)) {
    const previous = targets.get(memberId);
    if (previous !== undefined && haveSameKeys(previous, partitions)) continue;
    change.write({ type: 'target', memberId, partitions });
  }
  change.write({ type: 'targets', epoch, at: timers.now });
}

function toAssignableTopics(names: Iterable<string>, topics: TopicDirectory): AssignableTopic[] {
  return [...names].flatMap((name) => {
    const id = topics.topicId(name);
    return id === undefined ? [] : { id, partitions: topics.partitionCount(name) };
  });
}
