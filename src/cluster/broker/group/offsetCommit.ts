/**
 * Handles OffsetCommit, versions 2 to 10. An offset takes effect only after its record is committed to the
 * log. The response is sent at the same time. From v10, topics are identified by ID.
 */
import { isExactInt64 } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { ClassicGroup } from './classicGroup.ts';
import { isWritten, type TransactionalWriter } from './coordinatorLog.ts';
import { toCoordinatorError } from './errorResponses.ts';
import { addTransactionalOffset, applyOffset } from './loading.ts';
import type { OffsetCommitRequest, OffsetCommitResponse, Respond } from './messageTypes.ts';
import { type CommitValidator, createCommitValidator } from './offsetChecks.ts';
import { skipResetMessages } from './offsetReset.ts';
import type { CommittedOffset } from './offsetStore.ts';
import { offsetCommitRecord } from './records.ts';
import { rescheduleHeartbeat } from './session.ts';
import type { RequestContext, ShardState } from './shardState.ts';

type RequestedTopic = OffsetCommitRequest['topics'][number];
type RequestedPartition = RequestedTopic['partitions'][number];

interface CheckedTopic {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly { readonly requested: RequestedPartition; readonly errorCode: number }[];
}

interface Commit {
  readonly topic: string;
  readonly partition: number;
  readonly offset: CommittedOffset;
}

/**
 * Commits offsets. The result for each partition is NONE, UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_OR_PARTITION,
 * OFFSET_METADATA_TOO_LARGE, or OFFSET_OUT_OF_RANGE for an offset that cannot be stored exactly. These errors
 * apply to the whole request: UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, ILLEGAL_GENERATION,
 * REBALANCE_IN_PROGRESS and GROUP_ID_NOT_FOUND.
 */
export function commitOffsets(
  shard: ShardState,
  request: OffsetCommitRequest,
  context: RequestContext,
  respond: Respond<OffsetCommitResponse>,
  writer?: TransactionalWriter,
): void {
  const isTransactional = writer !== undefined;
  const validator = findValidator(shard, request, context.apiVersion, isTransactional);
  const topics = request.topics.map((topic) => checkTopic(shard, topic, context, validator));
  const commits = collectCommits(shard, request, topics);
  const allFailed = topics.every(({ partitions }) => partitions.every(({ errorCode }) => errorCode !== 0));
  const group = shard.groups.get(request.groupId);
  const skipsClassicCheck = allFailed || validator !== undefined;
  const error = skipsClassicCheck
    ? errorCodes.NONE
    : validateClassicCommit(group, request, context, isTransactional);
  // A consumer's commit counts as a heartbeat. A transactional commit comes from a producer, so it does not.
  if (error === errorCodes.NONE && !isTransactional) renewSession(shard, group, request.memberId);
  if (error !== errorCodes.NONE || commits.length === 0) {
    respond(buildResponse(topics, error));
    return;
  }
  const { groupId } = request;
  for (const { topic, partition } of commits) shard.offsets.addPending(groupId, topic, partition);
  const records = commits.map(({ topic, partition, offset }) =>
    offsetCommitRecord(groupId, topic, partition, offset),
  );
  const done = (appendError: number): void => {
    for (const { topic, partition, offset } of commits) {
      shard.offsets.removePending(groupId, topic, partition);
      if (!isWritten(appendError)) continue;
      if (writer === undefined) applyOffset(shard, groupId, topic, partition, offset);
      else addTransactionalOffset(shard, writer.producerId, { groupId, topic, partition, offset });
    }
    respond(buildResponse(topics, toCoordinatorError(appendError)));
  };
  shard.log.append(records, done, writer);
}

/** Returns undefined for a classic or unknown group. */
function findValidator(
  { consumerGroups, shareGroups, streamsGroups }: ShardState,
  request: OffsetCommitRequest,
  apiVersion: number,
  isTransactional: boolean,
): CommitValidator | undefined {
  // Share groups store their offsets in the share coordinator.
  if (shareGroups.has(request.groupId)) return () => errorCodes.GROUP_ID_NOT_FOUND;
  const consumerGroup = consumerGroups.get(request.groupId);
  if (consumerGroup !== undefined)
    return createCommitValidator(consumerGroup, request, apiVersion, isTransactional);
  const streamsGroup = streamsGroups.get(request.groupId);
  return streamsGroup && createCommitValidator(streamsGroup, request, apiVersion, isTransactional);
}

