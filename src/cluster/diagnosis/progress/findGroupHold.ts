/** Finds the consumers of a group that the user holds, and those that may need a hold. */
import type { GroupState } from '../clusterState.ts';
import {
  findIdleReason,
  type GroupHold,
  type GroupProgress,
  maxHoldCandidates,
  type ProgressFact,
} from './groupProgress.ts';
import { lossNoteMs } from './judgePartition.ts';
import type { MemberIndex } from './memberIndex.ts';

export function findGroupHold(
  { groupId, fact, partitions }: GroupProgress,
  { members }: GroupState,
  index: MemberIndex,
  now: number,
): GroupHold | undefined {
  const facts = [fact, ...partitions.map((partition) => partition.fact)];
  const memberIds: string[] = [];
  const hasSilence = facts.some((item) => findIdleReason(item) === 'silent');
  for (const { memberId, isAwaited } of members) {
    // A member that has already rejoined sends no heartbeats until the rebalance ends.
    const isSuspected = fact?.type === 'rebalancing' ? isAwaited : hasSilence;
    if (
      isSuspected &&
      index.findSilenceStart(memberId, now) !== undefined &&
      !index.hadStopped(memberId, now)
    )
      memberIds.push(memberId);
  }
  if (facts.some(isSessionTimeout)) memberIds.push(...index.listTimedOut(groupId, now - lossNoteMs, now));
  const clientIds = new Set(memberIds.flatMap((memberId) => index.findUnheldClientId(memberId, now) ?? []));
  const held = index.holds.listClientIds(groupId);
  if (clientIds.size === 0 && held.length === 0) return undefined;
  return { candidates: [...clientIds].slice(0, maxHoldCandidates), held };
}

function isSessionTimeout(fact: ProgressFact | undefined): boolean {
  if (fact?.type === 'departed') return fact.cause === 'session-timeout';
  return fact !== undefined && 'reason' in fact && fact.reason === 'sessionTimeout';
}
