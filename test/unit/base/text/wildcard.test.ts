/** Tests topic patterns. */
import assert from 'node:assert/strict';
import { matchesPattern } from '../../../../src/base/text/wildcard.ts';

describe('matchesPattern', () => {
  const names = ['orders', 'orders.v2', 'stock-orders', 'os'];
  const cases = [
    ['orders', ['orders']],
    ['orders*', ['orders', 'orders.v2']],
    ['*-orders', ['stock-orders']],
    ['o*r*s', ['orders']],
    ['os*s', []],
    ['*', names],
    ['o?', ['os']],
    ['*s.v?', ['orders.v2']],
    ['os?*', []],
  ] as const;
  for (const [pattern, expected] of cases) {
    it(`matches ${pattern} against whole names`, () => {
      assert.deepEqual(
        names.filter((name) => matchesPattern(pattern, name)),
        expected,
      );
    });
  }
});
