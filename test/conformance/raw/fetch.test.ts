/**
 * Fetch with raw requests: size limits, whole batches, delayed fetches, ordering, leader epochs and sessions
 * (KIP-227).
 */
import assert from 'node:assert/strict';
import { apiVersionsApi } from '../../../src/formats/protocol/messages/apiVersions.ts';
import { fetchApi } from '../../../src/formats/protocol/messages/fetch.ts';
import { listOffsetsApi } from '../../../src/formats/protocol/messages/listOffsets.ts';
import { cleanUp, unique } from '../support.ts';
import { connectRaw, connectTo, software } from './connection.ts';
import { fetchOne, fetchRequest, fetchVersion } from './fetching.ts';
import { batchOf, connectLeader, createRawTopic, decodeValues, produce } from './topics.ts';

/** A fetch with this wait makes the test time out, unless the broker responds early. */
const longerThanTheTestMs = 600_000;

describe('Fetch: responses', () => {
  const clean = cleanUp();

  it('returns a whole, unmodified batch even if the offset is inside it', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    const batch = batchOf(['a', 'b', 'c']);
    await produce(leader, topic, batch);
    const partition = await fetchOne(leader, topic, { offset: 2 });
    assert.equal(partition.records?.length, batch.length);
    assert.deepEqual(
      partition.records?.subarray(16),
      batch.subarray(16),
      'the bytes after the leader epoch are unchanged',
    );
    assert.equal(partition.records?.readBigInt64BE(0), 0n);
  });

  it('returns the first batch even if it exceeds all size limits (KIP-74)', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    await produce(leader, topic, batchOf(['x'.repeat(5000)]));
    await produce(leader, topic, batchOf(['y'.repeat(5000)]));
    const limited = await fetchOne(leader, topic, { maxBytes: 1, partitionMaxBytes: 1 });
    assert.deepEqual(decodeValues(limited.records), ['x'.repeat(5000)]);
  });

  it('returns no more than partitionMaxBytes', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    for (const value of ['a', 'b', 'c', 'd']) await produce(leader, topic, batchOf([value.repeat(1000)]));
    const size = batchOf(['a'.repeat(1000)]).length;
    const limited = await fetchOne(leader, topic, { partitionMaxBytes: 2 * size });
    assert.equal(limited.records?.length, 2 * size);
  });

  it('returns no records at the end, and OFFSET_OUT_OF_RANGE outside the log', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    await produce(leader, topic, batchOf(['a', 'b']));
    const end = await fetchOne(leader, topic, { offset: 2 });
    assert.deepEqual([end.errorCode, end.records?.length ?? 0, end.highWatermark], [0, 0, 2]);
    for (const offset of [3, -1]) {
      const outside = await fetchOne(leader, topic, { offset });
      assert.equal(outside.errorCode, 1, `at ${offset}`);
    }
  });

  it('returns errors for unknown topics, partitions and topic IDs, and on a follower', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    const missing = { name: unique('conformance.missing'), id: Buffer.alloc(16, 9).toString('base64url') };
    assert.equal((await fetchOne(leader, missing)).errorCode, 3);
    assert.equal((await fetchOne(leader, topic, { partition: 5 })).errorCode, 3);
    const byId = await leader.request(fetchApi, 13, fetchRequest(missing));
    assert.equal(byId.responses[0]?.partitions[0]?.errorCode, 100, 'UNKNOWN_TOPIC_ID');
    const follower = await connectTo(clean, topic.partitions[0]?.follower ?? '');
    const rejected = await follower.request(fetchApi, 10, fetchRequest(topic));
    assert.equal(rejected.responses[0]?.partitions[0]?.errorCode, 6);
  });

  it('returns UNKNOWN_LEADER_EPOCH for a future leader epoch', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    assert.equal((await fetchOne(leader, topic, { currentLeaderEpoch: 0 })).errorCode, 0);
    assert.equal((await fetchOne(leader, topic, { currentLeaderEpoch: 5 })).errorCode, 75);
    const partitions = [{ partitionIndex: 0, currentLeaderEpoch: 5, timestamp: -1 }];
    const request = { replicaId: -1, topics: [{ name: topic.name, partitions }] };
    const offsets = await leader.request(listOffsetsApi, 6, request);
    assert.equal(offsets.topics[0]?.partitions[0]?.errorCode, 75);
  });
});

