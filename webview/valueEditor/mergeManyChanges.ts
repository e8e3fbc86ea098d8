/**
 * Merges the many changes of Format, Replace all or new IDs into one. CodeMirror copies the whole line for
 * each change, and each new line can retain its copy. On one long line, an edit and its Undo would need
 * quadratic time and memory.
 */
import { isolateHistory } from '@codemirror/commands';
import { EditorState, type Extension, Transaction } from '@codemirror/state';
import { applyPlaceEdits, type PlaceEdit } from '../../src/formats/messages/ids/places.ts';
import { createEndingsEffect } from './lineEndings.ts';

/** Fewer changes stay separate, because a merged change unfolds all folded lines. */
const maxSeparateChanges = 50;

export const mergeManyChanges: Extension = EditorState.transactionFilter.of((transaction) => {
  const edits: PlaceEdit[] = [];
  transaction.changes.iterChanges((from, to, _newFrom, _newTo, inserted) => {
    edits.push({ from, to, insert: inserted.toString() });
  });
  if (edits.length <= maxSeparateChanges) return transaction;
  // Reading `newDoc` or `state` would apply the separate changes.
  const { doc } = transaction.startState;
  const isolation = transaction.annotation(isolateHistory);
  return {
    changes: { from: 0, to: doc.length, insert: applyPlaceEdits(doc.toString(), edits) },
    selection: transaction.newSelection,
    effects: [...transaction.effects, createEndingsEffect(transaction)],
    annotations: isolation === undefined ? [] : isolateHistory.of(isolation),
    scrollIntoView: transaction.scrollIntoView,
    userEvent: transaction.annotation(Transaction.userEvent) ?? '',
  };
});
