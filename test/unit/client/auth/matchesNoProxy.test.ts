/** Tests the syntax of `NO_PROXY`. */
import assert from 'node:assert/strict';
import { matchesNoProxy } from '../../../../src/client/auth/matchesNoProxy.ts';

describe('matchesNoProxy', () => {
  for (const [host, matching, others] of [
    [
      'sr.shop.test',
      ['*', 'a, SHOP.test', '.shop.test', '*.shop.test', 'sr.shop.test:443'],
      ['', 'hop.test', 'shop.test:80'],
    ],
    ['192.0.2.7', ['192.0.2.7:443', '192.0.2.0/24'], ['2.7', '192.0.2.0/30', '192.0.2.0/99', '::/0']],
    ['2001:db8::7', ['2001:db8:0::7', '[2001:db8::7]:443', '2001:db8::/32'], ['::7', '[2001:db8::7]:80']],
  ] as const)
    it(`selects the entries for ${host}`, () => {
      assert.deepEqual(
        [...matching, ...others].filter((entry) => matchesNoProxy(entry, host, 443)),
        matching,
      );
    });
});
