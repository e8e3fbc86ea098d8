/**
 * Reads and changes the progress of share groups (KIP-932). A share group commits no offsets. Instead, each
 * partition has a start offset, and the group has finished all records before it. Some later records may be
 * finished too, so only the broker can count the remaining records.
 */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { alterShareGroupOffsetsApi } from '../../formats/protocol/messages/alterShareGroupOffsets.ts';
import { deleteShareGroupOffsetsApi } from '../../formats/protocol/messages/deleteShareGroupOffsets.ts';
import { describeShareGroupOffsetsApi } from '../../formats/protocol/messages/describeShareGroupOffsets.ts';
import type { PartitionResults } from '../adminService.ts';
import type { BrokerAddress } from '../connection/brokerConnection.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import { toPartitionResults } from '../connection/leaders.ts';
import { groupByTopic } from '../connection/metadata.ts';
import type { PartitionOffset } from '../model.ts';
import { withCoordinator } from './groupAdmin.ts';
import type { GroupErrorCheck } from './groupKinds.ts';

export interface ShareProgress extends PartitionOffset {
  /** The number of records that the group has not finished. Undefined before Kafka 4.2. */
  readonly lag: number | undefined;
}

/**
 * @param broker the groups' coordinator
 * @returns the progress by group ID, without partitions that were never read
 */
export async function describeShareOffsets(
  pool: ConnectionPool,
  broker: BrokerAddress,
  groupIds: readonly string[],
  isDescribed: GroupErrorCheck,
): Promise<ReadonlyMap<string, readonly ShareProgress[]>> {
  if (groupIds.length === 0) return new Map();
  const groups = groupIds.map((groupId) => ({ groupId, topics: null }));
  const response = await pool.request(describeShareGroupOffsetsApi, broker, { groups });
  return new Map(
    response.groups.filter(isDescribed).map(({ groupId, topics }) => [
      groupId,
      topics.flatMap(({ topicName: topic, partitions }) =>
        partitions
          .filter(({ errorCode, startOffset }) => errorCode === 0 && startOffset >= 0)
          .map(({ partitionIndex: partition, startOffset: offset, lag }) => {
            return { topic, partition, offset, lag: lag < 0 ? undefined : lag };
          }),
      ),
    ]),
  );
}

/** Fails with `NON_EMPTY_GROUP` if the group has members. */
export async function alterShareOffsets(
  pool: ConnectionPool,
  groupId: string,
  offsets: readonly PartitionOffset[],
): Promise<PartitionResults<TopicPartition>> {
  const topics = groupByTopic(offsets).map(({ topic, items }) => ({
    topicName: topic,
    partitions: items.map(({ partition, offset }) => ({ partitionIndex: partition, startOffset: offset })),
  }));
  return await withCoordinator(pool, groupId, 'Read', async (coordinator) => {
    const response = await coordinator.request(alterShareGroupOffsetsApi, { groupId, topics });
    coordinator.check(response.errorCode);
    const responses = response.responses.map(({ topicName: name, partitions }) => ({ name, partitions }));
    return toPartitionResults(pool, responses, 'Read', () => ({}));
  });
}

/**
 * Deletes the group's offsets for whole topics.
 * @throws {KafkaError} `NON_EMPTY_GROUP` if the group has members
 */
export async function deleteShareOffsets(
  pool: ConnectionPool,
  groupId: string,
  topics: readonly string[],
): Promise<void> {
  await withCoordinator(pool, groupId, 'Delete', async (coordinator) => {
    const body = { groupId, topics: topics.map((topicName) => ({ topicName })) };
    const response = await coordinator.request(deleteShareGroupOffsetsApi, body);
    coordinator.check(response.errorCode);
    for (const { errorCode, topicName } of response.responses) coordinator.check(errorCode, topicName);
  });
}
