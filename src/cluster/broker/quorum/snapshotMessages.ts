/** Builds FetchSnapshot requests and responses, in Kafka's format, for the single metadata partition. */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import {
  type FetchSnapshotRequest,
  type FetchSnapshotResponse,
  type LeaderAndEpoch,
  metadataTopic,
  type OffsetAndEpoch,
  type QuorumRequest,
} from './messages.ts';

export type FetchSnapshotPartition = FetchSnapshotRequest['topics'][number]['partitions'][number];
export type SnapshotChunk = FetchSnapshotResponse['topics'][number]['partitions'][number];

/** @param position the position of the first requested byte */
export function fetchSnapshotRequest(
  replicaId: number,
  epoch: number,
  snapshotId: OffsetAndEpoch,
  position: number,
  maxBytes: number,
): QuorumRequest<'FetchSnapshot'> {
  const partition: FetchSnapshotPartition = {
    partition: 0,
    currentLeaderEpoch: epoch,
    snapshotId: { endOffset: snapshotId.offset, epoch: snapshotId.epoch },
    position,
    replicaDirectoryId: zeroUuid,
  };
  const topics = [{ name: metadataTopic, partitions: [partition] }];
  return { api: 'FetchSnapshot', body: { clusterId: null, replicaId, maxBytes, topics } };
}

/** Builds a response for one partition, including the current leader. */
export function fetchSnapshotResponse(
  leader: LeaderAndEpoch,
  chunk: Partial<SnapshotChunk> & Pick<SnapshotChunk, 'errorCode'>,
  name: string = metadataTopic,
): FetchSnapshotResponse {
  const partition: SnapshotChunk = {
    index: 0,
    snapshotId: { endOffset: 0, epoch: 0 },
    currentLeader: { leaderId: leader.leaderId, leaderEpoch: leader.epoch },
    size: 0,
    position: 0,
    unalignedRecords: [],
    ...chunk,
  };
  return { errorCode: errorCodes.NONE, topics: [{ name, partitions: [partition] }] };
}
