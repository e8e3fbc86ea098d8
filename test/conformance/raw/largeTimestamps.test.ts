/** Batches with 64-bit values beyond 2^53, such as a timestamp in nanoseconds. */
import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { crc32c } from '../../../src/formats/protocol/crc32c.ts';
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { produceApi } from '../../../src/formats/protocol/messages/produce.ts';
import { batchHeaderSize, crcStart, writeCrc } from '../../../src/formats/protocol/recordBatch.ts';
import { decodeRecords, writeBatchHeader } from '../../../src/formats/protocol/records.ts';
import { isEddy } from '../cluster.ts';
import { cleanUp } from '../support.ts';
import { fetchAll } from './fetching.ts';
import { batchOf, connectLeader, createRawTopic, produce } from './topics.ts';
import { TransactionalProducer } from './transactionalProducer.ts';

const { NONE, INVALID_TIMESTAMP } = errorCodes;
const maxLong = 2n ** 63n - 1n;
const milliseconds = BigInt(Date.now());
const nanoseconds = milliseconds * 1_000_000n + 1n;
const headerPositions = { baseOffset: 0, baseTimestamp: 27, maxTimestamp: 35, producerId: 43 };

function encodeVarint(value: bigint): readonly number[] {
  const bytes: number[] = [];
  let rest = (value << 1n) ^ (value >> 63n);
  for (; rest >= 128n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128);
  return [...bytes, Number(rest)];
}

function setHeaderField(batch: Buffer, field: keyof typeof headerPositions, value: bigint): Buffer {
  batch.writeBigInt64BE(value, headerPositions[field]);
  writeCrc(batch, 0, crc32c(batch, crcStart));
  return batch;
}

/** Encodes one record for each timestamp, with an empty key and value. */
function encodeTimestamps(timestamps: readonly bigint[], isCompressed = false): Buffer {
  const [base = 0n] = timestamps;
  const records = timestamps.flatMap((timestamp, index) => {
    const fields = [0, ...encodeVarint(timestamp - base), ...encodeVarint(BigInt(index)), 0, 0, 0];
    return [...encodeVarint(BigInt(fields.length)), ...fields];
  });
  const body = isCompressed ? gzipSync(Buffer.from(records)) : Buffer.from(records);
  const batch = Buffer.concat([Buffer.alloc(batchHeaderSize), body]);
  const { length: count } = timestamps;
  const summary = { count, maxOffsetDelta: count - 1, baseTimestamp: 0, maxTimestamp: 0 };
  writeBatchHeader(batch, { codec: isCompressed ? 1 : undefined }, summary);
  setHeaderField(batch, 'baseTimestamp', base);
  const max = timestamps.reduce((a, b) => (a > b ? a : b));
  return setHeaderField(batch, 'maxTimestamp', max);
}

describe('a batch with values beyond 2^53', () => {
  const clean = cleanUp();
  const mixtures = [[nanoseconds], [maxLong], [milliseconds, nanoseconds], [nanoseconds, milliseconds]];

  async function connectTopic(configs: Readonly<Record<string, string>> = {}) {
    const topic = await createRawTopic(clean, 1, configs);
    return { topic, leader: await connectLeader(clean, topic) };
  }

  it('is rejected with the index of each timestamp in nanoseconds', async () => {
    const { topic, leader } = await connectTopic();
    for (const isCompressed of [false, true]) {
      for (const timestamps of mixtures) {
        const response = await produce(leader, topic, encodeTimestamps(timestamps, isCompressed));
        assert.equal(response.errorCode, INVALID_TIMESTAMP);
        assert.deepEqual(
          response.recordErrors.map(({ batchIndex }) => batchIndex),
          [timestamps.findIndex((timestamp) => timestamp !== milliseconds)],
        );
      }
    }
  });

  it('is rejected if only its records have the large timestamp', async () => {
    const { topic, leader } = await connectTopic();
    const batch = setHeaderField(encodeTimestamps([milliseconds, nanoseconds]), 'maxTimestamp', -1n);
    assert.equal((await produce(leader, topic, batch)).errorCode, INVALID_TIMESTAMP);
  });

  for (const policy of ['delete', 'compact']) {
    it(`gets the log append time instead of its timestamps, with cleanup.policy=${policy}`, async () => {
      for (const timestamps of mixtures) {
        const configs = { 'message.timestamp.type': 'LogAppendTime', 'cleanup.policy': policy };
        const { topic, leader } = await connectTopic(configs);
        const { errorCode, logAppendTimeMs } = await produce(leader, topic, encodeTimestamps(timestamps));
        assert.equal(errorCode, NONE);
        assert.deepEqual(
          Array.from(decodeRecords(await fetchAll(leader, topic)), ({ timestamp }) => timestamp),
          timestamps.map(() => logAppendTimeMs),
        );
      }
    });
  }

  it('is stored exactly or rejected if the topic allows every timestamp', async () => {
    const { topic, leader } = await connectTopic({ 'message.timestamp.after.max.ms': String(maxLong) });
    const largestSafe = encodeTimestamps([2n ** 53n - 1n]);
    assert.equal((await produce(leader, topic, largestSafe)).errorCode, NONE);
    assert.deepEqual((await fetchAll(leader, topic)).subarray(crcStart), largestSafe.subarray(crcStart));
    const { errorCode } = await produce(leader, topic, encodeTimestamps([nanoseconds]));
    assert.equal(errorCode, isEddy() ? INVALID_TIMESTAMP : NONE);
  });

  for (const field of Object.keys(headerPositions) as (keyof typeof headerPositions)[]) {
    it(`gets a response with any ${field}, also in a transaction`, async () => {
      const { topic, leader } = await connectTopic();
      const { transactionalId, ...producer } = (await TransactionalProducer.start(clean)).identity;
      for (const value of [-maxLong - 1n, -nanoseconds, nanoseconds, maxLong]) {
        await produce(leader, topic, setHeaderField(batchOf(['a'], { baseSequence: 0 }), field, value));
        const batch = batchOf(['a'], { ...producer, baseSequence: 0, transactional: true });
        const partitionData = [{ index: 0, records: setHeaderField(batch, field, value) }];
        const topicData = [{ name: topic.name, topicId: topic.id, partitionData }];
        await leader.request(produceApi, 12, { transactionalId, acks: -1, timeoutMs: 10_000, topicData });
      }
      assert.equal((await produce(leader, topic, batchOf(['b']))).errorCode, NONE);
    });
  }
});
