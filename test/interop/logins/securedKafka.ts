/**
 * Runs one Apache Kafka 4.4 broker with authentication and authorization, shared by all tests of a run. Its
 * plaintext listener allows everything, and the tests use it for setup.
 */
import { pbkdf2Sync, randomBytes } from 'node:crypto';
import {
  type AclOperationLabel,
  AclOperations,
  AclPermissionTypes,
  Admin,
  ResourcePatternTypes,
  ResourceTypes,
} from '@platformatic/kafka';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { ConnectionPool } from '../../../src/client/connection/connectionPool.ts';
import type { SaslOptions } from '../../../src/client/model.ts';
import { alterUserScramCredentialsApi } from '../../../src/formats/protocol/messages/alterUserScramCredentials.ts';
import { type CleanUp, eventually } from '../../conformance/support.ts';
import { type ApacheKafka, startApacheKafka } from '../apacheKafka.ts';

/** The broker requires re-authentication after this time. */
export const sessionLifetimeMs = 3_000;

/** The users of the PLAIN mechanism. Each password equals the user name. */
const plainUsers = ['master', 'reader', 'writer', 'observer', 'operator', 'nobody'];

const mechanisms = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512', 'OAUTHBEARER'];
const security = 'org.apache.kafka.common.security';
const listenerPrefix = 'listener.name.login';

const settings = {
  'sasl.enabled.mechanisms': mechanisms.join(','),
  'connections.max.reauth.ms': `${sessionLifetimeMs}`,
  [`${listenerPrefix}.plain.sasl.jaas.config`]: `${security}.plain.PlainLoginModule required ${plainUsers.map((name) => `user_${name}="${name}"`).join(' ')};`,
  [`${listenerPrefix}.scram-sha-256.sasl.jaas.config`]: `${security}.scram.ScramLoginModule required;`,
  [`${listenerPrefix}.scram-sha-512.sasl.jaas.config`]: `${security}.scram.ScramLoginModule required;`,
  // Uses unsigned tokens, which is Kafka's default.
  [`${listenerPrefix}.oauthbearer.sasl.jaas.config`]: `${security}.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="broker";`,
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:ANONYMOUS;User:master',
  'group.initial.rebalance.delay.ms': '0',
};

let kafka: ApacheKafka | undefined;

before(async function startKafka() {
  this.timeout(300_000);
  process.once('SIGTERM', () => process.exit(143));
  kafka = await startApacheKafka({ brokers: 1, logins: true, settings });
});

after(async function stopKafka() {
  await kafka?.stop();
});

/** Creates an Eddy client. Without `sasl`, it connects to the plaintext listener and has every permission. */
export function createClient(clean: CleanUp, sasl?: SaslOptions): ClusterClient {
  const client = new ClusterClient({ profile: createProfile(sasl) });
  clean.defer(() => client.close());
  return client;
}

export function plainLogin(username: string, password = username): SaslOptions {
  return { mechanism: 'PLAIN', username, password };
}

export async function allow(
  user: string,
  operation: AclOperationLabel,
  resource: { readonly topic: string } | { readonly group: string } | 'cluster',
): Promise<void> {
  const [resourceType, resourceName] =
    resource === 'cluster'
      ? ([ResourceTypes.CLUSTER, 'kafka-cluster'] as const)
      : 'topic' in resource
        ? ([ResourceTypes.TOPIC, resource.topic] as const)
        : ([ResourceTypes.GROUP, resource.group] as const);
  const admin = new Admin({ clientId: 'rights', bootstrapBrokers: [...createProfile().bootstrapServers] });
  try {
    await admin.createAcls({
      creations: [
        {
          resourceType,
          resourceName,
          resourcePatternType: ResourcePatternTypes.LITERAL,
          principal: `User:${user}`,
          host: '*',
          operation: AclOperations[operation],
          permissionType: AclPermissionTypes.ALLOW,
        },
      ],
    });
  } finally {
    await admin.close();
  }
}

/** Creates SCRAM credentials for a user, and resolves when the broker accepts them. */
export async function createScramUser(
  mechanism: 'SCRAM-SHA-256' | 'SCRAM-SHA-512',
  name: string,
  password: string,
): Promise<void> {
  const [mechanismType, digest, length] =
    mechanism === 'SCRAM-SHA-256' ? ([1, 'sha256', 32] as const) : ([2, 'sha512', 64] as const);
  const salt = randomBytes(16);
  const iterations = 4_096;
  const saltedPassword = pbkdf2Sync(password, salt, iterations, length, digest);
  const pool = new ConnectionPool(createProfile(), { clientId: 'logins' });
  const upsertions = [{ name, mechanism: mechanismType, iterations, salt, saltedPassword }];
  const { results } = await pool.request(alterUserScramCredentialsApi, 'any', { deletions: [], upsertions });
  pool.check(results[0]?.errorCode ?? -1, results[0]?.errorMessage);
  await pool.close();
  // The controller responds before the broker has applied the credential.
  await eventually('the new credential', async () => {
    const client = new ClusterClient({ profile: createProfile({ mechanism, username: name, password }) });
    return await client.metadata().finally(() => client.close());
  });
}

/** Returns the `host:port` of the SASL listener. */
export function loginAddress(): string {
  return kafka?.loginServers.split(',')[0] ?? '';
}

function createProfile(sasl?: SaslOptions) {
  if (kafka === undefined) throw new Error('Kafka has not been started yet');
  const servers = sasl === undefined ? kafka.bootstrapServers : kafka.loginServers;
  return {
    id: 'guarded',
    name: 'guarded',
    bootstrapServers: servers.split(','),
    ...(sasl && { security: { sasl } }),
  };
}
