/** Finds the groups that consume each topic, using already described groups. It sends no requests. */

import { groupByTopic } from '../connection/metadata.ts';
import type { GroupDetail, GroupMember, GroupPartition } from '../model.ts';
import { type TotalLag, totalLag } from './lag.ts';

export interface GroupOfTopic extends TotalLag {
  readonly group: GroupDetail;
  /** The partitions of this topic that are assigned in the group or have a committed offset. */
  readonly partitions: readonly GroupPartition[];
  /** The number of members that consume the topic, including idle ones. */
  readonly members: number;
}

/**
 * Returns the groups by topic name, in their original order. It makes a single pass, because clusters can
 * have many topics.
 */
export function groupsByTopic(groups: readonly GroupDetail[]): ReadonlyMap<string, readonly GroupOfTopic[]> {
  const result = new Map<string, GroupOfTopic[]>();
  for (const group of groups) {
    for (const { topic, items } of groupByTopic(group.partitions)) {
      const list = result.get(topic) ?? [];
      result.set(topic, list);
      list.push(toGroupOfTopic(group, topic, items));
    }
  }
  return result;
}

function toGroupOfTopic(
  group: GroupDetail,
  topic: string,
  partitions: readonly GroupPartition[],
): GroupOfTopic {
  const members = group.members.filter((member) => consumesTopic(member, topic)).length;
  return { group, partitions, ...totalLag(partitions), members };
}

/**
 * Returns true if the member consumes the topic. During a rebalance, the coordinator reports neither
 * assignments nor subscriptions. Every member is then assumed to consume the topic.
 */
function consumesTopic({ assignment, subscribedTopics }: GroupMember, topic: string): boolean {
  if (assignment.some((assigned) => assigned.topic === topic)) return true;
  return subscribedTopics?.includes(topic) ?? assignment.length === 0;
}
