/**
 * Log compaction: which records remain at which offsets, when tombstones are removed, and the effect on
 * consumers and producers.
 */
import assert from 'node:assert/strict';
import { initProducerIdApi } from '../../../src/formats/protocol/messages/initProducerId.ts';
import {
  batchPositions,
  batchView,
  readBaseOffset,
  readBaseSequence,
  readDeleteHorizon,
  readLastOffset,
  readProducerId,
  readRecordCount,
} from '../../../src/formats/protocol/recordBatch.ts';
import { decodeRecords, encodeBatch, type NewBatch } from '../../../src/formats/protocol/records.ts';
import { connectRaw, type RawConnection } from '../raw/connection.ts';
import { fetchOne } from '../raw/fetching.ts';
import { connectLeader, describeTopic, produce, type RawTopic } from '../raw/topics.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { connectAdmin, readAll } from './clients.ts';

/** The cleaners run at least once per second, and the three replicas are cleaned one after another. */
const cleanerTimeoutMs = 40_000;
const hourMs = 3_600_000;

describe('a compacted topic', () => {
  const clean = cleanUp();

  /** Each batch is one second newer than the previous one, which rolls the segment. */
  async function createCompactedTopic(configs: Readonly<Record<string, string>> = {}) {
    const name = unique('conformance.compacted');
    const admin = await connectAdmin(clean);
    const all = {
      'cleanup.policy': 'compact',
      'segment.ms': '500',
      'min.cleanable.dirty.ratio': '0.01',
      'delete.retention.ms': String(hourMs),
      ...configs,
    };
    const configEntries = Object.entries(all).map(([key, value]) => ({ name: key, value }));
    await admin.createTopics({
      topics: [{ topic: name, numPartitions: 1, replicationFactor: 3, configEntries }],
    });
    const bootstrap = await connectRaw(clean);
    const topic = await eventually(`the leader of ${name}`, () => describeTopic(bootstrap, name, 1));
    const leader = await eventually(`${name} on its leader`, async () => {
      const connection = await connectLeader(clean, topic);
      return (await fetchOne(connection, topic)).errorCode === 0 ? connection : undefined;
    });
    let timestamp = Date.now() - hourMs;
    const send = async (pairs: string, batch: Omit<NewBatch, 'records'> = {}): Promise<void> => {
      timestamp += 1000;
      await produce(leader, topic, encodeBatch({ ...batch, records: parseRecords(pairs, timestamp) }));
    };
    return { topic, leader, send, admin, firstTimestamp: timestamp + 1000 };
  }

  it('retains the last record of each key at its offset, and preserves the offset ranges of batches', async () => {
    const { topic, leader, send, admin, firstTimestamp } = await createCompactedTopic();
    await send('a:1 b:1 c:1 d:1');
    await send('a:2 b:');
    await send('c:2');
    await send('e:1');
    const remaining = await eventually(
      'the cleaned log',
      async () => {
        const records = await fetchRemainingRecords(leader, topic);
        return records.length === 5 ? records : undefined;
      },
      cleanerTimeoutMs,
    );
    assert.deepEqual(remaining, ['3 d:1', '4 a:2', '5 b:', '6 c:2', '7 e:1']);
    const batches = await fetchRemainingBatches(leader, topic);
    assert.deepEqual(
      batches.map((batch) => [readBaseOffset(batch, 0), readLastOffset(batch, 0), readRecordCount(batch, 0)]),
      [
        [0, 3, 1],
        [4, 5, 2],
        [6, 6, 1],
        [7, 7, 1],
      ],
    );
    const horizon = batches.map((batch) => readDeleteHorizon(batch, 0));
    assert.ok(
      horizon[1] !== undefined && horizon[1] > Date.now(),
      'the tombstone has a delete horizon (KIP-534)',
    );
    assert.deepEqual([horizon[0], horizon[2], horizon[3]], [undefined, undefined, undefined]);
    const times = batches.map((batch) => Array.from(decodeRecords(batch), ({ timestamp }) => timestamp));
    assert.deepEqual(times, [
      [firstTimestamp],
      [firstTimestamp + 1000, firstTimestamp + 1000],
      [firstTimestamp + 2000],
      [firstTimestamp + 3000],
    ]);
    const [offsets] = await admin.fetchTopicOffsets(topic.name);
    assert.deepEqual([offsets?.low, offsets?.high], ['0', '8']);
    const [byTime] = await admin.fetchTopicOffsetsByTimestamp(topic.name, firstTimestamp);
    assert.equal(byTime?.offset, '3', 'the first remaining record with that timestamp');
  });

  it('can be consumed across offset gaps', async () => {
    const { topic, leader, send } = await createCompactedTopic();
    for (let round = 1; round <= 5; round++) await send(`a:${round} b:${round}`);
    await send('c:1');
    await eventually(
      'the cleaned log',
      async () => ((await fetchRemainingRecords(leader, topic)).length === 3 ? true : undefined),
      cleanerTimeoutMs,
    );
    const received = await readAll(clean, topic.name, 3);
    assert.deepEqual(
      received.map(({ offset, key, value }) => `${offset} ${key}:${value}`),
      ['8 a:5', '9 b:5', '10 c:1'],
    );
  });

  it('removes a tombstone after delete.retention.ms', async () => {
    const { topic, leader, send } = await createCompactedTopic({ 'delete.retention.ms': '0' });
    await send('a:1 b:1');
    await send('a:');
    let rounds = 0;
    await eventually(
      'the log without its tombstone',
      async () => {
        // The first cleaning sets the delete horizon. The next one removes the tombstone, but only runs if
        // there are new records.
        await send(`tick:${rounds++}`);
        const remaining = await fetchRemainingRecords(leader, topic);
        return remaining.some((record) => / a:/.test(record)) ? undefined : true;
      },
      cleanerTimeoutMs,
    );
    const remaining = await fetchRemainingRecords(leader, topic);
    assert.equal(remaining[0], '1 b:1');
  });

  it('retains the sequence of a producer whose records were all removed', async () => {
    const { topic, leader, send } = await createCompactedTopic();
    const body = { transactionalId: null, transactionTimeoutMs: 60_000, producerId: -1, producerEpoch: -1 };
    const producerId = await eventually('a producer id', async () => {
      const response = await leader.request(initProducerIdApi, 4, body);
      return response.errorCode === 0 ? response.producerId : undefined;
    });
    await send('a:1', { producerId, producerEpoch: 0, baseSequence: 0 });
    await send('a:2', { producerId, producerEpoch: 0, baseSequence: 1 });
    await send('a:3');
    await send('b:1');
    await eventually(
      'the cleaned log',
      async () => ((await fetchRemainingRecords(leader, topic)).length === 2 ? true : undefined),
      cleanerTimeoutMs,
    );
    const empty = (await fetchRemainingBatches(leader, topic)).filter(
      (batch) => readRecordCount(batch, 0) === 0,
    );
    assert.deepEqual(
      empty.map((batch) => [readBaseOffset(batch, 0), readProducerId(batch, 0), readBaseSequence(batch, 0)]),
      [[1, producerId, 1]],
    );
    await send('a:4', { producerId, producerEpoch: 0, baseSequence: 2 });
  });

  it('is not compacted before min.compaction.lag.ms has passed', async () => {
    const young = await createCompactedTopic({ 'min.compaction.lag.ms': String(2 * hourMs) });
    const old = await createCompactedTopic();
    for (const { send } of [young, old]) for (const pair of ['a:1', 'a:2', 'b:1']) await send(pair);
    await eventually(
      'the cleaned log of the other topic',
      async () => ((await fetchRemainingRecords(old.leader, old.topic)).length === 2 ? true : undefined),
      cleanerTimeoutMs,
    );
    assert.equal((await fetchRemainingRecords(young.leader, young.topic)).length, 3);
  });
});

