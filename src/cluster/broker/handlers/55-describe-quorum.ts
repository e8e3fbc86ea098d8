/**
 * DescribeQuorum: returns the active controller and the replication progress of each voter (KIP-595,
 * KIP-836).
 */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes, getErrorMessage } from '../../../formats/protocol/errors.ts';
import { describeQuorumApi } from '../../../formats/protocol/messages/describeQuorum.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { metadataTopic } from '../quorum/messages.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

/** The first version that includes the endpoints of the nodes (KIP-853). */
const nodesVersion = 2;
const forwardTimeoutMs = 10_000;

type Request = Decoded<typeof describeQuorumApi.request>;
type Response = Encodable<typeof describeQuorumApi.response>;

const noError = { errorCode: errorCodes.NONE, errorMessage: null };

export const describeQuorum = handler({
  api: describeQuorumApi,
  acls: { request: () => [clusterAcl('describe')] },
  handle(broker, request, { apiVersion, origin }, respond) {
    const { quorum, controllerChannel, timers } = broker;
    if (!isForMetadataPartition(request)) {
      respond(unknownPartitions(request));
    } else if (quorum.isLeader) {
      respond(describe(broker, apiVersion));
    } else if (origin === 'broker') {
      respond(undefined);
    } else {
      // Only the leader tracks the voters' progress, so forward the request, as Kafka's brokers do.
      const deadline = timers.now + forwardTimeoutMs;
      controllerChannel.sendWithRetries(describeQuorumApi, apiVersion, request, deadline, (response) =>
        respond(response ?? failed(request, errorCodes.NOT_LEADER_OR_FOLLOWER)),
      );
    }
  },
  failed,
});

function failed(_request: Request, errorCode: number): Response {
  return { errorCode, errorMessage: getErrorMessage(errorCode), topics: [] };
}

/** Returns true if the request lists the partition of the metadata log, and no other. */
function isForMetadataPartition({ topics }: Request): boolean {
  const [topic] = topics;
  if (topics.length !== 1 || topic?.topicName !== metadataTopic) return false;
  return topic.partitions.length === 1 && topic.partitions[0]?.partitionIndex === 0;
}

function unknownPartitions({ topics }: Request): Response {
  const errorCode = errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
  const error = { errorCode, errorMessage: getErrorMessage(errorCode) };
  const noQuorum = { leaderId: 0, leaderEpoch: 0, highWatermark: 0, currentVoters: [], observers: [] };
  return {
    ...noError,
    topics: topics.map(({ topicName, partitions }) => ({
      topicName,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...error, ...noQuorum })),
    })),
  };
}

function describe({ quorum, image }: Broker, apiVersion: number): Response {
  const { leaderId, epoch, highWatermark, voters } = quorum.describe();
  const partition = {
    partitionIndex: 0,
    ...noError,
    leaderId,
    leaderEpoch: epoch,
    highWatermark,
    currentVoters: voters.map((voter) => ({ ...voter, replicaDirectoryId: zeroUuid })),
    observers: [],
  };
  const nodes = Array.from(image.brokers.values(), ({ id, endpoint }) => ({
    nodeId: id,
    listeners: [{ name: 'PLAINTEXT', ...endpoint }],
  }));
  return {
    ...noError,
    topics: [{ topicName: metadataTopic, partitions: [partition] }],
    nodes: apiVersion < nodesVersion ? [] : nodes,
  };
}
