import assert from 'node:assert/strict';
import {
  buildSegmentIndexes,
  listBaseOffsets,
  segmentName,
} from '../../../../../src/cluster/broker/storage/segmentFiles.ts';
import { readBatchSize, readLastOffset } from '../../../../../src/formats/protocol/recordBatch.ts';
import { encodeBatch } from '../../../../../src/formats/protocol/records.ts';
import { append, createLog, noon } from '../log/batches.ts';

/** Creates a batch with one record of the given timestamp and size. */
function batchAt(timestamp: number, size: number): Buffer {
  return encodeBatch({ records: [{ key: null, value: Buffer.alloc(size), timestamp }] });
}

const emptyFile = { bytes: Buffer.alloc(0), modified: 0 };

describe('segment files', () => {
  it('names files by base offset', () => {
    assert.equal(segmentName(12_345), '00000000000000012345');
    const names = ['00000000000000012345.log', 'leader-epoch-checkpoint', '00000000000000000007.log'];
    const files = [...names, '00000000000000000009.index'].map((name) => [name, emptyFile] as const);
    assert.deepEqual(listBaseOffsets(new Map(files)), [7, 12_345]);
  });

  it('indexes the last offset of a batch and the maximum timestamp every 4 KB', () => {
    const log = createLog();
    append(
      log,
      batchAt(noon, 3000),
      batchAt(noon + 9, 3000),
      batchAt(noon + 5, 3000),
      batchAt(noon + 2, 3000),
      batchAt(noon + 7, 10),
    );
    const [segment] = log.segments;
    assert.ok(segment !== undefined);
    const { index, timeIndex } = buildSegmentIndexes(segment);
    const batchPositions: { offset: number; position: number }[] = [];
    let position = 0;
    for (let cursor = segment.first(); !segment.isEnd(cursor); cursor = segment.next(cursor)) {
      batchPositions.push({ offset: readLastOffset(segment.bytes(cursor), cursor.position), position });
      position += readBatchSize(segment.bytes(cursor), cursor.position);
    }
    const entries = Array.from({ length: index.length / 8 }, (_, entry) => ({
      offset: index.readInt32BE(entry * 8),
      position: index.readInt32BE(entry * 8 + 4),
    }));
    assert.deepEqual(entries, [batchPositions[2], batchPositions[4]]);
    const times = Array.from({ length: timeIndex.length / 12 }, (_, entry) => ({
      timestamp: Number(timeIndex.readBigInt64BE(entry * 12)),
      offset: timeIndex.readInt32BE(entry * 12 + 8),
    }));
    assert.deepEqual(times, [{ timestamp: noon + 9, offset: 1 }]);
  });
});
