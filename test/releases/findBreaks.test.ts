/** Checks that the replay reports each kind of difference. */
import assert from 'node:assert/strict';
import { type AllowedDifference, findBreaks } from './findBreaks.ts';

function compare(today: string, recorded: string, ...allowed: readonly AllowedDifference[]): string {
  const toSteps = (result: string) => [{ command: 'eddy read', result }];
  return findBreaks(toSteps(today), toSteps(recorded), allowed).join('\n');
}

describe('the comparison with the recording', () => {
  const entry: AllowedDifference = { use: 'read', command: 'read', changelog: 'a change', today: 'new' };

  it('accepts new JSON fields', () => {
    assert.equal(compare('{"b":1,"a":[{"c":2,"d":3}]}', '{"a":[{"c":2}]}'), '');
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
    it(`reports ${change}`, () => assert.notEqual(compare(today, old), ''));

  it('allows only the result of the entry', () => {
    assert.equal(compare('new', 'old', entry), '');
    assert.match(compare('other', 'old', entry), /allowed:\nnew/);
  });

  it('reports a stale entry', () => {
    assert.match(compare('old', 'old', entry), /stale/);
    assert.match(compare('old', 'old', { ...entry, command: 'topics' }), /exactly one/);
  });
});
