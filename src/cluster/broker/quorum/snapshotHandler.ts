/**
 * Handles FetchSnapshot on the leader, for followers that have fallen behind its log start offset (KIP-630).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { type FetchSnapshotRequest, type FetchSnapshotResponse, metadataTopic } from './messages.ts';
import type { QuorumState } from './quorumState.ts';
import { fetchSnapshotResponse } from './snapshotMessages.ts';

/**
 * Returns one chunk of a snapshot. Partition errors: FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH,
 * NOT_LEADER_OR_FOLLOWER, SNAPSHOT_NOT_FOUND, POSITION_OUT_OF_RANGE, UNKNOWN_TOPIC_OR_PARTITION. Top-level
 * error: INVALID_REQUEST.
 */
export function handleFetchSnapshot(
  state: QuorumState,
  request: FetchSnapshotRequest,
): FetchSnapshotResponse {
  const [topic, ...moreTopics] = request.topics;
  const [requested, ...morePartitions] = topic?.partitions ?? [];
  if (topic === undefined || requested === undefined || moreTopics.length + morePartitions.length > 0) {
    return { errorCode: errorCodes.INVALID_REQUEST, topics: [] };
  }
  const errorResponse = (errorCode: number): FetchSnapshotResponse =>
    fetchSnapshotResponse(state.leaderAndEpoch, { errorCode, index: requested.partition }, topic.name);
  if (topic.name !== metadataTopic || requested.partition !== 0) {
    return errorResponse(errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
  }
  const error = state.leaderError(requested.currentLeaderEpoch);
  if (error !== errorCodes.NONE) return errorResponse(error);
  const id = {
    offset: requested.snapshotId.endOffset,
    epoch: requested.snapshotId.epoch,
  };
  const snapshot = state.environment.log.snapshots.find(id);
  if (snapshot === undefined) return errorResponse(errorCodes.SNAPSHOT_NOT_FOUND);
  const { position } = requested;
  if (position < 0 || position >= snapshot.bytes.length)
    return errorResponse(errorCodes.POSITION_OUT_OF_RANGE);
  state.leader?.recordContact(request.replicaId);
  return fetchSnapshotResponse(state.leaderAndEpoch, {
    errorCode: errorCodes.NONE,
    snapshotId: requested.snapshotId,
    size: snapshot.bytes.length,
    position,
    unalignedRecords: snapshot.bytes.subarray(position, position + request.maxBytes),
  });
}
