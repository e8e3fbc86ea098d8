/**
 * Helpers that return the state of a group from its coordinator, and decode the assignments of its members.
 */
import kafkajs, { type Admin, type Consumer } from 'kafkajs';
import { eventually } from '../support.ts';

export interface MemberAssignment {
  readonly memberId: string;
  readonly clientId: string;
  readonly partitions: readonly number[];
}

/**
 * Waits until the group is Stable with the given number of members. Returns each member with its sorted
 * partitions of `topic`.
 */
export async function waitForStableGroup(
  admin: Admin,
  groupId: string,
  topic: string,
  members: number,
): Promise<readonly MemberAssignment[]> {
  return eventually(
    `${groupId} stable with ${members} members`,
    async () => {
      const { groups } = await admin.describeGroups([groupId]);
      const group = groups[0];
      if (group?.state !== 'Stable' || group.members.length !== members) {
        return undefined;
      }
      return group.members.map((member) => ({
        memberId: member.memberId,
        clientId: member.clientId,
        partitions: decodeAssignment(member.memberAssignment, topic),
      }));
    },
    45_000,
  );
}

/** Returns the number of partitions of each member, largest first. */
export function partitionCounts(assignments: readonly MemberAssignment[]): readonly number[] {
  return assignments.map(({ partitions }) => partitions.length).sort((left, right) => right - left);
}

/** Returns all assigned partitions, sorted. A partition with two owners appears twice. */
export function assignedPartitions(assignments: readonly MemberAssignment[]): readonly number[] {
  return assignments.flatMap(({ partitions }) => partitions).sort((left, right) => left - right);
}

/**
 * Returns a getter for the partitions that the consumer was assigned at its latest join. It returns undefined
 * before the first join.
 */
export function trackAssignment(consumer: Consumer, topic: string): () => readonly number[] | undefined {
  let latest: readonly number[] | undefined;
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    latest = [...(payload.memberAssignment[topic] ?? [])].sort((left, right) => left - right);
  });
  return () => latest;
}

function decodeAssignment(bytes: Buffer, topic: string): readonly number[] {
  const decoded = kafkajs.AssignerProtocol.MemberAssignment.decode(bytes);
  return [...(decoded?.assignment[topic] ?? [])].sort((left, right) => left - right);
}
