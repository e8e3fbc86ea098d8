/** Checks that the replay reports each kind of difference. */
import assert from 'node:assert/strict';
import { type AllowedDifference, findBreaks } from './findBreaks.ts';

/** `recorded` has the results of the releases "0", "1" and so on. */
function compare(
  today: string,
  recorded: readonly string[],
  ...allowed: readonly AllowedDifference[]
): string {
  const toSteps = (result: string) => [{ command: 'eddy read', result }];
  const releases = new Map(recorded.map((result, index) => [String(index), toSteps(result)]));
  return findBreaks(toSteps(today), releases, allowed).join('\n');
}

describe('the comparison with a recording', () => {
  const entry: AllowedDifference = {
    use: 'read',
    command: 'read',
    releases: ['0'],
    reason: 'Corrected: a test',
  };

  it('accepts new JSON fields', () => {
    assert.equal(compare('{"b":1,"a":[{"c":2,"d":3}]}', ['{"a":[{"c":2}]}']), '');
  });

  for (const [change, old, today] of [
    ['a removed field', '{"a":null}', '{}'],
    ['another type', '{"a":1}', '{"a":"1"}'],
    ['a rounded number', '{"a":9007199254740993}', '{"a":9007199254740992}'],
    ['a longer list', '{"a":[]}', '{"a":[1]}'],
    ["a new field in a message's value", '{"value":{"a":{}}}', '{"value":{"a":{"b":1}}}'],
    ['a new column', 'a\tb', 'a\tb\tc'],
    ['another exit code', '{}\n', '{}\n[exit 1]\n'],
  ] as const)
    it(`reports ${change}`, () => assert.notEqual(compare(today, [old]), ''));

  it('allows only the result of the entry or of another release', () => {
    assert.equal(compare('new', ['old'], { ...entry, today: 'new' }), '');
    assert.equal(compare('new', ['old', 'new'], entry), '');
    assert.match(compare('other', ['old'], { ...entry, today: 'new' }), /instead of 0:\nnew/);
    assert.match(compare('other', ['old', 'new'], entry), /1:\nnew/);
    assert.match(compare('new', ['old'], entry), /needs "today"/);
  });

  it('reports a stale entry', () => {
    assert.match(compare('old', ['old', 'old'], entry), /stale/);
    assert.match(compare('old', ['old'], { ...entry, releases: ['7'] }), /stale/);
    assert.match(compare('old', ['old'], { ...entry, command: 'topics' }), /exactly one/);
  });
});
