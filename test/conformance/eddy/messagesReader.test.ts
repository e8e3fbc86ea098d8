/**
 * The Messages view on real logs: one busy partition among many, compacted logs, and producers with different
 * clocks.
 */
import assert from 'node:assert/strict';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import type { StoredRecord } from '../../../src/formats/messages/message.ts';
import { MessagesReader } from '../../../src/views/dashboard/messages/messagesReader.ts';
import type { MessagesFrom } from '../../../src/views/dashboard/messages/messagesRequests.ts';
import { RecordStore } from '../../../src/views/dashboard/messages/recordStore.ts';
import { type CleanUp, cleanUp, eventually, unique } from '../support.ts';
import { bytes, createTestTopic, openClient, text } from './clients.ts';

interface ReadRequest {
  readonly topic: string;
  readonly partitions: number;
  readonly from: MessagesFrom;
}

/** Reads the existing messages as the view does, and returns them. */
async function read(
  clean: CleanUp,
  service: ClusterService,
  { topic, partitions, from }: ReadRequest,
): Promise<readonly StoredRecord[]> {
  const store = new RecordStore({ records: 5_000, bytes: 64 * 1024 * 1024 }, undefined);
  const reader = new MessagesReader({
    service,
    query: { topic, from, partitions: null, uncommitted: false },
    partitions: Array.from({ length: partitions }, (_, partition) => ({ topic, partition })),
    store,
    onChange: () => undefined,
  });
  clean.defer(() => reader.cancel());
  await reader.run();
  await eventually('the end', () => reader.phase === 'live' || reader.phase === 'ended' || undefined);
  assert.deepEqual([reader.problems, reader.unsearched], [[], 0]);
  return store.list.all;
}

describe('the Messages view', () => {
  const clean = cleanUp();

  it('finds the newest messages if they are all in one of fifty partitions', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 50);
    await client.produce(
      Array.from({ length: 1_000 }, () => ({ topic, key: bytes('one'), value: bytes('v') })),
    );
    const messages = await read(clean, client, { topic, partitions: 50, from: { kind: 'tail' } });
    assert.equal(messages.length, 1_000);
  });

  it('finds the newest messages across gaps left by compaction', async () => {
    const client = openClient(clean);
    const topic = unique('eddy.client.log.compacted');
    const configs = { 'cleanup.policy': 'compact', 'segment.ms': '500', 'min.cleanable.dirty.ratio': '0.01' };
    await client.createTopic({ name: topic, partitions: 1, replicationFactor: 3, configs });
    clean.defer(() => client.deleteTopics([topic]));
    // Segments roll by record timestamps, so each call starts a new segment.
    let timestamp = Date.now() - 60_000;
    const send = (keys: readonly string[]) => {
      timestamp += 600;
      return client.produce(
        keys.map((key) => ({ topic, partition: 0, key: bytes(key), value: bytes(key), timestamp })),
      );
    };
    await send(Array.from({ length: 100 }, (_, index) => `rare-${index}`));
    for (let round = 0; round < 4; round++) {
      await send(Array.from({ length: 5_000 }, (_, index) => `hot-${index % 2}`));
    }
    await send(['hot-0', 'hot-1']);
    const retained = await eventually(
      'the cleaned log',
      async () => {
        const messages = await read(clean, client, { topic, partitions: 1, from: { kind: 'tail' } });
        return messages.length <= 110 ? messages : undefined;
      },
      60_000,
    );
    const keys = new Set(retained.map(({ key }) => text(key)));
    assert.equal(keys.size, 102);
  });

  for (const type of ['CreateTime', 'LogAppendTime']) {
    it(`finds every message in a time range with ${type}`, async () => {
      const client = openClient(clean);
      const topic = unique('eddy.client.event.timed');
      const configs = { 'message.timestamp.type': type };
      await client.createTopic({ name: topic, partitions: 2, replicationFactor: 3, configs });
      clean.defer(() => client.deleteTopics([topic]));
      const hour = 3_600_000;
      const start = Date.now() - 10 * hour;
      // Two producers alternate at one-minute intervals. The clock of one is an hour ahead.
      const timestampOf = (index: number): number => start + index * 60_000 + (index % 2) * hour;
      for (let index = 0; index < 300; index += 20) {
        const indexes = Array.from({ length: 20 }, (_, next) => index + next);
        await client.produce(
          indexes.map((position) => ({
            topic,
            partition: Math.floor(position / 2) % 2,
            value: bytes(`${position}`),
            timestamp: timestampOf(position),
          })),
        );
      }
      const usesAppendTime = type === 'LogAppendTime';
      const at = usesAppendTime ? start : start + 2 * hour;
      const until = usesAppendTime ? Date.now() + hour : at + 10 * 60_000;
      const messages = await read(clean, client, { topic, partitions: 2, from: { kind: 'time', at, until } });
      const expected = Array.from({ length: 300 }, (_, index) => index).filter(
        (index) => usesAppendTime || (timestampOf(index) >= at && timestampOf(index) < until),
      );
      const indices = messages.map(({ value }) => Number(text(value)));
      assert.deepEqual(
        indices.toSorted((a, b) => a - b),
        expected,
      );
    });
  }

  it('reads two hundred partitions fairly when one of them holds most of the data', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 200, 1);
    const busy = Array.from({ length: 2_000 }, () => ({
      topic,
      partition: 0,
      value: new Uint8Array(10_000),
    }));
    await client.produce(busy);
    const others = Array.from({ length: 199 * 5 }, (_, index) => ({
      topic,
      partition: 1 + (index % 199),
      value: new Uint8Array(10_000),
    }));
    await client.produce(others);
    const order: number[] = [];
    const ranges = Array.from({ length: 200 }, (_, partition) => ({
      topic,
      partition,
      offset: 0,
      until: partition === 0 ? 2_000 : 5,
    }));
    const reader = await client.read(
      { ranges, maxBytes: 512 * 1024, maxPartitionBytes: 128 * 1024 },
      {
        onRecords: (records) => void order.push(...records.map(({ partition }) => partition)),
        onError: assert.fail,
      },
    );
    clean.defer(() => reader.close());
    await reader.done;
    assert.equal(order.length, 2_995);
    const lastOther = order.findLastIndex((partition) => partition !== 0);
    const busyBefore = order.slice(0, lastOther).filter((partition) => partition === 0).length;
    assert.ok(busyBefore < 1_000, `the busy partition had ${busyBefore} of 2,000 when the others were done`);
  });
});
