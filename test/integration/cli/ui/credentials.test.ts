/** Tests that credentials never reach the page of `eddy ui`, even if a server repeats them in an error. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { resolveUiProfile } from '../../../../src/cli/ui/connectProfile.ts';
import type { ClusterProfile, SaslOptions } from '../../../../src/client/model.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { saslAuthenticateApi } from '../../../../src/formats/protocol/messages/saslAuthenticate.ts';
import { saslHandshakeApi } from '../../../../src/formats/protocol/messages/saslHandshake.ts';
import { eventually } from '../../../conformance/support.ts';
import { FakeBroker, handleApi } from '../../../unit/client/fakeBroker.ts';
import { useFolderFixture } from './folderFixture.ts';

const secret = 'correct-horse-battery';
const basicLogin = Buffer.from(`app:${secret}`).toString('base64');

describe('credentials in eddy ui', () => {
  const { startEddy, open, defer } = useFolderFixture();

  /** Visits every view until the page has received `expected`, and checks all that it has received. */
  async function checkPage(profile: ClusterProfile, expected: RegExp): Promise<void> {
    const { session, getOutput } = (await open(profile)).openTab();
    const field = { side: 'value', topic: 'orders', format: 'avro', schema: 'orders-value', text: '1' };
    await eventually(`the text ${expected}`, async () => {
      for (const view of ['flow', 'messages', 'publish', 'groups', 'cluster'])
        await session.receive({ type: 'ready', view });
      await session.receive({ type: 'checkSchema', field });
      return expected.test(getOutput()) || undefined;
    });
    for (const text of [secret, basicLogin]) assert.ok(!getOutput().includes(text), `the page has ${text}`);
  }

  /** Starts an HTTP server whose errors contain the login, both as it was sent and decoded. */
  async function startRepeatingServer(): Promise<string> {
    const server = createServer(({ headers: { authorization = '' } }, response) => {
      const message = `Denied: ${authorization} ${Buffer.from(authorization.slice(6), 'base64')}`;
      response.writeHead(403).end(JSON.stringify({ message, error: message }));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    defer(async () => server.close());
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  async function loginAtRepeatingBroker(sasl: SaslOptions): Promise<ClusterProfile> {
    const broker = await FakeBroker.start(
      handleApi(saslHandshakeApi, 1, () => ({ errorCode: 0, mechanisms: [sasl.mechanism] })),
      handleApi(saslAuthenticateApi, 1, ({ authBytes }) => ({
        errorCode: errorCodes.SASL_AUTHENTICATION_FAILED,
        errorMessage: `Denied: ${authBytes}`,
        authBytes: Buffer.alloc(0),
        sessionLifetimeMs: 0,
      })),
    );
    defer(async () => broker.close());
    return { id: 'terminal', name: '', bootstrapServers: [broker.address], security: { sasl } };
  }

  it('omits the password of a successful login', async () => {
    const users = [{ name: 'app', password: secret }];
    const { profile } = await startEddy({
      security: { sasl: { mechanisms: ['PLAIN'], users, maxReauthMs: 0 } },
    });
    const sasl = { mechanism: 'PLAIN', username: 'app', password: secret } as const;
    await checkPage({ ...profile, security: { sasl } }, /"status":"running"/);
  });

  it("masks a password in a broker's error", async () => {
    await checkPage(
      await loginAtRepeatingBroker({ mechanism: 'PLAIN', username: 'app', password: secret }),
      /Denied/,
    );
  });

  it("masks a token in a broker's error", async () => {
    await checkPage(await loginAtRepeatingBroker({ mechanism: 'OAUTHBEARER', token: secret }), /Denied/);
  });

  it("masks the client secret in a token endpoint's error", async () => {
    const tokenEndpoint = `http://${await startRepeatingServer()}/token`;
    const sasl = { mechanism: 'OAUTHBEARER', tokenEndpoint, clientId: 'app', clientSecret: secret } as const;
    await checkPage(await loginAtRepeatingBroker(sasl), /Denied/);
  });

  it('omits the user info of a token endpoint that cannot be reached', async () => {
    const stopped = await startEddy();
    await stopped.close();
    const tokenEndpoint = `http://app:${secret}@127.0.0.1:${stopped.port}/token?key=${secret}`;
    const sasl = { mechanism: 'OAUTHBEARER', tokenEndpoint, clientId: 'app', clientSecret: 'other' } as const;
    await checkPage(await loginAtRepeatingBroker(sasl), /Cannot reach the token endpoint/);
  });

  it("masks the user info of the registry's URL in the registry's error", async () => {
    const { profile } = await startEddy();
    const selection = {
      'bootstrap-servers': profile.bootstrapServers.join(','),
      'schema-registry': `http://app:${secret}@${await startRepeatingServer()}`,
    };
    await checkPage(await resolveUiProfile(selection), /Denied/);
  });

  it('omits a private key that cannot be read, and its passphrase', async () => {
    const key = `-----BEGIN PRIVATE KEY-----\n${basicLogin}\n-----END PRIVATE KEY-----\n`;
    const { profile } = await startEddy();
    await checkPage({ ...profile, security: { tls: { key, passphrase: secret } } }, /"source":"poll"/);
  });
});
