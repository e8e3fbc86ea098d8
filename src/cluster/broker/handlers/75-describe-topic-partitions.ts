/**
 * DescribeTopicPartitions: returns topics in pages, sorted by name, including the eligible leader replicas
 * (KIP-966). A page has as many partitions as the client requests, up to `max.request.partition.size.limit`.
 */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { describeTopicPartitionsApi } from '../../../formats/protocol/messages/describeTopicPartitions.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import type { TopicImage } from '../controller/metadataImage.ts';
import { validateTopicName } from '../controller/topicName.ts';
import { isInternalTopic } from '../internalTopics.ts';
import { authorizedOperations, type ClientPermissions, operationsOmitted } from '../security/permissions.ts';
import { handler } from './handler.ts';

type Request = Decoded<typeof describeTopicPartitionsApi.request>;
type Response = Encodable<typeof describeTopicPartitionsApi.response>;
type TopicResponse = Response['topics'][number];

export const describeTopicPartitions = handler({
  api: describeTopicPartitionsApi,
  acls: {},
  handle(broker, request, { permissions }, respond) {
    respond(
      hasValidCursor(request)
        ? buildPage(broker, permissions, request)
        : failed(request, errorCodes.INVALID_REQUEST),
    );
  },
  failed,
});

/** The cursor must point into one of the requested topics. */
function hasValidCursor({ topics, cursor }: Request): boolean {
  if (cursor === null) return true;
  const isCursorTopicRequested = topics.length === 0 || topics.some(({ name }) => name === cursor.topicName);
  return isCursorTopicRequested && cursor.partitionIndex >= 0;
}

function failed({ topics }: Pick<Request, 'topics'>, errorCode: number): Response {
  const errorFields = { errorCode, topicAuthorizedOperations: operationsOmitted };
  return { topics: topics.map(({ name }) => ({ ...unknownTopic(name), ...errorFields, isInternal: false })) };
}

function buildPage(
  broker: Broker,
  permissions: ClientPermissions,
  { topics, cursor, responsePartitionLimit }: Request,
): Response {
  const { topicsByName } = broker.image;
  const isVisible = (name: string): boolean => permissions.allows('describe', 'topic', name);
  const requested =
    topics.length === 0 ? [...topicsByName.keys()].filter(isVisible) : topics.map(({ name }) => name);
  const names = [...new Set(requested)].filter((name) => name >= (cursor?.topicName ?? '')).sort();
  const limit = broker.configs.number('max.request.partition.size.limit');
  let remaining = Math.max(1, Math.min(limit, responsePartitionLimit));
  const described: TopicResponse[] = [];
  for (const name of names) {
    if (remaining === 0) return { topics: described, nextCursor: { topicName: name, partitionIndex: 0 } };
    if (!isVisible(name)) {
      described.push(...failed({ topics: [{ name }] }, errorCodes.TOPIC_AUTHORIZATION_FAILED).topics);
      continue;
    }
    const topic = topicsByName.get(name);
    const topicAuthorizedOperations = authorizedOperations(permissions, 'topic', name);
    if (topic === undefined) {
      described.push({ ...unknownTopic(name), topicAuthorizedOperations });
      continue;
    }
    const first = name === cursor?.topicName ? cursor.partitionIndex : 0;
    const end = Math.min(topic.partitions.length, first + remaining);
    described.push({ ...describe(broker, topic, first, end), topicAuthorizedOperations });
    if (end < topic.partitions.length) {
      return { topics: described, nextCursor: { topicName: name, partitionIndex: end } };
    }
    remaining -= Math.max(0, end - first);
  }
  return { topics: described };
}

function describe({ image }: Broker, topic: TopicImage, first: number, end: number): TopicResponse {
  return {
    errorCode: errorCodes.NONE,
    name: topic.name,
    topicId: topic.id,
    isInternal: isInternalTopic(topic.name),
    partitions: topic.partitions.slice(first, end).map((partition, index) => ({
      errorCode: errorCodes.NONE,
      partitionIndex: first + index,
      leaderId: partition.leader,
      leaderEpoch: partition.leaderEpoch,
      replicaNodes: partition.replicas,
      isrNodes: partition.isr,
      eligibleLeaderReplicas: partition.elr,
      lastKnownElr: partition.lastKnownElr,
      offlineReplicas: partition.replicas.filter((replica) => !image.isActive(replica)),
    })),
  };
}

function unknownTopic(name: string): TopicResponse {
  return {
    errorCode:
      validateTopicName(name) === undefined
        ? errorCodes.UNKNOWN_TOPIC_OR_PARTITION
        : errorCodes.INVALID_TOPIC_EXCEPTION,
    name,
    topicId: zeroUuid,
    isInternal: isInternalTopic(name),
    partitions: [],
  };
}
