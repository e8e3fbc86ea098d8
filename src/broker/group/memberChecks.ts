/**
 * Whether a member is who it says it is, and comes with the epoch that it was given: for groups whose members
 * the coordinator assigns.
 */
import { errorCodes } from '../../protocol/errors.ts';
import { Refusal } from '../controller/refusal.ts';

/** The epoch of a static member that has left and will be back. */
export const staticLeaveEpoch = -2;

/** Who comes. */
export interface MemberRequester {
  readonly memberId: string;
  readonly instanceId: string | null;
  /** 0 = it joins. */
  readonly memberEpoch: number;
}

interface ExistingMember {
  readonly memberId: string;
  readonly epoch: number;
  /** A member whose answer was lost still comes with this one. */
  readonly previousEpoch: number;
}

export function unknownMemberError(groupId: string, { memberId, instanceId }: MemberRequester): Refusal {
  const message =
    instanceId === null
      ? `Member ${memberId} is not a member of group ${groupId}.`
      : `Instance id ${instanceId} is unknown.`;
  return new Refusal(errorCodes.UNKNOWN_MEMBER_ID, message);
}

/** A process that comes under an instance id whose process has not said that it goes. */
export function unreleasedInstanceError(
  existing: ExistingMember,
  { memberId, instanceId }: MemberRequester,
): Refusal {
  const message =
    `Static member ${memberId} with instance id ${instanceId} cannot join the group because the instance id is ` +
    `owned by ${existing.memberId} member.`;
  return new Refusal(errorCodes.UNRELEASED_INSTANCE_ID, message);
}

/** @throws Refusal with FENCED_INSTANCE_ID when another process has taken over the instance id */
export function checkInstanceId(existing: ExistingMember, { memberId, instanceId }: MemberRequester): void {
  if (instanceId === null || existing.memberId === memberId) return;
  const message = `Static member ${memberId} with instance id ${instanceId} was fenced by member ${existing.memberId}.`;
  throw new Refusal(errorCodes.FENCED_INSTANCE_ID, message);
}

/**
 * One epoch behind is right when the answer with the new one was lost: then it has nothing that is not its
 * own.
 * @throws Refusal with FENCED_MEMBER_EPOCH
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
  throw new Refusal(
    errorCodes.FENCED_MEMBER_EPOCH,
    `The ${kind} group member has a ${comparison} member epoch (${memberEpoch}) than the one known by the group ` +
      `coordinator (${epoch}). The member must abandon all its partitions and rejoin.`,
  );
}
