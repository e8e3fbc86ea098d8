import assert from 'node:assert/strict';
import { ensureSyntaxTree } from '@codemirror/language';
import type { EditorState } from '@codemirror/state';
import { createExactState } from '../../../../webview/valueEditor/lineEndings.ts';
import { valueLanguage } from '../../../../webview/valueEditor/valueLanguage.ts';

const create = (text: string): EditorState => createExactState(text, valueLanguage);
const printTree = (state: EditorState): string => String(ensureSyntaxTree(state, state.doc.length, 60_000));

describe('valueLanguage', () => {
  it('accepts templates with quotes and braces, inside and outside of strings', () => {
    const template = '{{number.int({"min":1})}}';
    assert.equal(printTree(create(`["${template}", ${template}]`)), printTree(create('["a", 1]')));
  });

  it('finds no JSON in plain text', () => {
    assert.doesNotMatch(printTree(create('order 1: "true"')), /Number|String/);
  });

  it('parses a template again when an edit completes it', () => {
    const lines = '{"a": 1},\n'.repeat(500);
    const start = `[${lines}{{helpers.arrayElement([${'"a",'.repeat(500)}"b"])}`;
    const broken = create(`${start},\n${lines}1]`);
    assert.match(printTree(broken), /⚠/);
    assert.doesNotMatch(
      printTree(broken.update({ changes: { from: start.length, insert: '}' } }).state),
      /⚠/,
    );
  });
});
