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

  it('accepts the ranges of other replicas in any order, and writes only new ones', () => {
    text = '';
    const journal = new OwnRangeJournal();
    const ranges = [
      [1, 4, 6],
      [0, 4, 5],
      [0, 4, 5],
      [0, 3, 7],
      [0, 0, 1],
      [0, 5, 6],
    ] as const;
    for (const [leaderEpoch, start, end] of ranges) journal.add({ leaderEpoch, start, end }, file);
    assert.equal(text, '1 4 6\n0 4 5\n0 3 7\n0 0 1\n');
    assert.equal(journal.encode().toString(), '0 0 1\n0 3 7\n1 4 6\n');
  });

  it('joins the adjacent ranges of one epoch, and discards an incomplete line', () => {
    text = '0 0 1\n0 1 2\n0 2 3';
    new OwnRangeJournal(Buffer.from(text)).add({ leaderEpoch: 1, start: 2, end: 4 }, file);
    assert.equal(text, '0 0 2\n1 2 4\n');
  });
});
