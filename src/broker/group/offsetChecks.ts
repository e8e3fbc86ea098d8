/** Who may commit and read offsets of a group whose members the coordinator assigns. */
import { errorCodes } from '../../protocol/errors.ts';
import type { OffsetCommitRequest, OffsetFetchGroup } from './messageTypes.ts';

/** The first OffsetCommit whose clients know of member epochs. */
const memberEpochVersion = 9;

interface Topic {
  readonly name: string;
  readonly topicId: string | undefined;
}

/** What the checks must know of a group, whatever its members are given. */
interface CommittingGroup<Member> {
  readonly members: ReadonlyMap<string, Member>;
  /** The epoch in which a member was given a partition that it has; undefined when it has not. */
  assignmentEpochFor(member: Member, topic: Topic, partition: number): number | undefined;
  /** Whether it speaks the classic protocol, which knows no epochs of members. */
  usesClassicProtocol(member: Member): boolean;
}

/**
 * Tells for each partition whether it may be committed: NONE, UNKNOWN_MEMBER_ID, STALE_MEMBER_EPOCH and the
 * like.
 */
export type CommitValidator = (topic: Topic, partition: number) => number;

/**
 * A member of an older epoch may still commit what it has had since then (KIP-1251). Who names no epoch is an
 * administrator, or assigns itself its partitions: allowed while the group has no members. A producer need
 * not say for which member it commits.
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
  if (!isTransactional && !isClassic && apiVersion < memberEpochVersion)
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

/** Who names no member may always read. */
export function validateOffsetFetch(
  { members }: { readonly members: ReadonlyMap<string, { readonly epoch: number }> },
  { memberId, memberEpoch }: OffsetFetchGroup,
): number {
  if (memberId === null && memberEpoch < 0) return errorCodes.NONE;
  const member = members.get(memberId ?? '');
  if (member === undefined) return errorCodes.UNKNOWN_MEMBER_ID;
  return member.epoch === memberEpoch ? errorCodes.NONE : errorCodes.STALE_MEMBER_EPOCH;
}
