/** Tests the windows that a search from the end reads, and the matches that it retains. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import type { ScanRequest } from '../../../../src/client/search/scanRequest.ts';
import { countOffsets } from '../../../../src/client/search/scanState.ts';
import { useFakeClock } from '../../fakeClock.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';
import { formatPositions, formatRanges, type ReadScript, range, runScan, serve } from './scriptedScan.ts';

const order = 'newestFirst';
const megabyte = 1024 * 1024;

async function listWindowSizes(script: ReadScript): Promise<readonly number[]> {
  const { readings } = await runScan({ order, ranges: [range(0, 0, 250_000)] }, script);
  return readings.map(({ ranges }) => countOffsets(ranges));
}

function takeTime(...durationsMs: number[]): ReadScript {
  return () => mock.timers.tick(durationsMs.shift() ?? 1);
}

describe('a search from the end', () => {
  useFakeClock();

  it('retains the newest matches of an unmerged search, in whatever order the partitions arrive', async () => {
    const records = [
      [20, 60],
      [10, 50],
      [30, 40],
    ].flatMap((times, partition) =>
      times.map((timestamp, offset) => record(offset, { partition, timestamp })),
    );
    const ranges = [0, 1, 2].map((partition) => range(partition, 0, 2));
    const result = await runScan({ order, ranges, isUnmerged: true, maxMatches: 2 }, serve(records));
    assert.equal(formatPositions(result.matches), '0:1 1:1');
    assert.equal(formatRanges(result.remaining), '0:0-1 1:0-1 2:0-2');
  });

  it('quadruples fast windows, and shrinks a slow one to five seconds', async () => {
    assert.deepEqual(await listWindowSizes(takeTime(1, 100)), [10_000, 40_000, 160_000, 40_000]);
    assert.deepEqual(await listWindowSizes(takeTime(1, 10_000)), [10_000, 40_000, 20_000, 80_000, 100_000]);
  });

  it('does not shrink the windows if connecting takes most of their time', async () => {
    assert.deepEqual(await listWindowSizes(takeTime(10_000, 20_000)), [10_000, 40_000, 80_000, 120_000]);
  });

  it('sizes the next window so that its matches fill half of the buffer', async () => {
    const decoded = { value: { json: 'x'.repeat(megabyte) } } as never;
    const sizes = await listWindowSizes(serve([{ ...record(249_999), size: 7 * megabyte - 800, decoded }]));
    assert.deepEqual(sizes.slice(0, 2), [10_000, 20_000]);
  });

  it('gives each topic an equal share, and each partition at least 100 offsets', async () => {
    const ranges = [range(0, 0, 9_000, 'a'), range(0, 0, 9_000, 'b'), range(1, 0, 9_000, 'b')];
    const few = await runScan({ order, ranges });
    assert.equal(formatRanges(few.readings[0]?.ranges ?? []), '0:4000-9000 0:6500-9000 1:6500-9000');
    const many = await runScan({ order, ranges: Array.from({ length: 200 }, (_, id) => range(id, 0, 150)) });
    assert.deepEqual(many.readings[0]?.ranges[0], range(0, 50, 150));
  });

  it('fetches only the bytes that the largest range of a window is expected to have', async () => {
    const request = { order, ranges: [range(0, 0, 25_000), range(1, 0, 6_000)] } as const;
    const listFetchSizes = async (bytes: number): Promise<unknown> => {
      const { readings } = await runScan(request, ({ options }) =>
        options.selectFilter?.('orders', { ...record(0).batch, bytes }, 0, Buffer.of()),
      );
      return readings.map(({ options }) => options.maxPartitionBytes);
    };
    assert.deepEqual(await listFetchSizes(30_000), [256 * 1024, 60_000]);
    assert.deepEqual(await listFetchSizes(0), [256 * 1024, 256 * 1024]);
  });

  it('buffers at most 32 MB of matches, but always one', async () => {
    const records = [40, 10, 10, 10, 10].map((size, offset) => ({
      ...record(offset),
      size: size * megabyte,
    }));
    const { matches, readings } = await runScan({ order, ranges: [range(0, 0, 5)] }, serve(records));
    assert.equal(formatPositions(matches), '0:4 0:3 0:2 0:1 0:0');
    assert.equal(formatRanges(readings.flatMap(({ ranges }) => ranges)), '0:0-5 0:0-2 0:0-1');
  });

  it('delivers 1,000 matches at a time, and yields to the event loop in between', async () => {
    const events: (number | string)[] = [];
    const onMatches: ScanRequest['onMatches'] = ({ length }) => {
      if (events.push(length) === 1) setImmediate(() => events.push('turn'));
    };
    const records = Array.from({ length: 1_001 }, (_, offset) => record(offset));
    await runScan({ order, ranges: [range(0, 0, 1_001)], onMatches }, serve(records));
    assert.deepEqual(events, [1_000, 'turn', 1]);
  });
});
