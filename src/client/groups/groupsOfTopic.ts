/** Finds the groups that consume each topic, using already described groups. It sends no requests. */

import { addTo } from '../../base/collections/multimap.ts';
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import {
  type GroupProgress,
  isUnsubscribed,
  type PartitionProgress,
} from '../../cluster/diagnosis/progress/groupProgress.ts';
import { summarizeProgress } from '../../cluster/diagnosis/progress/summarizeProgress.ts';
import { groupByTopic } from '../connection/metadata.ts';
import type { GroupDetail, GroupMember, GroupPartition } from '../model.ts';

/** The progress of a group in some of its partitions. */
export type PartialProgress = Omit<GroupProgress, 'groupId'>;

export interface GroupOfTopic {
  readonly group: GroupDetail;
  /** The partitions of this topic that are assigned in the group or have a committed offset. */
  readonly partitions: readonly GroupPartition[];
  /** The number of members that consume the topic, including idle ones. */
  readonly members: number;
  /** Undefined if the progress of the group is unknown. */
  readonly progress: PartialProgress | undefined;
}

/**
 * Returns the groups by topic name, in their original order. It makes a single pass, because clusters can
 * have many topics.
 */
export function groupsByTopic(groups: readonly GroupDetail[]): ReadonlyMap<string, readonly GroupOfTopic[]> {
  const result = new Map<string, GroupOfTopic[]>();
  for (const group of groups) {
    const offsets = indexByTopic(group.partitions);
    const measured = indexByTopic(group.progress?.partitions ?? []);
    // A group without a commit has no offsets after its consumer has left, or before it has an assignment.
    const subscriptions = group.members.flatMap(({ subscribedTopics = [] }) => subscribedTopics);
    for (const topic of new Set([...offsets.keys(), ...measured.keys(), ...subscriptions])) {
      addTo(result, topic, {
        group,
        partitions: offsets.get(topic) ?? [],
        members: group.members.filter((member) => consumesTopic(member, topic)).length,
        progress: narrowProgress(group, measured.get(topic) ?? []),
      });
    }
  }
  return result;
}

/** Returns the progress of a group in these partitions. Undefined if the group's progress is unknown. */
export function narrowProgress(
  { progress }: GroupDetail,
  partitions: readonly PartitionProgress[],
): PartialProgress | undefined {
  if (progress === undefined || partitions.length === progress.partitions.length) return progress;
  return { ...summarizeProgress(partitions), partitions };
}

/** Returns the topics in which the group has old offsets, but to which no member subscribes. */
export function listUnsubscribedTopics({ progress }: Pick<GroupDetail, 'progress'>): readonly string[] {
  return [...new Set(progress?.partitions.filter(isUnsubscribed).map(({ topic }) => topic))];
}

/** Returns true if the group has a subscription, an assignment or a current offset for the topic. */
export function readsTopic({ partitions, members, progress }: GroupDetail, topic: string): boolean {
  // A consumer that has left without a commit appears only in the progress.
  const measured = progress?.partitions.filter((partition) => partition.topic === topic) ?? [];
  if (measured.length > 0) return !measured.every(isUnsubscribed);
  if (members.some(({ subscribedTopics }) => subscribedTopics?.includes(topic))) return true;
  const hasAssignment = members.some(({ assignment }) => assignment.length > 0);
  if (hasAssignment && !members.some((member) => consumesTopic(member, topic))) return false;
  return partitions.some((partition) => partition.topic === topic);
}

function indexByTopic<Item extends TopicPartition>(
  partitions: readonly Item[],
): ReadonlyMap<string, readonly Item[]> {
  return new Map(groupByTopic(partitions).map(({ topic, items }) => [topic, items]));
}

/**
 * Returns true if the member consumes the topic. During a rebalance, the coordinator reports neither
 * assignments nor subscriptions. Every member is then assumed to consume the topic.
 */
function consumesTopic({ assignment, subscribedTopics }: GroupMember, topic: string): boolean {
  if (assignment.some((assigned) => assigned.topic === topic)) return true;
  return subscribedTopics?.includes(topic) ?? assignment.length === 0;
}
