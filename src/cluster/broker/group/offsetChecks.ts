/** Validates offset commits and fetches for consumer and streams groups. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { OffsetCommitRequest, OffsetFetchGroup } from './messageTypes.ts';

/** The first OffsetCommit version that supports member epochs. */
const firstVersionWithMemberEpoch = 9;

interface Topic {
  readonly name: string;
  readonly topicId: string | undefined;
}

/** The part of a consumer or streams group that validation needs. */
interface CommittingGroup<Member> {
  readonly members: ReadonlyMap<string, Member>;
  /**
   * Returns the epoch in which the partition was assigned to the member, or undefined if the member does not
   * own it.
   */
  assignmentEpochFor(member: Member, topic: Topic, partition: number): number | undefined;
  /** Returns true if the member uses the classic protocol, which has no member epochs. */
  usesClassicProtocol(member: Member): boolean;
}

/**
 * Returns NONE if a partition's offset can be committed, or an error such as UNKNOWN_MEMBER_ID or
 * STALE_MEMBER_EPOCH.
 */
export type CommitValidator = (topic: Topic, partition: number) => number;

/**
 * Creates the validator for a commit request.
 *
 * A member that sends an outdated epoch can still commit offsets for the partitions that it has owned since
 * that epoch (KIP-1251).
 *
 * A request without an epoch comes from an administrator or from a consumer with manually assigned
 * partitions. It is allowed if the group is empty. A transactional commit does not need a member ID.
 */
export function createCommitValidator<Member extends { readonly epoch: number }>(
  group: CommittingGroup<Member>,
  request: OffsetCommitRequest,
  apiVersion: number,
  isTransactional: boolean,
): CommitValidator {
  const { generationIdOrMemberEpoch: epoch, memberId, groupInstanceId } = request;
  const isAnonymous = epoch === -1 && memberId === '' && groupInstanceId === null;
  if ((epoch < 0 && group.members.size === 0) || (isTransactional && isAnonymous))
    return () => errorCodes.NONE;
  const member = group.members.get(memberId);
  if (member === undefined) return () => errorCodes.UNKNOWN_MEMBER_ID;
  const isClassic = group.usesClassicProtocol(member);
  if (!isTransactional && !isClassic && apiVersion < firstVersionWithMemberEpoch)
    return () => errorCodes.UNSUPPORTED_VERSION;
  const staleEpochError =
    isTransactional || isClassic ? errorCodes.ILLEGAL_GENERATION : errorCodes.STALE_MEMBER_EPOCH;
  return (topic, partition) => {
    if (epoch === member.epoch) return errorCodes.NONE;
    const assignmentEpoch = group.assignmentEpochFor(member, topic, partition);
    return epoch < member.epoch && assignmentEpoch !== undefined && assignmentEpoch <= epoch
      ? errorCodes.NONE
      : staleEpochError;
  };
}

/** Returns the error code for an offset fetch. A request without a member ID and epoch is always allowed. */
export function validateOffsetFetch(
  { members }: { readonly members: ReadonlyMap<string, { readonly epoch: number }> },
  { memberId, memberEpoch }: OffsetFetchGroup,
): number {
  if (memberId === null && memberEpoch < 0) return errorCodes.NONE;
  const member = members.get(memberId ?? '');
  if (member === undefined) return errorCodes.UNKNOWN_MEMBER_ID;
  return member.epoch === memberEpoch ? errorCodes.NONE : errorCodes.STALE_MEMBER_EPOCH;
}
