/** Helpers for the raw tests that create topics and batches, and find partition leaders and coordinators. */
import assert from 'node:assert/strict';
import { codecs } from '../../../src/formats/compression/codecs.ts';
import { zeroUuid } from '../../../src/formats/protocol/bytes.ts';
import { createTopicsApi } from '../../../src/formats/protocol/messages/createTopics.ts';
import { findCoordinatorApi } from '../../../src/formats/protocol/messages/findCoordinator.ts';
import { listOffsetsApi } from '../../../src/formats/protocol/messages/listOffsets.ts';
import { metadataApi } from '../../../src/formats/protocol/messages/metadata.ts';
import { produceApi } from '../../../src/formats/protocol/messages/produce.ts';
import { decodeRecords, encodeBatch, type NewBatch } from '../../../src/formats/protocol/records.ts';
import { type CleanUp, eventually, unique } from '../support.ts';
import { connectRaw, connectTo, type RawConnection } from './connection.ts';

export interface RawTopic {
  readonly name: string;
  readonly id: string;
  readonly partitions: readonly RawPartition[];
}

export interface RawPartition {
  readonly index: number;
  readonly leaderId: number;
  /** `host:port` */
  readonly leader: string;
  /** `host:port` of a follower. */
  readonly follower: string;
}

/**
 * Creates a topic with three replicas. Resolves when the leader of every partition accepts requests for it.
 */
export async function createRawTopic(
  clean: CleanUp,
  partitions = 1,
  configs: Readonly<Record<string, string>> = {},
  name = unique('conformance.raw'),
): Promise<RawTopic> {
  const connection = await connectRaw(clean);
  const overrides = Object.entries(configs).map(([key, value]) => ({ name: key, value }));
  const topics = [{ name, numPartitions: partitions, replicationFactor: 3, configs: overrides }];
  const created = await connection.request(createTopicsApi, 7, { topics });
  assert.equal(created.topics[0]?.errorCode, 0);
  const topic = await eventually(`leaders of ${name}`, () => describeTopic(connection, name, partitions));
  for (const partition of topic.partitions) await waitForLeadership(clean, topic, partition);
  return topic;
}

/**
 * Waits until the leader accepts requests. The metadata may name a leader before that broker has applied the
 * change.
 */
async function waitForLeadership(
  clean: CleanUp,
  topic: RawTopic,
  { index, leader }: RawPartition,
): Promise<void> {
  const connection = await connectTo(clean, leader);
  const topics = [{ name: topic.name, partitions: [{ partitionIndex: index, timestamp: -1 }] }];
  await eventually(`${topic.name} on its leader`, async () => {
    const response = await connection.request(listOffsetsApi, 5, { replicaId: -1, topics });
    return response.topics[0]?.partitions[0]?.errorCode === 0 ? true : undefined;
  });
  connection.socket.destroy();
}

/** Returns undefined until every partition has a leader. */
export async function describeTopic(
  connection: RawConnection,
  name: string,
  partitions: number,
): Promise<RawTopic | undefined> {
  const request = { topics: [{ name, topicId: zeroUuid }], allowAutoTopicCreation: false };
  const metadata = await connection.request(metadataApi, 12, request);
  const topic = metadata.topics[0];
  const addresses = new Map(metadata.brokers.map(({ nodeId, host, port }) => [nodeId, `${host}:${port}`]));
  const withLeader = (topic?.partitions ?? []).filter(({ leaderId }) => addresses.has(leaderId));
  if (topic === undefined || topic.errorCode !== 0 || withLeader.length !== partitions) return undefined;
  const rawPartitions = withLeader.map(({ partitionIndex, leaderId, replicaNodes }) => ({
    index: partitionIndex,
    leaderId,
    leader: addresses.get(leaderId) ?? '',
    follower: addresses.get(replicaNodes.find((id) => id !== leaderId) ?? -1) ?? '',
  }));
  return {
    name,
    id: topic.topicId,
    partitions: rawPartitions.sort((left, right) => left.index - right.index),
  };
}

/** Connects to the leader of the topic's first partition. */
export async function connectLeader(clean: CleanUp, topic: RawTopic): Promise<RawConnection> {
  return connectTo(clean, topic.partitions[0]?.leader ?? '');
}

/** Waits until a group or transactional ID has a coordinator, and connects to it. */
export async function connectCoordinator(
  clean: CleanUp,
  groupId: string,
  keyType: 'group' | 'transaction' = 'group',
): Promise<RawConnection> {
  const connection = await connectRaw(clean);
  const request = { keyType: keyType === 'group' ? 0 : 1, coordinatorKeys: [groupId] };
  const address = await eventually(`the coordinator of ${groupId}`, async () => {
    const response = await connection.request(findCoordinatorApi, 4, request);
    const [coordinator] = response.coordinators;
    return coordinator?.errorCode === 0 ? `${coordinator.host}:${coordinator.port}` : undefined;
  });
  return connectTo(clean, address);
}

/** The timestamp of all records from `batchOf`. It must be recent, or retention would delete them. */
export const recordTimestamp = Date.now();

/** Encodes a batch with the given values. The records have no key by default. */
export function batchOf(
  values: readonly string[],
  overrides: Omit<NewBatch, 'records'> = {},
  key: string | null = null,
): Buffer {
  return encodeBatch({
    ...overrides,
    records: values.map((value) => ({
      key: key === null ? null : Buffer.from(key),
      value: Buffer.from(value),
      timestamp: recordTimestamp,
    })),
  });
}

/** Returns the values of all records in a sequence of batches. */
export function decodeValues(records: Buffer | null | undefined): readonly string[] {
  const values: string[] = [];
  let rest = records ?? Buffer.alloc(0);
  while (rest.length > 0) {
    for (const { value } of decodeRecords(rest, codecs)) values.push(value?.toString() ?? 'null');
    rest = rest.subarray(12 + rest.readInt32BE(8));
  }
  return values;
}

/**
 * Produces to the first partition with the last version that uses topic names. Returns the partition's part
 * of the response.
 */
export async function produce(
  connection: RawConnection,
  topic: Pick<RawTopic, 'name' | 'id'>,
  records: Buffer | null,
  acks = -1,
) {
  const partitionData = [{ index: 0, records }];
  const topicData = [{ name: topic.name, topicId: topic.id, partitionData }];
  const request = { acks, timeoutMs: 10_000, topicData };
  const response = await connection.request(produceApi, 12, request);
  const partition = response.responses[0]?.partitionResponses[0];
  assert.ok(partition !== undefined);
  return partition;
}
