/** SCRAM credentials that an administrator creates at runtime. They also work after a restart. */
import assert from 'node:assert/strict';
import { pbkdf2Sync, randomBytes } from 'node:crypto';
import { Kafka, logLevel } from 'kafkajs';
import { alterUserScramCredentialsApi } from '../../../src/formats/protocol/messages/alterUserScramCredentials.ts';
import { saslAuthenticateApi } from '../../../src/formats/protocol/messages/saslAuthenticate.ts';
import { saslHandshakeApi } from '../../../src/formats/protocol/messages/saslHandshake.ts';
import { connectTo, type RawConnection } from '../raw/connection.ts';
import { cleanUp } from '../support.ts';
import { PersistentCluster } from './persistentCluster.ts';

const sha512 = 2;

describe('a SCRAM user stored in the cluster metadata', () => {
  const clean = cleanUp();

  async function connectAsAdmin({ servers }: PersistentCluster): Promise<RawConnection> {
    const connection = await connectTo(clean, servers[0] ?? '');
    await connection.request(saslHandshakeApi, 1, { mechanism: 'PLAIN' });
    const authBytes = Buffer.from('\0admin\0root');
    const { errorCode } = await connection.request(saslAuthenticateApi, 2, { authBytes });
    assert.equal(errorCode, 0);
    return connection;
  }

  async function logIn({ servers }: PersistentCluster, password: string): Promise<void> {
    const sasl = { mechanism: 'scram-sha-512', username: 'anna', password } as const;
    const kafka = new Kafka({
      brokers: [...servers],
      logLevel: logLevel.NOTHING,
      retry: { retries: 0 },
      sasl,
    });
    const admin = kafka.admin();
    clean.defer(() => admin.disconnect());
    await admin.connect();
    await admin.listTopics();
  }

  it('can authenticate until the credential is deleted', async () => {
    const mechanisms = ['--sasl', 'plain', '--sasl', 'scram-sha-512'];
    const cluster = await PersistentCluster.start(
      clean,
      '--brokers',
      '1',
      ...mechanisms,
      '--user',
      'admin:root',
    );
    const authenticationError = /authentication failed|invalid credentials/i;
    await assert.rejects(logIn(cluster, 'secret'), authenticationError);

    const salt = randomBytes(16);
    const saltedPassword = pbkdf2Sync('secret', salt, 4_096, 64, 'sha512');
    const anna = { name: 'anna', mechanism: sha512 };
    const upsertions = [{ ...anna, iterations: 4_096, salt, saltedPassword }];
    const first = await connectAsAdmin(cluster);
    const body = { deletions: [], upsertions };
    const { results } = await first.request(alterUserScramCredentialsApi, 0, body);
    assert.deepEqual(results, [{ user: 'anna', errorCode: 0, errorMessage: null }]);
    await logIn(cluster, 'secret');
    await assert.rejects(logIn(cluster, 'wrong'), authenticationError);

    await cluster.stop('SIGKILL');
    await cluster.start();
    await logIn(cluster, 'secret');
    const second = await connectAsAdmin(cluster);
    await second.request(alterUserScramCredentialsApi, 0, { deletions: [anna], upsertions: [] });
    await assert.rejects(logIn(cluster, 'secret'), authenticationError);
  });
});
