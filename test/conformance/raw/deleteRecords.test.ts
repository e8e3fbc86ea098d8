/** DeleteRecords with raw requests (KIP-107): the new log start offset, and the cases that are rejected. */
import assert from 'node:assert/strict';
import { deleteRecordsApi } from '../../../src/formats/protocol/messages/deleteRecords.ts';
import { listOffsetsApi } from '../../../src/formats/protocol/messages/listOffsets.ts';
import { cleanUp, unique } from '../support.ts';
import { connectRaw, connectTo, type RawConnection } from './connection.ts';
import { fetchOne } from './fetching.ts';
import {
  batchOf,
  connectCoordinator,
  connectLeader,
  createRawTopic,
  decodeValues,
  produce,
  type RawTopic,
} from './topics.ts';

const highWatermark = -1;

describe('DeleteRecords', () => {
  const clean = cleanUp();

  async function topicWithRecords(configs: Readonly<Record<string, string>> = {}) {
    const topic = await createRawTopic(clean, 1, configs);
    const leader = await connectLeader(clean, topic);
    for (const values of [['a', 'b', 'c'], ['d']]) await produce(leader, topic, keyedBatch(values));
    return { topic, leader };
  }

  it('moves the log start offset into a batch, which is still fetched whole', async () => {
    const { topic, leader } = await topicWithRecords();
    assert.deepEqual(await deleteBefore(leader, topic, 2), { errorCode: 0, lowWatermark: 2 });
    assert.equal(await listOffset(leader, topic, -2), 2);
    assert.equal(await listOffset(leader, topic, -1), 4);
    assert.equal(await listOffset(leader, topic, 0), 2, 'records before the start are not found by time');
    const deleted = await fetchOne(leader, topic, { offset: 1 });
    assert.deepEqual(
      [deleted.errorCode, deleted.highWatermark, deleted.lastStableOffset, deleted.logStartOffset],
      [1, -1, -1, -1],
    );
    const fetched = await fetchOne(leader, topic, { offset: 2 });
    assert.deepEqual([fetched.errorCode, fetched.logStartOffset], [0, 2]);
    assert.deepEqual(decodeValues(fetched.records), ['a', 'b', 'c', 'd']);
  });

  it('treats -1 as the high watermark, and the log continues from there', async () => {
    const { topic, leader } = await topicWithRecords();
    assert.deepEqual(await deleteBefore(leader, topic, highWatermark), { errorCode: 0, lowWatermark: 4 });
    assert.equal(await listOffset(leader, topic, -2), 4);
    const result = await produce(leader, topic, keyedBatch(['e']));
    assert.deepEqual([result.errorCode, result.baseOffset, result.logStartOffset], [0, 4, 4]);
    assert.deepEqual(decodeValues((await fetchOne(leader, topic, { offset: 4 })).records), ['e']);
  });

  it('never moves the log start offset back', async () => {
    const { topic, leader } = await topicWithRecords();
    await deleteBefore(leader, topic, 3);
    assert.deepEqual(await deleteBefore(leader, topic, 1), { errorCode: 0, lowWatermark: 3 });
    assert.equal(await listOffset(leader, topic, -2), 3);
  });

  it('returns OFFSET_OUT_OF_RANGE for an offset above the high watermark or below -1', async () => {
    const { topic, leader } = await topicWithRecords();
    for (const offset of [5, -2]) {
      assert.deepEqual(await deleteBefore(leader, topic, offset), { errorCode: 1, lowWatermark: -1 });
    }
    assert.equal(await listOffset(leader, topic, -2), 0);
  });

  it('returns POLICY_VIOLATION unless cleanup.policy includes delete', async () => {
    const compacted = await topicWithRecords({ 'cleanup.policy': 'compact' });
    assert.deepEqual(await deleteBefore(compacted.leader, compacted.topic, 2), {
      errorCode: 44,
      lowWatermark: -1,
    });
    const both = await topicWithRecords({ 'cleanup.policy': 'compact,delete' });
    assert.deepEqual(await deleteBefore(both.leader, both.topic, 2), { errorCode: 0, lowWatermark: 2 });
  });

  it('returns errors on a follower and for unknown topics and partitions', async () => {
    const { topic, leader } = await topicWithRecords();
    const follower = await connectTo(clean, topic.partitions[0]?.follower ?? '');
    assert.deepEqual(await deleteBefore(follower, topic, 2), { errorCode: 6, lowWatermark: -1 });
    const unknown = { name: unique('conformance.unknown') };
    assert.deepEqual(await deleteBefore(leader, unknown, 2), { errorCode: 3, lowWatermark: -1 });
    assert.deepEqual(await deleteBefore(leader, topic, 2, 9), { errorCode: 3, lowWatermark: -1 });
  });

  it('returns INVALID_TOPIC_EXCEPTION for an internal topic', async () => {
    const coordinator = await connectCoordinator(clean, unique('conformance.group'));
    const result = await deleteBefore(coordinator, { name: '__consumer_offsets' }, highWatermark);
    assert.deepEqual(result, { errorCode: 17, lowWatermark: -1 });
  });

  it('returns a separate result for each partition', async () => {
    const topic = await createRawTopic(clean, 2);
    const leader = await connectLeader(clean, topic);
    await produce(leader, topic, batchOf(['a']));
    const partitions = [
      { partitionIndex: 0, offset: 1 },
      { partitionIndex: 7, offset: 1 },
    ];
    const request = { topics: [{ name: topic.name, partitions }], timeoutMs: 10_000 };
    const response = await leader.request(deleteRecordsApi, 2, request);
    const result = response.topics[0]?.partitions.map((partition) => [
      partition.partitionIndex,
      partition.errorCode,
    ]);
    assert.deepEqual(result?.sort(), [
      [0, 0],
      [7, 3],
    ]);
  });

  it('returns an empty response for an empty request', async () => {
    const connection = await connectRaw(clean);
    const response = await connection.request(deleteRecordsApi, 2, { topics: [], timeoutMs: 1000 });
    assert.deepEqual(response.topics, []);
  });
});

/** Creates a batch whose records have keys, as a compacted topic requires. */
function keyedBatch(values: readonly string[]): Buffer {
  return batchOf(values, {}, 'key');
}

async function deleteBefore(
  leader: RawConnection,
  topic: Pick<RawTopic, 'name'>,
  offset: number,
  partitionIndex = 0,
) {
  const topics = [{ name: topic.name, partitions: [{ partitionIndex, offset }] }];
  const response = await leader.request(deleteRecordsApi, 2, { topics, timeoutMs: 10_000 });
  const [partition] = response.topics[0]?.partitions ?? [];
  assert.equal(response.topics[0]?.name, topic.name);
  assert.equal(partition?.partitionIndex, partitionIndex);
  return { errorCode: partition?.errorCode, lowWatermark: partition?.lowWatermark };
}

async function listOffset(leader: RawConnection, topic: RawTopic, timestamp: number) {
  const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0, timestamp }] }];
  const response = await leader.request(listOffsetsApi, 9, { replicaId: -1, topics });
  return response.topics[0]?.partitions[0]?.offset;
}
