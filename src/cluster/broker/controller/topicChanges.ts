/** DeleteTopics and CreatePartitions on the controller. */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { createPartitionsApi } from '../../../formats/protocol/messages/createPartitions.ts';
import type { deleteTopicsApi } from '../../../formats/protocol/messages/deleteTopics.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import { type MutationQuota, noMutationQuota } from '../security/mutationQuotas.ts';
import { ApiError } from './apiError.ts';
import type { ControllerResult, ControllerState } from './controller.ts';
import { checkAssignment, placePartitions } from './createTopics.ts';
import type { TopicImage } from './metadataImage.ts';
import type { MetadataRecord } from './metadataRecord.ts';
import { newPartition } from './partitionChange.ts';

type DeleteRequest = Decoded<typeof deleteTopicsApi.request>;
type DeleteResult = Encodable<typeof deleteTopicsApi.response>['responses'][number];
type PartitionsTopic = Decoded<typeof createPartitionsApi.request>['topics'][number];
type PartitionsResult = Encodable<typeof createPartitionsApi.response>['results'][number];

export function deleteTopics(
  state: ControllerState,
  request: DeleteRequest,
  quota: MutationQuota = noMutationQuota,
): ControllerResult<Encodable<typeof deleteTopicsApi.response>> {
  const requested = [
    ...request.topicNames.map((name) => ({ name, topicId: zeroUuid })),
    ...request.topics.map(({ name, topicId }) => ({ name, topicId })),
  ];
  const records: MetadataRecord[] = [];
  const removed = new Set<string>();
  const responses = requested.map(({ name, topicId }): DeleteResult => {
    try {
      const topic = findTopic(state, name, topicId);
      if (removed.has(topic.id)) {
        throw new ApiError(errorCodes.INVALID_REQUEST, 'The request contains the topic more than once.');
      }
      quota.take(topic.partitions.length);
      removed.add(topic.id);
      records.push({ type: 'RemoveTopic', value: { topicId: topic.id } });
      return { name: topic.name, topicId: topic.id, errorCode: errorCodes.NONE };
    } catch (error) {
      const { code, message } = ApiError.from(error);
      return { name, topicId, errorCode: code, errorMessage: message };
    }
  });
  return { records, response: { throttleTimeMs: quota.throttleTimeMs, responses } };
}

export function createPartitions(
  state: ControllerState,
  request: Decoded<typeof createPartitionsApi.request>,
  quota: MutationQuota = noMutationQuota,
): ControllerResult<Encodable<typeof createPartitionsApi.response>> {
  const records: MetadataRecord[] = [];
  const results = request.topics.map((topic): PartitionsResult => {
    try {
      const added = addPartitions(state, topic);
      quota.take(added.length);
      if (!request.validateOnly) records.push(...added);
      return { name: topic.name, errorCode: errorCodes.NONE };
    } catch (error) {
      const { code, message } = ApiError.from(error);
      return { name: topic.name, errorCode: code, errorMessage: message };
    }
  });
  return { records, response: { throttleTimeMs: quota.throttleTimeMs, results } };
}

function addPartitions(state: ControllerState, request: PartitionsTopic): MetadataRecord[] {
  const topic = findTopic(state, request.name, zeroUuid);
  const currentCount = topic.partitions.length;
  if (request.count <= currentCount) {
    const isUnchanged = request.count === currentCount;
    const message = isUnchanged
      ? `Topic already has ${currentCount} partition(s).`
      : `The topic ${topic.name} currently has ${currentCount} partition(s); ${request.count} would not be an increase.`;
    throw new ApiError(errorCodes.INVALID_PARTITIONS, message);
  }
  const count = request.count - currentCount;
  const assignments = assignNewPartitions(state, topic, request, count);
  const mayLead = (brokerId: number): boolean => state.image.mayLead(brokerId);
  return assignments.map((replicas, index): MetadataRecord => {
    const id = { topicId: topic.id, partitionId: currentCount + index };
    return { type: 'Partition', value: newPartition(id, replicas, mayLead) };
  });
}

function assignNewPartitions(
  state: ControllerState,
  topic: TopicImage,
  request: PartitionsTopic,
  count: number,
): readonly (readonly number[])[] {
  const factor = topic.partitions[0]?.replicas.length ?? 1;
  if (request.assignments === null) return placePartitions(state, topic.partitions.length, count, factor);
  if (request.assignments.length !== count) {
    throw new ApiError(
      errorCodes.INVALID_REPLICA_ASSIGNMENT,
      `Attempted to add ${count} additional partition(s), but only ${request.assignments.length} ` +
        'assignment(s) were specified.',
    );
  }
  return request.assignments.map(({ brokerIds }) => {
    checkAssignment(state, brokerIds);
    return brokerIds;
  });
}

function findTopic(state: ControllerState, name: string | null, topicId: string): TopicImage {
  const byId = topicId !== zeroUuid;
  if (byId && name !== null) {
    throw new ApiError(errorCodes.INVALID_REQUEST, 'You may not specify both topic name and topic id.');
  }
  if (!byId && name === null) {
    throw new ApiError(errorCodes.INVALID_REQUEST, 'Neither topic name nor id were specified.');
  }
  const topic = byId ? state.image.topicsById.get(topicId) : state.image.topicsByName.get(name ?? '');
  if (topic !== undefined) return topic;
  throw byId
    ? new ApiError(errorCodes.UNKNOWN_TOPIC_ID, 'This server does not host this topic ID.')
    : new ApiError(errorCodes.UNKNOWN_TOPIC_OR_PARTITION, 'This server does not host this topic-partition.');
}
