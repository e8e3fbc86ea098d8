import assert from 'node:assert/strict';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import type { ReadHandlers, ReadOptions } from '../../../../src/client/clusterService.ts';
import { codecs } from '../../../../src/formats/compression/codecs.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { zeroUuid } from '../../../../src/formats/protocol/bytes.ts';
import { fetchApi } from '../../../../src/formats/protocol/messages/fetch.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { type BatchHeader, encodeBatch } from '../../../../src/formats/protocol/records.ts';
import { eventually } from '../../../conformance/support.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

const until = 40;
const valueBytes = 128 * 1024;
const allOffsets = Array.from({ length: until }, (_, offset) => offset);

let broker: FakeBroker;
let client: ClusterClient;
let fetchOffsets: number[];

/** Each batch has one record, whose value repeats its offset. */
async function start(batchesPerFetch: number, header: BatchHeader = {}): Promise<void> {
  const batches = allOffsets.map((baseOffset) => {
    const records = [{ key: null, value: Buffer.alloc(valueBytes, baseOffset) }];
    return encodeBatch({ ...header, baseOffset, records, compression: codecs });
  });
  fetchOffsets = [];
  broker = await FakeBroker.start(
    handleApi(metadataApi, 7, () => broker.metadata('t', 2)),
    handleApi(fetchApi, 4, ({ topics }) => {
      const partitions = (topics[0]?.partitions ?? []).map(({ partition, fetchOffset }) => {
        fetchOffsets.push(fetchOffset);
        const records = Buffer.concat(batches.slice(fetchOffset, fetchOffset + batchesPerFetch));
        const ends = { highWatermark: until, lastStableOffset: until };
        return { ...ends, partitionIndex: partition, errorCode: 0, abortedTransactions: null, records };
      });
      return { errorCode: 0, responses: [{ topic: 't', topicId: zeroUuid, partitions }] };
    }),
  );
  client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [broker.address] } });
}

async function read(
  partitions: readonly number[],
  handlers: Omit<ReadHandlers, 'onError'>,
  selectFilter?: ReadOptions['selectFilter'],
): Promise<void> {
  const errors: Error[] = [];
  const ranges = partitions.map((partition) => ({ topic: 't', partition, offset: 0, until }));
  const reading = await client.read(
    { ranges, isPipelined: true, selectFilter },
    { ...handlers, onError: (error) => errors.push(error) },
  );
  await reading.done;
  assert.deepEqual(errors, []);
}

describe('a pipelined read', () => {
  afterEach(async () => {
    await client.close();
    broker.close();
  });

  it('sends the next fetch during a delivery, and fetches no offset twice', async () => {
    await start(10);
    const offsets: number[] = [];
    await read([0], {
      onRecords: async (records) => {
        offsets.push(...records.map(({ offset }) => offset));
        if (offsets.includes(10)) await eventually('the prefetch', async () => fetchOffsets[2]);
      },
    });
    assert.deepEqual(offsets, allOffsets);
    assert.deepEqual(fetchOffsets, [0, 10, 20, 30]);
  });

  it('stops decoding a paused partition in the middle of a response', async () => {
    await start(until, { codec: 1 });
    const offsets: [number[], number[]] = [[], []];
    const countsAtEnd: number[] = [];
    await read([0, 1], {
      onRecords: (records) => {
        for (const { partition, offset } of records) offsets[partition]?.push(offset);
      },
      shouldFetch: ({ partition }) => partition === 1 || offsets[0].length === 0 || countsAtEnd.length > 0,
      onEnd: () => countsAtEnd.push(offsets[0].length),
    });
    assert.ok(Math.min(...countsAtEnd) < until / 2);
    assert.deepEqual(offsets, [allOffsets, allOffsets]);
    assert.deepEqual(fetchOffsets, [0, 0]);
  });

  it('copies rare matches, so that they do not retain their responses', async () => {
    await start(10);
    const delivered: StoredRecord[] = [];
    await read(
      [0],
      { onRecords: (records) => void delivered.push(...records) },
      (_, batch) => () => () => batch.baseOffset % 10 === 0,
    );
    assert.deepEqual(
      delivered.map(({ value }) => [value?.at(-1), value?.buffer.byteLength]),
      [0, 10, 20, 30].map((offset) => [offset, valueBytes]),
    );
  });

  for (const header of [{}, { codec: 2 }, { codec: 3 }] as const) {
    it(`reuses memory, except that of delivered records: ${JSON.stringify(header)}`, async () => {
      await start(2, header);
      const delivered: StoredRecord[] = [];
      const memory = new Set<ArrayBufferLike>();
      await read([0], { onRecords: (records) => void delivered.push(...records) }, (_, batch) => (bytes) => {
        memory.add(bytes.buffer);
        return batch.baseOffset % 13 === 0 ? () => true : undefined;
      });
      assert.deepEqual(
        delivered.map(({ offset }) => offset),
        [0, 13, 26, 39],
      );
      for (const { offset, value } of delivered) assert.ok(value?.every((byte) => byte === offset));
      assert.ok(memory.size < 10, `${memory.size} buffers`);
    });
  }
});
