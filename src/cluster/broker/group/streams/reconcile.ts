/**
 * Moves a member toward its target tasks in two steps. First, the member revokes the tasks that are not in
 * its target. Then it receives its new tasks, once their previous owners have released them. Two members
 * therefore never process the same partition, and two threads of an instance never open the same state store.
 */
import { ownsActiveTask, ownsStandbyTask, type StreamsMember } from './member.ts';
import { type AssignedTasks, areTasksEqual, noAssignedTasks, type Tasks } from './tasks.ts';

export interface MemberTarget {
  readonly epoch: number;
  readonly tasks: Tasks;
  /** All other members of the group. */
  readonly others: readonly StreamsMember[];
}

/**
 * Returns the member with its next assignment, or the same object if nothing changes.
 * @param owned the tasks that the member reports, or null if the request omits them
 */
export function reconcileStreamsMember(
  member: StreamsMember,
  target: MemberTarget,
  owned: Tasks | null,
): StreamsMember {
  switch (member.state) {
    case 'stable':
      return member.epoch === target.epoch
        ? member
        : computeNextAssignment(member, member.epoch, target, owned);
    case 'unrevoked':
      return stillOwns(owned, member.pendingRevocation)
        ? member
        : computeNextAssignment(member, member.epoch + 1, target, owned);
    case 'unreleased':
      return computeNextAssignment(member, member.epoch, target, owned);
  }
}

function computeNextAssignment(
  member: StreamsMember,
  epoch: number,
  target: MemberTarget,
  owned: Tasks | null,
): StreamsMember {
  const { assigned } = member;
  const { active, standby } = target.tasks;
  const previousEpoch = member.epoch;
  const nextActive = new Map([...assigned.active].filter(([task]) => active.has(task)));
  // A standby task that will become active is not revoked. It stays a standby until it can be promoted.
  const nextStandby = new Set([...assigned.standby].filter((task) => standby.has(task) || active.has(task)));
  const missing = [...active].filter((task) => !nextActive.has(task));
  const missingStandby = [...standby].filter((task) => !nextStandby.has(task));
  const free = missing.filter((task) => canAssignActive(member, task, target));
  const assignableStandby = missingStandby.filter((task) => canAssignStandby(member, task, target));
  // An active task that becomes a standby is converted immediately, so that the member keeps its state.
  for (const task of assignableStandby) if (assigned.active.has(task)) nextStandby.add(task);
  const pendingRevocation = {
    active: new Map([...assigned.active].filter(([task]) => !active.has(task))),
    standby: new Set([...assigned.standby].filter((task) => !nextStandby.has(task))),
  };
  if (stillOwns(owned, pendingRevocation)) {
    const retained = { active: nextActive, standby: nextStandby };
    return { ...member, state: 'unrevoked', epoch, previousEpoch, assigned: retained, pendingRevocation };
  }
  for (const task of free) {
    nextActive.set(task, target.epoch);
    nextStandby.delete(task);
  }
  for (const task of assignableStandby) nextStandby.add(task);
  const isDone = free.length === missing.length && assignableStandby.length === missingStandby.length;
  const state = isDone ? 'stable' : 'unreleased';
  const next = { active: nextActive, standby: nextStandby };
  if (member.state === state && member.epoch === target.epoch && areTasksEqual(assigned, next)) return member;
  return {
    ...member,
    state,
    epoch: target.epoch,
    previousEpoch,
    assigned: next,
    pendingRevocation: noAssignedTasks,
  };
}

function canAssignActive(member: StreamsMember, task: string, { others }: MemberTarget): boolean {
  return others.every(
    (other) =>
      !ownsActiveTask(other, task) && !(isSameProcess(member, other) && ownsStandbyTask(other, task)),
  );
}

function canAssignStandby(member: StreamsMember, task: string, { others }: MemberTarget): boolean {
  return others.every(
    (other) =>
      !isSameProcess(member, other) || !(ownsActiveTask(other, task) || ownsStandbyTask(other, task)),
  );
}

function isSameProcess(member: StreamsMember, other: StreamsMember): boolean {
  return member.metadata.processId === other.metadata.processId;
}

function stillOwns(owned: Tasks | null, { active, standby }: AssignedTasks): boolean {
  if (active.size + standby.size === 0) return false;
  if (owned === null) return true;
  return (
    [...active.keys()].some((task) => owned.active.has(task)) ||
    [...standby].some((task) => owned.standby.has(task))
  );
}
