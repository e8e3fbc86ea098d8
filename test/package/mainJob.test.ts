/**
 * Tests the product's main job on the built bundles, without a browser: the extension activates and starts
 * three brokers, KafkaJS uses them and survives the kill of one, the side bar shows the lag, and the linter
 * reports a bad topic name.
 */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { cleanUp, eventually } from '../conformance/support.ts';
import { temporaryDirectory } from '../unit/cluster/server/storage/temporaryDirectory.ts';
import {
  commands,
  env,
  registeredCommands,
  resetUser,
  stub,
  type TreeItem,
  treeProviders,
  user,
  withStubs,
} from '../unit/editor/fakeVscode.ts';

const root = join(import.meta.dirname, '..', '..');
const topic = 'shop.order.event.created.v1';

describe('the main job', () => {
  // The hooks run in this order, so the extension is deactivated before its folder is deleted.
  const clean = cleanUp();
  const folder = temporaryDirectory();

  it('activates the bundle, which registers every command of the manifest', () => {
    activate();
    const { contributes } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
    const declared: readonly string[] = contributes.commands.map(({ command }: never) => command);
    assert.ok(declared.includes('eddy.cluster.start'));
    assert.deepEqual(
      declared.filter((command) => !registeredCommands.has(command)),
      [],
    );
  });

  it('starts three brokers', async () => {
    const admin = (await startCluster()).admin();
    clean.defer(() => admin.disconnect());
    const { brokers } = await admin.describeCluster();
    assert.deepEqual(brokers.map(({ nodeId }) => nodeId).sort(), [1, 2, 3]);
  });

  it('delivers the messages of a real client, and shows its lag in the side bar', async () => {
    const kafka = await startCluster();
    const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
    const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 });
    clean.defer(() => Promise.all([producer.disconnect(), consumer.disconnect()]));
    const values = ['apple', 'pear', 'plum', 'fig', 'lime'];
    await producer.connect();
    await producer.send({ topic, messages: values.map((value) => ({ value, partition: 0 })) });

    const received: string[] = [];
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({
      autoCommit: false,
      eachMessage: async ({ message }) => void received.push(String(message.value)),
    });
    await eventually('all messages', () => received.length >= values.length || undefined);
    assert.deepEqual(received, values);

    await consumer.commitOffsets([{ topic, partition: 0, offset: '2' }]);
    await eventually('the lag of the group', () => {
      const row = listRows('eddy.groups').find(({ label }) => label === 'billing');
      assert.match(row?.description ?? '', /\blag 3\b/);
      return row;
    });
  });

  it('delivers the messages from before and after the kill of their leader, in order', async () => {
    const kafka = await startCluster();
    const admin = kafka.admin();
    const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner, idempotent: true });
    const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 });
    clean.defer(() => Promise.all([admin.disconnect(), producer.disconnect(), consumer.disconnect()]));
    const publish = (value: string) => producer.send({ topic, messages: [{ value, partition: 0 }] });
    const findLeader = async (): Promise<number | undefined> => {
      const { topics } = await admin.fetchTopicMetadata({ topics: [topic] });
      return topics[0]?.partitions.find(({ partitionId }) => partitionId === 0)?.leader;
    };
    await producer.connect();
    await publish('before');

    const leader = await findLeader();
    await commands.executeCommand('eddy.broker.kill', { broker: leader });
    const followers = [1, 2, 3].filter((broker) => broker !== leader);
    await eventually('another leader', async () => followers.includes((await findLeader()) ?? -1), 60_000);
    await publish('after');

    const received: string[] = [];
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => void received.push(String(message.value)) });
    await eventually('both messages', () => received.length >= 2 || undefined);
    assert.deepEqual(received, ['before', 'after']);
  });

  it('reports a topic name that violates the convention, and accepts one that follows it', () => {
    const source = `import org.springframework.kafka.annotation.KafkaListener;
      class Orders {
        @KafkaListener(topics = "${topic}") void onCreated(String order) {}
        @KafkaListener(topics = "NewOrders") void onNew(String order) {}
      }`;
    writeFileSync(join(folder(), 'Orders.java'), source);
    const args = [join(root, 'dist', 'cli.cjs'), 'lint', '.'];
    const { status, stdout } = spawnSync(process.execPath, args, { cwd: folder(), encoding: 'utf8' });
    assert.match(stdout, /Orders\.java:4:.*NewOrders/);
    assert.doesNotMatch(stdout, /Orders\.java:3:/);
    assert.equal(status, 1);
  });

  function activate(): void {
    user.settings = { 'eddy.cluster.port': 0, 'eddy.cluster.schemaRegistry.port': 0 };
    user.hasSideBarOpen = true;
    const state = withStubs({ get: (_key: string, fallback: unknown) => fallback });
    const storageUri = { fsPath: folder() };
    const subscriptions: { dispose(): unknown }[] = [];
    const locations = { extensionUri: { fsPath: root }, storageUri, globalStorageUri: storageUri };
    const extension = createRequire(import.meta.url)(join(root, 'dist', 'extension.cjs'));
    extension.activate(
      withStubs({ ...locations, subscriptions, secrets: stub, workspaceState: state, globalState: state }),
    );
    clean.defer(async () => {
      await extension.deactivate();
      for (const subscription of subscriptions) subscription.dispose();
      resetUser();
    });
  }

  async function startCluster(): Promise<Kafka> {
    activate();
    await commands.executeCommand('eddy.cluster.start');
    await commands.executeCommand('eddy.cluster.copyBootstrapServers');
    const brokers = (await env.clipboard.readText()).split(',');
    assert.equal(brokers.length, 3, `The messages are: ${user.messages}`);
    return new Kafka({ brokers, logLevel: logLevel.NOTHING });
  }
});

/** Returns the top-level rows of a tree view. */
function listRows(viewId: string): readonly TreeItem[] {
  const provider = treeProviders.get(viewId);
  assert.ok(provider !== undefined, `${viewId} was not created`);
  return provider.getChildren().map((row) => provider.getTreeItem(row));
}
