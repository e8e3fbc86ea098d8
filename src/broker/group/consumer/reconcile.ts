/**
 * How a member comes to what it shall have: it first gives up what is no longer its own, and is given what
 * others have given up. So a partition never has two owners, and who keeps its partitions is not disturbed.
 */
import { type ConsumerMember, type HeldPartitions, nothingAssigned } from './member.ts';

export interface Target {
  readonly epoch: number;
  readonly partitions: ReadonlySet<string>;
  /** Whether no other member has a partition. */
  isFree(partition: string): boolean;
}

/**
 * The member's next step, or the member itself when there is none.
 * @param owned what the member says it has; null when it did not say
 */
export function reconcile(
  member: ConsumerMember,
  target: Target,
  owned: ReadonlySet<string> | null,
): ConsumerMember {
  switch (member.state) {
    case 'stable':
      return member.epoch === target.epoch ? member : nextStep(member, member.epoch, target, owned);
    case 'unrevoked':
      if (stillOwns(owned, member.revoking)) return member;
      return nextStep(member, Math.min(member.epoch + 1, target.epoch), target, owned);
    case 'unreleased':
      return nextStep(member, member.epoch, target, owned);
  }
}

function nextStep(
  member: ConsumerMember,
  epoch: number,
  { epoch: targetEpoch, partitions, isFree }: Target,
  owned: ReadonlySet<string> | null,
): ConsumerMember {
  const held = new Map([...member.held].filter(([partition]) => partitions.has(partition)));
  const revoking = new Map([...member.held].filter(([partition]) => !partitions.has(partition)));
  if (revoking.size > 0 && stillOwns(owned, revoking)) {
    return { ...member, state: 'unrevoked', epoch, previousEpoch: member.epoch, held, revoking };
  }
  const missing = [...partitions].filter((partition) => !held.has(partition));
  const free = missing.filter(isFree);
  const state = free.length === missing.length ? 'stable' : 'unreleased';
  const isWhereItWas = member.state === state && member.epoch === targetEpoch;
  if (isWhereItWas && free.length === 0 && revoking.size === 0) return member;
  for (const partition of free) held.set(partition, targetEpoch);
  const { revoking: nothing } = nothingAssigned;
  return { ...member, state, epoch: targetEpoch, previousEpoch: member.epoch, held, revoking: nothing };
}

function stillOwns(owned: ReadonlySet<string> | null, partitions: HeldPartitions): boolean {
  return owned === null || [...partitions.keys()].some((partition) => owned.has(partition));
}
