import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { batchHeaderSize, RecordError } from '../../../../src/formats/protocol/recordBatch.ts';
import { encodeBatch, scanMaxTimestamp } from '../../../../src/formats/protocol/records.ts';

describe('scanMaxTimestamp', () => {
  it('returns the largest timestamp for records of any size and order', async () => {
    const record = fc.record({
      key: fc.constant(null),
      value: fc.oneof(fc.nat(100), fc.nat(20_000)).map((size) => Buffer.alloc(size, 0xff)),
      timestamp: fc.oneof(fc.integer({ min: -1, max: 200 }), fc.integer({ min: 0, max: 2 ** 45 })),
    });
    await fc.assert(
      fc.property(fc.array(record, { minLength: 1 }), (records) => {
        const bytes = Buffer.concat([Buffer.alloc(3), encodeBatch({ records }), Buffer.alloc(3)]);
        assert.equal(scanMaxTimestamp(bytes, 3), Math.max(...records.map(({ timestamp }) => timestamp)));
      }),
    );
  });

  it('rejects a record that is empty or exceeds its batch', () => {
    for (const lengthByte of [0, 126]) {
      const batch = encodeBatch({ records: [{ key: null, value: null }] });
      batch[batchHeaderSize] = lengthByte;
      assert.throws(() => scanMaxTimestamp(batch, 0), RecordError);
    }
  });
});
