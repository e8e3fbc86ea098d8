/**
 * DescribeQuorum: returns the active controller and the replication progress of each voter (KIP-595,
 * KIP-836).
 */
import { zeroUuid } from '../../protocol/bytes.ts';
import { errorCodes } from '../../protocol/errors.ts';
import { describeQuorumApi } from '../../protocol/messages/describeQuorum.ts';
import type { Encodable } from '../../protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { metadataTopic } from '../quorum/messages.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

/** The first version that includes the endpoints of the nodes (KIP-853). */
const nodesVersion = 2;

type Response = Encodable<typeof describeQuorumApi.response>;

export const describeQuorum = handler({
  api: describeQuorumApi,
  acls: { request: () => [clusterAcl('describe')] },
  handle(broker, request, context, respond) {
    const { quorum, controllerChannel, timers } = broker;
    if (quorum.isLeader) {
      respond({
        ...commonFields(broker, context.apiVersion),
        topics: request.topics.map((topic) => describeTopic(broker, topic)),
      });
    } else if (context.origin === 'broker') {
      respond(undefined);
    } else {
      // Only the leader tracks the voters' progress, so forward the request, as Kafka's brokers do.
      const deadline = timers.now + 10_000;
      controllerChannel.sendWithRetries(
        describeQuorumApi,
        context.apiVersion,
        request,
        deadline,
        (response) =>
          respond(
            response ?? {
              ...commonFields(broker, context.apiVersion),
              errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER,
              topics: [],
            },
          ),
      );
    }
  },
  failed: (_request, errorCode) => ({ errorCode, errorMessage: null, topics: [] }),
});

function commonFields(broker: Broker, apiVersion: number): Omit<Response, 'topics'> {
  const status = { errorCode: errorCodes.NONE, errorMessage: null };
  if (apiVersion < nodesVersion) return status;
  const brokers = [...broker.image.brokers.values()];
  const nodes = brokers.map(({ id, endpoint }) => ({
    nodeId: id,
    listeners: [{ name: 'PLAINTEXT', ...endpoint }],
  }));
  return { ...status, nodes };
}

function describeTopic(
  broker: Broker,
  topic: { readonly topicName: string; readonly partitions: readonly { readonly partitionIndex: number }[] },
): Response['topics'][number] {
  const { leaderId, epoch, highWatermark, voters } = broker.quorum.describe();
  const isMetadataTopic = topic.topicName === metadataTopic;
  return {
    topicName: topic.topicName,
    partitions: topic.partitions.map(({ partitionIndex }) => ({
      partitionIndex,
      errorCode:
        isMetadataTopic && partitionIndex === 0 ? errorCodes.NONE : errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
      errorMessage: null,
      leaderId,
      leaderEpoch: epoch,
      highWatermark,
      currentVoters: voters.map((voter) => ({ ...voter, replicaDirectoryId: zeroUuid })),
      observers: [],
    })),
  };
}
