/**
 * Decides which consumers of a group have stopped, for an action that needs an empty group. A consumer has
 * stopped if it has left, has closed its own connection, or its process has exited. Without such evidence,
 * it is lost: it may be running although its session expires, so it gets time to rejoin.
 */

import { rejoinTimeoutMs } from '../../../base/closureIndex.ts';
import { isPracticeClientId } from '../../../base/practiceClientId.ts';
import type { GroupMembers } from '../../broker/group/shard.ts';
import type { MemberContact } from '../../diagnosis/progress/listMemberContacts.ts';
import type { StoppedMembers } from '../control.ts';

/**
 * @param group undefined if the group does not exist, or has no coordinator
 * @param contacts the group's current and former members that have sent a request since the cluster started
 * @param getElapsedMs returns the real time since a time of the cluster. Clients do not use its clock.
 */
export function judgeStoppedMembers(
  group: GroupMembers | undefined,
  contacts: readonly MemberContact[],
  getElapsedMs: (at: number) => number,
): StoppedMembers {
  const current = group?.current ?? new Map<string, string>();
  const loaded = group?.loaded ?? new Map<string, string>();
  const loadedAt = group?.loadedAt ?? 0;
  const seenIds = new Set(contacts.map(({ memberId }) => memberId));
  const restored: MemberContact[] = [];
  for (const [memberId, clientId] of loaded) {
    // The requests of a share group's members are not observed, so only a former one can be lost.
    if (seenIds.has(memberId) || (group?.kind === 'share' && current.has(memberId))) continue;
    restored.push({ memberId, clientId, state: 'interrupted', firstSeenAt: 0, lastSeenAt: loadedAt });
  }
  const successors = new Set(contacts);
  const memberIds: string[] = [];
  const lostIds: string[] = [];
  let rejoinWaitMs = 0;
  for (const contact of [...restored, ...contacts]) {
    const { memberId, clientId, state, lastSeenAt } = contact;
    const isMember = current.has(memberId);
    if (isMember && (state === 'connected' || state === 'closing')) continue;
    if (!isMember && (state === 'closing' || isPracticeClientId(clientId))) continue;
    // A client cannot rejoin while its group has no coordinator.
    const since = loaded.has(memberId) ? Math.max(lastSeenAt, loadedAt) : lastSeenAt;
    const waitMs = state === 'stopped' ? 0 : rejoinTimeoutMs - getElapsedMs(since);
    const isLost = waitMs > 0 && !takeSuccessor(successors, contact, loaded);
    if (isLost) rejoinWaitMs = Math.max(rejoinWaitMs, waitMs);
    if (isMember) (isLost ? lostIds : memberIds).push(memberId);
  }
  return { memberIds, lostIds, rejoinWaitMs };
}

/**
 * Returns true if the consumer has rejoined with a new member ID, as KafkaJS does. The instances of an
 * application share a client ID, so each new member accounts for only one lost member.
 */
function takeSuccessor(
  candidates: Set<MemberContact>,
  lost: MemberContact,
  loaded: ReadonlyMap<string, unknown>,
): boolean {
  for (const candidate of candidates) {
    const { memberId, clientId, process, firstSeenAt } = candidate;
    if (memberId === lost.memberId || clientId !== lost.clientId || firstSeenAt < lost.lastSeenAt) continue;
    if (loaded.has(memberId) && loaded.has(lost.memberId)) continue;
    if (lost.process === undefined || process === lost.process) return candidates.delete(candidate);
  }
  return false;
}