function checkTopic(
  shard: ShardState,
  topic: RequestedTopic,
  { apiVersion }: RequestContext,
  validate: CommitValidator = () => errorCodes.NONE,
): CheckedTopic {
  const name = apiVersion >= 10 ? shard.topics.topicName(topic.topicId) : topic.name;
  const topicId = apiVersion >= 10 ? topic.topicId : shard.topics.topicId(topic.name);
  const { offsetMetadataMaxSize } = shard.configs;
  const partitionError = (requested: RequestedPartition): number => {
    const { partitionIndex, committedOffset, committedMetadata } = requested;
    if (name === undefined) return errorCodes.UNKNOWN_TOPIC_ID;
    if (!shard.topics.hasPartition(name, partitionIndex)) return errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
    if (!isExactInt64(committedOffset)) return errorCodes.OFFSET_OUT_OF_RANGE;
    const isTooLong = (committedMetadata?.length ?? 0) > offsetMetadataMaxSize;
    return isTooLong ? errorCodes.OFFSET_METADATA_TOO_LARGE : validate({ name, topicId }, partitionIndex);
  };
  return {
    name: name ?? topic.name,
    topicId: topicId ?? topic.topicId,
    partitions: topic.partitions.map((requested) => ({ requested, errorCode: partitionError(requested) })),
  };
}

function collectCommits(
  shard: ShardState,
  { retentionTimeMs }: OffsetCommitRequest,
  topics: readonly CheckedTopic[],
): Commit[] {
  const { now } = shard.timers;
  return topics.flatMap(({ name, topicId, partitions }) =>
    partitions
      .filter(({ errorCode }) => errorCode === errorCodes.NONE)
      .map(({ requested }) => ({
        topic: name,
        partition: requested.partitionIndex,
        offset: skipResetMessages(shard, name, requested.partitionIndex, {
          offset: requested.committedOffset,
          leaderEpoch: requested.committedLeaderEpoch,
          metadata: requested.committedMetadata ?? '',
          commitTimestamp: now,
          expireTimestamp: getExpireTimestamp(now, retentionTimeMs),
          topicId,
        }),
      })),
  );
}

function getExpireTimestamp(now: number, retentionTimeMs: number): number {
  if (retentionTimeMs === -1) return -1;
  const timestamp = Math.max(0, now + retentionTimeMs);
  return Number.isSafeInteger(timestamp) ? timestamp : Number.POSITIVE_INFINITY;
}

/**
 * Validates a commit for a classic or unknown group.
 *
 * - A request with a generation must come from a member of the current generation.
 * - A request without one comes from an administrator or a manually assigned consumer. It is allowed if the
 *   group is empty.
 * - A transactional commit does not have to name a member.
 */
function validateClassicCommit(
  group: ClassicGroup | undefined,
  request: OffsetCommitRequest,
  { apiVersion }: RequestContext,
  isTransactional: boolean,
): number {
  const { memberId, groupInstanceId, generationIdOrMemberEpoch: generation } = request;
  if (group === undefined) {
    if (generation < 0) return errorCodes.NONE;
    return apiVersion >= 9 && !isTransactional
      ? errorCodes.GROUP_ID_NOT_FOUND
      : errorCodes.ILLEGAL_GENERATION;
  }
  if (generation < 0) {
    const isAnonymous = memberId === '' && groupInstanceId === null;
    if (group.state === 'Empty' || (isTransactional && isAnonymous)) return errorCodes.NONE;
    if (isAnonymous) return errorCodes.UNKNOWN_MEMBER_ID;
  }
  const error = group.memberError(memberId, groupInstanceId);
  if (error !== errorCodes.NONE) return error;
  if (generation !== group.generation) return errorCodes.ILLEGAL_GENERATION;
  // In CompletingRebalance, the member has joined the new generation but has not received its assignment yet,
  // so it may not commit. Transactional commits skip this check, because producers treat
  // REBALANCE_IN_PROGRESS as fatal.
  const isAwaitingAssignment = group.state === 'CompletingRebalance' && !isTransactional;
  return isAwaitingAssignment ? errorCodes.REBALANCE_IN_PROGRESS : errorCodes.NONE;
}

function renewSession(shard: ShardState, group: ClassicGroup | undefined, memberId: string): void {
  const member = group?.members.get(memberId);
  if (group !== undefined && member !== undefined) rescheduleHeartbeat(shard, group, member);
}

/** @param error the error for every partition that has no error of its own */
function buildResponse(topics: readonly CheckedTopic[], error: number): OffsetCommitResponse {
  return {
    throttleTimeMs: 0,
    topics: topics.map(({ name, topicId, partitions }) => ({
      name,
      topicId,
      partitions: partitions.map(({ requested, errorCode }) => ({
        partitionIndex: requested.partitionIndex,
        errorCode: errorCode === errorCodes.NONE ? error : errorCode,
      })),
    })),
  };
}
