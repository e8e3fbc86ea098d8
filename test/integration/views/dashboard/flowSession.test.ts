/**
 * Tests the Flow view's session with KafkaJS services, and a cluster that it reaches only through its ports.
 */
import assert from 'node:assert/strict';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import { eventually } from '../../../conformance/support.ts';
import { use } from '../../../unit/views/dashboard/flow/fakeFlowCode.ts';
import { FlowHarness } from '../../../unit/views/dashboard/flow/flowHarness.ts';

describe('FlowSession on an Eddy cluster', () => {
  let server: KafkaServer;
  let service: ClusterClient;
  let flow: FlowHarness;
  let clients: { disconnect(): Promise<void> }[];

  beforeEach(async () => {
    const defaults = { autoCreateTopics: false, defaultPartitions: 1, defaultReplicationFactor: 1 };
    server = await startCluster(
      { ...defaults, memoryLimitMebibytes: 64, ports: [0], topics: [{ name: 'orders', partitions: 1 }] },
      { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
    );
    const bootstrapServers = [`127.0.0.1:${server.nodes[0]?.port}`];
    service = new ClusterClient({ profile: { id: 'attached', name: 'Attached', bootstrapServers } });
    clients = [];
    flow = new FlowHarness({ service, startPracticeConsumer: () => assert.fail() });
    flow.code.change({
      locations: [
        use('shop', 'writes', 'orders'),
        use('billing', 'reads', 'orders'),
        use('billing', 'writes', 'invoices'),
      ],
      serviceIds: [
        { service: 'shop', groupIds: [], clientIds: ['web'], transactionalIds: [], inferences: [] },
        { service: 'billing', groupIds: ['payments'], clientIds: [], transactionalIds: [], inferences: [] },
      ],
    });
    await flow.open();
  });

  afterEach(async () => {
    await flow.close();
    await Promise.all(clients.map((client) => client.disconnect()));
    await service.close();
    await server.close();
  });

  function connect(clientId: string): Kafka {
    return new Kafka({
      clientId,
      brokers: [...service.profile.bootstrapServers],
      logLevel: logLevel.NOTHING,
    });
  }

  async function startShop(transactionalId?: string) {
    const producer = connect('web').producer({
      createPartitioner: Partitioners.DefaultPartitioner,
      ...(transactionalId && { transactionalId }),
    });
    clients.push(producer);
    await producer.connect();
    return producer;
  }

  async function startBilling() {
    const consumer = connect('worker').consumer({ groupId: 'payments', maxWaitTimeInMs: 100 });
    clients.push(consumer);
    await consumer.subscribe({ topic: 'orders', fromBeginning: true });
    await consumer.run({
      eachMessage: async ({ message }) => assert.notEqual(String(message.value), 'poison'),
    });
    await waitFor('billing to run', () => flow.getNode('billing').state === 'running');
    return consumer;
  }

  async function waitFor(description: string, isMet: () => boolean): Promise<void> {
    await eventually(description, () => flow.tick().then(() => isMet() || undefined), 40_000);
  }

  const order = (value: string) => ({ topic: 'orders', messages: [{ value }] });

  it('shows that a publisher runs until it disconnects', async () => {
    assert.deepEqual([flow.last.graph.publishersFrom, flow.getNode('shop').state], ['traffic', 'unknown']);
    const shop = await startShop();
    await shop.send(order('a'));
    await flow.tick();
    const node = flow.getNode('shop');
    const edge = flow.last.graph.edges.find((candidate) => candidate.service === node.id);
    assert.deepEqual([node.state, edge?.isSeen], ['running', true]);
    await shop.disconnect();
    await waitFor('shop to disconnect', () => flow.getNode('shop').state !== 'running');
  });

  it('does not count transaction markers as messages', async () => {
    const transaction = await (await startShop('web-1')).transaction();
    await transaction.send(order('a'));
    await transaction.commit();
    await waitFor('one message', () => {
      const node = flow.getNode('orders');
      return node.type === 'topic' && node.messageCount === 1;
    });
    const node = flow.getNode('orders');
    // One message in a window of five seconds.
    assert.ok(node.type === 'topic' && node.rate !== undefined && node.rate <= 0.2);
  });

  it('does not mark a group whose offset was reset past the message', async () => {
    await (await startShop()).send(order('a'));
    await service.admin.alterGroupOffsets('payments', [{ topic: 'orders', partition: 0, offset: 1 }]);
    flow.reportSend('orders', 0);
    const audit = connect('audit').consumer({ groupId: 'audit', maxWaitTimeInMs: 100 });
    clients.push(audit);
    await audit.subscribe({ topic: 'orders', fromBeginning: true });
    await audit.run({ eachMessage: async () => {} });
    await waitFor('the delivery', () => flow.path?.edgeIds.some((id) => id.includes('audit')) ?? false);
    const marked = flow.posted.flatMap((update) => (update.type === 'flowPath' ? update.path?.nodeIds : []));
    assert.equal(marked.includes(flow.getNode('billing').id), false);
  });

  it('marks the path of a published message, and shows the lag of a service that has stopped', async () => {
    const billing = await startBilling();
    const publish = () => service.produce([{ topic: 'orders', value: Buffer.from('a'), headers: [] }]);
    await publish();
    flow.reportSend('orders', 0);
    await waitFor(
      'the commit',
      () => flow.pathNames.includes('billing') && flow.last.graph.readings[0]?.waiting === 0,
    );
    await billing.disconnect();
    await publish();
    await flow.tick();
    const { status, waiting } = flow.last.graph.readings[0] ?? {};
    assert.deepEqual([flow.getNode('billing').state, status, waiting], ['notRunning', 'stopped', 1]);
  });

  it('shows the message on which a service fails', async () => {
    await startBilling();
    await (await startShop()).send(order('poison'));
    await waitFor('a problem', () => flow.getNode('billing').needsAttention);
    const { status, message } = flow.last.graph.readings[0] ?? {};
    assert.deepEqual([status, message], ['retrying', { topic: 'orders', partition: 0, offset: 0 }]);
  });

  it('creates a missing topic with no more replicas than the cluster has brokers', async () => {
    await flow.session.receive({ type: 'flowCreateTopics', topics: ['invoices'] });
    await waitFor('the topic', () => flow.getNode('invoices').state === 'exists');
  });
});
