/** Handles a JoinGroup from an existing member and decides whether it requires a rebalance. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { ClassicGroup } from './classicGroup.ts';
import type { ClassicMember } from './classicMember.ts';
import { joinGroupError } from './errorResponses.ts';
import type { RebalanceReason } from './groupEvents.ts';
import type { JoinContext } from './joinGroup.ts';
import { buildJoinResponse } from './joinResponse.ts';
import { rebalanceOrCompleteJoin } from './rebalance.ts';
import type { ShardState } from './shardState.ts';

/** Responds immediately if the current generation is still valid, and otherwise after the rebalance. */
export function rejoinGroup(shard: ShardState, group: ClassicGroup, join: JoinContext): void {
  const { request, terms, respond } = join;
  const error = group.memberError(request.memberId, request.groupInstanceId);
  const member = group.members.get(request.memberId);
  if (error !== errorCodes.NONE || member === undefined) {
    respond(joinGroupError(error, request.memberId));
    return;
  }
  const reason = rebalanceReason(group, member, join);
  if (reason === undefined) {
    respond(buildJoinResponse(group, member));
    return;
  }
  member.terms = terms;
  member.awaitJoin(respond);
  rebalanceOrCompleteJoin(shard, group, reason);
}

/**
 * Returns the reason for a rebalance, or undefined if nothing changed. In that case, the client only rejoined
 * because it missed the previous response. A leader that rejoins a stable group always triggers a rebalance,
 * because it may have found new partitions.
 */
function rebalanceReason(
  group: ClassicGroup,
  member: ClassicMember,
  { request, terms }: JoinContext,
): RebalanceReason | undefined {
  const clientReason = request.reason;
  if (group.state === 'Stable' && group.leaderId === member.id) {
    return { type: 'leaderRejoined', memberId: member.id, clientReason };
  }
  if (group.state === 'PreparingRebalance' || !member.matches(terms.protocols)) {
    return { type: 'metadataChanged', memberId: member.id, clientReason };
  }
  return undefined;
}
