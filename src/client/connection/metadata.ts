/**
 * Converts Metadata responses to the client's model. A topic that cannot be described is reported as a
 * per-topic error and does not fail the call.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { retry } from '../../base/async/retry.ts';
import { zeroUuid } from '../../formats/protocol/bytes.ts';
import { metadataApi } from '../../formats/protocol/messages/metadata.ts';
import type { Encodable } from '../../formats/protocol/schema.ts';
import { brokerError, type KafkaError, type Operation, toKafkaError } from '../errors.ts';
import type { BrokerInfo, ClusterInfo, PartitionInfo, TopicInfo } from '../model.ts';
import type { ConnectionPool } from './connectionPool.ts';
import type { MetadataResponse } from './decodeMetadata.ts';

/** The event loop runs after this many topics are converted. */
const topicsPerSlice = 500;
const maxBootstrapAttempts = 3;

export interface ClusterDescription {
  readonly cluster: ClusterInfo;
  /** The errors of the requested topics that could not be described, by topic name. */
  readonly errors: ReadonlyMap<string, KafkaError>;
}

/**
 * Queries any broker. If `topics` is null, all topics are described. DescribeTopicPartitions has pages, but
 * Kafka logs a denial for each topic that it omits from them.
 * @throws {KafkaError} if no broker responds, or the whole request fails
 */
export async function describeCluster(
  pool: ConnectionPool,
  topics: readonly string[] | null,
  allowAutoCreation = false,
): Promise<ClusterDescription> {
  const response = await requestMetadata(pool, {
    topics: topics === null ? null : topics.map((name) => ({ name, topicId: zeroUuid })),
    allowAutoTopicCreation: allowAutoCreation,
  });
  pool.brokers = response.brokers;
  const errors = new Map<string, KafkaError>();
  const described: TopicInfo[] = [];
  for (const [index, topic] of response.topics.entries()) {
    if (index > 0 && index % topicsPerSlice === 0) await nextTurn();
    const error = pool.error(topic.errorCode, undefined, { operation: 'Describe', topic: topic.name });
    if (topic.name === null) {
      continue;
    }
    if (error === undefined) {
      described.push(toTopicInfo(pool, topic.name, topic));
    } else {
      errors.set(topic.name, error);
    }
  }
  const topicsByName = described.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  return { cluster: toClusterInfo(response, topicsByName), errors };
}

/** A proxy returns REBOOTSTRAP_REQUIRED if the known brokers no longer serve the client (KIP-1102). */
function requestMetadata(
  pool: ConnectionPool,
  body: Encodable<typeof metadataApi.request>,
): Promise<MetadataResponse> {
  const send = async (attempt: number): Promise<MetadataResponse> => {
    if (attempt > 1) pool.rebootstrap();
    const response = await pool.request(metadataApi, 'any', body);
    pool.check(response.errorCode);
    return response;
  };
  return retry(send, {
    maxAttempts: maxBootstrapAttempts,
    delayMs: 100,
    signal: pool.signal,
    isRetriable: (error) => toKafkaError(error).name === 'REBOOTSTRAP_REQUIRED',
  });
}

/**
 * Adds the topic name and the caller's operation to an error from `describeCluster`.
 * @param operation the ACL operation that the caller needs, such as `Read`. An authorization error names this
 * operation, because permission for it includes Describe.
 */
export function topicError(error: KafkaError, topic: string, operation: Operation): KafkaError {
  return brokerError(error.code, `${topic}: ${error.message}`, { operation, topic });
}

/** @param topics sorted by name */
function toClusterInfo(response: MetadataResponse, topics: readonly TopicInfo[]): ClusterInfo {
  return {
    clusterId: response.clusterId ?? '',
    controllerId: response.controllerId,
    brokers: response.brokers.map(toBrokerInfo).toSorted((a, b) => a.id - b.id),
    topics,
    // The response does not reveal whether the broker has omitted topics.
    completeness: 'unavailable',
  };
}

/**
 * Returns true if the cluster is run by Eddy, for example in another VS Code window or from the command line.
 * The server's `clusterId.ts` adds the prefix `Eddy` to the cluster ID.
 */
export function isEddyCluster({ clusterId }: Pick<ClusterInfo, 'clusterId'>): boolean {
  return clusterId.startsWith('Eddy');
}

/** Returns undefined if the partition or its leader is not in the metadata. */
export function findPartitionLeader(
  cluster: ClusterInfo,
  topic: string,
  partition: number,
): BrokerInfo | undefined {
  const leader = findPartitionInfo(cluster, topic, partition)?.leader;
  return cluster.brokers.find((broker) => broker.id === leader);
}

export function findPartitionInfo(
  cluster: ClusterInfo,
  topic: string,
  partition: number,
): PartitionInfo | undefined {
  const partitions = findTopicInfo(cluster, topic)?.partitions;
  const atIndex = partitions?.[partition];
  return atIndex?.partition === partition
    ? atIndex
    : partitions?.find((candidate) => candidate.partition === partition);
}

const topicsByName = new WeakMap<ClusterInfo, ReadonlyMap<string, TopicInfo>>();

/** Finds a topic by name. The first call builds an index, because clusters can have 10,000 topics. */
export function findTopicInfo(cluster: ClusterInfo, topic: string): TopicInfo | undefined {
  let byName = topicsByName.get(cluster);
  if (byName === undefined) {
    byName = new Map(cluster.topics.map((info) => [info.name, info]));
    topicsByName.set(cluster, byName);
  }
  return byName.get(topic);
}

/** Groups items by the broker that `leader` returns. Items without a broker are dropped. */
export function groupByBroker<Item>(
  items: Iterable<Item>,
  leader: (item: Item) => BrokerInfo | undefined,
): readonly { readonly broker: BrokerInfo; readonly items: readonly Item[] }[] {
  const groups = new Map<number, { readonly broker: BrokerInfo; readonly items: Item[] }>();
  for (const item of items) {
    const broker = leader(item);
    if (broker !== undefined) {
      const group = groups.get(broker.id) ?? { broker, items: [] };
      groups.set(broker.id, group);
      group.items.push(item);
    }
  }
  return [...groups.values()];
}

/** Groups items by topic, as Kafka requests list them. */
export function groupByTopic<Item extends { readonly topic: string }>(
  items: Iterable<Item>,
): readonly { readonly topic: string; readonly items: readonly Item[] }[] {
  const groups = Map.groupBy(items, (item) => item.topic);
  return [...groups].map(([topic, grouped]) => ({ topic, items: grouped }));
}

function toBrokerInfo(broker: MetadataResponse['brokers'][number]): BrokerInfo {
  return { id: broker.nodeId, host: broker.host, port: broker.port, rack: broker.rack ?? undefined };
}

function toTopicInfo(
  pool: ConnectionPool,
  name: string,
  topic: MetadataResponse['topics'][number],
): TopicInfo {
  const partitions = topic.partitions.map((partition) => ({
    partition: partition.partitionIndex,
    leader: partition.leaderId,
    leaderEpoch: partition.leaderEpoch,
    replicas: partition.replicaNodes,
    isr: partition.isrNodes,
    offlineReplicas: partition.offlineReplicas,
    error: pool.error(partition.errorCode)?.name,
  }));
  return {
    name,
    id: topic.topicId,
    internal: topic.isInternal,
    partitions: partitions.toSorted((a, b) => a.partition - b.partition),
  };
}
