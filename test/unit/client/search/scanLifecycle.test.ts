/** Tests what a scan requests, how it reports progress and failures, and that it closes its readings. */
import assert from 'node:assert/strict';
import { getEventListeners } from 'node:events';
import { mock } from 'node:test';
import { brokerError, localError } from '../../../../src/client/errors.ts';
import type { ScanRequest } from '../../../../src/client/search/scanRequest.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { RecordError } from '../../../../src/formats/protocol/recordBatch.ts';
import { useFakeClock } from '../../fakeClock.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';
import { formatPositions, formatRanges, range, runScan, serve } from './scriptedScan.ts';

const ranges = [range(0, 0, 9)];
const twoRanges = [range(0, 0, 9), range(1, 0, 9)];
const prefilter: ScanRequest['prefilter'] = () => undefined;
/** Each of these messages fills a chunk. */
const largeRecords = [0, 1, 2].map((offset) => ({ ...record(offset), size: 1024 * 1024 }));

describe('the readings of a scan', () => {
  async function listReadings(request: Parameters<typeof runScan>[0]): Promise<string> {
    return (await runScan(request)).readings.map((reading) => formatRanges(reading.ranges)).join(', ');
  }

  it('join adjacent ranges, and take the others in the requested order', async () => {
    const parts = [
      range(1, 9, 12),
      range(0, 7, 9),
      range(0, 2, 4),
      range(0, 0, 2),
      range(2, 5, 5),
      range(3, 0, 1, 'a'),
    ];
    assert.equal(await listReadings({ ranges: parts }), '3:0-1 0:0-4 1:9-12, 0:7-9');
    assert.equal(await listReadings({ ranges: parts, order: 'newestFirst' }), '3:0-1 0:7-9 1:9-12, 0:0-4');
  });

  it('finish each group of preferred partitions before the rest', async () => {
    const toRanges = (ids: readonly number[]) => ids.map((partition) => range(partition, 0, 1));
    const request = { ranges: toRanges([0, 1, 2, 3]), firstPartitions: [[2, 2], [7], [2, 1]].map(toRanges) };
    assert.equal(await listReadings(request), '2:0-1, 1:0-1, 0:0-1 3:0-1');
  });

  it('share 24 MB among the partitions, and request only committed messages', async () => {
    const cases: readonly (readonly [number, Partial<ScanRequest>, number])[] = [
      [1, {}, 256],
      [1, { prefilter }, 16 * 1024],
      [48, { prefilter }, 512],
      [48, { prefilter, isUnmerged: true, order: 'newestFirst' }, 1024],
      [1_600, {}, 16],
    ];
    for (const [length, request, expectedKb] of cases) {
      const stop = new AbortController();
      const many = Array.from({ length }, (_, partition) => range(partition, 0, 1));
      const { readings } = await runScan({ ...request, ranges: many, signal: stop.signal }, () =>
        stop.abort(),
      );
      const { maxPartitionBytes, isolation, isPipelined } = readings[0]?.options ?? {};
      assert.deepEqual(
        [maxPartitionBytes, isolation, isPipelined],
        [expectedKb * 1024, 'read_committed', true],
      );
    }
  });

  it('read one fetch ahead from the start if there is a prefilter', async () => {
    await runScan({ ranges: twoRanges, prefilter }, async ({ onRecords, shouldFetch }) => {
      await onRecords([record(0)]);
      assert.deepEqual(twoRanges.map(shouldFetch), [true, true]);
      await onRecords([{ ...record(1), size: 12 * 1024 * 1024 }]);
      assert.deepEqual(twoRanges.map(shouldFetch), [false, true]);
    });
  });

  it('are closed at the match limit, and no further message is tested', async () => {
    const select = mock.fn<ScanRequest['select']>((all) => all);
    const { readings, end } = await runScan({ ranges, select, maxMatches: 1 }, serve(largeRecords));
    assert.deepEqual([end, readings[0]?.isClosed, select.mock.callCount()], ['limit', true, 1]);
  });

  it('are closed if the scan is aborted while they open', async () => {
    const stop = new AbortController();
    const scan = runScan({ ranges, signal: stop.signal });
    stop.abort();
    const { readings, end } = await scan;
    assert.deepEqual([end, readings[0]?.isClosed], ['aborted', true]);
    assert.deepEqual(getEventListeners(stop.signal, 'abort'), []);
  });
});

