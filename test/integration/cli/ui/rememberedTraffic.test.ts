import assert from 'node:assert/strict';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { eventually } from '../../../conformance/support.ts';
import { onOtherMachine, useFolderFixture } from './folderFixture.ts';

const source = `import { Kafka } from 'kafkajs';
const producer = new Kafka({ clientId: 'till', brokers: [] }).producer();
export const relay = (row) => producer.send({ topic: row.kind, messages: [] });`;

describe('remembered traffic in eddy ui', () => {
  const { folder, startEddy, open } = useFolderFixture();

  async function startAndPublish() {
    folder.write({ 'package.json': '{"name":"shop"}', 'relay.js': source });
    // The look-up would identify the publisher as a test runner.
    const eddy = await startEddy({ processLookup: false });
    const kafka = new Kafka({
      clientId: 'till',
      brokers: eddy.profile.bootstrapServers,
      logLevel: logLevel.NOTHING,
    });
    const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
    await producer.connect();
    await producer.send({ topic: 'orders', messages: [{ value: 'new' }] });
    await producer.disconnect();
    return eddy;
  }

  it('records without a page, and lets a later run show and forget the arrow', async () => {
    const eddy = await startAndPublish();
    const { liveFlow } = (await open(eddy.profile)).cluster;
    await eventually('the observation', async () => {
      await liveFlow.refresh();
      return liveFlow.observations[0];
    });
    await eddy.close();
    const { session, last } = (await open(eddy.profile)).openTab();
    await session.receive({ type: 'ready', view: 'flow' });
    await eventually('the remembered arrow', () => last('flow')?.graph.edges[0]?.lastSeenAt);
    await session.receive({ type: 'flowForget' });
    assert.deepEqual(last('flow')?.graph.edges, []);
    await liveFlow.refresh();
    assert.deepEqual(liveFlow.graph.edges, []);
  });

  it('records nothing on a remote cluster', async () => {
    const { cluster, project } = await open((await onOtherMachine(startAndPublish)).profile);
    await eventually('the scan', () => project.flowCode.read().status === 'read' || undefined);
    await eventually('the connection', () => cluster.access.current);
    await cluster.liveFlow.refresh();
    assert.deepEqual(cluster.liveFlow.observations, []);
  });
});
