/** Resolves the topic and partition of a request to the local leader replica. */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { Broker } from '../broker.ts';
import type { TopicImage } from '../controller/metadataImage.ts';
import type { Partition } from '../replica/partition.ts';

/** Finds a topic by ID if the request has one, and otherwise by name. */
export function findTopic(broker: Broker, name: string, topicId: string): TopicImage | undefined {
  const { image } = broker;
  return topicId === zeroUuid ? image.topicsByName.get(name) : image.topicsById.get(topicId);
}

export type LeaderLookup =
  | { readonly partition: Partition; readonly error?: undefined }
  | { readonly partition: undefined; readonly error: number };

/**
 * Returns the partition if this node leads it in the epoch that the client expects (KIP-320), and otherwise
 * an error code.
 * @param currentLeaderEpoch -1 to skip the epoch check
 */
export function findLeaderPartition(
  broker: Broker,
  topic: TopicImage | undefined,
  topicId: string,
  index: number,
  currentLeaderEpoch = -1,
): LeaderLookup {
  const unknownTopicError =
    topicId === zeroUuid ? errorCodes.UNKNOWN_TOPIC_OR_PARTITION : errorCodes.UNKNOWN_TOPIC_ID;
  if (topic === undefined) return { partition: undefined, error: unknownTopicError };
  if (topic.partitions[index] === undefined) {
    return { partition: undefined, error: errorCodes.UNKNOWN_TOPIC_OR_PARTITION };
  }
  const partition = broker.replicas.find(topic.id, index);
  if (partition === undefined) return { partition: undefined, error: errorCodes.NOT_LEADER_OR_FOLLOWER };
  if (currentLeaderEpoch !== -1 && currentLeaderEpoch < partition.leaderEpoch) {
    return { partition: undefined, error: errorCodes.FENCED_LEADER_EPOCH };
  }
  if (currentLeaderEpoch > partition.leaderEpoch) {
    return { partition: undefined, error: errorCodes.UNKNOWN_LEADER_EPOCH };
  }
  if (partition.role !== 'leader') {
    return { partition: undefined, error: errorCodes.NOT_LEADER_OR_FOLLOWER };
  }
  return { partition };
}

/** Returns the current leader for an error response, or undefined if the error is not about leadership. */
export function leaderHint(
  topic: TopicImage | undefined,
  index: number,
  error: number,
): { readonly leaderId: number; readonly leaderEpoch: number } | undefined {
  const isLeaderError =
    error === errorCodes.NOT_LEADER_OR_FOLLOWER || error === errorCodes.FENCED_LEADER_EPOCH;
  const partition = isLeaderError ? topic?.partitions[index] : undefined;
  return partition === undefined
    ? undefined
    : { leaderId: partition.leader, leaderEpoch: partition.leaderEpoch };
}