describe('the progress of a scan', () => {
  useFakeClock();

  it('is reported at the start, at the end, and every 100 ms', async () => {
    const reports: string[] = [];
    const onProgress: ScanRequest['onProgress'] = ({ searchedCount, totalCount }) =>
      reports.push(`${searchedCount}/${totalCount}`);
    await runScan({ ranges: [...ranges, range(1, 5, 2)], onProgress }, async ({ onRecords }) => {
      for (let offset = 0; offset < 5; offset++) {
        mock.timers.tick(50);
        await onRecords([record(offset)]);
      }
    });
    assert.deepEqual(reports, ['0/9', '2/9', '4/9', '9/9']);
  });

  it('lets other work run after 10 ms of testing', async () => {
    const events: string[] = [];
    const select: ScanRequest['select'] = () => {
      events.push('test');
      setImmediate(() => events.push('other'));
      mock.timers.tick(6);
      return [];
    };
    const onMatches = (): void => assert.fail('Nothing matches.');
    await runScan({ ranges, select, onMatches }, serve([...largeRecords, record(3)]));
    assert.equal(events.join(' '), 'test test other other test test other other');
  });
});

describe('errors during a scan', () => {
  useFakeClock();
  const networkError = localError('NETWORK', 'The connection was lost.');
  let failures: string[];
  const onFailure: ScanRequest['onFailure'] = ({ partition, error }) =>
    failures.push(`${partition} ${error.name}`);

  beforeEach(() => {
    failures = [];
  });

  it('notes that messages were deleted, and continues', async () => {
    const { hasDeleted, end } = await runScan({ ranges }, ({ onError }) =>
      onError(brokerError(errorCodes.OFFSET_OUT_OF_RANGE)),
    );
    assert.deepEqual([hasDeleted, end], [true, 'complete']);
    assert.equal((await runScan({ ranges })).hasDeleted, false);
  });

  it('fails only if nothing has arrived for 30 s', async () => {
    const scan = runScan({ ranges }, async (reading) => {
      mock.timers.tick(20_000);
      await reading.onRecords([record(0)]);
      mock.timers.tick(30_000);
      reading.onError(networkError);
      assert.equal(reading.isClosed, false);
      mock.timers.tick(1);
      reading.onError(networkError);
      assert.equal(reading.isClosed, true);
      reading.onError(localError('CLOSED', 'A later error.'));
    });
    await assert.rejects(scan, networkError);
  });

  it('continues a partition that only waited for a stalled one', async () => {
    const { matches, remaining, end } = await runScan({ ranges: twoRanges, onFailure }, async (reading) => {
      if (failures.length > 0) return await reading.onRecords([record(1)]);
      await reading.onRecords([record(0)]);
      mock.timers.tick(31_000);
      reading.onError(networkError);
    });
    assert.deepEqual(failures, ['1 NETWORK']);
    assert.deepEqual(
      [formatPositions(matches), formatRanges(remaining), end],
      ['0:0 0:1', '1:0-9', 'complete'],
    );
  });

  it('reports a failed partition once, and never one that was read completely', async () => {
    await runScan({ ranges: twoRanges, onFailure }, async ({ onRecords, onError, onEnd }) => {
      await onRecords([record(8)]);
      onError(brokerError(errorCodes.TOPIC_AUTHORIZATION_FAILED));
      onEnd({ topic: 'orders', partition: 1 });
    });
    assert.deepEqual(failures, ['1 TOPIC_AUTHORIZATION_FAILED']);
  });

  it('throws at bytes that are not a batch, even if the caller accepts failures', async () => {
    const error = localError('UNKNOWN', 'Unreadable.', RecordError.invalid('Not a batch'));
    await assert.rejects(
      runScan({ ranges, onFailure }, ({ onError }) => onError(error)),
      error,
    );
  });
});