function parseRecords(pairs: string, timestamp: number) {
  return pairs.split(' ').map((pair) => {
    const [key = '', value = ''] = pair.split(':');
    return { key: Buffer.from(key), value: value === '' ? null : Buffer.from(value), timestamp };
  });
}

/** Fetches all batches from the start of the log to its end. */
async function fetchRemainingBatches(leader: RawConnection, topic: RawTopic): Promise<readonly Buffer[]> {
  const batches: Buffer[] = [];
  for (let offset = 0; ;) {
    const { records, highWatermark } = await fetchOne(leader, topic, { offset });
    const bytes = records ?? Buffer.alloc(0);
    const fetched = Array.from(batchPositions(bytes), (position) => batchView(bytes, position));
    const last = fetched.at(-1);
    batches.push(...fetched);
    if (last === undefined || readLastOffset(last, 0) + 1 >= highWatermark) return batches;
    offset = readLastOffset(last, 0) + 1;
  }
}

/** Fetches all records, formatted as `offset key:value`. */
async function fetchRemainingRecords(leader: RawConnection, topic: RawTopic): Promise<readonly string[]> {
  const batches = await fetchRemainingBatches(leader, topic);
  return batches.flatMap((batch) =>
    Array.from(decodeRecords(batch), ({ offset, key, value }) => `${offset} ${key}:${value ?? ''}`),
  );
}
