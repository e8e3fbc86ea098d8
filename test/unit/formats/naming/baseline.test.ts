/** Tests how a baseline update edits the text of `.eddy/naming.json`. */
import assert from 'node:assert/strict';
import { updateBaseline } from '../../../../src/formats/naming/baseline.ts';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';
import { readTeamConfig } from '../../../../src/formats/naming/teamConfig.ts';

function readBaseline(text: string): ReadonlySet<string> {
  const parsed = readTeamConfig(text, defaultConvention);
  assert.ok('config' in parsed, text);
  return parsed.config.baseline;
}

/** Returns the text of the list after a complete scan that found these violations. */
function updateList(list: string, violations: readonly string[]): string {
  const text = `{"baseline": ${list}}`;
  const names = violations.map((name) => ({ name, verdict: 'convention' as const }));
  const updated = updateBaseline(text, readBaseline(text), { names, isComplete: true }).text;
  assert.deepEqual([...readBaseline(updated)].sort(), violations);
  return updated.slice('{"baseline": '.length, -1);
}

describe('updateBaseline', () => {
  for (const [title, before, violations, after] of [
    ['removes the first entry', '["a", "b", "c"]', ['b', 'c'], '["b", "c"]'],
    ['removes an entry in the middle', '["a", "b", "c"]', ['a', 'c'], '["a", "c"]'],
    ['removes the last entries and their comma', '["a", "b", "c"]', ['a'], '["a"]'],
    ['removes every entry', '["a", "b"]', [], '[]'],
    ['removes a repeated entry', '["a", "b", "a"]', ['b'], '["b"]'],
    ['removes whole lines', '[\r\n  "a",\r\n  "b",\r\n  "c"\r\n]', ['b'], '[\r\n  "b"\r\n]'],
    ['keeps a trailing comma', '[\n  "a",\n  "b",\n]', ['a'], '[\n  "a",\n]'],
    [
      'keeps comments',
      '[\n  "a" /* x, y */, // z\n  "b" // old\n]',
      ['a'],
      '[\n  "a" /* x, y */ // z\n  // old\n]',
    ],
    ['keeps the comment in an empty list', '[ // none\n]', ['a'], '["a" // none\n]'],
    ['adds and removes in one update', '["a", "c"]', ['b', 'd'], '["b", "d"]'],
  ] as const) {
    it(title, () => assert.equal(updateList(before, violations), after));
  }
});
