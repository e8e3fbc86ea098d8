import assert from 'node:assert/strict';
import { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { SegmentCutter } from '../../../../../src/cluster/broker/log/segmentCutter.ts';
import { allBatches, append, createBatch, endTransaction, formatRecords, sequencedBatch } from './batches.ts';

describe('SegmentCutter', () => {
  it('moves the newer batches into one buffer that all replicas share', () => {
    const leader = new Log({ configs: defaultLogConfig });
    const follower = new Log({ configs: defaultLogConfig, host: leader.host });
    append(leader, createBatch('a'), createBatch('b'));
    const [original] = allBatches(leader);
    follower.appendAsFollower(allBatches(leader));
    const cutter = new SegmentCutter();
    for (const log of [leader, follower]) log.cutBefore(1, cutter);
    assert.deepEqual(formatRecords(allBatches(follower)), ['1:b']);
    assert.notEqual(allBatches(leader)[0]?.buffer, original?.buffer);
    assert.equal(allBatches(leader)[0]?.buffer, allBatches(follower)[0]?.buffer);
    assert.equal(cutter.rewrittenBytes, 2 * leader.sizeBytes);
  });

  it('retains a transaction whose first batch it deletes', () => {
    const log = new Log({ configs: defaultLogConfig });
    const producer = { id: 1, transactional: true };
    append(log, sequencedBatch(producer, 0), sequencedBatch(producer, 1));
    log.cutBefore(1, new SegmentCutter());
    assert.equal(log.lastStableOffset(2), 1);
    endTransaction(log, producer, 'abort');
    assert.equal(log.producers.abortedTransactions(1, 2).length, 1);
    log.producers.rebuild(log.segments, log.logStartOffset);
    assert.equal(log.producers.abortedTransactions(1, 2).length, 1);
  });
});
