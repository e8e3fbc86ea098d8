/** Tests that the pages of a topic contain each match once, in the order of time. */

import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import type { ClusterService } from '../../../../src/client/clusterService.ts';
import { brokerError } from '../../../../src/client/errors.ts';
import { type Page, type PageRequest, readPage } from '../../../../src/client/search/readPage.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';
import { createRead, formatRanges, range, serve } from './scriptedScan.ts';

/** The timestamps 0 to 6 alternate between two partitions. The even offsets are gaps. */
const alternating = [1, 1, 3, 3, 5, 5, 7].map((offset, timestamp) =>
  record(offset, { partition: timestamp % 2, timestamp }),
);

function read(request: Partial<PageRequest>, records = alternating, script = serve(records)): Promise<Page> {
  const offsetsForTime: ClusterService['offsetsForTime'] = async (partitions, time) => {
    assert.ok(partitions.length > 0 && !request.signal?.aborted, 'The request is unnecessary.');
    return partitions.flatMap(
      ({ partition }) =>
        records.find((stored) => stored.partition === partition && stored.timestamp >= time) ?? [],
    );
  };
  return readPage({ read: createRead(script), offsetsForTime } as ClusterService, {
    ranges: [range(0, 0, 8), range(1, 0, 6)],
    isBackward: true,
    isFiltered: false,
    maxMessages: 3,
    maxSize: 100,
    measure: () => 10,
    select: (all) => all,
    ...request,
  });
}

/** Returns the timestamps of each page. */
async function readAll(request: Partial<PageRequest>, records?: StoredRecord[]): Promise<string> {
  let page = await read(request, records);
  const pages = [page];
  while (page.remaining.length > 0 && pages.length < 10) {
    page = await read({ ...request, ranges: page.remaining }, records);
    pages.push(page);
  }
  return pages.map((item) => item.records.map(({ timestamp }) => timestamp)).join(' ');
}

describe('a page of messages', () => {
  it('continues forward', async () => {
    assert.equal(await readAll({ isBackward: false }), '0,1,2 3,4,5 6');
    assert.equal(await readAll({ isBackward: false, maxSize: 20 }), '0,1 2,3 4,5 6');
  });

  for (const isFiltered of [false, true]) {
    it(`continues backward ${isFiltered ? 'with' : 'without'} a filter, and always has room for one message`, async () => {
      assert.equal(await readAll({ isFiltered }), '4,5,6 1,2,3 0');
      assert.equal(await readAll({ isFiltered, maxSize: 20 }), '5,6 3,4 1,2 0');
      assert.equal(await readAll({ isFiltered, maxSize: 1 }), '6 5 4 3 2 1 0');
    });
  }

  it('reports messages that were deleted during the read', async () => {
    for (const request of [{}, { isFiltered: true }, { isBackward: false }]) {
      const errors = [brokerError(errorCodes.OFFSET_OUT_OF_RANGE)];
      const page = await read(request, alternating, (reading) => {
        // Only the scanner's readings have a filter.
        if (reading.options.selectFilter) for (const error of errors.splice(0)) reading.onError(error);
        return serve(alternating)(reading);
      });
      assert.deepEqual([page.hasDeleted, (await read(request)).hasDeleted], [true, false]);
    }
  });

  it('is selected in chunks whose size includes the content of gzip data', async () => {
    const packed = gzipSync(Buffer.alloc(150_000));
    const records = [0, 1, 2, 3, 4].map((offset) => record(offset, { key: packed, value: packed }));
    const counts: number[] = [];
    const select: PageRequest['select'] = (chunk) => {
      counts.push(chunk.length);
      return [];
    };
    await read({ isBackward: false, ranges: [range(0, 0, 5)], select }, records);
    assert.deepEqual(counts, [2, 2, 1]);
  });

  it('skips the offsets between two ranges of a partition', async () => {
    assert.equal(await readAll({ ranges: [range(0, 0, 4), range(0, 6, 8)], maxMessages: 2 }), '2,6 0');
  });

  it('is empty if the ranges are empty', async () => {
    assert.deepEqual(await read({ ranges: [range(0, 4, 4)] }), {
      records: [],
      scannedCount: 0,
      remaining: [],
      hasDeleted: false,
    });
  });

  it('counts messages without a filter, and offsets with one', async () => {
    for (const isBackward of [false, true]) {
      assert.equal((await read({ isBackward })).scannedCount, 3);
      assert.equal((await read({ isBackward, isFiltered: true, select: () => [] })).scannedCount, 14);
    }
    const { scannedCount, remaining } = await read({ isFiltered: true });
    assert.deepEqual([scannedCount, formatRanges(remaining)], [6, '0:0-4 1:0-4']);
  });

  it('has the newest matches, although older ones are closer to the end of their partitions', async () => {
    const records = [0, 1, 2, 3, 4, 5].map((timestamp) =>
      record(timestamp % 2, { partition: Math.floor(timestamp / 2), timestamp }),
    );
    const ranges = [range(0, 0, 2), range(1, 0, 8_000), range(2, 0, 80_000)];
    assert.equal(await readAll({ ranges, isFiltered: true, maxMessages: 2 }, records), '4,5 2,3 0,1');
  });

  it('has the matches that were found before an abort', async () => {
    const stop = new AbortController();
    const measure = (): number => {
      stop.abort();
      return 1;
    };
    const request = { ranges: [range(0, 0, 20_000)], isFiltered: true, signal: stop.signal, measure };
    const { records, remaining } = await read(request, [record(0), record(19_000)]);
    assert.deepEqual([records.length, formatRanges(remaining)], [1, '0:0-10000']);
  });
});
