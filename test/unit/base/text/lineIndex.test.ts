/** Lines and columns of offsets. */
import assert from 'node:assert/strict';
import { LineIndex, lineNumberAt } from '../../../../src/base/text/lineIndex.ts';

describe('LineIndex', () => {
  it('finds the position of each offset, in any order', () => {
    for (const text of ['', '\n', 'a\r\nbc\n\nd\re', '\nab\n']) {
      const index = new LineIndex(text);
      const offsets = Array.from({ length: text.length + 1 }, (_, offset) => offset);
      for (const offset of [...offsets, ...offsets.toReversed()]) {
        const before = text.slice(0, offset).split('\n');
        assert.deepEqual(index.positionAt(offset), {
          line: before.length - 1,
          column: before.at(-1)?.length,
        });
        assert.equal(lineNumberAt(text, offset), before.length);
      }
    }
  });

  it('maps an offset beyond the end to the last line', () => assert.equal(lineNumberAt('a\nb', 99), 2));

  it('ends a line at a single CR for an editor', () => {
    const index = LineIndex.forEditor('a\rb\r\nc\nd');
    assert.deepEqual(
      [0, 2, 5, 7].map((offset) => index.lineAt(offset)),
      [0, 1, 2, 3],
    );
  });
});
