/** Conditions of Spring's documents. */
import assert from 'node:assert/strict';
import {
  listProfiles,
  matchesProfiles,
  profileCombinations,
} from '../../../../src/connection/import/profiles.ts';

describe('a condition on profiles', () => {
  it('names profiles', () => {
    assert.deepEqual(listProfiles('staging, prod & !(eu|us)'), ['staging', 'prod', 'eu', 'us']);
  });

  it('may need several profiles at once', () => {
    const ways = (condition: string) => profileCombinations(condition).map((way) => way.join());
    assert.deepEqual(ways('a & (b | c)'), ['a,b', 'a,c']);
    assert.deepEqual(ways('prod | staging, qa'), ['prod', 'staging', 'qa']);
    assert.deepEqual(ways('!local'), ['']);
    assert.deepEqual(ways('prod & !local & prod'), ['prod']);
    assert.deepEqual(ways('a & !a'), []);
    assert.ok(
      profileCombinations(Array.from({ length: 30 }, (_, i) => `(a${i} | b${i})`).join(' & ')).length <= 16,
    );
  });

  for (const [condition, accepted, refused] of [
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
    it(`"${condition}" holds in ${accepted}${refused === undefined ? '' : `, not in ${refused}`}`, () => {
      assert.equal(matchesProfiles(condition, new Set(accepted.split(' '))), true);
      if (refused !== undefined) assert.equal(matchesProfiles(condition, new Set(refused.split(' '))), false);
    });
  }
});
