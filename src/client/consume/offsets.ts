/**
 * Lists the start and end offsets of partitions from their leaders. A partition is omitted if its leader is
 * missing or does not respond. The next poll will include it.
 */

import { partitionKey, type TopicPartition } from '../../base/kafka/topicPartition.ts';
import { listOffsetsApi } from '../../formats/protocol/messages/listOffsets.ts';
import type { Isolation } from '../adminService.ts';
import type { BrokerAddress } from '../connection/brokerConnection.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import { findPartitionLeader, groupByBroker, groupByTopic } from '../connection/metadata.ts';
import type { ClusterInfo, PartitionOffset, PartitionOffsets } from '../model.ts';

/** The special timestamps of ListOffsets. */
const earliestTimestamp = -2;
const latestTimestamp = -1;

/** The replica ID that identifies a client rather than a broker. */
export const consumerReplicaId = -1;

/** Kafka's codes for the isolation levels. */
export const isolationLevels = { read_uncommitted: 0, read_committed: 1 } as const;

/** Decoding a larger response would block the event loop. */
const partitionsPerRequest = 1_000;

/** Returns the start offset of a partition if it does not have to be requested. */
export type KnownStart = (partition: TopicPartition) => number | undefined;

/**
 * @param isolation with `read_committed`, the end is the last stable offset
 * @throws {KafkaError} only if all queried brokers fail
 */
export async function listOffsets(
  pool: ConnectionPool,
  cluster: ClusterInfo,
  partitions: readonly TopicPartition[],
  isolation: Isolation = 'read_uncommitted',
  getStart: KnownStart = () => undefined,
): Promise<readonly PartitionOffsets[]> {
  const byLeader = groupByBroker(partitions, (item) =>
    findPartitionLeader(cluster, item.topic, item.partition),
  );
  const requests = byLeader.map(async ({ broker, items }) => {
    const offsets: PartitionOffsets[] = [];
    for (let from = 0; from < items.length; from += partitionsPerRequest) {
      const chunk = items.slice(from, from + partitionsPerRequest);
      const known: PartitionOffset[] = [];
      const unknown: TopicPartition[] = [];
      for (const item of chunk) {
        const offset = getStart(item);
        if (offset === undefined) unknown.push(item);
        else known.push({ ...item, offset });
      }
      const [low, high] = await Promise.all([
        unknown.length === 0 ? [] : requestOffsets(pool, broker, unknown, earliestTimestamp, isolation),
        requestOffsets(pool, broker, chunk, latestTimestamp, isolation),
      ]);
      offsets.push(...joinOffsets([...known, ...low], high));
    }
    return offsets;
  });
  const settled = await Promise.allSettled(requests);
  const results = settled.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  const failure = settled.find((result) => result.status === 'rejected');
  if (results.length === 0 && failure !== undefined) {
    throw failure.reason;
  }
  return results.flat();
}

async function requestOffsets(
  pool: ConnectionPool,
  broker: BrokerAddress,
  partitions: readonly TopicPartition[],
  timestamp: number,
  isolation: Isolation,
): Promise<readonly PartitionOffset[]> {
  const topics = groupByTopic(partitions).map(({ topic, items }) => ({
    name: topic,
    partitions: items.map((item) => ({ partitionIndex: item.partition, currentLeaderEpoch: -1, timestamp })),
  }));
  const response = await pool.request(listOffsetsApi, broker, {
    replicaId: consumerReplicaId,
    isolationLevel: isolationLevels[isolation],
    topics,
  });
  return response.topics.flatMap((topic) =>
    topic.partitions
      .filter((partition) => partition.errorCode === 0)
      .map((partition) => ({
        topic: topic.name,
        partition: partition.partitionIndex,
        offset: partition.offset,
      })),
  );
}

function joinOffsets(
  low: readonly PartitionOffset[],
  high: readonly PartitionOffset[],
): readonly PartitionOffsets[] {
  const ends = new Map(high.map((item) => [partitionKey(item.topic, item.partition), item.offset]));
  return low.flatMap(({ topic, partition, offset }) => {
    const end = ends.get(partitionKey(topic, partition));
    return end === undefined ? [] : [{ topic, partition, low: offset, high: end }];
  });
}
