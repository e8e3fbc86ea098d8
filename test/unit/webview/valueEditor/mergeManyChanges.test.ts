import assert from 'node:assert/strict';
import { history, isolateHistory, redo, undo } from '@codemirror/commands';
import type { EditorState, Transaction } from '@codemirror/state';
import { listFormatEdits } from '../../../../webview/publish/listFormatEdits.ts';
import { createExactState, readExactValue } from '../../../../webview/valueEditor/lineEndings.ts';
import { mergeManyChanges } from '../../../../webview/valueEditor/mergeManyChanges.ts';

function countChanges({ changes }: Transaction): number {
  let count = 0;
  changes.iterChangedRanges(() => count++, true);
  return count;
}

function format(state: EditorState): Transaction {
  const changes = listFormatEdits(state.doc.toString());
  return state.update({ changes, annotations: isolateHistory.of('full'), userEvent: 'input.format' });
}

describe('merging the changes of the value editor', () => {
  const items = '{"a":1},'.repeat(100);
  const value = `[\r\n${items}\n${items}\r\n2]`;

  it('produces the text, the line endings and the cursor of the separate changes', () => {
    const [separate, merged] = [[], mergeManyChanges].map((extension) => {
      const { state } = createExactState(value, extension).update({ selection: { anchor: 500 } });
      const transaction = format(state);
      return {
        text: readExactValue(transaction.state),
        cursor: transaction.state.selection.main.head,
        isolation: transaction.annotation(isolateHistory),
        isInput: transaction.isUserEvent('input'),
      };
    });
    assert.deepEqual(merged, separate);
  });

  it('applies one change for the edit, its Undo and its Redo', () => {
    let state = createExactState(value, [history(), mergeManyChanges]);
    const counts: number[] = [];
    const texts: string[] = [];
    const dispatch = (transaction: Transaction): void => {
      ({ state } = transaction);
      counts.push(countChanges(transaction));
      texts.push(readExactValue(state));
    };
    dispatch(format(state));
    undo({ state, dispatch });
    redo({ state, dispatch });
    assert.deepEqual(counts, [1, 1, 1]);
    assert.deepEqual(texts.slice(1), [value, texts[0]]);
  });

  it('restores mixed line endings with the Undo of an edit that changes no line break', () => {
    let state = createExactState(value, [history(), mergeManyChanges]);
    const dispatch = (transaction: Transaction): void => {
      ({ state } = transaction);
    };
    const matches = [...state.doc.toString().matchAll(/a/g)];
    dispatch(state.update({ changes: matches.map(({ index }) => ({ from: index, insert: 'b' })) }));
    undo({ state, dispatch });
    assert.equal(readExactValue(state), value);
    redo({ state, dispatch });
    assert.equal(readExactValue(state), value.replaceAll('a', 'ba'));
  });

  it('leaves a few changes separate', () => {
    assert.equal(countChanges(format(createExactState('[1,2]', mergeManyChanges))), 3);
  });
});
