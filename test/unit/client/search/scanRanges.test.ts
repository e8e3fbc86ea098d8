/** Tests the order, the limits and the remaining ranges of the scanner, through the real fetch path. */
import assert from 'node:assert/strict';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import type { BoundedRange } from '../../../../src/client/consume/readRanges.ts';
import { localError } from '../../../../src/client/errors.ts';
import { scanRanges } from '../../../../src/client/search/scanRanges.ts';
import type { ScanRequest, ScanResult } from '../../../../src/client/search/scanRequest.ts';
import { countOffsets } from '../../../../src/client/search/scanState.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { zeroUuid } from '../../../../src/formats/protocol/bytes.ts';
import { fetchApi } from '../../../../src/formats/protocol/messages/fetch.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { encodeBatch, type RecordFilter } from '../../../../src/formats/protocol/records.ts';
import { seededRandom } from '../../../simulation/seededRandom.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

const batchSize = 10;
const topicAuthorizationFailed = 29;

const findHits: RecordFilter = (bytes) => {
  if (!bytes.includes('hit')) return undefined;
  return (_keyStart, _keyLength, _valueStart, valueLength) => valueLength === 'hit'.length;
};

function selectHits(records: readonly StoredRecord[]): readonly StoredRecord[] {
  return records.filter(({ value }) => value?.length === 'hit'.length);
}

