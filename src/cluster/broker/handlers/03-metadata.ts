/**
 * Metadata: returns the brokers, topics and partition leaders from this node's metadata image. A missing
 * topic is created if both `auto.create.topics.enable` and the request allow it. The client then retries to
 * get the new topic's metadata.
 *
 * To request all topics, a client sends an empty list in v0, and null from v1. v10 adds topic IDs, and v12
 * adds lookup by ID.
 */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { metadataApi } from '../../../formats/protocol/messages/metadata.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import type { PartitionRegistration, TopicImage } from '../controller/metadataImage.ts';
import { validateTopicName } from '../controller/topicName.ts';
import { isInternalTopic } from '../internalTopics.ts';
import {
  authorizedClusterOperations,
  authorizedOperations,
  type ClientPermissions,
} from '../security/permissions.ts';
import { clusterResourceName } from '../security/resources.ts';
import { activeBrokers } from './brokerList.ts';
import { handler } from './handler.ts';

/** Versions 10 and 11 have a topic ID field but do not support lookup by ID. */
const lookupByIdVersion = 12;

type TopicResponse = Encodable<typeof metadataApi.response>['topics'][number];

export const metadata = handler({
  api: metadataApi,
  acls: {},
  handle(broker, request, context, respond) {
    const { image } = broker;
    const isAllTopics = request.topics === null || (context.apiVersion === 0 && request.topics.length === 0);
    const requested = request.topics ?? [];
    const { permissions } = context;
    const hasIds = requested.some(({ name, topicId }) => name === null || topicId !== zeroUuid);
    if (hasIds && context.apiVersion < lookupByIdVersion) {
      respond(failed(request, errorCodes.INVALID_REQUEST));
      return;
    }
    const topics = isAllTopics
      ? [...image.topicsByName.values()]
          .filter(({ name }) => permissions.allows('describe', 'topic', name))
          .map((topic) => describeTopic(broker, topic))
      : requested.map(({ name, topicId }) =>
          // The Java client sends an empty name instead of null when it looks up a topic by ID.
          name === null || topicId !== zeroUuid
            ? describeById(broker, permissions, topicId)
            : describeByName(
                broker,
                permissions,
                name,
                request.allowAutoTopicCreation ? context.clientId : undefined,
              ),
        );
    respond({
      throttleTimeMs: 0,
      brokers: activeBrokers(image),
      clusterId: broker.clusterId,
      controllerId: broker.quorum.leaderId,
      topics: topics.map((topic) => {
        const includeOperations =
          request.includeTopicAuthorizedOperations &&
          topic.errorCode !== errorCodes.TOPIC_AUTHORIZATION_FAILED;
        const { name } = topic;
        if (!includeOperations || name === null) return topic;
        return { ...topic, topicAuthorizedOperations: authorizedOperations(permissions, 'topic', name) };
      }),
      clusterAuthorizedOperations: authorizedClusterOperations(
        permissions,
        request.includeClusterAuthorizedOperations,
      ),
      errorCode: errorCodes.NONE,
    });
  },
  failed,
});

function failed(
  { topics }: Decoded<typeof metadataApi.request>,
  errorCode: number,
): Encodable<typeof metadataApi.response> {
  return {
    brokers: [],
    topics: (topics ?? []).map(({ name, topicId }) => ({
      // The name is not nullable before version 12.
      ...failedTopic(name ?? '', topicId, errorCode),
      isInternal: false,
    })),
    errorCode,
  };
}

/** @param autoCreateClientId the requesting client, or undefined if the topic must not be auto-created */
function describeByName(
  broker: Broker,
  permissions: ClientPermissions,
  name: string,
  autoCreateClientId: string | undefined,
): TopicResponse {
  const unauthorized = {
    ...failedTopic(name, zeroUuid, errorCodes.TOPIC_AUTHORIZATION_FAILED),
    isInternal: false,
  };
  if (!permissions.allows('describe', 'topic', name)) return unauthorized;
  const topic = broker.image.topicsByName.get(name);
  if (topic !== undefined) return describeTopic(broker, topic);
  if (validateTopicName(name) !== undefined) {
    return failedTopic(name, zeroUuid, errorCodes.INVALID_TOPIC_EXCEPTION);
  }
  if (autoCreateClientId !== undefined && broker.autoTopics.allows(name)) {
    if (
      !permissions.allows('create', 'cluster', clusterResourceName) &&
      !permissions.allows('create', 'topic', name)
    )
      return unauthorized;
    broker.autoTopics.create(name, autoCreateClientId);
    return failedTopic(name, zeroUuid, broker.autoTopics.getPendingErrorCode(name));
  }
  return failedTopic(name, zeroUuid, errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
}

function describeById(broker: Broker, permissions: ClientPermissions, topicId: string): TopicResponse {
  const topic = broker.image.topicsById.get(topicId);
  if (topic === undefined) return failedTopic(null, topicId, errorCodes.UNKNOWN_TOPIC_ID);
  return permissions.allows('describe', 'topic', topic.name)
    ? describeTopic(broker, topic)
    : failedTopic(null, topicId, errorCodes.TOPIC_AUTHORIZATION_FAILED);
}

function describeTopic(broker: Broker, topic: TopicImage): TopicResponse {
  return {
    errorCode: errorCodes.NONE,
    name: topic.name,
    topicId: topic.id,
    isInternal: isInternalTopic(topic.name),
    partitions: topic.partitions.map((partition, index) => describePartition(broker, partition, index)),
  };
}

function describePartition(
  broker: Broker,
  partition: PartitionRegistration,
  partitionIndex: number,
): TopicResponse['partitions'][number] {
  return {
    errorCode: partition.leader === -1 ? errorCodes.LEADER_NOT_AVAILABLE : errorCodes.NONE,
    partitionIndex,
    leaderId: partition.leader,
    leaderEpoch: partition.leaderEpoch,
    replicaNodes: partition.replicas,
    isrNodes: partition.isr,
    offlineReplicas: partition.replicas.filter((replica) => !broker.image.isActive(replica)),
  };
}

function failedTopic(name: string | null, topicId: string, errorCode: number): TopicResponse {
  return {
    errorCode,
    name,
    topicId,
    isInternal: name !== null && isInternalTopic(name),
    partitions: [],
  };
}