describe('Fetch: waiting', () => {
  const clean = cleanUp();

  it('waits for the first record, and responds when it arrives', async () => {
    const topic = await createRawTopic(clean);
    const consumer = await connectLeader(clean, topic);
    const producer = await connectLeader(clean, topic);
    await produce(producer, topic, batchOf(['old']));
    const waiting = consumer.send(
      fetchApi,
      fetchVersion,
      fetchRequest(topic, { offset: 1, maxWaitMs: longerThanTheTestMs, minBytes: 1 }),
    );
    await produce(producer, topic, batchOf(['new']));
    const response = await waiting();
    assert.deepEqual(decodeValues(response.responses[0]?.partitions[0]?.records), ['new']);
  });

  it('waits until minBytes are available', async () => {
    const topic = await createRawTopic(clean);
    const consumer = await connectLeader(clean, topic);
    const producer = await connectLeader(clean, topic);
    const options = { maxWaitMs: 10_000, minBytes: 2500 };
    const waiting = consumer.send(fetchApi, fetchVersion, fetchRequest(topic, options));
    for (const value of ['a', 'b', 'c']) await produce(producer, topic, batchOf([value.repeat(1000)]));
    const response = await waiting();
    assert.equal(decodeValues(response.responses[0]?.partitions[0]?.records).length, 3);
  });

  it('returns an empty response after maxWaitMs', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    const started = Date.now();
    const partition = await fetchOne(leader, topic, { maxWaitMs: 400, minBytes: 1 });
    const tookMs = Date.now() - started;
    assert.deepEqual([partition.errorCode, partition.records?.length ?? 0], [0, 0]);
    assert.ok(tookMs >= 350, `took ${tookMs} ms`);
  });

  it('delays later responses on the same connection, but not on other connections', async () => {
    const topic = await createRawTopic(clean);
    const consumer = await connectLeader(clean, topic);
    const other = await connectRaw(clean);
    const fetched = consumer.send(
      fetchApi,
      fetchVersion,
      fetchRequest(topic, { maxWaitMs: 1500, minBytes: 1 }),
    );
    const queued = consumer.send(apiVersionsApi, 0, software);
    assert.equal((await other.request(apiVersionsApi, 0, software)).errorCode, 0);
    assert.equal(consumer.unreadFrameCount, 0, 'the later response has not overtaken the fetch');
    assert.equal((await fetched()).errorCode, 0);
    assert.equal((await queued()).errorCode, 0);
  });

  it('responds immediately if a partition has an error', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    const partition = await fetchOne(leader, topic, {
      offset: 99,
      maxWaitMs: longerThanTheTestMs,
      minBytes: 1,
    });
    assert.equal(partition.errorCode, 1);
  });
});

describe('Fetch: sessions', () => {
  const clean = cleanUp();

  it('returns only changed partitions in an incremental fetch', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    await produce(leader, topic, batchOf(['a']));
    const opened = await leader.request(fetchApi, fetchVersion, fetchRequest(topic, { sessionEpoch: 0 }));
    assert.equal(opened.errorCode, 0);
    assert.ok(opened.sessionId > 0);
    assert.equal(opened.responses.length, 1);
    const { sessionId } = opened;
    const advance = fetchRequest(topic, { offset: 1, sessionId, sessionEpoch: 1 });
    const unchanged = await leader.request(fetchApi, fetchVersion, advance);
    assert.deepEqual([unchanged.errorCode, unchanged.sessionId, unchanged.responses], [0, sessionId, []]);
    await produce(leader, topic, batchOf(['b']));
    const request = {
      ...fetchRequest(topic, { sessionId, sessionEpoch: 2, maxWaitMs: 2000, minBytes: 1 }),
      topics: [],
    };
    const changed = await leader.request(fetchApi, fetchVersion, request);
    assert.deepEqual(decodeValues(changed.responses[0]?.partitions[0]?.records), ['b']);
  });

  it('omits a forgotten partition', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    await produce(leader, topic, batchOf(['a']));
    const { sessionId } = await leader.request(
      fetchApi,
      fetchVersion,
      fetchRequest(topic, { sessionEpoch: 0 }),
    );
    const forget = {
      ...fetchRequest(topic, { sessionId, sessionEpoch: 1 }),
      topics: [],
      forgottenTopicsData: [{ topic: topic.name, topicId: topic.id, partitions: [0] }],
    };
    const response = await leader.request(fetchApi, fetchVersion, forget);
    assert.deepEqual([response.errorCode, response.responses], [0, []]);
  });

  it('rejects an unknown session ID and a wrong session epoch', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    const unknown = fetchRequest(topic, { sessionId: 123_456_789, sessionEpoch: 1 });
    assert.equal((await leader.request(fetchApi, fetchVersion, unknown)).errorCode, 70);
    const { sessionId } = await leader.request(
      fetchApi,
      fetchVersion,
      fetchRequest(topic, { sessionEpoch: 0 }),
    );
    const wrongEpoch = fetchRequest(topic, { sessionId, sessionEpoch: 5 });
    assert.equal((await leader.request(fetchApi, fetchVersion, wrongEpoch)).errorCode, 71);
  });

  it('closes the session and returns a full response for epoch -1', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    await produce(leader, topic, batchOf(['a']));
    const { sessionId } = await leader.request(
      fetchApi,
      fetchVersion,
      fetchRequest(topic, { sessionEpoch: 0 }),
    );
    const closing = fetchRequest(topic, { sessionId, sessionEpoch: -1 });
    const last = await leader.request(fetchApi, fetchVersion, closing);
    assert.deepEqual([last.errorCode, last.sessionId, last.responses.length], [0, 0, 1]);
    const after = fetchRequest(topic, { sessionId, sessionEpoch: 1 });
    assert.equal((await leader.request(fetchApi, fetchVersion, after)).errorCode, 70);
  });
});
