/** Tests that a secret is masked even if a service echoes it with different escapes. */
import assert from 'node:assert/strict';
import { maskSecrets } from '../../../src/kafkaFile/variables/scope.ts';

describe('maskSecrets', () => {
  for (const [how, secret, written] of [
    ['without escapes', 'a.b(\\c', 'a.b(\\c'],
    ['with escaped padding', 'c2VzYW1l==', String.raw`c2VzYW1l\u003d\u003D`],
    ['with escaped slashes', 'ab/cd', String.raw`ab\/cd`],
    ['with Unicode escapes', 'sésame', String.raw`s\u00e9same`],
    ['in JSON inside of JSON', 'se"sa\nme', String.raw`se\\\"sa\\nme`],
    ['when it is as long as a certificate', 'abc/'.repeat(2000), 'abc\\/'.repeat(2000)],
  ] as const) {
    it(`masks a secret ${how}`, () => {
      const secrets = new Map([['token', secret]]);
      assert.equal(maskSecrets(`"\\u00e9 ${written} \\n"`, { secrets }), '"\\u00e9 •••• \\n"');
    });
  }
});
