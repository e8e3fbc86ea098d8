/** Produce with raw requests: acks, leaders, corrupt batches and idempotence. */
import assert from 'node:assert/strict';
import { initProducerIdApi } from '../../../src/formats/protocol/messages/initProducerId.ts';
import { produceApi } from '../../../src/formats/protocol/messages/produce.ts';
import { encodeBatch } from '../../../src/formats/protocol/records.ts';
import { captureLog, isEddy } from '../cluster.ts';
import { type CleanUp, cleanUp, eventually, unique } from '../support.ts';
import { connectRaw, connectTo, type RawConnection } from './connection.ts';
import { fetchAll } from './fetching.ts';
import { batchOf, connectLeader, createRawTopic, decodeValues, produce, type RawTopic } from './topics.ts';

describe('Produce: acks', () => {
  const clean = cleanUp();

  it('sends no response with acks=0', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    leader.send(produceApi, 9, produceRequest(topic, batchOf(['silent']), 0));
    const result = await produce(leader, topic, batchOf(['loud']));
    assert.equal(result.baseOffset, 1);
    assert.deepEqual(decodeValues(await fetchAll(leader, topic)), ['silent', 'loud']);
  });

  it('closes the connection when a request with acks=0 fails', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    const missing = { name: unique('conformance.missing'), id: topic.id };
    const log = captureLog(clean, /closed the connection .*: a request that expects no response failed/);
    leader.send(produceApi, 9, produceRequest(missing, batchOf(['lost']), 0));
    await leader.closed;
    if (isEddy()) await eventually('the reason in the log', () => log[0]);
  });

  it('rejects acks=2 with INVALID_REQUIRED_ACKS', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    const partition = await produce(leader, topic, batchOf(['a']), 2);
    assert.deepEqual([partition.errorCode, partition.baseOffset], [21, -1]);
  });

  it('responds in request order regardless of acks', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    const waiting = Array.from({ length: 20 }, (_, index) =>
      leader.send(produceApi, 9, produceRequest(topic, batchOf([`${index}`]), index % 2 === 0 ? -1 : 1)),
    );
    for (const [index, response] of waiting.entries()) {
      const { responses } = await response();
      assert.equal(responses[0]?.partitionResponses[0]?.baseOffset, index);
    }
  });
});

describe('Produce: validation', () => {
  const clean = cleanUp();

  it('rejects zstd before v7 with UNSUPPORTED_COMPRESSION_TYPE', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    const identityCodec = {
      compress: (_codec: number, bytes: Buffer) => bytes,
      decompress: (_codec: number, bytes: Buffer) => bytes,
    };
    const batch = batchOf(['a'], { codec: 4, compression: identityCodec });
    const { responses } = await leader.request(produceApi, 6, produceRequest(topic, batch, -1));
    assert.equal(responses[0]?.partitionResponses[0]?.errorCode, 76);
  });

  it('returns NOT_LEADER_OR_FOLLOWER on a follower, with the current leader from v10 on', async () => {
    const topic = await createRawTopic(clean);
    const [partition] = topic.partitions;
    assert.ok(partition !== undefined);
    const follower = await connectTo(clean, partition.follower);
    const request = produceRequest(topic, batchOf(['a']), -1);
    const old = await follower.request(produceApi, 9, request);
    assert.equal(old.responses[0]?.partitionResponses[0]?.errorCode, 6);
    const withLeaderHint = await follower.request(produceApi, 10, request);
    const [result] = withLeaderHint.responses[0]?.partitionResponses ?? [];
    assert.equal(result?.errorCode, 6);
    assert.deepEqual(result?.currentLeader, { leaderId: partition.leaderId, leaderEpoch: 0 });
    assert.deepEqual(
      withLeaderHint.nodeEndpoints.map(({ nodeId, host, port }) => [nodeId, `${host}:${port}`]),
      [[partition.leaderId, partition.leader]],
    );
  });

  it('returns errors for an unknown topic, partition or topic ID', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    const missing = { name: unique('conformance.missing'), id: Buffer.alloc(16, 9).toString('base64url') };
    assert.equal((await produce(leader, missing, batchOf(['a']))).errorCode, 3);
    const byId = await leader.request(produceApi, 13, produceRequest(missing, batchOf(['a']), -1));
    assert.equal(byId.responses[0]?.partitionResponses[0]?.errorCode, 100, 'UNKNOWN_TOPIC_ID');
    const partitionData = [{ index: 7, records: batchOf(['a']) }];
    const topicData = [{ name: topic.name, topicId: topic.id, partitionData }];
    const other = await leader.request(produceApi, 9, { acks: -1, timeoutMs: 5000, topicData });
    assert.equal(other.responses[0]?.partitionResponses[0]?.errorCode, 3);
  });

  it('returns a separate result for each partition', async () => {
    const topic = await createRawTopic(clean, 3);
    const leader = await connectLeader(clean, topic);
    const partitionData = [0, 1, 2].map((index) => ({ index, records: batchOf([`${index}`]) }));
    const topicData = [{ name: topic.name, topicId: topic.id, partitionData }];
    const response = await leader.request(produceApi, 9, { acks: 1, timeoutMs: 5000, topicData });
    const codes = new Map(
      response.responses[0]?.partitionResponses.map((result) => [result.index, result.errorCode]),
    );
    for (const partition of topic.partitions) {
      const isLeader = partition.leaderId === topic.partitions[0]?.leaderId;
      assert.equal(codes.get(partition.index), isLeader ? 0 : 6);
    }
  });

  const invalidBatches: readonly (readonly [string, () => Buffer, number])[] = [
    [
      'a wrong checksum',
      () => mutate(batchOf(['a']), (batch) => batch.writeUInt8(0x7f, batch.length - 2)),
      2,
    ],
    ['a truncated batch', () => batchOf(['abcdef']).subarray(0, 70), 87],
    [
      'a batch longer than its bytes',
      () => mutate(batchOf(['a']), (batch) => batch.writeInt32BE(5000, 8)),
      87,
    ],
    ['two batches', () => Buffer.concat([batchOf(['a']), batchOf(['b'])]), 87],
    ['no batch at all', () => Buffer.alloc(0), 87],
    ['magic 1', () => mutate(batchOf(['a']), (batch) => batch.writeUInt8(1, 16)), 87],
    [
      'a control batch',
      () => encodeBatch({ control: true, records: [{ key: Buffer.alloc(4), value: null }] }),
      87,
    ],
    ['offset deltas that skip', () => batchWithOffsetGap(), 87],
  ];
  for (const [description, records, errorCode] of invalidBatches) {
    it(`rejects ${description} with error ${errorCode}, and accepts the next batch`, async () => {
      const topic = await createRawTopic(clean);
      const leader = await connectLeader(clean, topic);
      assert.equal((await produce(leader, topic, records())).errorCode, errorCode);
      const after = await produce(await connectLeader(clean, topic), topic, batchOf(['after']));
      assert.deepEqual([after.errorCode, after.baseOffset], [0, 0]);
    });
  }
});

