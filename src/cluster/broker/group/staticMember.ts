/**
 * Handles a static member that rejoins without a member ID because its process restarted within the session
 * timeout (KIP-345). It keeps its assignment, and the group rebalances only if something else changed.
 */

import type { ClassicGroup } from './classicGroup.ts';
import type { ClassicMember, JoinParameters } from './classicMember.ts';
import { isWritten } from './coordinatorLog.ts';
import { joinGroupError, noMemberId, toCoordinatorError } from './errorResponses.ts';
import type { RebalanceReason } from './groupEvents.ts';
import type { JoinContext } from './joinGroup.ts';
import { buildJoinResponse } from './joinResponse.ts';
import { completeJoinPhaseWhenReady, prepareRebalance } from './rebalance.ts';
import { groupMetadataRecord } from './records.ts';
import { cancelHeartbeat, rescheduleHeartbeat } from './session.ts';
import { isCurrentGroup, type ShardState } from './shardState.ts';

/** Replaces the member with this instance ID. A process that still uses the old member ID is fenced. */
export function replaceStaticMember(
  shard: ShardState,
  group: ClassicGroup,
  groupInstanceId: string,
  newMemberId: string,
  join: JoinContext,
): void {
  const oldMemberId = group.staticMemberId(groupInstanceId) ?? noMemberId;
  const oldLeaderId = group.leaderId;
  const member = group.replaceStaticMember(groupInstanceId, newMemberId);
  cancelHeartbeat(shard, group, oldMemberId);
  group.pendingSync.delete(oldMemberId);
  const oldTerms = member.terms;
  member.terms = join.terms;
  member.awaitJoin(join.respond);
  // Restart the heartbeat timer with the session timeout from this request. Kafka 4.4 differs: it still uses
  // the member's old session timeout for this first interval.
  rescheduleHeartbeat(shard, group, member);
  const reason: RebalanceReason = {
    type: 'staticMemberReplaced',
    memberId: newMemberId,
    groupInstanceId,
    clientReason: join.request.reason,
  };
  if (group.state === 'Stable' && group.selectProtocol() === group.protocolName) {
    storeNewId(shard, group, { member, oldMemberId, oldLeaderId, oldTerms }, join);
  } else if (group.canRebalance) {
    // A group in CompletingRebalance must also rebalance, because the leader's assignment refers to the old
    // member ID and has nothing for the new one.
    prepareRebalance(shard, group, reason);
  } else {
    completeJoinPhaseWhenReady(shard, group);
  }
}

interface Replacement {
  readonly member: ClassicMember;
  readonly oldMemberId: string;
  readonly oldLeaderId: string | null;
  readonly oldTerms: JoinParameters;
}

/** Persists the new member ID without a rebalance. If the write fails, the old ID stays valid. */
function storeNewId(
  shard: ShardState,
  group: ClassicGroup,
  replacement: Replacement,
  join: JoinContext,
): void {
  const { member, oldMemberId, oldLeaderId, oldTerms } = replacement;
  const { groupInstanceId } = member.identity;
  const assignments = new Map([...group.members.values()].map(({ id, assignment }) => [id, assignment]));
  shard.log.append([groupMetadataRecord(group, assignments)], (error) => {
    const isLeader = group.leaderId === member.id;
    if (error === 0) {
      // The group is not rebalancing, so a returning leader must not compute a new assignment. From v9,
      // `skipAssignment` prevents that (KIP-814). For older versions, the response contains the old leader
      // ID, so the member acts as a follower.
      const overrides =
        join.context.apiVersion >= 9
          ? { skipAssignment: isLeader }
          : { leaderId: oldLeaderId, includeMembers: false };
      if (member.isAwaitingJoin && group.state === 'Stable')
        member.completeJoin(buildJoinResponse(group, member, overrides));
      return;
    }
    member.completeJoin(joinGroupError(toCoordinatorError(error), noMemberId));
    if (isWritten(error) || !isCurrentGroup(shard, group) || groupInstanceId === null) return;
    if (group.staticMemberId(groupInstanceId) !== member.id) return;
    const restored = group.replaceStaticMember(groupInstanceId, oldMemberId);
    restored.terms = oldTerms;
    cancelHeartbeat(shard, group, member.id);
    rescheduleHeartbeat(shard, group, restored);
  });
}
