/**
 * Builds and reads the quorum's requests and responses, in Kafka's format, for the single metadata partition.
 * FetchSnapshot is in `snapshotMessages.ts`.
 */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { beginQuorumEpochApi } from '../../../formats/protocol/messages/beginQuorumEpoch.ts';
import type { endQuorumEpochApi } from '../../../formats/protocol/messages/endQuorumEpoch.ts';
import type { fetchApi } from '../../../formats/protocol/messages/fetch.ts';
import type { fetchSnapshotApi } from '../../../formats/protocol/messages/fetchSnapshot.ts';
import type { voteApi } from '../../../formats/protocol/messages/vote.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';

/** The topic of the metadata log. It does not appear in the metadata image. */
export const metadataTopic = '__cluster_metadata';
/** The topic ID that Kafka reserves for the metadata topic (Uuid.METADATA_TOPIC_ID). */
export const metadataTopicId = 'AAAAAAAAAAAAAAAAAAAAAQ';

/** A node's view of the current leader, which every response carries. `leaderId` is -1 if unknown. */
export interface LeaderAndEpoch {
  readonly leaderId: number;
  readonly epoch: number;
}

export interface OffsetAndEpoch {
  readonly offset: number;
  readonly epoch: number;
}

export type VoteRequest = Decoded<typeof voteApi.request>;
export type VoteResponse = Encodable<typeof voteApi.response>;
export type BeginQuorumEpochRequest = Decoded<typeof beginQuorumEpochApi.request>;
export type EndQuorumEpochRequest = Decoded<typeof endQuorumEpochApi.request>;
/** The response to both BeginQuorumEpoch and EndQuorumEpoch. */
export type LeaderResponse = Encodable<typeof beginQuorumEpochApi.response>;
export type FetchRequest = Decoded<typeof fetchApi.request>;
export type FetchResponse = Encodable<typeof fetchApi.response>;
export type FetchSnapshotRequest = Decoded<typeof fetchSnapshotApi.request>;
export type FetchSnapshotResponse = Encodable<typeof fetchSnapshotApi.response>;

export interface QuorumRequests {
  readonly Vote: VoteRequest;
  readonly BeginQuorumEpoch: BeginQuorumEpochRequest;
  readonly EndQuorumEpoch: EndQuorumEpochRequest;
  readonly Fetch: FetchRequest;
  readonly FetchSnapshot: FetchSnapshotRequest;
}

export interface QuorumResponses {
  readonly Vote: VoteResponse;
  readonly BeginQuorumEpoch: LeaderResponse;
  readonly EndQuorumEpoch: LeaderResponse;
  readonly Fetch: FetchResponse;
  readonly FetchSnapshot: FetchSnapshotResponse;
}

export type QuorumApi = keyof QuorumRequests;

/** A request from one voter to another. */
export interface QuorumRequest<Api extends QuorumApi = QuorumApi> {
  readonly api: Api;
  readonly body: QuorumRequests[Api];
}

export type QuorumResponse<Api extends QuorumApi> = QuorumResponses[Api];

export type VotePartition = VoteRequest['topics'][number]['partitions'][number];
export type FetchPartition = FetchRequest['topics'][number]['partitions'][number];
export type FetchPartitionResponse = FetchResponse['responses'][number]['partitions'][number];

/**
 * Returns the metadata partition of a Vote, BeginQuorumEpoch or EndQuorumEpoch message. Returns undefined if
 * the message lists any other partition.
 */
export function findMetadataPartition<Partition extends { readonly partitionIndex: number }>(
  topics: readonly { readonly topicName: string; readonly partitions: readonly Partition[] }[],
): Partition | undefined {
  const [topic, ...moreTopics] = topics;
  if (topic === undefined || moreTopics.length > 0 || topic.topicName !== metadataTopic) return undefined;
  const [partition, ...morePartitions] = topic.partitions;
  return partition?.partitionIndex === 0 && morePartitions.length === 0 ? partition : undefined;
}

/** Returns the metadata partition of a Fetch request, matched by topic ID or, before version 13, by name. */
export function findFetchPartition(request: FetchRequest): FetchPartition | undefined {
  const [topic, ...moreTopics] = request.topics;
  if (topic === undefined || moreTopics.length > 0) return undefined;
  if (topic.topicId !== metadataTopicId && topic.topic !== metadataTopic) return undefined;
  const [partition, ...morePartitions] = topic.partitions;
  return partition?.partition === 0 && morePartitions.length === 0 ? partition : undefined;
}

