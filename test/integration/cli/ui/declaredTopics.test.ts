/** Tests that the dashboard follows the cluster file when it creates a declared topic, or publishes to one. */
import assert from 'node:assert/strict';
import { findFreePortRange } from '../../../../scripts/codeServer.ts';
import { eventually } from '../../../conformance/support.ts';
import { producerSource } from '../../../unit/analysis/workspace/testFolder.ts';
import { draft, useFolderFixture } from './folderFixture.ts';

describe('eddy ui with a pending cluster file', () => {
  const { startEddy, open, folder } = useFolderFixture();

  async function openProject() {
    const { client, profile, server, port } = await startEddy({ schemaRegistryPort: 0 });
    const content = {
      port,
      topics: { payments: { partitions: 4, replicationFactor: 3, configs: { 'retention.ms': 60_000 } } },
      schemas: { 'orders-value': 'order.avsc' },
    };
    folder.write({
      '.eddy/cluster.json': JSON.stringify(content),
      'order.avsc': '"string"',
      'app.ts': producerSource('payments'),
    });
    const { openTab, cluster } = await open({
      ...profile,
      schemaRegistry: { url: server.schemaRegistry?.url ?? '' },
    });
    await eventually('the nodes', () => cluster.access.control);
    const tab = openTab();
    await tab.session.receive({ type: 'ready', view: 'flow' });
    await eventually('the missing topic', async () => {
      await tab.session.poll();
      return tab.getOutput().includes('"state":"missing"') || undefined;
    });
    return { client, tab };
  }

  it('creates a missing topic of Flow as declared', async () => {
    const { client, tab } = await openProject();
    await tab.session.receive({ type: 'flowCreateTopics', topics: ['payments'] });
    assert.equal((await client.offsets(['payments'])).length, 4);
    const { values } = await client.admin.describeTopicConfigs(['payments'], { names: ['retention.ms'] });
    assert.equal(values.get('payments')?.[0]?.value, '60000');
  });

  it('does not create a declared topic from Publish', async () => {
    const { client, tab } = await openProject();
    await tab.session.receive({ type: 'createTopic', topic: 'payments' });
    assert.match(JSON.stringify(tab.last('error')), /declares the topic payments/);
    await tab.session.receive({
      type: 'publish',
      id: 'a',
      draft: { ...draft, topic: 'payments' },
      setsUp: true,
    });
    assert.match(
      JSON.stringify(tab.last('draftProblems')),
      /declares the topic payments, which does not exist yet.*eddy apply/,
    );
    assert.ok((await client.metadata()).topics.every(({ name }) => name !== 'payments'));
  });

  describe('on a cluster without a registry', () => {
    async function publish(topic: string, { registryUrl = '', ignoresClusterFile = false } = {}) {
      const schemas = { 'orders-value': 'order.avsc', 'payments-value': 'order.avsc' };
      const topics = ['orders', 'notes'].map((name) => ({ name, partitions: 1 }));
      const { client, profile, port } = await startEddy({ topics });
      const content = { port, topics: { payments: {} }, schemas };
      folder.write({ '.eddy/cluster.json': JSON.stringify(content), 'order.avsc': '"string"' });
      const { openTab, cluster } = await open(
        registryUrl === '' ? profile : { ...profile, schemaRegistry: { url: registryUrl } },
        { ignoresClusterFile },
      );
      await eventually('the nodes', () => cluster.access.control);
      const tab = openTab();
      await tab.session.receive({ type: 'ready', view: 'publish' });
      await tab.session.receive({
        type: 'publish',
        id: 'a',
        draft: { ...draft, topic, valueFormat: '' },
        setsUp: true,
      });
      return { output: tab.getOutput(), count: async () => (await client.offsets([topic]))[0]?.high };
    }

    it('does not advise "eddy apply" for a missing topic, because it cannot start the registry', async () => {
      const { output } = await publish('payments');
      assert.match(output, /declares the topic payments.*has no schema registry/);
      assert.doesNotMatch(output, /eddy apply/);
    });

    it("does not publish while the port of the file's registry is closed", async () => {
      const registryUrl = `http://127.0.0.1:${await findFreePortRange(1)}`;
      const { output, count } = await publish('orders', { registryUrl });
      assert.equal(await count(), 0);
      assert.match(output, /Cannot reach the schema registry/);
    });

    it('publishes to a topic without a declared subject', async () => {
      assert.equal(await (await publish('notes')).count(), 1);
    });

    it('publishes if the cluster was started with --no-file', async () => {
      assert.equal(await (await publish('orders', { ignoresClusterFile: true })).count(), 1);
    });
  });
});
