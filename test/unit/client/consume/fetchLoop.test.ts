/** Tests reads from a broker that returns unreadable batches, or no batches. */
import assert from 'node:assert/strict';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import type { ClusterService } from '../../../../src/client/clusterService.ts';
import { scanRanges } from '../../../../src/client/search/scanRanges.ts';
import { zeroUuid } from '../../../../src/formats/protocol/bytes.ts';
import { fetchApi } from '../../../../src/formats/protocol/messages/fetch.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { encodeBatch } from '../../../../src/formats/protocol/records.ts';
import { eventually } from '../../../conformance/support.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

const start = { topic: 't', partition: 0, offset: 0 };
const createBatch = (baseOffset: number): Buffer =>
  encodeBatch({ baseOffset, records: [{ key: null, value: null }] });

describe('the fetch loop', () => {
  let broker: FakeBroker;
  let client: ClusterClient;
  /** The records of the next responses. */
  let responses: Buffer[];
  let waitsMs: number[];

  async function search(read: ClusterService['read']): Promise<readonly (number | string)[]> {
    const events: (number | string)[] = [];
    await scanRanges(
      { read },
      {
        ranges: [{ ...start, until: 3 }],
        order: 'oldestFirst',
        select: (all) => all,
        onMatches: (matches) => void events.push(...matches.map(({ offset }) => offset)),
        onFailure: ({ topic, partition, scope, error }) =>
          events.push(`${topic}-${partition} ${scope}: ${error.message}`),
      },
    );
    return events;
  }

  beforeEach(async () => {
    responses = [0, 1, 2].map(createBatch);
    waitsMs = [];
    broker = await FakeBroker.start(
      handleApi(metadataApi, 7, () => broker.metadata('t', 1)),
      handleApi(fetchApi, 4, ({ maxWaitMs }) => {
        waitsMs.push(maxWaitMs);
        const ends = { highWatermark: 3, lastStableOffset: 3, abortedTransactions: null };
        const partitions = [{ ...ends, partitionIndex: 0, errorCode: 0, records: responses.shift() ?? null }];
        return { errorCode: 0, responses: [{ topic: 't', topicId: zeroUuid, partitions }] };
      }),
    );
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [broker.address] } });
  });

  afterEach(async () => {
    await client.close();
    broker.close();
  });

  it('lets a search report a batch that was skipped after any exception', async () => {
    const selectFilter = (_topic: string, { baseOffset }: { readonly baseOffset: number }): undefined => {
      if (baseOffset === 0) throw new RangeError('Out of bounds');
    };
    const events = await search((options, handlers) => client.read({ ...options, selectFilter }, handlers));
    assert.deepEqual(events, ['t-0 batch: Out of bounds', 1, 2]);
  });

  it('lets a search fail at bytes that are not a batch, because it cannot skip them', async () => {
    responses.unshift(Buffer.alloc(100));
    await assert.rejects(search(client.read.bind(client)), /too small/);
  });

  it('fetches a backlog immediately, then batches the stream, and closes during the wait', async () => {
    responses = Array.from({ length: 20 }, (_, offset) => createBatch(offset));
    const offsets: number[] = [];
    const reading = await client.read(
      { ranges: [start], batchIntervalMs: 3_600_000 },
      {
        onRecords: (records) => void offsets.push(...records.map(({ offset }) => offset)),
        onError: assert.ifError,
      },
    );
    // Two responses end before the high watermark, and five more start a stream.
    await eventually('the seventh record', async () => offsets[6]);
    await reading.close();
    assert.equal(waitsMs.length, 7);
  });

  it('uses the idle wait only after an empty response', async () => {
    responses = [Buffer.alloc(0), createBatch(0)];
    await client.read({ ranges: [start], idleWaitMs: 5_000 }, { onRecords() {}, onError: assert.ifError });
    await eventually('the fourth fetch', async () => waitsMs[3]);
    assert.deepEqual(waitsMs.slice(0, 4), [500, 5_000, 500, 5_000]);
  });
});
