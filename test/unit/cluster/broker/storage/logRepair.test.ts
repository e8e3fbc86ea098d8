/** Tests which batches of another replica fill a damaged range. */
import assert from 'node:assert/strict';
import { LogMemory } from '../../../../../src/cluster/broker/log/logMemory.ts';
import { Segment, segmentParts } from '../../../../../src/cluster/broker/log/segment.ts';
import { LogCopies } from '../../../../../src/cluster/broker/storage/logCopies.ts';
import { LogRepair } from '../../../../../src/cluster/broker/storage/logRepair.ts';
import { segmentName } from '../../../../../src/cluster/broker/storage/segmentFiles.ts';
import { allBatches, append, createBatch, createLog, formatRecords } from '../log/batches.ts';

function createRepair(): LogRepair {
  const copy = createLog();
  append(copy, createBatch('a', 'b'), createBatch('c'), createBatch('d', 'e'));
  const file = { bytes: Buffer.concat(allBatches(copy)), modified: 0 };
  return new LogRepair(new LogCopies([new Map([[`${segmentName(0)}.log`, file]])]), [], undefined);
}

describe('LogRepair', () => {
  it('skips the batches that overlap either end of the damaged range', () => {
    const repair = createRepair();
    const segment = new Segment(1, 0, new LogMemory());
    repair.repairUpTo(segment, 4);
    assert.deepEqual(formatRecords([...segmentParts(segment)]), ['2:c']);
    assert.deepEqual(repair.summary, {
      repairedCount: 1,
      lostRanges: [
        [1, 2],
        [3, 4],
      ],
    });
  });

  it('includes the batch that contains the log start offset', () => {
    assert.deepEqual(formatRecords([...createRepair().findMissingBatches(1, 3, true)]), [
      '0:a',
      '1:b',
      '2:c',
    ]);
  });
});
