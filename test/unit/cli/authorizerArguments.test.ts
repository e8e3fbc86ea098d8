/** Whose rights are looked at, as the command line says it. */
import assert from 'node:assert/strict';
import { parseAuthorizer } from '../../../src/cli/authorizerArguments.ts';

describe('the arguments about rights', () => {
  it('name super users as Kafka does, or plainly', () => {
    const options = { authorizer: true, 'super-user': ['admin', 'User:CN=anna,O=Acme'] };
    assert.deepEqual(parseAuthorizer(options), {
      superUsers: ['User:admin', 'User:CN=anna,O=Acme'],
      allowsWithoutAcl: false,
    });
    assert.equal(parseAuthorizer({}), undefined);
  });

  for (const [options, expectedMessage] of [
    [{ authorizer: true }, /requires at least one --super-user/],
    [{ authorizer: true, 'super-user': [''] }, /expected a user name/],
    [{ 'super-user': ['admin'] }, /--super-user requires --authorizer/],
    [{ 'allow-everyone-if-no-acl-found': true }, /requires --authorizer/],
  ] as const) {
    it(`are refused when they say ${JSON.stringify(options)}`, () => {
      assert.throws(() => parseAuthorizer(options), expectedMessage);
    });
  }
});