describe('Produce: idempotence', () => {
  const clean = cleanUp();

  it('returns the original offset for a duplicate of one of the last five batches', async () => {
    const { topic, leader, batch } = await setUpIdempotentProducer(clean);
    for (let sequence = 0; sequence < 6; sequence += 1) {
      const appended = await produce(leader, topic, batch(sequence));
      assert.deepEqual([appended.errorCode, appended.baseOffset], [0, sequence]);
    }
    for (let sequence = 1; sequence < 6; sequence += 1) {
      const again = await produce(leader, topic, batch(sequence));
      assert.deepEqual([again.errorCode, again.baseOffset], [0, sequence]);
    }
    assert.deepEqual(decodeValues(await fetchAll(leader, topic)), ['0', '1', '2', '3', '4', '5']);
  });

  it('rejects a duplicate of an older batch', async () => {
    const { topic, leader, batch } = await setUpIdempotentProducer(clean);
    for (let sequence = 0; sequence < 6; sequence += 1) await produce(leader, topic, batch(sequence));
    assert.equal((await produce(leader, topic, batch(0))).errorCode, 45, 'OUT_OF_ORDER_SEQUENCE_NUMBER');
  });

  it('rejects a sequence gap with OUT_OF_ORDER_SEQUENCE_NUMBER', async () => {
    const { topic, leader, batch } = await setUpIdempotentProducer(clean);
    await produce(leader, topic, batch(0));
    assert.equal((await produce(leader, topic, batch(2))).errorCode, 45);
    assert.equal((await produce(leader, topic, batch(1))).baseOffset, 1);
  });

  it('requires a new epoch to start at sequence 0, and fences the old epoch', async () => {
    const { topic, leader, batch } = await setUpIdempotentProducer(clean);
    await produce(leader, topic, batch(0));
    assert.equal((await produce(leader, topic, batch(1, 1))).errorCode, 45, 'not at sequence 0');
    assert.equal((await produce(leader, topic, batch(0, 1))).errorCode, 0);
    assert.equal((await produce(leader, topic, batch(1, 0))).errorCode, 47, 'INVALID_PRODUCER_EPOCH');
  });

  it('accepts any first sequence from an unknown producer', async () => {
    const { topic, leader, batch } = await setUpIdempotentProducer(clean);
    assert.equal((await produce(leader, topic, batch(17))).errorCode, 0);
    assert.equal((await produce(leader, topic, batch(18))).errorCode, 0);
  });
});

interface IdempotentSetup {
  readonly topic: RawTopic;
  readonly leader: RawConnection;
  /** Creates a batch with one record whose value is the sequence number. */
  batch(sequence: number, producerEpoch?: number): Buffer;
}

async function setUpIdempotentProducer(clean: CleanUp): Promise<IdempotentSetup> {
  const topic = await createRawTopic(clean);
  const connection = await connectRaw(clean);
  const request = { transactionalId: null, transactionTimeoutMs: 60_000 };
  const { producerId } = await eventually('a producer id', async () => {
    const response = await connection.request(initProducerIdApi, 4, request);
    return response.errorCode === 0 ? response : undefined;
  });
  return {
    topic,
    leader: await connectLeader(clean, topic),
    batch: (sequence, producerEpoch = 0) =>
      batchOf([`${sequence}`], { producerId, producerEpoch, baseSequence: sequence }),
  };
}

function produceRequest(topic: Pick<RawTopic, 'name' | 'id'>, records: Buffer, acks: number) {
  const topicData = [{ name: topic.name, topicId: topic.id, partitionData: [{ index: 0, records }] }];
  return { acks, timeoutMs: 5000, topicData };
}

function mutate(batch: Buffer, change: (batch: Buffer) => void): Buffer {
  change(batch);
  return batch;
}

function batchWithOffsetGap(): Buffer {
  const record = { key: null, value: Buffer.from('x') };
  return encodeBatch({ records: [record, { ...record, offsetDelta: 3 }] });
}
