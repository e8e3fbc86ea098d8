/** Tests which range of a compacted log can be cleaned, and when cleaning is due. */
import assert from 'node:assert/strict';
import { findCleanableRange } from '../../../../../src/cluster/broker/log/cleanableRange.ts';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import type { LogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { noon } from './batches.ts';
import { appendKeyed, clean, compactedLog, keyedBatch } from './compactionHelpers.ts';

const hourMs = 3_600_000;

/** Creates a log with four segments of one record each, one hour apart, starting at `noon`. */
function createHourlyLog(configs: Partial<LogConfig> = {}): Log {
  const log = compactedLog(configs);
  for (let index = 0; index < 4; index++) {
    appendKeyed(log, keyedBatch(`a:${index}`, {}, noon + index * hourMs));
  }
  return log;
}

const upperBound = (log: Log, now = noon, lastStableOffset = 4): number | undefined =>
  findCleanableRange(log, lastStableOffset, now)?.upperBound;

describe('findCleanableRange', () => {
  it('ends the range at the active segment or the last stable offset, whichever comes first', () => {
    assert.equal(upperBound(createHourlyLog()), 3);
    assert.equal(upperBound(createHourlyLog(), noon, 3), 3);
    assert.equal(upperBound(createHourlyLog(), noon, 2), 2);
    assert.equal(upperBound(createHourlyLog(), noon, 0), undefined);
    assert.equal(upperBound(compactedLog()), undefined);
  });

  it('returns no range for a topic that is not compacted', () => {
    assert.equal(upperBound(createHourlyLog({ cleanupPolicy: ['delete'] })), undefined);
    assert.equal(upperBound(createHourlyLog({ cleanupPolicy: ['compact', 'delete'] })), 3);
  });

  it('ends the range before the first segment that is newer than min.compaction.lag.ms', () => {
    const log = createHourlyLog({ minCompactionLagMs: 2 * hourMs });
    assert.equal(upperBound(log, noon + 2 * hourMs - 1), undefined);
    assert.equal(upperBound(log, noon + 2 * hourMs), 1);
    assert.equal(upperBound(log, noon + 3 * hourMs), 2);
  });

  it('starts the range at the end of the last cleaning, the log start offset or the truncation point', () => {
    const log = createHourlyLog();
    clean(log, noon, 2);
    assert.equal(findCleanableRange(log, 4, noon)?.firstDirtyOffset, 2);
    log.truncateTo(1);
    assert.equal(log.firstDirtyOffset, 1);
    const advanced = createHourlyLog();
    advanced.advanceLogStartOffset(1);
    assert.equal(findCleanableRange(advanced, 4, noon)?.firstDirtyOffset, 1);
  });

  it('returns a range only if the dirty ratio exceeds min.cleanable.dirty.ratio', () => {
    const log = compactedLog();
    const batches = ['a:1', 'b:1', 'c:1', 'd:1'].map((pair) => keyedBatch(pair));
    appendKeyed(log, ...batches);
    assert.equal(findCleanableRange(log, 4, noon)?.dirtyRatio, 1);
    clean(log);
    appendKeyed(log, keyedBatch('e:1'));
    assert.equal(findCleanableRange(log, 5, noon)?.dirtyRatio, 0.25);
    log.updateConfigs({ ...log.configs, minCleanableDirtyRatio: 0.25 });
    assert.equal(findCleanableRange(log, 5, noon), undefined);
  });

  it('ignores the dirty ratio once a dirty record is older than max.compaction.lag.ms', () => {
    const log = createHourlyLog({ minCleanableDirtyRatio: 1, maxCompactionLagMs: 5 * hourMs });
    assert.equal(upperBound(log, noon + 5 * hourMs), undefined);
    assert.equal(upperBound(log, noon + 5 * hourMs + 1), 3);
    clean(log, noon + 5 * hourMs + 1);
    assert.equal(upperBound(log, noon + 50 * hourMs), undefined);
  });
});

describe('segment rolling', () => {
  const countSegments = (configs: Partial<LogConfig>, times: readonly number[], random = 0): number => {
    const log = compactedLog({ segmentBytes: 100_000, ...configs }, undefined, () => random);
    for (const time of times)
      log.appendAsLeader(keyedBatch('a:1', {}, time), 0, Math.max(noon, time), 'client');
    return log.segments.length;
  };

  it('rolls after max.compaction.lag.ms if the topic is compacted', () => {
    const times = [noon, noon + hourMs, noon + hourMs + 1];
    assert.equal(countSegments({ maxCompactionLagMs: hourMs }, times), 2);
    assert.equal(countSegments({ maxCompactionLagMs: hourMs, cleanupPolicy: ['delete'] }, times), 1);
    assert.equal(countSegments({ maxCompactionLagMs: 2 * hourMs, segmentMs: hourMs }, times), 2);
  });

  it('rolls up to segment.jitter.ms earlier at random, and caps the jitter at segment.ms', () => {
    const times = [noon, noon + 41, noon + 100];
    assert.equal(countSegments({ segmentMs: 100 }, times), 1);
    assert.equal(countSegments({ segmentMs: 100, segmentJitterMs: 60 }, times, 0.99), 2);
    assert.equal(countSegments({ segmentMs: 100, segmentJitterMs: 60 }, times, 0), 1);
    assert.equal(countSegments({ segmentMs: 100, segmentJitterMs: 10_000 }, times, 0.99), 3);
  });

  it('uses the wall clock if the first record has no timestamp', () => {
    const log = compactedLog({ segmentBytes: 100_000, segmentMs: hourMs });
    for (const now of [noon, noon + hourMs, noon + hourMs + 1]) {
      log.appendAsLeader(keyedBatch('a:1', {}, -1), 0, now, 'client');
    }
    assert.deepEqual(
      log.segments.map(({ baseOffset }) => baseOffset),
      [0, 2],
    );
  });
});
