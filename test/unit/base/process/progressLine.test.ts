/** The progress line of the commands, with a fake clock. */
import assert from 'node:assert/strict';
import { ProgressLine } from '../../../../src/base/process/progressLine.ts';

describe('ProgressLine', () => {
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
    line.update(() => 'early');
    line.clear();
    assert.deepEqual(written, []);
  });

  it('is rewritten at most ten times a second, and erased at the end', () => {
    for (nowMs = 1_000; nowMs <= 1_100; nowMs += 50) line.update(() => String(nowMs));
    line.clear();
    assert.deepEqual(written, ['<erase>1000', '<erase>1100', '<erase>']);
  });

  it('is hidden for a second after other output', () => {
    nowMs = 1_000;
    line.update(() => 'before');
    line.postpone();
    for (nowMs of [1_999, 2_000]) line.update(() => String(nowMs));
    assert.deepEqual(written, ['<erase>before', '<erase>', '<erase>2000']);
  });
});