describe('scanRanges', () => {
  let broker: FakeBroker;
  let client: ClusterClient;
  /** The batches of each partition. Fetching a partition without batches is denied. */
  let logs: Buffer[][];
  let ranges: readonly BoundedRange[];
  let hits: string[];

  before(async () => {
    broker = await FakeBroker.start(
      handleApi(metadataApi, 7, () => broker.metadata('t', logs.length)),
      handleApi(fetchApi, 4, ({ topics }) => {
        const partitions = topics
          .flatMap((topic) => topic.partitions)
          .map(({ partition, fetchOffset }) => {
            const log = logs[partition] ?? [];
            const first = Math.floor(fetchOffset / batchSize);
            return {
              partitionIndex: partition,
              errorCode: log.length === 0 ? topicAuthorizationFailed : 0,
              highWatermark: log.length * batchSize,
              lastStableOffset: log.length * batchSize,
              abortedTransactions: null,
              // The partitions advance at different speeds.
              records: Buffer.concat(log.slice(first, first + Math.ceil(log.length / (8 - 2 * partition)))),
            };
          });
        return { errorCode: 0, responses: [{ topic: 't', topicId: zeroUuid, partitions }] };
      }),
    );
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [broker.address] } });
  });

  after(async () => {
    await client.close();
    broker.close();
  });

  /** Some timestamps are far ahead of their neighbours. The ranges start and end within batches. */
  function fill(seed: number, counts: readonly number[], hitRate = 0.08): void {
    const random = seededRandom(seed);
    hits = [];
    ranges = counts.map((count, partition) => ({ topic: 't', partition, offset: 7, until: count - 3 }));
    const createRecord = (range: BoundedRange, offset: number) => {
      const isHit = random() < hitRate;
      if (isHit && offset >= range.offset && offset < range.until) hits.push(`${range.partition}:${offset}`);
      const timestamp = offset + Math.floor(random() ** 8 * 80);
      return { key: null, value: Buffer.from(isHit ? 'hit' : 'other'), timestamp };
    };
    logs = ranges.map((range) =>
      Array.from({ length: Math.ceil(range.until / batchSize) }, (_, batchIndex) => {
        const baseOffset = batchIndex * batchSize;
        const records = Array.from({ length: batchSize }, (_, index) =>
          createRecord(range, baseOffset + index),
        );
        return encodeBatch({ baseOffset, records });
      }),
    );
  }

  async function scan(request: Partial<ScanRequest> = {}): Promise<ScanResult & { found: string[] }> {
    const found: string[] = [];
    const result = await scanRanges(client, {
      ranges,
      order: 'oldestFirst',
      prefilter: () => findHits,
      select: selectHits,
      onMatches: (matches) => found.push(...matches.map(({ partition, offset }) => `${partition}:${offset}`)),
      ...request,
    });
    assert.equal(result.searchedCount + countOffsets(result.remaining), result.totalCount);
    assert.equal(result.matchCount, found.length);
    return { ...result, found };
  }

  it('has the same order with and without a prefilter, although timestamps are out of order', async () => {
    for (let seed = 1; seed <= 12; seed++) {
      fill(seed, [400, 300, 350]);
      const { found } = await scan();
      assert.deepEqual(found, (await scan({ prefilter: undefined })).found, `seed ${seed}`);
      assert.deepEqual(found.sort(), hits.sort());
    }
  });

  for (const order of ['oldestFirst', 'newestFirst'] as const) {
    it(`${order}: continues after the match limit, and keeps the order of each partition`, async () => {
      fill(1, [12_000, 100, 5_000], 0.01);
      const found: string[] = [];
      while (ranges.length > 0) {
        const page = await scan({ order, maxMatches: 70 });
        assert.equal(page.found.length, Math.min(70, hits.length - found.length));
        assert.equal(page.end, page.remaining.length > 0 ? 'limit' : 'complete');
        found.push(...page.found);
        ranges = page.remaining;
      }
      if (order === 'newestFirst') found.reverse();
      assert.deepEqual(
        found.sort((a, b) => a.charCodeAt(0) - b.charCodeAt(0)),
        hits,
      );
    });

    it(`${order}: continues after an abort without losing or repeating a match`, async () => {
      fill(2, [12_000, 100, 5_000]);
      const stop = new AbortController();
      let calls = 0;
      const select: ScanRequest['select'] = (records) => {
        if (++calls === 3) stop.abort();
        return stop.signal.aborted ? [] : selectHits(records);
      };
      const first = await scan({ order, select, signal: stop.signal });
      const rest = await scan({ order, ranges: first.remaining });
      assert.deepEqual([first.end, first.found.length > 0, rest.end], ['aborted', true, 'complete']);
      assert.deepEqual([...first.found, ...rest.found].sort(), hits.sort());
    });

    it(`${order}: stops at the size limit, but delivers at least one match`, async () => {
      fill(3, [200, 200]);
      assert.equal((await scan({ order, maxSize: 1 })).found.length, 1);
      const first = await scan({ order, maxSize: 10 });
      const rest = await scan({ order, ranges: first.remaining });
      assert.deepEqual([first.end, first.found.length], ['limit', 3]);
      assert.deepEqual([...first.found, ...rest.found].sort(), hits.sort());
    });

    it(`${order}: throws if a partition is denied, or reports it and searches the others`, async () => {
      fill(4, [200, 200]);
      logs[0] = [];
      await assert.rejects(scan({ order }), { name: 'TOPIC_AUTHORIZATION_FAILED' });
      const failures: string[] = [];
      const result = await scan({
        order,
        onFailure: ({ scope, partition }) => failures.push(`${scope} ${partition}`),
      });
      assert.deepEqual([failures, result.remaining], [['partition 0'], [ranges[0]]]);
      assert.deepEqual(result.found.sort(), hits.filter((hit) => hit.startsWith('1:')).sort());
    });
  }

  it('searches a window again if its matches do not fit in memory', async () => {
    fill(5, [600, 600]);
    let selectedCount = 0;
    const select: ScanRequest['select'] = (records) => {
      selectedCount += selectHits(records).length;
      return selectHits(records).map((record) => ({ ...record, size: 1024 * 1024 }));
    };
    assert.deepEqual((await scan({ order: 'newestFirst', select })).found.sort(), hits.sort());
    assert.ok(selectedCount > hits.length);
  });

  it('finds the newest match of a large partition without reading its start', async () => {
    fill(6, [100, 100, 20_000], 0.01);
    const { found, readBytes } = await scan({ order: 'newestFirst', maxMatches: 1 });
    assert.deepEqual(found, hits.slice(-1));
    assert.ok(readBytes < Buffer.concat(logs.flat()).length / 4);
  });

  it('reports an unreadable batch, and searches the rest of its partition', async () => {
    fill(7, [200, 200], 1);
    const attributesPosition = 21;
    const unknownCodec = 7;
    logs[1]?.[5]?.writeInt16BE(unknownCodec, attributesPosition);
    const failures: string[] = [];
    const { found } = await scan({
      onFailure: ({ scope, partition }) => failures.push(`${scope} ${partition}`),
    });
    assert.deepEqual(failures, ['batch 1']);
    assert.deepEqual(found.sort(), hits.filter((hit) => !/^1:5\d$/.test(hit)).sort());
  });

  it('ends with a failure for each partition if the cluster stays unreachable', async () => {
    fill(9, [200, 200]);
    const error = localError('NETWORK', 'The connection was lost.');
    const read: ClusterClient['read'] = async (options, handlers) => {
      const reading = await client.read(options, { ...handlers, shouldFetch: () => false });
      setImmediate(() => handlers.onError(error));
      return reading;
    };
    const failed: number[] = [];
    const { remaining } = await scanRanges(
      { read },
      {
        ranges,
        order: 'newestFirst',
        select: selectHits,
        onMatches() {},
        onFailure: ({ partition }) => failed.push(partition),
        stallTimeoutMs: -1,
      },
    );
    assert.deepEqual([failed, remaining], [[0, 1], ranges]);
  });

  it('rethrows the error of a callback', async () => {
    fill(8, [200]);
    const error = new Error('disk full');
    await assert.rejects(scan({ onMatches: () => Promise.reject(error) }), error);
  });
});
