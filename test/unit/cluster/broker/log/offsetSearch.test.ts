import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { LogHost } from '../../../../../src/cluster/broker/log/logHost.ts';
import { codecs } from '../../../../../src/formats/compression/codecs.ts';
import { encodeBatch } from '../../../../../src/formats/protocol/records.ts';
import { scaleRuns } from '../../../../shortRun.ts';
import { createLog, noon } from './batches.ts';

const batchAt = (times: readonly number[], size = 0): Buffer =>
  encodeBatch({ records: times.map((timestamp) => ({ key: null, value: Buffer.alloc(size), timestamp })) });

describe('offset search by timestamp', () => {
  it('finds the first record at or after the timestamp, including inside a batch', () => {
    const log = createLog();
    for (const [epoch, times] of [
      [1, [10, 30, 20]],
      [2, [15, 40]],
    ] as const) {
      log.appendAsLeader(batchAt(times), epoch, noon, 'client');
    }
    assert.deepEqual(log.offsetForTimestamp(20, 5), { offset: 1, timestamp: 30, leaderEpoch: 1 });
    assert.deepEqual(log.offsetForTimestamp(31, 5), { offset: 4, timestamp: 40, leaderEpoch: 2 });
    assert.equal(log.offsetForTimestamp(41, 5), undefined);
    assert.equal(log.offsetForTimestamp(31, 4), undefined, 'not below the upper bound');
    assert.deepEqual(log.maxTimestampOffset(5), { offset: 4, timestamp: 40, leaderEpoch: 2 });
    assert.equal(log.maxTimestampOffset(4), undefined);
    assert.equal(createLog().maxTimestampOffset(5), undefined);
  });

  it('decompresses batches, and falls back to the batch header without a codec', () => {
    const { configs } = createLog();
    const records = [10, 30, 20].map((timestamp) => ({ key: null, value: null, timestamp }));
    for (const [compression, expected] of [
      [codecs, 1],
      [undefined, 0],
    ] as const) {
      const log = new Log({ configs, host: new LogHost({ compression }) });
      log.appendAsLeader(encodeBatch({ records, codec: 3, compression: codecs }), 0, noon, 'client');
      assert.equal(log.offsetForTimestamp(25, 3)?.offset, expected);
    }
  });

  it('matches a linear search of all records', async () => {
    const time = fc.integer({ min: 0, max: 60 });
    const batch = fc.record({
      times: fc.array(time, { minLength: 1, maxLength: 4 }),
      size: fc.constantFrom(0, 0, 500, 4000),
    });
    await fc.assert(
      fc.property(
        fc.array(batch, { maxLength: 60, size: 'max' }),
        fc.nat(),
        fc.nat(),
        (batches, startSeed, cutSeed) => {
          const log = createLog({ segmentBytes: 60_000 });
          const timestamps = batches.flatMap(({ times, size }) => {
            log.appendAsLeader(batchAt(times, size), 0, noon, 'client');
            return times;
          });
          const end = timestamps.length - ((cutSeed % (timestamps.length + 1)) >> 2);
          log.truncateTo(end);
          // Truncation removes whole batches, so search only up to the end of the last remaining batch.
          let wholeBatchesEnd = 0;
          for (const { times } of batches) {
            if (wholeBatchesEnd + times.length > end) break;
            wholeBatchesEnd += times.length;
          }
          const start = Math.min(startSeed % (timestamps.length + 1), wholeBatchesEnd);
          log.advanceLogStartOffset(start);
          for (let target = 0; target <= 61; target++) {
            const expected = timestamps.findIndex(
              (timestamp, offset) => offset >= start && offset < wholeBatchesEnd && timestamp >= target,
            );
            assert.equal(log.offsetForTimestamp(target, end)?.offset ?? -1, expected, `time ${target}`);
          }
        },
      ),
      { numRuns: scaleRuns(100) },
    );
  });
});
