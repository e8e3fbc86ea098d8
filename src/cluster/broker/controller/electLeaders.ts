/** ElectLeaders: runs preferred leader elections, or unclean elections that can lose records (KIP-460). */
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import type { electLeadersApi } from '../../../formats/protocol/messages/electLeaders.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import { ApiError } from './apiError.ts';
import type { ControllerResult, ControllerState } from './controller.ts';
import { electionRules } from './elections.ts';
import type { TopicImage } from './metadataImage.ts';
import type { MetadataRecord } from './metadataRecord.ts';
import { changePartition, noLeader } from './partitionChange.ts';

type Request = Decoded<typeof electLeadersApi.request>;
type Response = Encodable<typeof electLeadersApi.response>;
type PartitionResult = Response['replicaElectionResults'][number]['partitionResult'][number];

/** The index is the wire code. */
const electionTypes = ['preferred', 'unclean'] as const;
type ElectionType = (typeof electionTypes)[number];

export function electLeaders(state: ControllerState, request: Request): ControllerResult<Response> {
  const election = electionTypes[request.electionType];
  if (election === undefined) {
    const message = `Unknown election type ${request.electionType}`;
    return { records: [], response: electionErrorResponse(request, errorCodes.INVALID_REQUEST, message) };
  }
  const records: MetadataRecord[] = [];
  const allPartitions = [...state.image.topicsByName.values()].map(({ name, partitions }) => ({
    topic: name,
    partitions: [...partitions.keys()],
  }));
  const replicaElectionResults = (request.topicPartitions ?? allPartitions).map(({ topic, partitions }) => ({
    topic,
    partitionResult: partitions
      .map((partitionId) => electPartitionLeader(state, topic, partitionId, election, records))
      // If the request is for all partitions, the response omits the partitions that need no election.
      .filter(({ errorCode }) => request.topicPartitions !== null || errorCode !== electionNotNeededError),
  }));
  return { records, response: { errorCode: errorCodes.NONE, replicaElectionResults } };
}

/** Builds the response for a request that fails as a whole. */
export function electionErrorResponse(
  { topicPartitions }: Request,
  errorCode: number,
  errorMessage: string | null = null,
): Response {
  return {
    errorCode,
    replicaElectionResults: (topicPartitions ?? []).map(({ topic, partitions }) => ({
      topic,
      partitionResult: partitions.map((partitionId) => ({ partitionId, errorCode, errorMessage })),
    })),
  };
}

const electionNotNeededError = errorCodes.ELECTION_NOT_NEEDED;
/** The error for an election that finds no leader, by election type. */
const noCandidateErrors = {
  preferred: errorCodes.PREFERRED_LEADER_NOT_AVAILABLE,
  unclean: errorCodes.ELIGIBLE_LEADERS_NOT_AVAILABLE,
} as const;

function electPartitionLeader(
  state: ControllerState,
  topicName: string,
  partitionId: number,
  election: ElectionType,
  records: MetadataRecord[],
): PartitionResult {
  try {
    const topic = state.image.topicsByName.get(topicName);
    if (topic === undefined) throw unknownPartitionError(`No such topic as ${topicName}`);
    records.push(electionRecord(state, topic, partitionId, election));
    return { partitionId, errorCode: errorCodes.NONE, errorMessage: null };
  } catch (error) {
    const { code, message } = ApiError.from(error);
    return { partitionId, errorCode: code, errorMessage: message };
  }
}

/** An explicitly requested unclean election does not require `unclean.leader.election.enable`. */
function electionRecord(
  state: ControllerState,
  topic: TopicImage,
  partitionId: number,
  election: ElectionType,
): MetadataRecord {
  const partition = topic.partitions[partitionId];
  if (partition === undefined)
    throw unknownPartitionError(`No such partition as ${topic.name}-${partitionId}`);
  const { leader, replicas } = partition;
  const isElectionNeeded = election === 'preferred' ? leader !== replicas[0] : leader === noLeader;
  if (!isElectionNeeded) throw standardError(electionNotNeededError);
  const rules = { ...electionRules(state, topic), election };
  const value = changePartition({ topicId: topic.id, partitionId }, partition, rules);
  if (value === undefined) throw standardError(noCandidateErrors[election]);
  return { type: 'PartitionChange', value };
}

function unknownPartitionError(message: string): ApiError {
  return new ApiError(errorCodes.UNKNOWN_TOPIC_OR_PARTITION, message);
}

function standardError(code: number): ApiError {
  return new ApiError(code, errorByCode(code).message);
}
