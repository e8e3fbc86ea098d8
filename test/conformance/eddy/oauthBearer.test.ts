/** OAUTHBEARER authentication with raw requests, KafkaJS and Eddy's client. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import { signToken } from '../../../src/client/auth/signToken.ts';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { checkBearerLogin, unsecuredToken } from '../raw/bearerLogin.ts';
import { cleanUp, eventually } from '../support.ts';
import { PersistentCluster } from './persistentCluster.ts';
import { cli } from './terminal.ts';

describe('a cluster with OAUTHBEARER authentication', () => {
  const clean = cleanUp();
  const start = (...args: readonly string[]) =>
    PersistentCluster.start(clean, '--brokers', '1', '--sasl', 'oauthbearer', ...args);

  const createClient = ({ servers }: PersistentCluster, token: string): ClusterClient => {
    const sasl = { mechanism: 'OAUTHBEARER', token } as const;
    const profile = { id: 'x', name: 'x', bootstrapServers: servers, security: { sasl } };
    const client = new ClusterClient({ profile });
    clean.defer(() => client.close());
    return client;
  };

  it('responds as Kafka does, and logs why it rejects a token', async () => {
    const cluster = await start();
    await checkBearerLogin(clean, cluster.servers[0] ?? '');
    assert.match(cluster.stderr, /rejected: it expired at/);
  });

  it('logs why it rejects the token of KafkaJS, which does not acknowledge the error', async () => {
    const cluster = await start();
    const admin = new Kafka({
      brokers: [...cluster.servers],
      logLevel: logLevel.NOTHING,
      retry: { retries: 0 },
      sasl: { mechanism: 'oauthbearer', oauthBearerProvider: async () => ({ value: 'text' }) },
    }).admin();
    clean.defer(() => admin.disconnect());
    await assert.rejects(admin.connect().then(() => admin.listTopics()));
    await eventually('the reason is logged', () => /rejected: it is not a JSON/.exec(cluster.stderr)?.[0]);
  });

  it('authenticates KafkaJS, and re-authenticates it when its token expires', async () => {
    const cluster = await start('--authorizer', '--super-user', 'anna');
    const tokenRequests: number[] = [];
    const kafka = new Kafka({
      brokers: [...cluster.servers],
      logLevel: logLevel.NOTHING,
      sasl: {
        mechanism: 'oauthbearer',
        oauthBearerProvider: async () => {
          tokenRequests.push(Date.now());
          return { value: unsecuredToken('anna', 3_000) };
        },
      },
    });
    const admin = kafka.admin();
    clean.defer(() => admin.disconnect());
    await admin.connect();
    await admin.createTopics({ topics: [{ topic: 'a.b', numPartitions: 1 }] });
    const logins = tokenRequests.length;
    await eventually('a login with the next token', async () => {
      assert.deepEqual(await admin.listTopics(), ['a.b']);
      return tokenRequests.length > logins || undefined;
    });
  });

  it('accepts signed tokens from the token command, and rejects unsigned ones and those without the scope', async () => {
    const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const directory = mkdtempSync(join(tmpdir(), 'eddy-tokens-'));
    clean.defer(() => rm(directory, { recursive: true }));
    const [keyFile, jwksFile] = [join(directory, 'key.pem'), join(directory, 'jwks.json')];
    writeFileSync(keyFile, privateKey.export({ type: 'pkcs8', format: 'pem' }));
    writeFileSync(
      jwksFile,
      JSON.stringify({ keys: [{ ...publicKey.export({ format: 'jwk' }), kid: 'k1' }] }),
    );
    const expected = ['--token-issuer', 'https://idp', '--token-audience', 'kafka', '--token-scope', 'kafka'];
    const cluster = await start('--token-keys', jwksFile, ...expected);
    const claims = ['--issuer', 'https://idp', '--audience', 'kafka', '--scope', 'kafka'];
    const command = [cli, 'token', '--user', 'anna', '--key', keyFile, '--key-id', 'k1', ...claims];
    const token = execFileSync(process.execPath, command, { encoding: 'utf8' }).trim();
    assert.equal((await createClient(cluster, token).metadata()).brokers.length, 1);
    const times = { issuedAt: Date.now(), expiresAt: Date.now() + 60_000 };
    const others = { sub: 'anna', iss: 'https://idp', aud: 'kafka' };
    for (const [bad, status] of [
      [unsecuredToken('anna'), 'invalid_token'],
      [signToken({ ...times, others }, privateKey), 'insufficient_scope'],
    ] as const)
      await assert.rejects(
        createClient(cluster, bad).metadata(),
        new RegExp(`rejected the token: ${status}`),
      );
  });
});
