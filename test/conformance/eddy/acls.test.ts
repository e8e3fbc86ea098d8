/**
 * ACLs over real connections: KafkaJS as a user with few permissions, the explorer's ACL operations, and
 * persistence across a restart.
 */
import assert from 'node:assert/strict';
import kafkajs, { type AclOperationTypes, type AclResourceTypes, Kafka, logLevel } from 'kafkajs';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { cleanUp } from '../support.ts';
import { PersistentCluster } from './persistentCluster.ts';

const { AclPermissionTypes, ResourcePatternTypes } = kafkajs;
const { TOPIC, GROUP } = kafkajs.AclResourceTypes;
const { READ, WRITE } = kafkajs.AclOperationTypes;
const passwords = { admin: 'root', anna: 'secret' };
type User = keyof typeof passwords;

/**
 * Asserts that the request fails with authorization errors. KafkaJS aggregates the errors of several topics.
 */
async function assertUnauthorized(request: Promise<unknown>): Promise<void> {
  await assert.rejects(request, (error: Error & { readonly errors?: readonly Error[] }) =>
    (error.errors ?? [error]).every(({ message }) => /authoriz/i.test(message)),
  );
}

describe('a cluster with an authorizer', () => {
  const clean = cleanUp();

  const users = Object.entries(passwords).flatMap(([name, password]) => ['--user', `${name}:${password}`]);
  const start = () =>
    PersistentCluster.start(
      clean,
      '--brokers',
      '2',
      '--sasl',
      'plain',
      ...users,
      '--authorizer',
      '--super-user',
      'admin',
    );

  const saslOptions = (user: User) =>
    ({ mechanism: 'plain', username: user, password: passwords[user] }) as const;
  const createKafka = ({ servers }: PersistentCluster, user: User): Kafka =>
    new Kafka({
      brokers: [...servers],
      logLevel: logLevel.NOTHING,
      retry: { retries: 2 },
      sasl: saslOptions(user),
    });

  async function connectAdminAs(cluster: PersistentCluster, user: User) {
    const admin = createKafka(cluster, user).admin();
    clean.defer(() => admin.disconnect());
    await admin.connect();
    return admin;
  }

  const allowed = (operation: AclOperationTypes, resourceType: AclResourceTypes, resourceName: string) => ({
    resourceType,
    resourceName,
    resourcePatternType: ResourcePatternTypes.PREFIXED,
    principal: 'User:anna',
    host: '*',
    operation,
    permissionType: AclPermissionTypes.ALLOW,
  });

  it('allows only the operations that ACLs grant, also after a restart', async () => {
    const cluster = await start();
    const admin = await connectAdminAs(cluster, 'admin');
    await admin.createTopics({ topics: ['shop.orders', 'hr.salaries'].map((topic) => ({ topic })) });
    const anna = await connectAdminAs(cluster, 'anna');
    assert.deepEqual(await anna.listTopics(), []);
    await admin.createAcls({
      acl: [allowed(READ, TOPIC, 'shop.'), allowed(WRITE, TOPIC, 'shop.'), allowed(READ, GROUP, 'shop.')],
    });

    await useShop(cluster, 'first');
    await cluster.stop('SIGKILL');
    await cluster.start();
    await useShop(cluster, 'second');
  });

  async function useShop(cluster: PersistentCluster, value: string): Promise<void> {
    const kafka = createKafka(cluster, 'anna');
    const anna = await connectAdminAs(cluster, 'anna');
    assert.deepEqual(await anna.listTopics(), ['shop.orders']);
    await assertUnauthorized(anna.createTopics({ topics: [{ topic: 'shop.bills' }] }));
    await assertUnauthorized(anna.deleteTopics({ topics: ['shop.orders'] }));

    const producer = kafka.producer({ idempotent: true });
    clean.defer(() => producer.disconnect());
    await producer.connect();
    await producer.send({ topic: 'shop.orders', messages: [{ value }] });
    await assertUnauthorized(producer.send({ topic: 'hr.salaries', messages: [{ value }] }));

    const consumer = kafka.consumer({ groupId: `shop.${value}` });
    clean.defer(() => consumer.disconnect());
    await consumer.connect();
    await consumer.subscribe({ topic: 'shop.orders', fromBeginning: true });
    await new Promise<void>((resolve, reject) => {
      consumer
        .run({
          eachMessage: async ({ message }) => {
            if (message.value?.toString() === value) resolve();
          },
        })
        .catch(reject);
    });
    const unauthorized = kafka.consumer({ groupId: 'hr', retry: { retries: 0 } });
    clean.defer(() => unauthorized.disconnect());
    await unauthorized.connect();
    await unauthorized.subscribe({ topic: 'shop.orders' });
    const crashed = new Promise((_, reject) => {
      unauthorized.on(unauthorized.events.CRASH, ({ payload }) => reject(payload.error));
    });
    await unauthorized.run({ eachMessage: async () => {} });
    // KafkaJS hides the authorization error of FindCoordinator.
    await assert.rejects(crashed, { name: 'KafkaJSGroupCoordinatorNotFound' });
  }

  it('lets an authorized user describe, create and delete ACLs, and rejects other users', async () => {
    const cluster = await start();
    const admin = await connectAdminAs(cluster, 'admin');
    await admin.createAcls({ acl: [allowed(READ, TOPIC, 'shop.')] });
    const createClient = (username: User): ClusterClient => {
      const sasl = { mechanism: 'PLAIN', username, password: passwords[username] } as const;
      const profile = { id: 'x', name: 'x', bootstrapServers: cluster.servers, security: { sasl } };
      const client = new ClusterClient({ profile });
      clean.defer(() => client.close());
      return client;
    };
    const rule = { principal: 'User:anna', host: '*', operation: 'Read', isDenied: false };
    assert.deepEqual(await createClient('admin').admin.describeAcls(), [
      { type: 'topic', name: 'shop.', isPrefix: true, rules: [rule] },
    ]);
    await assert.rejects(createClient('anna').admin.describeAcls(), { name: 'CLUSTER_AUTHORIZATION_FAILED' });

    const explorer = createClient('admin').admin;
    const anna = { principal: 'User:anna', host: '*', name: 'shop.', isPrefix: true, isDenied: false };
    await explorer.createAcls({ ...anna, type: 'group' }, ['Read', 'Describe']);
    await explorer.createAcls({ ...anna, type: 'topic', isDenied: true }, ['Write']);
    await explorer.deleteAcls({ ...anna, type: 'topic' });
    const remaining = (await explorer.describeAcls())?.map(({ type, rules }) => [
      type,
      ...rules.map(({ operation }) => operation).sort(),
    ]);
    assert.deepEqual(remaining, [
      ['group', 'Describe', 'Read'],
      ['topic', 'Write'],
    ]);
  });
});
