/** The progress line of `eddy lint`, with a fake clock. */
import assert from 'node:assert/strict';
import { ProgressLine } from '../../../src/lint/report/progressLine.ts';

describe('the progress line of lint', () => {
  let nowMs = 0;
  let written: string[] = [];
  let line: ProgressLine;
  beforeEach(() => {
    [nowMs, written] = [0, []];
    line = new ProgressLine(
      (text) => written.push(text.replace('\r\u001b[K', '<erase>')),
      () => nowMs,
    );
  });

  it('writes nothing in the first second', () => {
    nowMs = 999;
    line.update({ finished: 10 });
    line.clear();
    assert.deepEqual(written, []);
  });

  it('is rewritten at most ten times a second, and erased at the end', () => {
    for (nowMs = 1_000; nowMs <= 1_100; nowMs += 50) line.update({ finished: nowMs, total: 5_000 });
    line.clear();
    assert.deepEqual(written, [
      '<erase>Searching for topic names: 1,000 of 5,000 files',
      '<erase>Searching for topic names: 1,100 of 5,000 files',
      '<erase>',
    ]);
  });
});
