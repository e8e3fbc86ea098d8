/** Tests which passwords Set Password changes, with a fake of `vscode`. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { resetUser, user, withStubs, workspace } from '../fakeVscode.ts';

const { registerSecurity } = await import('../../../../src/editor/security/register.ts');

/** Returns the users whose password was stored. The cluster file declares `app` and `billing`. */
async function setPassword(name: string, securityProtocol: string): Promise<readonly string[]> {
  const settings: Readonly<Record<string, unknown>> = { securityProtocol, users: ['app'] };
  mock.method(workspace, 'getConfiguration', () => withStubs({ get: (key: string) => settings[key] }));
  const stored: string[] = [];
  const keys = { setPassword: async (storedName: string) => stored.push(storedName) };
  const projectFile = { content: { users: { app: 'a', billing: 'b' } } };
  const local = { status: { kind: 'attached' }, projectFile };
  const handlers = registerSecurity({ subscriptions: [] } as never, local as never, keys as never);
  user.types = 'new password';
  await handlers['eddy.cluster.setPassword']({ user: name });
  return stored;
}

describe('Set Password', () => {
  beforeEach(resetUser);
  afterEach(() => mock.restoreAll());

  it('stores the password of a user from the settings, which overrides the cluster file', async () => {
    assert.deepEqual(await setPassword('app', 'SASL_SSL'), ['app']);
    assert.deepEqual(user.messages, []);
  });

  for (const [name, protocol] of [
    ['billing', 'SASL_SSL'],
    ['app', 'PLAINTEXT'],
  ] as const) {
    it(`refers to the cluster file for ${name} with ${protocol}`, async () => {
      assert.deepEqual(await setPassword(name, protocol), []);
      assert.match(user.messages.join(), new RegExp(`"${name}" comes from the cluster file`));
    });
  }
});
