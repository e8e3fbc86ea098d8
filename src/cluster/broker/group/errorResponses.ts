/**
 * Builds the error responses of the group APIs. Both the shard and the broker's request handlers use them,
 * for example when the broker is not the coordinator, the shard is still loading, or a write failed.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { operationsOmitted } from '../security/permissions.ts';
import type {
  DeletedGroup,
  DescribedConsumerGroup,
  DescribedGroup,
  DescribedShareGroup,
  HeartbeatResponse,
  JoinGroupResponse,
  LeaveGroupResponse,
  OffsetCommitRequest,
  OffsetCommitResponse,
  OffsetDeleteResponse,
  OffsetFetchedGroup,
  OffsetFetchGroup,
  SyncGroupResponse,
} from './messageTypes.ts';

/** The member ID that a client sends before it has been given one. */
export const noMemberId = '';

export function joinGroupError(errorCode: number, memberId: string): JoinGroupResponse {
  return {
    throttleTimeMs: 0,
    errorCode,
    generationId: -1,
    protocolType: null,
    protocolName: '',
    leader: '',
    skipAssignment: false,
    memberId,
    members: [],
  };
}

export function syncGroupError(errorCode: number): SyncGroupResponse {
  return {
    throttleTimeMs: 0,
    errorCode,
    protocolType: null,
    protocolName: null,
    assignment: Buffer.alloc(0),
  };
}

export function heartbeatResponse(errorCode: number): HeartbeatResponse {
  return { throttleTimeMs: 0, errorCode };
}

export function leaveGroupError(errorCode: number): LeaveGroupResponse {
  return { throttleTimeMs: 0, errorCode, members: [] };
}

/** Returns a response with the same error for every partition. */
export function offsetCommitError(errorCode: number, request: OffsetCommitRequest): OffsetCommitResponse {
  return {
    throttleTimeMs: 0,
    topics: request.topics.map(({ name, topicId, partitions }) => ({
      name,
      topicId,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
    })),
  };
}

export function offsetDeleteError(errorCode: number): OffsetDeleteResponse {
  return { errorCode, throttleTimeMs: 0, topics: [] };
}

/**
 * Returns the error for one group of an OffsetFetch. Versions 0 and 1 can report errors only per partition.
 */
export function offsetFetchError(
  errorCode: number,
  group: OffsetFetchGroup,
  apiVersion: number,
): OffsetFetchedGroup {
  if (apiVersion >= 2) return { groupId: group.groupId, topics: [], errorCode };
  return {
    groupId: group.groupId,
    errorCode,
    topics: (group.topics ?? []).map(({ name, topicId, partitionIndexes }) => ({
      name,
      topicId,
      partitions: partitionIndexes.map((partitionIndex) => noCommittedOffset(partitionIndex, errorCode)),
    })),
  };
}

/** Returns the entry for a partition that has no committed offset or whose offset cannot be returned. */
export function noCommittedOffset(
  partitionIndex: number,
  errorCode: number = errorCodes.NONE,
): OffsetFetchedGroup['topics'][number]['partitions'][number] {
  return { partitionIndex, committedOffset: -1, committedLeaderEpoch: -1, metadata: '', errorCode };
}

export function describedGroupError(
  errorCode: number,
  groupId: string,
  errorMessage: string | null = null,
): DescribedGroup {
  return {
    errorCode,
    errorMessage,
    groupId,
    groupState: '',
    protocolType: '',
    protocolData: '',
    members: [],
    authorizedOperations: operationsOmitted,
  };
}

/** Returns the error entry of a ConsumerGroupDescribe or ShareGroupDescribe response. */
export function describedModernGroupError(
  errorCode: number,
  groupId: string,
  errorMessage: string | null = null,
): DescribedShareGroup & DescribedConsumerGroup {
  return {
    errorCode,
    errorMessage,
    groupId,
    groupState: '',
    groupEpoch: 0,
    assignmentEpoch: 0,
    assignorName: '',
    members: [],
  };
}

export function deletedGroup(groupId: string, errorCode: number): DeletedGroup {
  return { groupId, errorCode, errorMessage: null };
}

/**
 * Maps an append error to the error that the client receives. As in Kafka, group clients never receive the
 * errors of the Produce API. Most of the replacement errors make the client look up the coordinator again.
 */
export function toCoordinatorError(appendError: number): number {
  switch (appendError) {
    case errorCodes.UNKNOWN_TOPIC_OR_PARTITION:
    case errorCodes.NOT_ENOUGH_REPLICAS:
    case errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND:
    case errorCodes.REQUEST_TIMED_OUT:
      return errorCodes.COORDINATOR_NOT_AVAILABLE;
    case errorCodes.NOT_LEADER_OR_FOLLOWER:
    case errorCodes.KAFKA_STORAGE_ERROR:
      return errorCodes.NOT_COORDINATOR;
    case errorCodes.MESSAGE_TOO_LARGE:
    case errorCodes.RECORD_LIST_TOO_LARGE:
    case errorCodes.INVALID_FETCH_SIZE:
      return errorCodes.UNKNOWN_SERVER_ERROR;
    default:
      return appendError;
  }
}
