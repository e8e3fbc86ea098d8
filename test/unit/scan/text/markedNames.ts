/**
 * Texts in which the topic names that are to be found stand between marks: `topic: «orders»`. Without marks
 * none is to be found.
 */
import assert from 'node:assert/strict';
import { findRecogniser } from '../../../../src/scan/recognisers.ts';
import { namesInText } from './namesInText.ts';

/** What the case is about, the file's path, and its text. */
export type Marked = readonly [what: string, path: string, text: string];

/** With any line ends. */
export function itFinds(cases: readonly Marked[]): void {
  for (const [what, path, text] of cases) {
    it(what, () => {
      check(path, text);
      check(path, text.replaceAll('\n', '\r\n'));
    });
  }
}

function check(path: string, marked: string): void {
  const text = marked.replaceAll(/[«»]/g, '');
  const mayHold = findRecogniser(path)?.prefilter.test(text) === true;
  const found = mayHold ? namesInText(path, text) : [];
  assert.equal(withMarks(text, found), marked);
  assert.deepEqual(
    found.map(({ name }) => name),
    [...marked.matchAll(/«(.*?)»/g)].map((match) => match[1]),
  );
}

function withMarks(text: string, found: ReturnType<typeof namesInText>): string {
  let marked = '';
  let at = 0;
  for (const { start, end } of found) {
    marked += `${text.slice(at, start)}«${text.slice(start, end)}»`;
    at = end;
  }
  return marked + text.slice(at);
}
