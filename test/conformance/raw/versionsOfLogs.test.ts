/**
 * Every version of the APIs that inspect and truncate logs: DeleteRecords, DescribeLogDirs,
 * AlterReplicaLogDirs and DescribeProducers.
 */
import assert from 'node:assert/strict';
import { alterReplicaLogDirsApi } from '../../../src/formats/protocol/messages/alterReplicaLogDirs.ts';
import { deleteRecordsApi } from '../../../src/formats/protocol/messages/deleteRecords.ts';
import { describeLogDirsApi } from '../../../src/formats/protocol/messages/describeLogDirs.ts';
import { describeProducersApi } from '../../../src/formats/protocol/messages/describeProducers.ts';
import { initProducerIdApi } from '../../../src/formats/protocol/messages/initProducerId.ts';
import { listOffsetsApi } from '../../../src/formats/protocol/messages/listOffsets.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { connectRaw, connectTo, type RawConnection } from './connection.ts';
import { batchOf, connectLeader, createRawTopic, produce, type RawTopic, recordTimestamp } from './topics.ts';
import { versionsOf } from './versions.ts';

describe('every version: DeleteRecords, DescribeLogDirs, DescribeProducers', () => {
  const clean = cleanUp();

  for (const version of versionsOf(deleteRecordsApi)) {
    it(`DeleteRecords v${version}`, async () => {
      const topic = await createRawTopic(clean);
      const leader = await connectLeader(clean, topic);
      await produce(leader, topic, batchOf(['a', 'b']));
      const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0, offset: 1 }] }];
      const response = await leader.request(deleteRecordsApi, version, { topics, timeoutMs: 10_000 });
      const partitions = [{ partitionIndex: 0, lowWatermark: 1, errorCode: 0 }];
      assert.deepEqual(response, { throttleTimeMs: 0, topics: [{ name: topic.name, partitions }] });
    });
  }

  for (const version of versionsOf(describeLogDirsApi)) {
    it(`DescribeLogDirs v${version}`, async () => {
      const topic = await createRawTopic(clean, 2);
      const leader = await connectLeader(clean, topic);
      const batch = batchOf(['a', 'b']);
      await produce(leader, topic, batch);
      const requested = [{ topic: topic.name, partitions: [0, 5] }];
      const response = await leader.request(describeLogDirsApi, version, { topics: requested });
      assert.equal(response.errorCode, 0);
      const [directory] = response.results;
      assert.deepEqual([response.results.length, directory?.errorCode], [1, 0]);
      assert.match(directory?.logDir ?? '', /^\/./);
      const partition = { partitionIndex: 0, partitionSize: batch.length, offsetLag: 0, isFutureKey: false };
      assert.deepEqual(directory?.topics, [{ name: topic.name, partitions: [partition] }]);
      if (version >= 4) {
        const { totalBytes = 0, usableBytes = 0 } = directory ?? {};
        assert.ok(totalBytes >= usableBytes && usableBytes > 0, `${usableBytes} of ${totalBytes}`);
      }
      if (version >= 5) assert.equal(directory?.isCordoned, false);
    });

    it(`DescribeLogDirs v${version} describes all topics, and omits an unknown one`, async () => {
      const topic = await createRawTopic(clean, 2);
      const leader = await connectLeader(clean, topic);
      const all = await eventually('both replicas', async () => {
        const response = await leader.request(describeLogDirsApi, version, { topics: null });
        const found = response.results[0]?.topics.find(({ name }) => name === topic.name);
        return found?.partitions.length === 2 ? response : undefined;
      });
      const names = all.results[0]?.topics.map(({ name }) => name) ?? [];
      assert.ok(!names.includes('__cluster_metadata'), 'the metadata log is not listed as a topic');
      const missing = [{ topic: unique('conformance.missing'), partitions: [0] }];
      const none = await leader.request(describeLogDirsApi, version, { topics: missing });
      assert.deepEqual(none.results[0]?.topics, []);
    });
  }

  it('DescribeProducers v0 returns the same state on the leader and on a follower', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    const follower = await connectTo(clean, topic.partitions[0]?.follower ?? '');
    await produce(leader, topic, batchOf(['not idempotent']));
    assert.deepEqual(await describeProducers(leader, topic), {
      errorCode: 0,
      errorMessage: null,
      producers: [],
    });
    const { producerId } = await initProducer();
    for (const baseSequence of [0, 2]) {
      const batch = batchOf(['a', 'b'], { producerId, producerEpoch: 0, baseSequence });
      assert.equal((await produce(leader, topic, batch)).errorCode, 0);
    }
    const producer = {
      producerId,
      producerEpoch: 0,
      lastSequence: 3,
      lastTimestamp: recordTimestamp,
      coordinatorEpoch: -1,
      currentTxnStartOffset: -1,
    };
    assert.deepEqual((await describeProducers(leader, topic)).producers, [producer]);
    await eventually('the follower knows the producer', async () => {
      const { errorCode, producers } = await describeProducers(follower, topic);
      assert.equal(errorCode, 0);
      assert.deepEqual(producers, [producer]);
      return true;
    });
  });

  it('DescribeProducers retains a producer whose records were deleted, and a new epoch resets its sequence', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    const { producerId } = await initProducer();
    await produce(leader, topic, batchOf(['a', 'b'], { producerId, producerEpoch: 0, baseSequence: 0 }));
    const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0, offset: -1 }] }];
    await leader.request(deleteRecordsApi, 2, { topics, timeoutMs: 10_000 });
    const known = (await describeProducers(leader, topic)).producers;
    assert.deepEqual(
      known?.map((state) => [state.producerEpoch, state.lastSequence]),
      [[0, 1]],
    );
    await produce(leader, topic, batchOf(['c'], { producerId, producerEpoch: 1, baseSequence: 0 }));
    const bumped = (await describeProducers(leader, topic)).producers;
    assert.deepEqual(
      bumped?.map((state) => [state.producerEpoch, state.lastSequence]),
      [[1, 0]],
    );
  });

  it('DescribeProducers returns errors for unknown topics and partitions', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    assert.equal((await describeProducers(leader, topic, 4)).errorCode, 3);
    const missing = { name: unique('conformance.missing') };
    assert.equal((await describeProducers(leader, missing)).errorCode, 3);
  });

  for (const version of versionsOf(alterReplicaLogDirsApi)) {
    it(`AlterReplicaLogDirs v${version} accepts only the broker's single log directory`, async () => {
      const topic = await createRawTopic(clean, 2);
      const leader = await connectLeader(clean, topic);
      const { results } = await leader.request(describeLogDirsApi, 4, { topics: null });
      const logDir = results[0]?.logDir ?? '';
      const move = async (path: string, name: string, partitions: readonly number[]) => {
        const dirs = [{ path, topics: [{ name, partitions }] }];
        const response = await leader.request(alterReplicaLogDirsApi, version, { dirs });
        return response.results.map(({ topicName, partitions: moved }) => [
          topicName,
          Object.fromEntries(moved.map(({ partitionIndex, errorCode }) => [partitionIndex, errorCode])),
        ]);
      };
      assert.deepEqual(await move(logDir, topic.name, [0, 7]), [[topic.name, { 0: 0, 7: 3 }]]);
      assert.deepEqual(await move('/nowhere', topic.name, [0]), [[topic.name, { 0: 57 }]]);
      assert.deepEqual(await move(logDir, 'conformance.missing', [0]), [['conformance.missing', { 0: 3 }]]);
    });
  }

  for (const version of versionsOf(listOffsetsApi, 8)) {
    it(`ListOffsets v${version} handles the tiered storage timestamps without tiered storage`, async () => {
      const topic = await createRawTopic(clean);
      const leader = await connectLeader(clean, topic);
      await produce(leader, topic, batchOf(['a', 'b', 'c']));
      const deleted = [{ name: topic.name, partitions: [{ partitionIndex: 0, offset: 2 }] }];
      await leader.request(deleteRecordsApi, 2, { topics: deleted, timeoutMs: 10_000 });
      const listOffset = async (timestamp: number) => {
        const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0, timestamp }] }];
        const request = { replicaId: -1, topics, timeoutMs: 5000 };
        const [result] = (await leader.request(listOffsetsApi, version, request)).topics[0]?.partitions ?? [];
        return [result?.errorCode, result?.offset, result?.timestamp, result?.leaderEpoch];
      };
      assert.deepEqual(await listOffset(-2), [0, 2, -1, 0], 'earliest');
      assert.deepEqual(await listOffset(-4), [0, 2, -1, 0], 'earliest local');
      if (version >= 9) assert.deepEqual(await listOffset(-5), [0, -1, -1, -1], 'latest tiered');
      if (version >= 11) assert.deepEqual(await listOffset(-6), [0, -1, -1, -1], 'earliest pending upload');
    });
  }

  async function initProducer() {
    const connection = await connectRaw(clean);
    const request = { transactionalId: null, transactionTimeoutMs: 60_000 };
    return eventually('a producer id', async () => {
      const response = await connection.request(initProducerIdApi, 4, request);
      return response.errorCode === 0 ? response : undefined;
    });
  }
});

async function describeProducers(connection: RawConnection, { name }: Pick<RawTopic, 'name'>, index = 0) {
  const request = { topics: [{ name, partitionIndexes: [index] }] };
  const response = await connection.request(describeProducersApi, 0, request);
  const [partition] = response.topics[0]?.partitions ?? [];
  const { errorCode, errorMessage, activeProducers: producers } = partition ?? {};
  return { errorCode, errorMessage, producers };
}
