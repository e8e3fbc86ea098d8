/** Tests the limits of the file with Eddy's own offsets, and its recovery. */
import assert from 'node:assert/strict';
import { OwnRangeJournal } from '../../../../../src/cluster/broker/storage/ownRangeJournal.ts';

describe('OwnRangeJournal', () => {
  let text = '';
  const file = {
    appendOwnRanges: (bytes: Buffer): void => {
      text += bytes.toString();
    },
    replaceOwnRanges: (bytes: Buffer): void => {
      text = bytes.toString();
    },
  };

  it('limits the ranges and the file', () => {
    text = '';
    const journal = new OwnRangeJournal();
    for (let start = 0; start < 5_000; start += 2)
      journal.add({ leaderEpoch: 0, start, end: start + 1 }, file);
    assert.equal(journal.ranges.length, 64);
    assert.equal(journal.ranges.at(-1)?.start, 4_998);
    assert.ok(text.trim().split('\n').length <= 1_000);
    assert.deepEqual(new OwnRangeJournal(Buffer.from(text)).ranges, journal.ranges);
  });

  it('joins the adjacent ranges of one epoch, and discards an incomplete line', () => {
    text = '0 0 1\n0 1 2\n0 2 3';
    new OwnRangeJournal(Buffer.from(text)).add({ leaderEpoch: 1, start: 2, end: 4 }, file);
    assert.equal(text, '0 0 2\n1 2 4\n');
  });
});
