/** Validates the member ID, instance ID and epoch in requests to consumer, share and streams groups. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { ApiError } from '../controller/apiError.ts';

/** The epoch of a static member that has left temporarily. */
export const staticLeaveEpoch = -2;

/** The request fields that identify the member. */
export interface MemberRequester {
  readonly memberId: string;
  readonly instanceId: string | null;
  /** 0 if the member is joining. */
  readonly memberEpoch: number;
}

interface ExistingMember {
  readonly memberId: string;
  readonly epoch: number;
  /**
   * The previous member epoch. If the response with the new epoch was lost, the member still sends this one.
   */
  readonly previousEpoch: number;
}

export function unknownMemberError(groupId: string, { memberId, instanceId }: MemberRequester): ApiError {
  const message =
    instanceId === null
      ? `Member ${memberId} is not a member of group ${groupId}.`
      : `Instance id ${instanceId} is unknown.`;
  return new ApiError(errorCodes.UNKNOWN_MEMBER_ID, message);
}

/** Returns the error for a member that tries to join while another member still uses the same instance ID. */
export function unreleasedInstanceError(
  existing: ExistingMember,
  { memberId, instanceId }: MemberRequester,
): ApiError {
  const message =
    `Static member ${memberId} with instance id ${instanceId} cannot join the group because the instance id is ` +
    `owned by ${existing.memberId} member.`;
  return new ApiError(errorCodes.UNRELEASED_INSTANCE_ID, message);
}

/** @throws FENCED_INSTANCE_ID if another process has taken over the instance ID */
export function checkInstanceId(existing: ExistingMember, { memberId, instanceId }: MemberRequester): void {
  if (instanceId === null || existing.memberId === memberId) return;
  const message = `Static member ${memberId} with instance id ${instanceId} was fenced by member ${existing.memberId}.`;
  throw new ApiError(errorCodes.FENCED_INSTANCE_ID, message);
}

/**
 * Checks the member epoch in a request. The member's previous epoch is also accepted, because the response
 * with the new epoch may have been lost. In that case, the member must not own partitions or tasks outside
 * its current assignment.
 * @throws FENCED_MEMBER_EPOCH
 */
export function checkMemberEpoch(
  kind: 'consumer' | 'share' | 'streams',
  { epoch, previousEpoch }: ExistingMember,
  { memberEpoch }: MemberRequester,
  ownsOnlyAssigned: () => boolean,
): void {
  if (memberEpoch === 0 || memberEpoch === epoch) return;
  if (memberEpoch < epoch && memberEpoch === previousEpoch && ownsOnlyAssigned()) return;
  const comparison = memberEpoch > epoch ? 'greater' : 'smaller';
  throw new ApiError(
    errorCodes.FENCED_MEMBER_EPOCH,
    `The ${kind} group member has a ${comparison} member epoch (${memberEpoch}) than the one known by the group ` +
      `coordinator (${epoch}). The member must abandon all its partitions and rejoin.`,
  );
}
