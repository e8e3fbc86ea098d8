/**
 * Finds the consecutive membership changes that replace the consumers of one application. A new member ID
 * alone does not prove a restart, because a running consumer also gets one after its poll timeout.
 */
import { isEddyClientId } from '../../../cluster/diagnosis/clientFamily.ts';
import type { ClientProcess } from '../../../cluster/diagnosis/connections/clientProcess.ts';
import type { GroupEvent, GroupRestart } from '../dashboardProtocol.ts';

/** After a longer absence, the stop and the start each explain a part of the chart. */
const maxRestartMs = 60_000;
/** The time in which a further rebalance still belongs to the start of the application. */
const maxFollowUpMs = 5_000;
const maxStepsPerRestart = 64;

export interface StepMember {
  readonly memberId: string;
  readonly clientId: string;
  readonly program: string | undefined;
  readonly host?: string;
  readonly process?: ClientProcess | undefined;
}

/** One rebalance, or the difference between two polls. */
export interface MembershipStep {
  /** The times of the first and the last event that caused the step. */
  readonly from: number;
  readonly to: number;
  readonly completedAt: number;
  readonly left: readonly StepMember[];
  readonly joined: readonly StepMember[];
  /** Set if the members that left are known to have closed their consumers, or to have timed out. */
  readonly exit?: 'closed' | 'timedOut' | undefined;
  /** True if the successors of the members that left can have joined in the previous step. */
  readonly followsSuccessor: boolean;
  /** The wait that fast rejoin has saved. */
  readonly savedMs?: number;
}

/** @param steps sorted oldest first */
export function findRestarts(steps: readonly MembershipStep[]): readonly GroupRestart[] {
  const restarts: GroupRestart[] = [];
  const knownProcessIds = new Set<number>();
  let nextIndex = 0;
  for (const [index, step] of steps.entries()) {
    if (index >= nextIndex) {
      const run = takeReplacement(steps.slice(index, index + maxStepsPerRestart));
      const restart = toRestart(run, knownProcessIds);
      if (restart !== undefined) {
        restarts.push(restart);
        nextIndex = index + run.length;
      }
    }
    for (const { process } of [...step.left, ...step.joined]) {
      if (process !== undefined) knownProcessIds.add(process.id);
    }
  }
  return restarts;
}

/** Replaces the membership events of each restart with the restart. */
export function mergeRestarts(
  events: readonly GroupEvent[],
  restarts: readonly GroupRestart[],
): readonly GroupEvent[] {
  const remaining = events.filter(({ at, kind }) => {
    if (kind === 'fault' || kind === 'held') return true;
    return !restarts.some(({ from, to }) => at >= from && at <= to);
  });
  return [...remaining, ...restarts].sort((event, other) => event.at - other.at);
}

/** Returns the longest prefix in which members leave and are replaced. It is empty if there is none. */
function takeReplacement(steps: readonly MembershipStep[]): readonly MembershipStep[] {
  const [first] = steps;
  if (first === undefined || first.left.length + first.joined.length === 0) return [];
  const left: StepMember[] = [];
  const joined: StepMember[] = [];
  let deadline = first.from + maxRestartMs;
  let length = 0;
  for (const [index, step] of steps.entries()) {
    if (step.from > deadline) break;
    if (step.left.length > 0 && joined.length > 0 && !step.followsSuccessor) break;
    if (step.left.some((member) => joined.some(({ memberId }) => memberId === member.memberId))) break;
    left.push(...step.left);
    joined.push(...step.joined);
    if (!isReplacement(left, joined)) continue;
    length = index + 1;
    if (step.left.length + step.joined.length === 0) continue;
    const awaitsConsumers = joined.length < left.length;
    deadline = step.completedAt + (awaitsConsumers ? maxRestartMs : maxFollowUpMs);
  }
  return steps.slice(0, length);
}

function isReplacement(left: readonly StepMember[], joined: readonly StepMember[]): boolean {
  if (left.length === 0) return false;
  // A new process can have another number of consumers.
  if (left.length !== joined.length && countInstances(left) !== countInstances(joined)) return false;
  return (
    left.every((member) => joined.some((other) => isSameApplication(member, other))) &&
    joined.every((member) => left.some((other) => isSameApplication(member, other)))
  );
}

function countInstances(members: readonly StepMember[]): number {
  return new Set(members.map(({ process, memberId }) => process?.id ?? memberId)).size;
}

function isSameApplication(member: StepMember, other: StepMember): boolean {
  // Practice consumers demonstrate each rebalance.
  if (isEddyClientId(member.clientId)) return false;
  if (member.process?.program !== undefined && other.process?.program !== undefined) {
    return member.process.program === other.process.program && member.process.folder === other.process.folder;
  }
  return member.clientId === other.clientId && member.host === other.host;
}

function toRestart(
  run: readonly MembershipStep[],
  knownProcessIds: ReadonlySet<number>,
): GroupRestart | undefined {
  const firstJoin = run.find(({ joined }) => joined.length > 0);
  if (firstJoin === undefined) return undefined;
  const isProven = provesRestart(run, knownProcessIds);
  const hasTimedOut = run.some(({ exit }) => exit === 'timedOut');
  // The timeout of a consumer that may still be running is a problem, and must stay visible.
  if (hasTimedOut && !isProven) return undefined;
  const joined = run.flatMap((step) => step.joined);
  const names = new Set(joined.map(({ program, clientId }) => program ?? clientId));
  return {
    kind: isProven ? 'restarted' : 'rejoined',
    at: firstJoin.from,
    from: Math.min(...run.map(({ from }) => from)),
    to: Math.max(...run.map(({ to }) => to)),
    names: [...names].sort(),
    consumerCount: joined.length,
    hasTimedOut,
    rebalanceMs: Math.max(...run.map(({ from, completedAt }) => completedAt - from)),
    savedMs: Math.max(...run.map(({ savedMs = 0 }) => savedMs)),
  };
}

/** Requires new processes. If a process is unknown, as in a container, the old consumers must have closed. */
function provesRestart(run: readonly MembershipStep[], knownProcessIds: ReadonlySet<number>): boolean {
  const oldIds = run.flatMap(({ left }) => left.map(({ process }) => process?.id));
  const newIds = run.flatMap(({ joined }) => joined.map(({ process }) => process?.id));
  if (newIds.some((id) => id !== undefined && (oldIds.includes(id) || knownProcessIds.has(id)))) return false;
  if (![...oldIds, ...newIds].includes(undefined)) return true;
  return run.every(({ left, exit }) => left.length === 0 || exit === 'closed');
}
