/** Tests the moment at which compaction replaces the segments of a log. */
import assert from 'node:assert/strict';
import { findCleanableRange } from '../../../../../src/cluster/broker/log/cleanableRange.ts';
import { CleaningRound } from '../../../../../src/cluster/broker/log/cleaningRound.ts';
import { noon } from './batches.ts';
import { appendKeyed, clean, compactedLog, keyedBatch, readKeyedRecords } from './compactionHelpers.ts';

describe('the replacement of compacted segments', () => {
  const largeValue = 'x'.repeat(300_000);

  it('counts the retained records against the memory limit until the log is deleted', () => {
    const log = compactedLog();
    appendKeyed(log, keyedBatch(`a:${largeValue} a:${largeValue}`), keyedBatch('b:1'));
    const countHeldValues = (): number => Math.floor(log.host.memory.heldBytes / largeValue.length);
    assert.equal(countHeldValues(), 2);
    clean(log);
    assert.equal(countHeldValues(), 1);
    log.delete();
    assert.equal(log.host.memory.heldBytes, 0);
  });

  it('compacts the remaining segments again if a segment is deleted at any step of the round', () => {
    for (let stepCount = 0; stepCount < 4; stepCount++) {
      const log = compactedLog();
      appendKeyed(log, ...[`a:${largeValue}`, 'b:1', 'b:2', 'c:1'].map((pair) => keyedBatch(pair)));
      log.updateConfigs({ ...log.configs, segmentBytes: 2 * largeValue.length });
      const range = findCleanableRange(log, log.logEndOffset, noon) ?? assert.fail();
      const round = new CleaningRound(log, range, noon);
      for (let step = 0; step < stepCount; step++) round.step();
      log.advanceLogStartOffset(1);
      while (round.step());
      clean(log);
      assert.deepEqual(readKeyedRecords(log), ['2 b:2', '3 c:1'], `after ${stepCount} steps`);
    }
  });
});
