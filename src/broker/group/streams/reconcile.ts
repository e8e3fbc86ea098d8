/**
 * How a member comes to the tasks that it shall have: it first gives up what is no longer its own, and is
 * given what others have given up. So nobody processes a partition while somebody else still does, and no two
 * threads of an instance open the same state.
 */
import { isActive, isStandby, type StreamsMember } from './member.ts';
import { areSame, type HeldTasks, nothingHeld, type Tasks } from './tasks.ts';

export interface Target {
  readonly epoch: number;
  readonly tasks: Tasks;
  /** Everybody else in the group. */
  readonly others: readonly StreamsMember[];
}

/**
 * The member's next step, or the member itself when there is none.
 * @param owned what the member says it has; null when it did not say
 */
export function reconcile(member: StreamsMember, target: Target, owned: Tasks | null): StreamsMember {
  switch (member.state) {
    case 'stable':
      return member.epoch === target.epoch ? member : nextStep(member, member.epoch, target, owned);
    case 'unrevoked':
      return stillOwns(owned, member.revoking) ? member : nextStep(member, member.epoch + 1, target, owned);
    case 'unreleased':
      return nextStep(member, member.epoch, target, owned);
  }
}

function nextStep(member: StreamsMember, epoch: number, target: Target, owned: Tasks | null): StreamsMember {
  const { held } = member;
  const { active, standby } = target.tasks;
  const previousEpoch = member.epoch;
  const kept = new Map([...held.active].filter(([task]) => active.has(task)));
  // A copy of the state that becomes an active task is no loss: it stays a copy until it may.
  const copies = new Set([...held.standby].filter((task) => standby.has(task) || active.has(task)));
  const missing = [...active].filter((task) => !kept.has(task));
  const missingCopies = [...standby].filter((task) => !copies.has(task));
  const free = missing.filter((task) => mayProcess(member, task, target));
  const freeCopies = missingCopies.filter((task) => mayCopy(member, task, target));
  // Who gives up processing keeps the state as it is.
  for (const task of freeCopies) if (held.active.has(task)) copies.add(task);
  const revoking = {
    active: new Map([...held.active].filter(([task]) => !active.has(task))),
    standby: new Set([...held.standby].filter((task) => !copies.has(task))),
  };
  if (stillOwns(owned, revoking)) {
    const left = { active: kept, standby: copies };
    return { ...member, state: 'unrevoked', epoch, previousEpoch, held: left, revoking };
  }
  for (const task of free) {
    kept.set(task, target.epoch);
    copies.delete(task);
  }
  for (const task of freeCopies) copies.add(task);
  const isDone = free.length === missing.length && freeCopies.length === missingCopies.length;
  const state = isDone ? 'stable' : 'unreleased';
  const next = { active: kept, standby: copies };
  if (member.state === state && member.epoch === target.epoch && areSame(held, next)) return member;
  return { ...member, state, epoch: target.epoch, previousEpoch, held: next, revoking: nothingHeld };
}

function mayProcess(member: StreamsMember, task: string, { others }: Target): boolean {
  return others.every(
    (other) => !isActive(other, task) && !(isSameProcess(member, other) && isStandby(other, task)),
  );
}

function mayCopy(member: StreamsMember, task: string, { others }: Target): boolean {
  return others.every(
    (other) => !isSameProcess(member, other) || !(isActive(other, task) || isStandby(other, task)),
  );
}

function isSameProcess(one: StreamsMember, other: StreamsMember): boolean {
  return one.metadata.processId === other.metadata.processId;
}

function stillOwns(owned: Tasks | null, { active, standby }: HeldTasks): boolean {
  if (active.size + standby.size === 0) return false;
  if (owned === null) return true;
  return (
    [...active.keys()].some((task) => owned.active.has(task)) ||
    [...standby].some((task) => owned.standby.has(task))
  );
}
