/** Handles the election requests Vote, BeginQuorumEpoch and EndQuorumEpoch (KIP-595, KIP-996). */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { Follower } from './follower.ts';
import {
  type BeginQuorumEpochRequest,
  type EndQuorumEpochRequest,
  findMetadataPartition,
  type LeaderResponse,
  leaderResponse,
  type OffsetAndEpoch,
  type VotePartition,
  type VoteRequest,
  type VoteResponse,
  voteResponse,
} from './messages.ts';
import type { QuorumState } from './quorumState.ts';

/**
 * Grants or rejects a vote or pre-vote. Errors: FENCED_LEADER_EPOCH for an old epoch, INCONSISTENT_VOTER_SET
 * if the candidate is not a voter, INVALID_VOTER_KEY if the request is for another node, and INVALID_REQUEST.
 */
export function handleVote(state: QuorumState, request: VoteRequest): VoteResponse {
  const partition = findMetadataPartition(request.topics);
  if (partition === undefined) return { errorCode: errorCodes.INVALID_REQUEST, topics: [] };
  const toResponse = (errorCode: number, granted: boolean): VoteResponse =>
    voteResponse(state.leaderAndEpoch, errorCode, granted);
  // A pre-vote uses the current epoch, so the candidate's log may have records of that epoch. A real vote
  // uses a new epoch, so the log can only have records of earlier epochs.
  const maxLogEpoch = partition.preVote ? partition.replicaEpoch : partition.replicaEpoch - 1;
  if (partition.lastOffset < 0 || partition.lastOffsetEpoch < 0 || partition.lastOffsetEpoch > maxLogEpoch) {
    return toResponse(errorCodes.INVALID_REQUEST, false);
  }
  const error = voterRequestError(state, partition.replicaEpoch, partition.replicaId);
  if (error !== errorCodes.NONE) return toResponse(error, false);
  if (partition.replicaEpoch > state.epoch) state.becomeUnattached(partition.replicaEpoch);
  if (isForOtherVoter(state, request.voterId)) return toResponse(errorCodes.INVALID_VOTER_KEY, false);
  const granted = canGrantVote(state, partition);
  if (granted && !partition.preVote && state.votedId === -1) state.vote(partition.replicaId);
  return toResponse(errorCodes.NONE, granted);
}

/**
 * Handles the announcement of a new leader. Errors: FENCED_LEADER_EPOCH, INCONSISTENT_VOTER_SET,
 * INVALID_VOTER_KEY, INVALID_REQUEST.
 */
export function handleBeginQuorumEpoch(state: QuorumState, request: BeginQuorumEpochRequest): LeaderResponse {
  const partition = findMetadataPartition(request.topics);
  if (partition === undefined) return { errorCode: errorCodes.INVALID_REQUEST, topics: [] };
  const error = leaderRequestError(state, partition.leaderEpoch, partition.leaderId);
  if (error !== errorCodes.NONE) return leaderResponse(state.leaderAndEpoch, error);
  state.maybeTransition(partition.leaderEpoch, partition.leaderId);
  const isMisdirected = isForOtherVoter(state, request.voterId);
  return leaderResponse(state.leaderAndEpoch, isMisdirected ? errorCodes.INVALID_VOTER_KEY : errorCodes.NONE);
}

/**
 * Handles a leader's resignation, which lists its preferred successors in order. Errors: FENCED_LEADER_EPOCH,
 * INCONSISTENT_VOTER_SET, INVALID_REQUEST.
 */
export function handleEndQuorumEpoch(state: QuorumState, request: EndQuorumEpochRequest): LeaderResponse {
  const partition = findMetadataPartition(request.topics);
  if (partition === undefined) return { errorCode: errorCodes.INVALID_REQUEST, topics: [] };
  const error = leaderRequestError(state, partition.leaderEpoch, partition.leaderId);
  if (error !== errorCodes.NONE) return leaderResponse(state.leaderAndEpoch, error);
  state.maybeTransition(partition.leaderEpoch, partition.leaderId);
  const { role } = state;
  if (role instanceof Follower && role.leaderId === partition.leaderId) {
    const candidates = partition.preferredCandidates.map(({ candidateId }) => candidateId);
    role.scheduleElection(
      electionBackoffMs(state, candidates.length > 0 ? candidates : partition.preferredSuccessors),
    );
  }
  return leaderResponse(state.leaderAndEpoch, errorCodes.NONE);
}

/**
 * A node votes for at most one candidate per epoch, and only if the candidate's log is at least as up to date
 * as its own (Raft §5.4.1).
 */
function canGrantVote(state: QuorumState, partition: VotePartition): boolean {
  const { role } = state;
  const upToDate = isUpToDate(
    { offset: partition.lastOffset, epoch: partition.lastOffsetEpoch },
    state.environment.log.end,
  );
  switch (role?.name) {
    case undefined:
    case 'leader':
      return false;
    case 'follower':
      return partition.preVote && upToDate && !role.hasFetchedFromLeader;
    case 'candidate':
    case 'resigned':
      return partition.preVote && upToDate;
    case 'unattached':
    case 'prospective':
      if (partition.preVote) return upToDate;
      if (state.votedId !== -1) return state.votedId === partition.replicaId;
      return state.leaderId === -1 && upToDate;
  }
}

function isUpToDate(candidate: OffsetAndEpoch, local: OffsetAndEpoch): boolean {
  return (
    candidate.epoch > local.epoch || (candidate.epoch === local.epoch && candidate.offset >= local.offset)
  );
}

/**
 * Returns the delay before this node starts an election. The first of the resigned leader's preferred
 * successors starts immediately. The others wait exponentially longer, to avoid a split vote.
 */
function electionBackoffMs(state: QuorumState, successors: readonly number[]): number {
  const { nodeId, timeouts } = state.environment;
  const position = successors.indexOf(nodeId);
  if (position === 0) return 0;
  if (position < 0) return timeouts.electionBackoffMaxMs;
  return timeouts.electionBackoffMaxMs / 2 ** (successors.length - position);
}

function voterRequestError(state: QuorumState, epoch: number, senderId: number): number {
  if (epoch < state.epoch) return errorCodes.FENCED_LEADER_EPOCH;
  if (senderId < 0) return errorCodes.INVALID_REQUEST;
  return state.environment.otherVoters.includes(senderId)
    ? errorCodes.NONE
    : errorCodes.INCONSISTENT_VOTER_SET;
}

function leaderRequestError(state: QuorumState, epoch: number, leaderId: number): number {
  const error = voterRequestError(state, epoch, leaderId);
  if (error !== errorCodes.NONE) return error;
  // Reject a request that names a second leader for the current epoch. An epoch has only one leader, so no
  // real voter sends such a request.
  const isConflictingLeader = epoch === state.epoch && !state.isConsistentLeader(leaderId);
  return isConflictingLeader ? errorCodes.INVALID_REQUEST : errorCodes.NONE;
}

function isForOtherVoter(state: QuorumState, voterId: number): boolean {
  return voterId !== -1 && voterId !== state.environment.nodeId;
}
