/** Finds the ranges that the value editor underlines. */
import { ensureSyntaxTree } from '@codemirror/language';
import type { Diagnostic } from '@codemirror/lint';
import type { EditorState } from '@codemirror/state';
import type { ValueEditorOptions } from '../publish/valueEditor.ts';
import { classifyValue } from '../publish/valueHint.ts';

const parseTimeoutMs = 200;

export function findDiagnostics(
  state: EditorState,
  problems: ValueEditorOptions['problems'],
): readonly Diagnostic[] {
  if (state.readOnly) return [];
  const { length } = state.doc;
  // The problems can belong to a longer text until the host has checked the last edit.
  const clamp = (from: number, to: number) => ({ from: Math.min(from, length), to: Math.min(to, length) });
  if (problems.length > 0)
    return problems.map(({ start, end, message }) => ({ ...clamp(start, end), severity: 'error', message }));
  const offset = findSyntaxError(state);
  if (offset === undefined) return [];
  const { from, to } = state.wordAt(offset) ?? clamp(offset, offset + 1);
  return [{ from, to, severity: 'warning', message: state.phrase('Invalid JSON') }];
}

function findSyntaxError(state: EditorState): number | undefined {
  const { doc } = state;
  const hint = classifyValue(doc.toString().replaceAll('\r', '\t'));
  if (hint.kind !== 'brokenJson') return undefined;
  if (hint.at !== undefined) return doc.line(hint.at.line).from + hint.at.column - 1;
  // `JSON.parse` reports no position for an unexpected token.
  const cursor = ensureSyntaxTree(state, doc.length, parseTimeoutMs)?.cursor();
  while (cursor?.next()) {
    if (cursor.type.isError) return cursor.from;
  }
  return undefined;
}
