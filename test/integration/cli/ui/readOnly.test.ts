/**
 * Sends the writing requests of the dashboard to a cluster that is not a local Eddy cluster. Each request
 * also runs with `--allow-writes`, which proves that it would change the cluster.
 */
import assert from 'node:assert/strict';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import type { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { startPracticeConsumer } from '../../../../src/client/consume/practiceConsumer.ts';
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import { eventually } from '../../../conformance/support.ts';
import { producerSource } from '../../../unit/analysis/workspace/testFolder.ts';
import { draft, onOtherMachine, useFolderFixture } from './folderFixture.ts';

const watch = { group: 'billing', topic: 'orders' };
const field = { side: 'value', topic: 'orders', format: 'avro', schema: 'order.avsc', text: '"a"' };
const position = { topic: 'orders.DLT', partition: 0, offset: 0 };
const practiceOptions = {
  groupId: 'billing',
  topics: ['orders'],
  clientId: 'a',
  messagesPerSecond: 50,
  protocol: 'classic',
} as const;

const writes: Readonly<Record<string, object>> = {
  publish: { type: 'publish', id: 'a', draft },
  'publish and set up': { type: 'publish', id: 'a', draft: { ...draft, topic: 'payments' }, setsUp: true },
  schedule: { type: 'schedule', id: 'a', draft: { ...draft, every: '1s' } },
  publishFile: { type: 'publishFile', topic: 'orders' },
  createTopic: { type: 'createTopic', topic: 'payments' },
  flowCreateTopics: { type: 'flowCreateTopics', topics: ['payments'] },
  'register a schema': { type: 'schemaAction', action: 'register', field },
  sendBack: { type: 'sendBack', position },
  practice: { type: 'practice', watch, count: 1, protocol: 'classic' },
  resetOffsets: { type: 'groupAction', action: 'resetOffsets', group: 'billing' },
  skipMessage: { type: 'groupAction', action: 'skipMessage', group: 'billing' },
  removeMember: { type: 'groupAction', action: 'removeMember', group: 'billing' },
  'hold a consumer': { type: 'holdConsumers', groupId: 'billing', clientIds: ['app'], isHeld: true },
  'delete a group': { type: 'groupAction', action: 'delete', group: 'billing' },
  brokerAction: { type: 'brokerAction', request: { type: 'slowNode', nodeId: 1, delayMs: 1 } },
  chooseFault: { type: 'chooseFault', broker: 1 },
  abortTransaction: { type: 'abortTransaction', transactionalId: 'checkout' },
};

/** Returns everything that one of the requests can change. */
async function describeState(client: ClusterClient, registry: RegistryClient): Promise<string> {
  const topics = (await client.metadata()).topics.map(({ name }) => name).sort();
  const offsets = await client.offsets(['orders', 'ledger']);
  const { members, partitions } = await client.describeGroup('billing');
  const status = await (await client.eddy())?.request({ type: 'status' }, 'status');
  const progress = await (await client.eddy())?.request({ type: 'readProgress' }, 'progress');
  return JSON.stringify([
    topics,
    offsets,
    members.map(({ memberId }) => memberId),
    partitions,
    status?.nodes,
    progress?.groups.flatMap(({ hold }) => hold?.held ?? []),
    await registry.subjects(),
  ]);
}

/** A group can skip only a message that it has received. KafkaJS leaves the group after a TypeError. */
async function crashAtNextMessage(kafka: Kafka): Promise<void> {
  const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 });
  const crashed = new Promise((resolve) => consumer.on(consumer.events.CRASH, resolve));
  await consumer.subscribe({ topic: 'orders' });
  await consumer.run({ eachMessage: () => Promise.reject(new TypeError('invalid order')) });
  await crashed;
}

