/** Tests the profile expressions of Spring configuration documents. */
import assert from 'node:assert/strict';
import {
  listProfiles,
  matchesProfiles,
  profileCombinations,
} from '../../../../../src/analysis/workspace/settings/profiles.ts';

describe('profile expressions', () => {
  it('lists the profiles in an expression', () => {
    assert.deepEqual(listProfiles('staging, prod & !(eu|us)'), ['staging', 'prod', 'eu', 'us']);
  });

  it('lists the profile combinations that satisfy an expression', () => {
    const combinations = (condition: string) =>
      profileCombinations(condition).map((combination) => combination.join());
    assert.deepEqual(combinations('a & (b | c)'), ['a,b', 'a,c']);
    assert.deepEqual(combinations('prod | staging, qa'), ['prod', 'staging', 'qa']);
    assert.deepEqual(combinations('!local'), ['']);
    assert.deepEqual(combinations('prod & !local & prod'), ['prod']);
    assert.deepEqual(combinations('a & !a'), []);
    assert.ok(
      profileCombinations(Array.from({ length: 30 }, (_, i) => `(a${i} | b${i})`).join(' & ')).length <= 16,
    );
  });

  for (const [condition, accepted, rejected] of [
    ['', 'any', undefined],
    ['prod', 'prod', 'dev'],
    ['staging, qa', 'qa', 'prod'],
    ['!prod', 'default', 'prod'],
    ['prod & eu', 'prod eu', 'prod'],
    ['prod & (eu | us)', 'us prod', 'us'],
    ['qa, prod & eu', 'qa', 'prod'],
    ['!(a | b)', 'c', 'b'],
    ['(a, b) & (c)', 'b c', 'b'],
  ] as const) {
    it(`"${condition}" matches ${accepted}${rejected === undefined ? '' : ` but not ${rejected}`}`, () => {
      assert.equal(matchesProfiles(condition, new Set(accepted.split(' '))), true);
      if (rejected !== undefined)
        assert.equal(matchesProfiles(condition, new Set(rejected.split(' '))), false);
    });
  }
});
