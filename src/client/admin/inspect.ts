/** Read-only admin calls for the metadata quorum, log directories, producers and offsets by timestamp. */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { describeLogDirsApi } from '../../formats/protocol/messages/describeLogDirs.ts';
import { describeProducersApi } from '../../formats/protocol/messages/describeProducers.ts';
import { describeQuorumApi } from '../../formats/protocol/messages/describeQuorum.ts';
import { listOffsetsApi } from '../../formats/protocol/messages/listOffsets.ts';
import type { Decoded } from '../../formats/protocol/schema.ts';
import type {
  IsolationOption,
  LogDir,
  OffsetTime,
  PartialResult,
  PartitionProducers,
  PartitionResults,
  QuorumInfo,
  QuorumReplica,
  TimedOffset,
} from '../adminService.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import { queryLeaders, toPartitionResults } from '../connection/leaders.ts';
import { groupByTopic } from '../connection/metadata.ts';
import { consumerReplicaId, isolationLevels } from '../consume/offsets.ts';
import { type KafkaError, localError, toKafkaError } from '../errors.ts';
import type { OpenCluster } from '../openCluster.ts';

/** The special timestamps of ListOffsets. */
const specialTimestamps = { latest: -1, earliest: -2, 'max-timestamp': -3 } as const;
/**
 * The first ListOffsets version that supports `max-timestamp`. Older brokers treat -3 as an ordinary, very
 * early timestamp.
 */
const minMaxTimestampVersion = 7;
const describeClusterPermission = { operation: 'Describe' } as const;
const metadataTopic = '__cluster_metadata';

export async function offsetsForTimes(
  open: OpenCluster,
  partitions: readonly TopicPartition[],
  time: OffsetTime,
  { isolation = 'read_uncommitted' }: IsolationOption = {},
): Promise<PartitionResults<TimedOffset>> {
  const timestamp = typeof time === 'number' ? Math.trunc(time) : specialTimestamps[time];
  return await queryLeaders(open, partitions, async (broker, items) => {
    if (
      time === 'max-timestamp' &&
      (await open.pool.version(listOffsetsApi, broker)) < minMaxTimestampVersion
    ) {
      throw localError('UNSUPPORTED', 'Kafka before 3.0 cannot find the latest timestamp.');
    }
    const topics = groupByTopic(items).map(({ topic, items: topicItems }) => ({
      name: topic,
      partitions: topicItems.map((item) => ({
        partitionIndex: item.partition,
        currentLeaderEpoch: -1,
        timestamp,
      })),
    }));
    const response = await open.pool.request(listOffsetsApi, broker, {
      replicaId: consumerReplicaId,
      isolationLevel: isolationLevels[isolation],
      topics,
    });
    return toPartitionResults(open.pool, response.topics, 'Describe', (result) => ({
      offset: nonNegative(result.offset),
      timestamp: nonNegative(result.timestamp),
      leaderEpoch: result.leaderEpoch < 0 ? undefined : result.leaderEpoch,
    }));
  });
}

export async function describeQuorum(open: OpenCluster): Promise<QuorumInfo> {
  const topics = [{ topicName: metadataTopic, partitions: [{ partitionIndex: 0 }] }];
  return await open.withController(async (controller) => {
    const response = await open.quorumPool.request(describeQuorumApi, controller, { topics });
    open.pool.check(response.errorCode, response.errorMessage, describeClusterPermission);
    const quorum = response.topics[0]?.partitions[0];
    open.pool.check(quorum?.errorCode ?? -1, quorum?.errorMessage);
    return toQuorumInfo(quorum as Quorum);
  }, true);
}

type Quorum = Decoded<typeof describeQuorumApi.response>['topics'][number]['partitions'][number];

/** Sorts the replicas by ID. Lag is measured against the leader's log end offset. */
export function toQuorumInfo(quorum: Quorum): QuorumInfo {
  const end = nonNegative(
    quorum.currentVoters.find(({ replicaId }) => replicaId === quorum.leaderId)?.logEndOffset,
  );
  const replicas = (list: Quorum['observers']): readonly QuorumReplica[] =>
    list
      .map((replica) => {
        const logEndOffset = nonNegative(replica.logEndOffset);
        const lag = end === undefined || logEndOffset === undefined ? undefined : end - logEndOffset;
        return {
          id: replica.replicaId,
          logEndOffset,
          lag: lag && Math.max(0, lag),
          lastFetchTimestamp: nonNegative(replica.lastFetchTimestamp),
          lastCaughtUpTimestamp: nonNegative(replica.lastCaughtUpTimestamp),
        };
      })
      .toSorted((a, b) => a.id - b.id);
  return {
    leader: quorum.leaderId,
    epoch: quorum.leaderEpoch,
    highWatermark: quorum.highWatermark,
    voters: replicas(quorum.currentVoters),
    observers: replicas(quorum.observers),
  };
}

export async function describeLogDirs(
  open: OpenCluster,
  topics?: readonly string[],
): Promise<PartialResult<number, readonly LogDir[]>> {
  const values = new Map<number, readonly LogDir[]>();
  const errors = new Map<number, KafkaError>();
  const cluster = await open.cachedMetadata(topics);
  const requested = topics && new Set(topics);
  const request =
    requested &&
    cluster.topics
      .filter(({ name }) => requested.has(name))
      .map(({ name, partitions }) => ({
        topic: name,
        partitions: partitions.map(({ partition }) => partition),
      }));
  await Promise.all(
    cluster.brokers.map(async (broker) => {
      try {
        const response = await open.pool.request(describeLogDirsApi, broker, { topics: request ?? null });
        open.pool.check(response.errorCode, undefined, describeClusterPermission);
        values.set(
          broker.id,
          response.results.map((result) => toLogDir(open.pool, result)),
        );
      } catch (error) {
        errors.set(broker.id, toKafkaError(error));
      }
    }),
  );
  return { values, errors };
}

export async function describeProducers(
  open: OpenCluster,
  partitions: readonly TopicPartition[],
): Promise<PartitionResults<PartitionProducers>> {
  return await queryLeaders(open, partitions, async (broker, items) => {
    const topics = groupByTopic(items).map(({ topic, items: topicItems }) => ({
      name: topic,
      partitionIndexes: topicItems.map(({ partition }) => partition),
    }));
    const response = await open.pool.request(describeProducersApi, broker, { topics });
    return toPartitionResults(open.pool, response.topics, 'Read', (result) => ({
      producers: result.activeProducers.map((producer) => ({
        producerId: producer.producerId,
        producerEpoch: producer.producerEpoch,
        lastSequence: producer.lastSequence,
        lastTimestamp: producer.lastTimestamp,
        transactionStart: nonNegative(producer.currentTxnStartOffset),
      })),
    }));
  });
}

function toLogDir(
  pool: ConnectionPool,
  result: Decoded<typeof describeLogDirsApi.response>['results'][number],
): LogDir {
  return {
    path: result.logDir,
    error: pool.error(result.errorCode),
    totalBytes: nonNegative(result.totalBytes),
    usableBytes: nonNegative(result.usableBytes),
    replicas: result.topics.flatMap((topic) =>
      topic.partitions.map((partition) => ({
        topic: topic.name,
        partition: partition.partitionIndex,
        bytes: partition.partitionSize,
        lag: partition.offsetLag,
        future: partition.isFutureKey,
      })),
    ),
  };
}

/**
 * Returns undefined for -1, which Kafka uses for "unknown", and for a field that is missing in older API
 * versions.
 */
function nonNegative(value: number | undefined): number | undefined {
  return value === undefined || value < 0 ? undefined : value;
}
