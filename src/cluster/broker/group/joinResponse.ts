/**
 * Builds a successful JoinGroup response. The leader also receives all subscriptions, from which it computes
 * the assignment.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { assert } from '../assert.ts';
import type { ClassicGroup } from './classicGroup.ts';
import type { ClassicMember } from './classicMember.ts';
import type { JoinGroupResponse } from './messageTypes.ts';

/** Overrides for a static member that rejoins without a rebalance. */
export interface JoinResponseOverrides {
  /** If true, the leader must not compute a new assignment (KIP-814). */
  readonly skipAssignment?: boolean;
  /** The leader ID to report. */
  readonly leaderId?: string | null;
  readonly includeMembers?: boolean;
}

/** Returns the response for a member of the current generation. */
export function buildJoinResponse(
  group: ClassicGroup,
  member: ClassicMember,
  overrides: JoinResponseOverrides = {},
): JoinGroupResponse {
  const includeMembers = overrides.includeMembers ?? group.leaderId === member.id;
  return {
    throttleTimeMs: 0,
    errorCode: errorCodes.NONE,
    generationId: group.generation,
    protocolType: group.protocolType,
    protocolName: group.protocolName ?? '',
    leader: (overrides.leaderId === undefined ? group.leaderId : overrides.leaderId) ?? '',
    skipAssignment: overrides.skipAssignment ?? false,
    memberId: member.id,
    members: includeMembers ? allMembers(group) : [],
  };
}

function allMembers(group: ClassicGroup): JoinGroupResponse['members'] {
  return [...group.members.values()].map((member) => {
    const metadata = member.metadata(group.protocolName ?? '');
    assert(metadata !== undefined, `member ${member.id} supports the protocol of its group`);
    return { memberId: member.id, groupInstanceId: member.identity.groupInstanceId, metadata };
  });
}
