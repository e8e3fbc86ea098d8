import assert from 'node:assert/strict';
import type { ClusterService, ReadHandlers } from '../../../../src/client/clusterService.ts';
import { localError } from '../../../../src/client/errors.ts';
import { scanRanges } from '../../../../src/client/search/scanRanges.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

describe('a merged pass', () => {
  it('fails if its reading is closed before the end', async () => {
    const reading = { done: Promise.resolve(), pause() {}, resume() {}, async close() {} };
    const ranges = [{ topic: 't', partition: 0, offset: 0, until: 9 }];
    const scan = scanRanges(
      { read: async () => reading },
      { ranges, order: 'oldestFirst', select: (all) => all, onMatches() {} },
    );
    await assert.rejects(scan, { name: 'CLOSED' });
  });

  it('does not count the wait for its output as a stall', async () => {
    const match = record(0);
    let readHandlers: ReadHandlers | undefined;
    const read: ClusterService['read'] = async (_options, handlers) => {
      readHandlers = handlers;
      await handlers.onRecords([match]);
      return { done: Promise.resolve(), pause() {}, resume() {}, async close() {} };
    };
    const { end } = await scanRanges(
      { read },
      {
        ranges: [{ topic: match.topic, partition: 0, offset: 0, until: 1 }],
        order: 'oldestFirst',
        stallTimeoutMs: -1,
        select: (all) => all,
        onMatches: () => readHandlers?.onError(localError('NETWORK', 'The connection was reset.')),
      },
    );
    assert.equal(end, 'complete');
  });

  it('reads ahead only after the first message has been delivered', async () => {
    const records = [record(0, { timestamp: 20 }), record(0, { partition: 1, timestamp: 10 })];
    const ranges = records.map(({ topic, partition }) => ({ topic, partition, offset: 0, until: 9 }));
    const fetchable: string[] = [];
    const read: ClusterService['read'] = async (_options, handlers) => {
      for (const received of records) {
        await handlers.onRecords([received]);
        fetchable.push(
          ranges
            .filter((range) => handlers.shouldFetch?.(range))
            .map(({ partition }) => partition)
            .join(),
        );
      }
      return { done: Promise.resolve(), pause() {}, resume() {}, async close() {} };
    };
    await scanRanges(
      { read },
      { ranges, order: 'oldestFirst', maxMatches: 1, select: (all) => all, onMatches() {} },
    );
    assert.deepEqual(fetchable, ['1', '0,1']);
  });
});
