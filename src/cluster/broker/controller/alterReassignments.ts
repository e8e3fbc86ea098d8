/**
 * AlterPartitionReassignments and ListPartitionReassignments. A reassignment moves a partition to other
 * brokers while the partition stays online (KIP-455). This file starts and cancels reassignments. An
 * AlterPartition request from the partition leader completes them.
 */
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import type { alterPartitionReassignmentsApi } from '../../../formats/protocol/messages/alterPartitionReassignments.ts';
import type { listPartitionReassignmentsApi } from '../../../formats/protocol/messages/listPartitionReassignments.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import { ApiError } from './apiError.ts';
import type { ControllerResult, ControllerState } from './controller.ts';
import { checkReplicas } from './createTopics.ts';
import { allowsUncleanElection, electionRules } from './elections.ts';
import type { PartitionRegistration, TopicImage } from './metadataImage.ts';
import type { MetadataRecord } from './metadataRecord.ts';
import { changePartition, type PartitionChange } from './partitionChange.ts';
import { isReassigning, reassignmentTo, revertReassignment } from './reassignment.ts';

type AlterRequest = Decoded<typeof alterPartitionReassignmentsApi.request>;
type AlterResponse = Encodable<typeof alterPartitionReassignmentsApi.response>;
type ListRequest = Decoded<typeof listPartitionReassignmentsApi.request>;
type ListResponse = Encodable<typeof listPartitionReassignmentsApi.response>;

export function alterReassignments(
  state: ControllerState,
  { topics, allowReplicationFactorChange }: AlterRequest,
): ControllerResult<AlterResponse> {
  const records: MetadataRecord[] = [];
  const responses = topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map(({ partitionIndex, replicas }) => {
      try {
        const topic = state.image.topicsByName.get(name);
        if (topic === undefined) throw unknownPartitionError(`Unable to find a topic named ${name}.`);
        const partition = topic.partitions[partitionIndex];
        if (partition === undefined)
          throw unknownPartitionError(`Unable to find partition ${name}:${partitionIndex}.`);
        const value =
          replicas === null
            ? cancelReassignment(state, topic, partitionIndex, partition)
            : startReassignment(
                state,
                topic,
                partitionIndex,
                partition,
                replicas,
                allowReplicationFactorChange,
              );
        if (value !== undefined) records.push({ type: 'PartitionChange', value });
        return { partitionIndex, errorCode: errorCodes.NONE, errorMessage: null };
      } catch (error) {
        const { code, message } = ApiError.from(error);
        return { partitionIndex, errorCode: code, errorMessage: message };
      }
    }),
  }));
  const response = {
    allowReplicationFactorChange,
    errorCode: errorCodes.NONE,
    errorMessage: null,
    responses,
  };
  return { records, response };
}

export function listReassignments(
  { image }: ControllerState,
  { topics }: ListRequest,
): ControllerResult<ListResponse> {
  const allPartitions = [...image.topicsByName.values()].map(({ name, partitions }) => ({
    name,
    partitionIndexes: [...partitions.keys()],
  }));
  const listed = (topics ?? allPartitions).map(({ name, partitionIndexes }) => ({
    name,
    partitions: partitionIndexes.flatMap((partitionIndex) => {
      const partition = image.topicsByName.get(name)?.partitions[partitionIndex];
      if (partition === undefined || !isReassigning(partition)) return [];
      const { replicas, addingReplicas, removingReplicas } = partition;
      return [{ partitionIndex, replicas, addingReplicas, removingReplicas }];
    }),
  }));
  const reassigning = listed.filter(({ partitions }) => partitions.length > 0);
  return { records: [], response: { errorCode: errorCodes.NONE, errorMessage: null, topics: reassigning } };
}

/** @returns undefined if the partition already has these replicas */
function startReassignment(
  state: ControllerState,
  topic: TopicImage,
  partitionId: number,
  partition: PartitionRegistration,
  replicas: readonly number[],
  mayChangeFactor: boolean,
): PartitionChange | undefined {
  checkReplicas(state, replicas);
  const factor = targetReplicationFactor(partition);
  if (!mayChangeFactor && factor !== replicas.length) {
    const message = `The replication factor is changed from ${factor} to ${replicas.length}`;
    throw new ApiError(errorCodes.INVALID_REPLICATION_FACTOR, message);
  }
  const { removingReplicas, addingReplicas, ...target } = reassignmentTo(partition.replicas, replicas);
  const rules = { ...electionRules(state, topic), election: 'online' } as const;
  return changePartition({ topicId: topic.id, partitionId }, partition, rules, {
    ...target,
    ...(removingReplicas.length > 0 ? { removingReplicas } : {}),
    ...(addingReplicas.length > 0 ? { addingReplicas } : {}),
  });
}

function cancelReassignment(
  state: ControllerState,
  topic: TopicImage,
  partitionId: number,
  partition: PartitionRegistration,
): PartitionChange | undefined {
  if (!isReassigning(partition)) {
    const code = errorCodes.NO_REASSIGNMENT_IN_PROGRESS;
    throw new ApiError(code, errorByCode(code).message);
  }
  const { replicas, isr, unclean } = revertReassignment(partition);
  if (unclean && !allowsUncleanElection(state, topic)) {
    throw new ApiError(
      errorCodes.INVALID_REPLICA_ASSIGNMENT,
      `Unable to revert partition assignment for ${topic.name}:${partitionId} because it would require an ` +
        'unclean leader election.',
    );
  }
  const target = { replicas, isr, removingReplicas: [], addingReplicas: [] };
  return changePartition({ topicId: topic.id, partitionId }, partition, electionRules(state, topic), target);
}

/** Returns the replication factor after any ongoing reassignment has completed. */
function targetReplicationFactor({ replicas, removingReplicas }: PartitionRegistration): number {
  return replicas.filter((replica) => !removingReplicas.includes(replica)).length;
}

function unknownPartitionError(message: string): ApiError {
  return new ApiError(errorCodes.UNKNOWN_TOPIC_OR_PARTITION, message);
}
