/** Tests when the Flow view polls and posts, and its actions, on a fake cluster that is not an Eddy. */

import assert from 'node:assert/strict';
import type { DashboardUpdate } from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import { declareTopic } from '../../../analysis/workspace/declareTopic.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { holdNextResponse } from '../../../services/clusters/live/liveHarness.ts';
import { findTopic } from '../../../services/flow/flowSamples.ts';
import { FakeCluster } from '../fakeCluster.ts';
import { record } from '../messages/recordFixtures.ts';
import { use } from './fakeFlowCode.ts';
import { FlowHarness } from './flowHarness.ts';

const locations = [use('shop', 'writes', 'orders'), use('billing', 'reads', 'orders')];

describe('FlowSession', () => {
  const clock = useFakeClock();
  let cluster: FakeCluster;
  let flow: FlowHarness;

  beforeEach(() => {
    cluster = new FakeCluster();
    cluster.topics.set('orders', [10]);
    cluster.committed.set('billing', [4]);
    flow = new FlowHarness(cluster.connection);
    flow.code.change({ locations });
  });

  afterEach(() => flow.close());

  async function openWithMissing(...topics: readonly string[]): Promise<void> {
    flow.code.change({ locations: topics.map((topic) => use('shop', 'writes', topic)) });
    await flow.open();
  }

  it('posts one complete graph, and takes the publishers of another Kafka from the code', async () => {
    await flow.open();
    const { graph, canCreateTopics, isStale } = flow.updates[0] ?? assert.fail();
    assert.deepEqual([graph.publishersFrom, canCreateTopics, isStale], ['code', true, false]);
    assert.deepEqual(graph.nodes.map(({ name }) => name).sort(), ['billing', 'orders', 'shop']);
    assert.equal(graph.readings[0]?.groupId, 'billing');
  });

  it('posts only changes, and everything again for a new page', async () => {
    await flow.open();
    flow.posted.length = 0;
    await clock.advance(2_000);
    assert.equal(flow.updates.length, 0);
    cluster.topics.set('payments', [0]);
    await clock.advance(1_000);
    assert.equal(flow.updates.length, 1);
    flow.session.sendInitialState();
    assert.equal(flow.updates.length, 2);
  });

  for (const view of [null, 'groups'] as const) {
    it(`sends no request and reads no code while the active view is ${view}`, async () => {
      let controlCount = 0;
      cluster.connection.service.eddy = async () => void controlCount++;
      await flow.open();
      flow.session.setActiveView(view);
      const count = () => [cluster.requestCount, controlCount, flow.code.readCount, flow.posted.length];
      const before = count();
      flow.code.change({ locations: [] });
      flow.reportSend('orders', 0);
      await Promise.all([flow.session.poll(), flow.session.pollLocal(), clock.advance(10_000)]);
      assert.deepEqual(count(), before);
    });
  }

  it('does not post the old snapshot when the view is shown again', async () => {
    await flow.open();
    flow.session.setActiveView(null);
    flow.posted.length = 0;
    cluster.topics.set('payments', [0]);
    flow.session.setActiveView('flow');
    flow.session.sendInitialState();
    await flow.tick();
    assert.deepEqual([flow.updates.length, flow.getNode('payments').state], [1, 'exists']);
  });

  for (const request of ['metadata', 'describeGroups'] as const) {
    it(`keeps the dead letters if it is shown again while a poll waits for ${request}`, async () => {
      cluster.topics.set('orders-dlt', [3]);
      await cluster.add([record(2, { topic: 'orders-dlt' })]);
      await Promise.all([flow.open(), clock.advance(1_000)]);
      const { graph } = flow.last;
      assert.equal(graph.latestDeadLetters?.length, 1);
      flow.session.setActiveView('publish');
      const release = holdNextResponse(cluster.connection.service, request);
      flow.live.watch(() => ({ topics: ['orders'] }));
      await clock.advance(0);
      flow.posted.length = 0;
      flow.session.setActiveView('flow');
      flow.session.sendInitialState();
      await release();
      assert.deepEqual(
        flow.updates.map((update) => update.graph),
        [graph],
      );
    });
  }

  it('does not wait for a second poll if the running one can still read its topics', async () => {
    const release = holdNextResponse(cluster.connection.service, 'metadata');
    flow.live.watch();
    flow.session.setActiveView('flow');
    holdNextResponse(cluster.connection.service, 'metadata');
    await release();
    assert.equal(findTopic(flow.last.graph, 'orders')?.messageCount, 10);
  });

  it('posts no graph until the publishers have been read', async () => {
    const release = holdNextResponse(cluster.connection.service, 'eddy');
    flow.session.setActiveView('flow');
    await flow.live.refresh();
    assert.equal(flow.updates.length, 0);
    await release();
    assert.equal(flow.updates.length, 1);
  });

  it('posts no graph without the cluster while it reads a new connection', async () => {
    await flow.open();
    flow.posted.length = 0;
    flow.connectionChanged.fire();
    flow.session.reconnect();
    await flow.tick();
    assert.deepEqual([flow.updates.length, flow.getNode('orders').state], [1, 'exists']);
  });

  it('shows the findings, and polls those of another Kafka only while the view is visible', async () => {
    const texts = { label: 'blocked', message: 'A transaction is open.', fix: 'End it.' };
    const finding = {
      rule: 'open-transaction',
      key: 'tx',
      severity: 'warning',
      since: 0,
      evidence: {},
    } as const;
    const findings = [{ ...finding, ...texts, subject: { role: 'consumer', groupId: 'billing' } } as const];
    const read = async () => ({ findings, unavailableRules: [], isPaused: false });
    flow.findings.connect({ isRemote: true, canWrite: false, hasProject: false, read });
    await flow.open();
    await clock.advance(1_000);
    assert.equal(flow.last.graph.readings[0]?.problem?.label, 'blocked');
    flow.session.setActiveView(null);
    assert.deepEqual(flow.findings.state.findings, []);
  });

  it('names the files that were not analyzed', async () => {
    flow.code.change({ unanalyzedPaths: ['Inbox.java'] });
    await flow.open();
    assert.equal(flow.last.scanGap, 'Eddy could not fully analyze Inbox.java.');
  });

  it('reports why connectors may be missing', async () => {
    const connectGaps = [{ reason: 'unreadable', topic: 'states' }] as const;
    const read = async () => ({ findings: [], unavailableRules: [], isPaused: false, connectGaps });
    flow.findings.connect({ isRemote: true, canWrite: false, hasProject: false, read });
    await flow.open();
    await clock.advance(1_000);
    assert.match(flow.last.connectGap ?? '', /^Eddy cannot read the status topic states\./);
  });

  it('marks the last graph as stale while the cluster does not respond', async () => {
    await flow.open();
    cluster.isDown = true;
    await flow.tick();
    assert.deepEqual([flow.last.isStale, flow.last.canCreateTopics], [true, false]);
    assert.equal(flow.getNode('orders').state, 'exists');
    cluster.isDown = false;
    await flow.tick();
    assert.equal(flow.last.isStale, false);
  });

  it('shows the code of a stopped cluster, during the scan and after each change', async () => {
    await flow.close();
    flow = new FlowHarness(undefined);
    flow.code.change({ status: 'reading' });
    await flow.open();
    assert.deepEqual(
      [flow.last.code, flow.last.graph.nodes, flow.last.canCreateTopics],
      ['reading', [], false],
    );
    flow.code.change({ status: 'read', locations });
    assert.deepEqual([flow.last.code, flow.getNode('orders').state], ['read', 'unknown']);
  });

  it('creates only missing topics, with the declared or the default number of partitions', async () => {
    flow.code.declaredTopics.push(declareTopic('payments', 6));
    await openWithMissing('payments', 'stock', 'mail');
    await flow.session.receive({
      type: 'flowCreateTopics',
      topics: ['payments', 'stock', 'orders', 'other'],
    });
    const counts = Object.fromEntries([...cluster.topics].map(([name, ends]) => [name, ends.length]));
    assert.deepEqual(counts, { orders: 1, payments: 6, stock: 2 });
    assert.deepEqual([flow.getNode('stock').state, flow.getNode('mail').state], ['exists', 'missing']);
  });

  it("uses the broker's default for a count that a declaration omits", async () => {
    flow.code.declaredTopics.push({ ...declareTopic('mail', 6), partitions: undefined });
    await openWithMissing('mail');
    await flow.session.receive({ type: 'flowCreateTopics', topics: ['mail'] });
    assert.equal(cluster.topics.get('mail')?.length, 1);
  });

  it('does not create a topic whose declaration may not apply', async () => {
    flow.code.declaredTopics.push({ ...declareTopic('mail', 6), isConditional: true });
    await openWithMissing('mail');
    await assert.rejects(
      async () => flow.session.receive({ type: 'flowCreateTopics', topics: ['mail'] }),
      /App\.java:1 depends on a filter/,
    );
  });

  it('leaves a topic with an unreadable declaration to the application', async () => {
    flow.code.declaredTopics.push({ ...declareTopic('mail', 6), replicas: { kind: 'unknown' } });
    await openWithMissing('mail', 'stock');
    await assert.rejects(
      async () => flow.session.receive({ type: 'flowCreateTopics', topics: ['mail', 'stock'] }),
      /1 of 2\. Left for the application to create: mail\. .* App\.java:1/,
    );
    assert.deepEqual([...cluster.topics.keys()], ['orders', 'stock']);
  });

  it('creates the other topics if a name is rejected, and reports the reason', async () => {
    await openWithMissing('Bad', 'stock');
    await assert.rejects(
      async () => flow.session.receive({ type: 'flowCreateTopics', topics: ['Bad', 'stock'] }),
      {
        message: 'Topics not created: 1 of 2. Bad: The name has a capital letter.',
      },
    );
    assert.deepEqual([...cluster.topics.keys()], ['orders', 'stock']);
  });

  it('creates nothing if the user cancels or the cluster is read-only', async () => {
    const create = async () => flow.session.receive({ type: 'flowCreateTopics', topics: ['stock'] });
    await openWithMissing('stock');
    flow.isConfirmed = false;
    await create();
    flow.isConfirmed = true;
    Object.assign(cluster.connection.service.profile, { readOnly: true });
    await assert.rejects(create, { name: 'READ_ONLY' });
    assert.deepEqual([[...cluster.topics.keys()], flow.last.canCreateTopics], [['orders'], false]);
  });

  it('opens the code of a service, and ignores an unknown node', async () => {
    await flow.open();
    for (const service of [flow.getNode('billing').id, 'unknown'])
      await flow.session.receive({ type: 'flowOpenCode', service, topic: 'orders', group: 'billing' });
    assert.deepEqual(flow.code.opened, [['billing', 'orders', 'billing']]);
  });

  it('extends the path of a message that was published in another view, when a group receives it', async () => {
    flow.reportSend('orders', 9);
    await flow.open();
    assert.deepEqual([flow.path?.label, flow.pathNames], ['orders', ['orders']]);
    cluster.committed.set('billing', [10]);
    await flow.tick();
    assert.deepEqual(flow.pathNames, ['billing', 'orders']);
    flow.session.reconnect();
    await flow.tick();
    assert.equal(flow.path, null);
  });

  it('marks a trace, and does not restore a cleared path when a new page receives the trace', async () => {
    const steps = [{ record: { topic: 'orders', partition: 0, offset: 1 }, publisher: null }];
    const update = { type: 'trace', trace: { value: 'order-1', steps } } as unknown as DashboardUpdate;
    await flow.open();
    flow.session.onPost(update);
    await flow.tick();
    assert.deepEqual([flow.path?.label, flow.pathNames], ['order-1', ['billing', 'orders', 'shop']]);
    await flow.session.receive({ type: 'flowClearPath' });
    flow.session.onPost(update);
    assert.equal(flow.path, null);
  });
});
