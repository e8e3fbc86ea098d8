/** Tests that the monitor scans a long aborted transaction in limited steps. */
import assert from 'node:assert/strict';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import type { Partition } from '../../../../../src/cluster/broker/replica/partition.ts';
import { MessageCounter } from '../../../../../src/cluster/server/monitor/messageCounter.ts';
import {
  readCommittedRecords,
  ScanLimitError,
} from '../../../../../src/cluster/server/monitor/readCommittedRecords.ts';
import { ScanBudget } from '../../../../../src/cluster/server/monitor/scanBudget.ts';
import { Persistence } from '../../../../../src/cluster/server/storage/persistence.ts';
import { smallCacheEnvironment } from '../../../../smallCache.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { append, createLog, endTransaction, sequencedBatch } from '../../broker/log/batches.ts';
import { keyedBatch } from '../../broker/log/compactionHelpers.ts';
import { temporaryDirectory } from '../storage/temporaryDirectory.ts';

const topic = { id: 'KhO9arq8kuLj1Hsp48vkng', name: 'orders' };
const abortedCount = 1_000;
const messageCount = 500;
const budgetBytes = 1_000;

describe('the budget of a scan', () => {
  let persistence: Persistence;
  let partitions: Record<'on disk' | 'in memory', Partition>;
  afterEach(async () => {
    for (const name of Object.keys(smallCacheEnvironment)) delete process.env[name];
    await persistence.close();
  });
  const directory = temporaryDirectory();

  beforeEach(async () => {
    Object.assign(process.env, smallCacheEnvironment);
    persistence = await Persistence.open({ directory: directory(), flush: 'os' }, [1], () => {});
    const { log } = persistence.disk(1).openLog(topic, 0, { ...defaultLogConfig, segmentBytes: 20_000 });
    partitions = { 'on disk': fill(log), 'in memory': fill(createLog()) };
    persistence.startWriting();
    await persistence.written();
  });

  for (const place of ['on disk', 'in memory'] as const) {
    describe(place, () => {
      const clock = useFakeClock();

      it('returns an upper bound, and finishes the count in later turns', async () => {
        const partition = partitions[place];
        const counter = new MessageCounter(budgetBytes);
        for (let offset = 0; offset < abortedCount; offset += 10) {
          const { count, isApproximate, first } = counter.count(partition, offset);
          assert.deepEqual([count > messageCount, isApproximate, first], [true, true, undefined]);
        }
        assert.ok((partition.log.source?.cache.loadedBytes ?? 0) < partition.log.sizeBytes / 10);
        await clock.advance(2_000);
        const { count, isApproximate, first } = counter.count(partition, 0);
        assert.deepEqual([count, isApproximate, first?.offset], [messageCount, false, abortedCount]);
      });

      it('stops among aborted batches, and reports where to continue', () => {
        assert.throws(
          () => readCommittedRecords(partitions[place], 0, new ScanBudget(budgetBytes)).next(),
          (error) => error instanceof ScanLimitError && error.nextOffset > 0,
        );
      });
    });
  }
});

function fill(log: Log): Partition {
  const producer = { id: 1, transactional: true };
  for (let sequence = 0; sequence < abortedCount; sequence++) append(log, sequencedBatch(producer, sequence));
  for (let count = 0; count < messageCount; count++) append(log, keyedBatch('a:1'));
  endTransaction(log, producer, 'abort');
  return { log, lastStableOffset: log.logEndOffset } as Partition;
}