describe('eddy ui on a cluster that is not a local Eddy cluster', () => {
  const { startEddy, open, folder, defer } = useFolderFixture();

  async function startSharedCluster(requestName = '') {
    const topics = ['orders', 'orders.DLT', 'ledger'].map((name) => ({ name, partitions: 1 }));
    const { server, client, profile } = await onOtherMachine(() =>
      startEddy({ topics, schemaRegistryPort: 0 }),
    );
    const headers = [{ key: 'kafka_dlt-original-topic', value: Buffer.from('orders') }];
    const value = Buffer.from('a');
    await client.produce([
      { topic: 'orders', value },
      { topic: 'orders', value },
      { topic: 'orders.DLT', value, headers },
    ]);
    await client.admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 1 }]);
    const kafka = new Kafka({ brokers: [...profile.bootstrapServers], logLevel: logLevel.NOTHING });
    if (requestName === 'skipMessage') await crashAtNextMessage(kafka);
    if (requestName === 'abortTransaction') {
      const producer = kafka.producer({
        transactionalId: 'checkout',
        createPartitioner: Partitioners.DefaultPartitioner,
      });
      await producer.connect();
      defer(() => producer.disconnect());
      await (await producer.transaction()).send({ topic: 'ledger', messages: [{ value }] });
    }
    if (requestName === 'removeMember') {
      const consumer = startPracticeConsumer({ ...practiceOptions, profile });
      defer(() => consumer.close());
      const hasCaughtUp = async () => (await client.describeGroup('billing')).partitions[0]?.lag === 0;
      await eventually('the member', async () => (await hasCaughtUp()) || undefined);
    }
    const schemaRegistry = { url: server.schemaRegistry?.url ?? '' };
    const getState = () => describeState(client, new RegistryClient(schemaRegistry));
    return { profile: { ...profile, schemaRegistry }, getState };
  }

  for (const [name, request] of Object.entries(writes)) {
    it(`rejects ${name} unless writes are allowed`, async () => {
      folder.write({ 'order.avsc': '"string"', 'app.ts': producerSource('payments') });
      const { profile, getState } = await startSharedCluster(name);
      const send = async (allowsWrites: boolean) => {
        const { openTab, cluster } = await open(profile, { allowsWrites });
        await eventually('the nodes', () => cluster.access.control);
        const tab = openTab();
        const isShown = (text: string) => async () => {
          await tab.session.poll();
          return tab.getOutput().includes(text) || undefined;
        };
        await tab.session.receive({ type: 'ready', view: name === 'sendBack' ? 'messages' : 'flow' });
        if (name === 'flowCreateTopics') await eventually('the missing topic', isShown('"state":"missing"'));
        if (name === 'sendBack') {
          const query = {
            topic: position.topic,
            from: { kind: 'earliest' },
            partitions: null,
            uncommitted: false,
          };
          await tab.session.receive({ type: 'readRecords', query });
          await tab.session.receive({ type: 'recordsWindow', first: 0, count: 1 });
          await eventually('the dead letter', isShown('"offset":0'));
        }
        await tab.session.receive(request);
        return isShown;
      };
      const before = await getState();
      await eventually('the rejection', (await send(false))('read-only'));
      assert.equal(await getState(), before);
      await send(true);
      await eventually('the change', async () => (await getState()) !== before || undefined);
    });
  }

  it('publishes many messages only after one confirmation with the name of the cluster', async () => {
    const { client, profile } = await onOtherMachine(() => startEddy());
    const { openTab, cluster } = await open(profile, { allowsWrites: true });
    await eventually('a connection', () => cluster.access.current);
    const { session, host, last } = openTab();
    const prompts: string[] = [];
    // The user cancels the first prompt.
    host.confirm = async ({ message, actions }) => (prompts.push(message) > 1 ? actions[0] : undefined);
    await session.receive({ type: 'ready', view: 'publish' });
    const publish = (id: string) => session.receive({ type: 'publish', id, draft: { ...draft, copies: 11 } });
    await publish('cancelled');
    assert.equal(last('draftProblems')?.id, 'cancelled');
    await publish('confirmed');
    await publish('repeated');
    const prompt = `Publish 11 messages to orders on ${profile.bootstrapServers[0]}?`;
    assert.deepEqual(prompts, [prompt, prompt]);
    assert.equal((await client.offsets(['orders']))[0]?.high, 22);
  });

  it('rejects changes below the views', async () => {
    const { cluster } = await open((await startSharedCluster()).profile);
    const {
      service,
      registry,
      startPracticeConsumer: startConsumer,
    } = await eventually('a connection', () => cluster.access.current);
    const readOnly = { name: 'READ_ONLY' };
    await assert.rejects(service.admin.alterGroupOffsets('billing', []), readOnly);
    assert.equal((await service.admin.deleteGroups(['billing'])).get('billing')?.name, 'READ_ONLY');
    await assert.rejects(service.deleteTopics(['orders']), readOnly);
    await assert.rejects(async () => await registry?.delete('orders-value', 1, 'soft'), /read-only/);
    assert.throws(() => startConsumer({ ...practiceOptions, profile: service.profile }), readOnly);
  });
});
