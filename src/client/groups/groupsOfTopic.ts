/** Which groups have to do with a topic, from what is known of the groups already. Pure: it asks nobody. */

import { groupByTopic } from '../connection/metadata.ts';
import type { GroupDetail, GroupMember, GroupPartition } from '../model.ts';
import { type TotalLag, totalLag } from './lag.ts';

export interface GroupOfTopic extends TotalLag {
  readonly group: GroupDetail;
  /** The group's partitions of this topic: committed once, or owned now. */
  readonly partitions: readonly GroupPartition[];
  /** Members that read it, those that wait for a partition among them: in a group of one topic, all. */
  readonly members: number;
}

/** By topic name, groups in the order given; one pass over all, for clusters with many topics. */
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

/** During a rebalance a coordinator tells neither who has what nor who asked for what: then each may. */
function consumesTopic({ assignment, subscribedTopics }: GroupMember, topic: string): boolean {
  if (assignment.some((assigned) => assigned.topic === topic)) return true;
  return subscribedTopics?.includes(topic) ?? assignment.length === 0;
}
