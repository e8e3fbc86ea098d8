/** Tests the operations on offset spans. `1-3 5-6` stands for the offsets 1, 2 and 5. */
import assert from 'node:assert/strict';
import type { OffsetSpan } from '../../../../../src/cluster/diagnosis/history/messageHistory.ts';
import {
  clipSpans,
  findSpan,
  listGaps,
  mergeSpans,
  replaceSpan,
} from '../../../../../src/cluster/diagnosis/history/spans.ts';

function parse(text: string): OffsetSpan[] {
  return [...text.matchAll(/(\d+)-(\d+)/g)].map(([, start, end]) => ({
    start: Number(start),
    end: Number(end),
  }));
}

describe('Offset spans', () => {
  for (const [start, end, inside, gaps, remaining] of [
    [0, 10, '2-5 7-9', '0-2 5-7 9-10', ''],
    [0, 1, '', '0-1', '2-5 7-9'],
    [2, 5, '2-5', '', '7-9'],
    [3, 4, '3-4', '', '2-3 4-5 7-9'],
    [4, 8, '4-5 7-8', '5-7', '2-4 8-9'],
    [5, 7, '', '5-7', '2-5 7-9'],
  ] as const) {
    it(`are clipped, inverted and removed from ${start} to ${end}`, () => {
      const spans = parse('2-5 7-9');
      assert.deepEqual(clipSpans(spans, { start, end }), parse(inside));
      assert.deepEqual(listGaps(spans, { start, end }), parse(gaps));
      replaceSpan(spans, { start, end });
      assert.deepEqual(spans, parse(remaining));
    });
  }

  it('have no part in an empty range', () => {
    for (const end of [3, 4]) assert.deepEqual(clipSpans(parse('2-9'), { start: 4, end }), []);
  });

  it('contain their start, but not their end', () => {
    assert.deepEqual(
      [1, 2, 3, 4].filter((offset) => findSpan(parse('2-4'), offset)),
      [2, 3],
    );
  });

  it('are merged if they overlap or are adjacent', () => {
    assert.deepEqual(mergeSpans(parse('8-9 0-5 1-2 5-7')), parse('0-7 8-9'));
  });
});
