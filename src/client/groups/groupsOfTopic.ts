/** Which groups have to do with a topic, from what is known of the groups already. Pure: it asks nobody. */

import { byTopic } from '../connection/metadata.ts';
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
  const found = new Map<string, GroupOfTopic[]>();
  for (const group of groups) {
    for (const { topic, items } of byTopic(group.partitions)) {
      const list = found.get(topic) ?? [];
      found.set(topic, list);
      list.push(groupOfTopic(group, topic, items));
    }
  }
  return found;
}

function groupOfTopic(
  group: GroupDetail,
  topic: string,
  partitions: readonly GroupPartition[],
): GroupOfTopic {
  const members = group.members.filter((member) => reads(member, topic)).length;
  return { group, partitions, ...totalLag(partitions), members };
}

/** During a rebalance a coordinator tells neither who has what nor who asked for what: then each may. */
function reads({ assignment, subscribedTopics }: GroupMember, topic: string): boolean {
  if (assignment.some((one) => one.topic === topic)) return true;
  return subscribedTopics?.includes(topic) ?? assignment.length === 0;
}
