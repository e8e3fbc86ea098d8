/**
 * Moves a member toward its target assignment in two steps. First, the member revokes the partitions that are
 * not in its target. Then it receives its new partitions, once their previous owners have released them. A
 * partition therefore never has two owners, and members that keep their partitions are not interrupted.
 */
import { type ConsumerMember, emptyAssignment, type PartitionEpochs } from './member.ts';

export interface MemberTarget {
  readonly epoch: number;
  readonly partitions: ReadonlySet<string>;
  /** Returns true if no other member owns the partition. */
  isFree(partition: string): boolean;
}

/**
 * Returns the member with its next assignment, or the same object if nothing changes.
 * @param owned the partitions that the member reports, or null if the request omits them
 */
export function reconcileConsumerMember(
  member: ConsumerMember,
  target: MemberTarget,
  owned: ReadonlySet<string> | null,
): ConsumerMember {
  switch (member.state) {
    case 'stable':
      return member.epoch === target.epoch
        ? member
        : computeNextAssignment(member, member.epoch, target, owned);
    case 'unrevoked':
      if (stillOwns(owned, member.pendingRevocation)) return member;
      return computeNextAssignment(member, Math.min(member.epoch + 1, target.epoch), target, owned);
    case 'unreleased':
      return computeNextAssignment(member, member.epoch, target, owned);
  }
}

function computeNextAssignment(
  member: ConsumerMember,
  epoch: number,
  { epoch: targetEpoch, partitions, isFree }: MemberTarget,
  owned: ReadonlySet<string> | null,
): ConsumerMember {
  const assigned = new Map([...member.assigned].filter(([partition]) => partitions.has(partition)));
  const pendingRevocation = new Map([...member.assigned].filter(([partition]) => !partitions.has(partition)));
  if (pendingRevocation.size > 0 && stillOwns(owned, pendingRevocation)) {
    return { ...member, state: 'unrevoked', epoch, previousEpoch: member.epoch, assigned, pendingRevocation };
  }
  const missing = [...partitions].filter((partition) => !assigned.has(partition));
  const free = missing.filter(isFree);
  const state = free.length === missing.length ? 'stable' : 'unreleased';
  const isUnchanged = member.state === state && member.epoch === targetEpoch;
  if (isUnchanged && free.length === 0 && pendingRevocation.size === 0) return member;
  for (const partition of free) assigned.set(partition, targetEpoch);
  const { pendingRevocation: noPartitions } = emptyAssignment;
  return {
    ...member,
    state,
    epoch: targetEpoch,
    previousEpoch: member.epoch,
    assigned,
    pendingRevocation: noPartitions,
  };
}

function stillOwns(owned: ReadonlySet<string> | null, partitions: PartitionEpochs): boolean {
  return owned === null || [...partitions.keys()].some((partition) => owned.has(partition));
}
