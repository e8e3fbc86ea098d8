import assert from 'node:assert/strict';
import {
  decodeEpochCheckpoint,
  decodeOffsetCheckpoint,
  encodeEpochCheckpoint,
  encodeOffsetCheckpoint,
} from '../../../../../src/cluster/broker/storage/checkpointFile.ts';

describe('checkpoint files', () => {
  it("uses Kafka's format", () => {
    const offsets = encodeOffsetCheckpoint([
      { topic: 'orders', partition: 0, offset: 12 },
      { topic: 'a.b-c_d', partition: 11, offset: 0 },
    ]);
    assert.equal(offsets.toString(), '0\n2\norders 0 12\na.b-c_d 11 0\n');
    assert.equal(encodeEpochCheckpoint([{ epoch: 3, startOffset: 40 }]).toString(), '0\n1\n3 40\n');
    assert.equal(encodeOffsetCheckpoint([]).toString(), '0\n0\n');
  });

  it('round-trips offsets and epochs', () => {
    const offsets = [{ topic: 'orders', partition: 7, offset: 9_007_199_254_740_991 }];
    assert.deepEqual(decodeOffsetCheckpoint(encodeOffsetCheckpoint(offsets)), offsets);
    const epochs = [
      { epoch: 0, startOffset: 0 },
      { epoch: 5, startOffset: 17 },
    ];
    assert.deepEqual(decodeEpochCheckpoint(encodeEpochCheckpoint(epochs)), epochs);
    assert.deepEqual(decodeEpochCheckpoint(encodeEpochCheckpoint([])), []);
  });

  it('returns undefined for a missing or corrupt file', () => {
    assert.equal(decodeOffsetCheckpoint(undefined), undefined);
    for (const text of [
      '',
      '1\n0\n',
      '0\n2\norders 0 1\n',
      '0\n1\norders 0\n',
      '0\n1\norders 0 x\n',
      '0\nx\n',
    ])
      assert.equal(decodeOffsetCheckpoint(Buffer.from(text)), undefined, JSON.stringify(text));
    assert.equal(decodeEpochCheckpoint(Buffer.from('0\n1\n3 -4\n')), undefined);
  });
});