export function voteRequest(
  voterId: number,
  candidate: LeaderAndEpoch & { readonly log: OffsetAndEpoch; readonly preVote: boolean },
): QuorumRequest<'Vote'> {
  const partition = {
    partitionIndex: 0,
    replicaEpoch: candidate.epoch,
    replicaId: candidate.leaderId,
    replicaDirectoryId: zeroUuid,
    voterDirectoryId: zeroUuid,
    lastOffsetEpoch: candidate.log.epoch,
    lastOffset: candidate.log.offset,
    preVote: candidate.preVote,
  };
  return { api: 'Vote', body: { clusterId: null, voterId, topics: toTopics(partition) } };
}

export function voteResponse(
  currentLeader: LeaderAndEpoch,
  errorCode: number,
  voteGranted: boolean,
): VoteResponse {
  return {
    errorCode: errorCodes.NONE,
    topics: toTopics({ ...leaderPartition(currentLeader, errorCode), voteGranted }),
  };
}

export function beginQuorumEpochRequest(
  voterId: number,
  leader: LeaderAndEpoch,
): QuorumRequest<'BeginQuorumEpoch'> {
  const partition = {
    partitionIndex: 0,
    voterDirectoryId: zeroUuid,
    leaderId: leader.leaderId,
    leaderEpoch: leader.epoch,
  };
  const body = { clusterId: null, voterId, topics: toTopics(partition), leaderEndpoints: [] };
  return { api: 'BeginQuorumEpoch', body };
}

/** @param successors voter IDs, longest log first */
export function endQuorumEpochRequest(
  leader: LeaderAndEpoch,
  successors: readonly number[],
): QuorumRequest<'EndQuorumEpoch'> {
  const partition = {
    partitionIndex: 0,
    leaderId: leader.leaderId,
    leaderEpoch: leader.epoch,
    preferredSuccessors: successors,
    preferredCandidates: successors.map((candidateId) => ({ candidateId, candidateDirectoryId: zeroUuid })),
  };
  return {
    api: 'EndQuorumEpoch',
    body: { clusterId: null, topics: toTopics(partition), leaderEndpoints: [] },
  };
}

/** Builds a BeginQuorumEpoch or EndQuorumEpoch response. They have the same fields. */
export function leaderResponse(currentLeader: LeaderAndEpoch, errorCode: number): LeaderResponse {
  return { errorCode: errorCodes.NONE, topics: toTopics(leaderPartition(currentLeader, errorCode)) };
}

export function fetchRequest(
  replicaId: number,
  epoch: number,
  log: OffsetAndEpoch & { readonly startOffset: number; readonly highWatermark: number },
  limits: { readonly maxWaitMs: number; readonly maxBytes: number },
): QuorumRequest<'Fetch'> {
  const partition = {
    partition: 0,
    currentLeaderEpoch: epoch,
    fetchOffset: log.offset,
    lastFetchedEpoch: log.epoch,
    logStartOffset: log.startOffset,
    partitionMaxBytes: limits.maxBytes,
    replicaDirectoryId: zeroUuid,
    highWatermark: log.highWatermark,
  };
  const body = {
    clusterId: null,
    replicaId: -1,
    replicaState: { replicaId, replicaEpoch: -1 },
    maxWaitMs: limits.maxWaitMs,
    minBytes: 0,
    maxBytes: limits.maxBytes,
    isolationLevel: 0,
    sessionId: 0,
    sessionEpoch: -1,
    topics: [{ topic: metadataTopic, topicId: metadataTopicId, partitions: [partition] }],
    forgottenTopicsData: [],
    rackId: '',
  };
  return { api: 'Fetch', body };
}

/** Returns the ID of the fetching voter, or -1. KIP-903 moved this field into `replicaState`. */
export function fetchReplicaId(request: FetchRequest): number {
  return request.replicaState.replicaId >= 0 ? request.replicaState.replicaId : request.replicaId;
}

export function fetchResponse(
  leader: LeaderAndEpoch,
  partition: Omit<FetchPartitionResponse, 'partitionIndex' | 'currentLeader' | 'abortedTransactions'>,
): FetchResponse {
  const currentLeader = { leaderId: leader.leaderId, leaderEpoch: leader.epoch };
  const partitions = [{ ...partition, partitionIndex: 0, currentLeader, abortedTransactions: null }];
  return {
    errorCode: errorCodes.NONE,
    responses: [{ topic: metadataTopic, topicId: metadataTopicId, partitions }],
  };
}

function leaderPartition(currentLeader: LeaderAndEpoch, errorCode: number) {
  return { partitionIndex: 0, errorCode, leaderId: currentLeader.leaderId, leaderEpoch: currentLeader.epoch };
}

function toTopics<Partition>(partition: Partition) {
  return [{ topicName: metadataTopic, partitions: [partition] }];
}
