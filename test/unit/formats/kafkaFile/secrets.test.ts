/** Tests that a secret is masked even if a service echoes it with different escapes. */
import assert from 'node:assert/strict';
import { maskSecrets } from '../../../../src/formats/kafkaFile/variables/scope.ts';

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

  it('leaves a name intact, unless it is a secret or a part of one', () => {
    const secrets = new Map([
      ['password', 'postgres'],
      ['url', 'postgres.db/x7Kq'],
    ]);
    const names = ['postgres', 'postgres.db', 'postgres.public.orders'];
    assert.equal(
      maskSecrets('postgres.public.orders: postgres, postgres.db/x7Kq, postgres-public-orders', {
        secrets,
        names,
      }),
      'postgres.public.orders: ••••, ••••, ••••-public-orders',
    );
  });
});
