/** Tests that a log accepts and returns the largest messages that the documented limits allow. */
// @slow

import assert from 'node:assert/strict';
import { codecs } from '../../../../../src/formats/compression/codecs.ts';
import { decodeRecords, encodeBatch } from '../../../../../src/formats/protocol/records.ts';
import { allBatches, noon } from './batches.ts';
import { appendKeyed, compactedLog, keyedBatch, readKeyedRecords } from './compactionHelpers.ts';

describe('large messages', () => {
  it('accepts and decodes a compressed value of 100 MiB', () => {
    const log = compactedLog({}, codecs);
    const value = Buffer.alloc(100 * 1024 * 1024);
    const records = [{ key: Buffer.from('a'), value, timestamp: noon }];
    appendKeyed(log, encodeBatch({ records, codec: 4, compression: codecs }));
    const [record] = decodeRecords(allBatches(log)[0] ?? assert.fail(), codecs);
    assert.ok(record?.value?.equals(value));
  });

  it('gives a batch its own segment if it exceeds the default segment size', () => {
    const log = compactedLog({ segmentBytes: 200, limitsBatchToSegment: false });
    for (const pair of ['a:1', `b:${'x'.repeat(300)}`, 'c:1'])
      assert.equal(log.appendAsLeader(keyedBatch(pair), 0, noon, 'client').error, 0);
    assert.deepEqual([log.segments.length, readKeyedRecords(log).length], [3, 3]);
  });
});
