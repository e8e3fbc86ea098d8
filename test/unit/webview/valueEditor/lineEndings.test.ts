import assert from 'node:assert/strict';
import { history, redo, undo } from '@codemirror/commands';
import type { Transaction } from '@codemirror/state';
import * as fc from 'fast-check';
import { createExactState, readExactValue } from '../../../../webview/valueEditor/lineEndings.ts';

describe('the line endings of the value editor', () => {
  it('keeps mixed endings, and gives a new line the ending of its neighbour', () => {
    const changes = [
      { from: 1, insert: '\nx' },
      { from: 3, insert: '\ny' },
    ];
    const { state } = createExactState('a\r\nb\nc\rd', []).update({ changes });
    assert.equal(readExactValue(state), 'a\r\nx\r\nb\ny\nc\rd');
  });

  it('restores the exact text with Undo and Redo', async () => {
    const text = fc.string({ unit: fc.constantFrom('a', '\n', '\r\n', '\r') });
    const edit = fc.tuple(fc.nat(9), fc.nat(3), fc.constantFrom('', 'b', '\n'));
    await fc.assert(
      fc.property(text, fc.array(edit), (value, edits) => {
        let state = createExactState(value, history());
        const dispatch = (transaction: Transaction): void => {
          ({ state } = transaction);
        };
        for (const [start, count, insert] of edits) {
          const { length } = state.doc;
          dispatch(
            state.update({
              changes: { from: Math.min(start, length), to: Math.min(start + count, length), insert },
            }),
          );
        }
        const edited = readExactValue(state);
        for (const _ of edits) undo({ state, dispatch });
        assert.equal(readExactValue(state), value);
        for (const _ of edits) redo({ state, dispatch });
        assert.equal(readExactValue(state), edited);
      }),
    );
  });
});
