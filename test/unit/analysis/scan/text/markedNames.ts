/**
 * Defines tests from texts in which the expected topic names are marked: `topic: «orders»`. A text without
 * marks must yield no names.
 */
import assert from 'node:assert/strict';
import { findRecogniser } from '../../../../../src/analysis/scan/recognisers.ts';
import { namesInText } from './namesInText.ts';

/** The test title, the file path and the marked text. */
export type MarkedCase = readonly [what: string, path: string, text: string];

/** Defines a test for each case, which runs with LF and CRLF line endings. */
export function itFinds(cases: readonly MarkedCase[]): void {
  for (const [title, path, text] of cases) {
    it(title, () => {
      assertMarkedNames(path, text);
      assertMarkedNames(path, text.replaceAll('\n', '\r\n'));
    });
  }
}

function assertMarkedNames(path: string, marked: string): void {
  const text = marked.replaceAll(/[«»]/g, '');
  const passesPrefilter = findRecogniser(path)?.prefilter.test(text) === true;
  const found = passesPrefilter ? namesInText(path, text) : [];
  assert.equal(insertMarks(text, found), marked);
  assert.deepEqual(
    found.map(({ name }) => name),
    [...marked.matchAll(/«(.*?)»/g)].map((match) => match[1]),
  );
}

function insertMarks(text: string, found: ReturnType<typeof namesInText>): string {
  let marked = '';
  let offset = 0;
  for (const { start, end } of found) {
    marked += `${text.slice(offset, start)}«${text.slice(start, end)}»`;
    offset = end;
  }
  return marked + text.slice(offset);
}
