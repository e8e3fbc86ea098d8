/** Decides when a consumer group needs a new target assignment, selects the assignor, and runs it. */
import { type GroupConfigs, getNumericGroupConfig } from '../groupConfigs.ts';
import type { ShardState, TopicDirectory } from '../shardState.ts';
import type { AssignableTopic, Assignor } from './assignor.ts';
import type { ConsumerGroup } from './consumerGroup.ts';
import type { ConsumerGroupChange } from './consumerGroupChange.ts';
import { haveSameKeys } from './partitions.ts';
import { assignRanges } from './rangeAssignor.ts';
import { assignUniformly } from './uniformAssignor.ts';

/** The assignors by the name that clients request. */
const assignors: ReadonlyMap<string, Assignor> = new Map([
  ['uniform', assignUniformly],
  ['range', assignRanges],
]);

/** Returns the assignor that most members request, or else the first one of the broker. */
export function preferredAssignorName(
  { consumerAssignors }: GroupConfigs,
  { members }: ConsumerGroup,
): string {
  const votes = new Map(consumerAssignors.map((name) => [name, 0]));
  for (const { metadata } of members.values()) {
    const { serverAssignor: name } = metadata;
    if (name !== null && votes.has(name)) votes.set(name, (votes.get(name) ?? 0) + 1);
  }
  const [winner] = [...votes].reduce((best, next) => (next[1] > best[1] ? next : best));
  return winner;
}

/**
 * Returns true if the target assignment covers exactly the subscribed partitions. This becomes false when
 * partitions are added or a topic is created or deleted.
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
 * Returns true if the target assignment is out of date and `consumer.assignment.interval.ms` has passed since
 * it was computed.
 */
export function isTargetAssignmentDue({ configs, timers }: ShardState, group: ConsumerGroup): boolean {
  const { epoch, targetEpoch, assignmentTimestamp, groupId } = group;
  const intervalMs = getNumericGroupConfig(configs, groupId, 'consumer.assignment.interval.ms');
  return epoch > targetEpoch && (assignmentTimestamp === 0 || timers.now >= assignmentTimestamp + intervalMs);
}

/** Computes the target assignment for the current group epoch. */
export function updateTargetAssignment(
  { configs, topics, timers }: ShardState,
  change: ConsumerGroupChange,
): void {
  const { group } = change;
  const { epoch, members, targets } = group;
  const subscribers = [...members.values()].map((member) => ({
    memberId: member.memberId,
    topics: toAssignableTopics(group.subscribedTopics(member), topics),
    previousTarget: group.target(member.memberId),
  }));
  const assign = assignors.get(preferredAssignorName(configs, group)) ?? assignUniformly;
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
