import assert from 'node:assert/strict';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import type { LogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { encodeBatch } from '../../../../../src/formats/protocol/records.ts';
import { createLog, noon } from './batches.ts';

const value = Buffer.alloc(100);
const batchAt = (timestamp: number): Buffer => encodeBatch({ records: [{ key: null, value, timestamp }] });
const size = batchAt(noon).length;

/** Creates a log with six records, one second apart starting at `noon`, and two records per segment. */
const createSixRecordLog = (configs: Partial<LogConfig>): Log => {
  const log = createLog({ segmentBytes: size * 2, retentionMs: -1, ...configs });
  for (let index = 0; index < 6; index++)
    log.appendAsLeader(batchAt(noon + index * 1000), index >> 1, noon, 'client');
  return log;
};

describe('retention', () => {
  it('deletes the oldest segments as long as at least retention.bytes remain', () => {
    const log = createSixRecordLog({ retentionBytes: size * 3 });
    assert.equal(log.enforceRetention(noon, 6), size * 2);
    assert.deepEqual([log.logStartOffset, log.sizeBytes], [2, size * 4]);
    assert.deepEqual(log.epochs.entries, [
      { epoch: 1, startOffset: 2 },
      { epoch: 2, startOffset: 4 },
    ]);
    assert.equal(log.enforceRetention(noon, 6), 0);
    assert.deepEqual(log.read(1, 1000, 6, true).records, []);
  });

  it('deletes segments whose newest record is older than retention.ms, including the active segment', () => {
    const log = createSixRecordLog({ retentionMs: 10_000 });
    assert.equal(log.enforceRetention(noon + 11_000, 6), 0);
    assert.equal(log.enforceRetention(noon + 11_001, 6), size * 2);
    assert.equal(log.logStartOffset, 2);
    assert.equal(log.enforceRetention(noon + 60_000, 6), size * 4);
    assert.deepEqual([log.logStartOffset, log.logEndOffset, log.sizeBytes], [6, 6, 0]);
    assert.equal(log.appendAsLeader(batchAt(noon), 3, noon, 'client').firstOffset, 6);
  });

  it('never deletes records at or above the high watermark', () => {
    const log = createSixRecordLog({ retentionMs: 10, retentionBytes: 1 });
    log.enforceRetention(noon + 100_000, 3);
    assert.equal(log.logStartOffset, 2);
  });

  it('deletes nothing without a limit, or if the cleanup policy is only compact', () => {
    for (const configs of [{}, { retentionMs: 10, retentionBytes: 1, cleanupPolicy: ['compact'] }] as const) {
      const log = createSixRecordLog({});
      log.updateConfigs({ ...log.configs, ...configs });
      assert.equal(log.enforceRetention(noon + 1e9, 6), 0);
    }
  });

  it('uses the append time for records without a timestamp', () => {
    const log = createLog({ retentionMs: 1000 });
    log.appendAsLeader(batchAt(-1), 0, noon, 'client');
    assert.equal(log.enforceRetention(noon + 1000, 1), 0);
    assert.equal(log.enforceRetention(noon + 1001, 1), size);
  });

  it('rolls a segment before it exceeds segment.bytes or spans more than segment.ms', () => {
    assert.equal(createSixRecordLog({}).segments.length, 3);
    assert.equal(createSixRecordLog({ segmentBytes: size * 3 - 1 }).segments.length, 3);
    assert.equal(createSixRecordLog({ segmentBytes: size * 3 }).segments.length, 2);
    assert.equal(createSixRecordLog({ segmentBytes: 10_000, segmentMs: 3999 }).segments.length, 2);
    assert.equal(createSixRecordLog({ segmentBytes: 10_000, segmentMs: 5000 }).segments.length, 1);
  });

  it('deletes whole segments immediately when the log start offset passes them', () => {
    const log = createSixRecordLog({});
    log.advanceLogStartOffset(3);
    assert.deepEqual([log.logStartOffset, log.sizeBytes, log.segments.length], [3, size * 4, 2]);
  });
});
