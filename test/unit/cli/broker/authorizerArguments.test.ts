/** Tests the command-line options that configure the authorizer. */
import assert from 'node:assert/strict';
import { parseAuthorizer } from '../../../../src/cli/broker/authorizerArguments.ts';

describe('parseAuthorizer', () => {
  it('accepts super users with or without the User: prefix', () => {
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
    it(`rejects ${JSON.stringify(options)}`, () => {
      assert.throws(() => parseAuthorizer(options), expectedMessage);
    });
  }
});
