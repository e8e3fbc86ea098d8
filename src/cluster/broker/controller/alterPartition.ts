/**
 * AlterPartition: a partition leader requests a new ISR, and the controller checks that the request's epochs
 * are current (KIP-497, KIP-903).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { alterPartitionApi } from '../../../formats/protocol/messages/alterPartition.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { ControllerResult, ControllerState } from './controller.ts';
import { electionRules } from './elections.ts';
import {
  mergePartition,
  noLeaderChange,
  type PartitionRegistration,
  type TopicImage,
} from './metadataImage.ts';
import type { MetadataRecord } from './metadataRecord.ts';
import { changePartition, leaderRecovered, leaderRecovering } from './partitionChange.ts';

type Request = Decoded<typeof alterPartitionApi.request>;
type Response = Encodable<typeof alterPartitionApi.response>;
type PartitionRequest = Request['topics'][number]['partitions'][number];
type PartitionResult = Response['topics'][number]['partitions'][number];

export function alterPartition(state: ControllerState, request: Request): ControllerResult<Response> {
  const broker = state.image.brokers.get(request.brokerId);
  if (broker === undefined || broker.epoch !== request.brokerEpoch) {
    const errorCode = errorCodes.STALE_BROKER_EPOCH;
    return { records: [], response: { throttleTimeMs: 0, errorCode, topics: [] } };
  }
  const records: MetadataRecord[] = [];
  const topics = request.topics.map(({ topicId, partitions }) => ({
    topicId,
    partitions: partitions.map((partitionRequest): PartitionResult => {
      const topic = state.image.topicsById.get(topicId);
      if (topic === undefined)
        return emptyResult(partitionRequest.partitionIndex, errorCodes.UNKNOWN_TOPIC_ID);
      return alterSinglePartition(state, request.brokerId, topic, partitionRequest, records);
    }),
  }));
  // A partition leader treats a rejection as final, so only the active controller may send one. This
  // controller may have been replaced without noticing. Committing a no-op record before the response proves
  // that it is still active.
  if (records.length === 0 && topics.some(({ partitions }) => partitions.some(isFinalResult))) {
    records.push({ type: 'NoOp', value: {} });
  }
  return { records, response: { throttleTimeMs: 0, errorCode: errorCodes.NONE, topics } };
}

function alterSinglePartition(
  state: ControllerState,
  brokerId: number,
  topic: TopicImage,
  request: PartitionRequest,
  records: MetadataRecord[],
): PartitionResult {
  const current = topic.partitions[request.partitionIndex];
  if (current === undefined)
    return emptyResult(request.partitionIndex, errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
  const error = validateChange(state, brokerId, request, current);
  if (error !== errorCodes.NONE) return emptyResult(request.partitionIndex, error);
  const change = changePartition(
    { topicId: topic.id, partitionId: request.partitionIndex },
    current,
    electionRules(state, topic),
    {
      isr: request.newIsrWithEpochs.map((replica) => replica.brokerId),
      leaderRecoveryState: request.leaderRecoveryState,
    },
  );
  if (change === undefined)
    return { ...emptyResult(request.partitionIndex, errorCodes.NONE), ...toResultFields(current) };
  records.push({ type: 'PartitionChange', value: change });
  // The new ISR can complete a reassignment that removes this leader.
  if (change.leader !== noLeaderChange && change.leader !== brokerId) {
    return emptyResult(request.partitionIndex, errorCodes.NEW_LEADER_ELECTED);
  }
  return {
    ...emptyResult(request.partitionIndex, errorCodes.NONE),
    ...toResultFields(mergePartition(current, change)),
  };
}

function isFinalResult({ errorCode }: PartitionResult): boolean {
  return errorCode !== errorCodes.NOT_CONTROLLER;
}

function validateChange(
  state: ControllerState,
  brokerId: number,
  request: PartitionRequest,
  current: PartitionRegistration,
): number {
  const isr = request.newIsrWithEpochs;
  // If the leader has newer epochs than this controller, a newer controller exists.
  if (request.leaderEpoch > current.leaderEpoch || request.partitionEpoch > current.partitionEpoch) {
    return errorCodes.NOT_CONTROLLER;
  }
  if (request.leaderEpoch < current.leaderEpoch) return errorCodes.FENCED_LEADER_EPOCH;
  if (current.leader !== brokerId) return errorCodes.INVALID_REQUEST;
  if (request.partitionEpoch < current.partitionEpoch) return errorCodes.INVALID_UPDATE_VERSION;
  const isValidIsr =
    isr.some((replica) => replica.brokerId === brokerId) &&
    isr.every((replica) => current.replicas.includes(replica.brokerId)) &&
    new Set(isr.map((replica) => replica.brokerId)).size === isr.length;
  if (!isValidIsr || !isValidRecoveryState(request, current)) return errorCodes.INVALID_REQUEST;
  const eligible = isr.every((replica) => {
    const broker = state.image.brokers.get(replica.brokerId);
    const sameEpoch = replica.brokerEpoch === -1 || replica.brokerEpoch === broker?.epoch;
    return broker !== undefined && !broker.fenced && !broker.inControlledShutdown && sameEpoch;
  });
  return eligible ? errorCodes.NONE : errorCodes.INELIGIBLE_REPLICA;
}

/**
 * Validates the requested leader recovery state. A leader that is recovering from an unclean election must be
 * the only ISR member. A request cannot change the state from recovered to recovering, because only an
 * election may do that.
 */
function isValidRecoveryState(request: PartitionRequest, current: PartitionRegistration): boolean {
  if (request.leaderRecoveryState === leaderRecovered) return true;
  return (
    request.leaderRecoveryState === leaderRecovering &&
    current.leaderRecoveryState === leaderRecovering &&
    request.newIsrWithEpochs.length === 1
  );
}

function emptyResult(partitionIndex: number, errorCode: number): PartitionResult {
  return { partitionIndex, errorCode, leaderId: 0, leaderEpoch: 0, isr: [], partitionEpoch: 0 };
}

function toResultFields(registration: PartitionRegistration): Partial<PartitionResult> {
  return {
    leaderId: registration.leader,
    leaderEpoch: registration.leaderEpoch,
    isr: registration.isr,
    leaderRecoveryState: registration.leaderRecoveryState,
    partitionEpoch: registration.partitionEpoch,
  };
}
