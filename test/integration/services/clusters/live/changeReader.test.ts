/** Each test starts with an idle cluster, whose polls read nothing. A change must appear in the next poll. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import kafkajs, { type Kafka } from 'kafkajs';
import { Poller } from '../../../../../src/base/async/poller.ts';
import { ClusterClient } from '../../../../../src/client/clusterClient.ts';
import { ConnectionPool } from '../../../../../src/client/connection/connectionPool.ts';
import type { ClusterRevision } from '../../../../../src/cluster/server/clusterChanges.ts';
import { handleClusterRequest } from '../../../../../src/cluster/server/requests/clusterRequests.ts';
import type { KafkaServer } from '../../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../../src/cluster/server/startCluster.ts';
import { fullReadIntervalMs } from '../../../../../src/services/clusters/live/changeReader.ts';
import type {
  ClusterSnapshot,
  PolledGroup,
} from '../../../../../src/services/clusters/live/clusterSnapshot.ts';
import type { LiveCluster } from '../../../../../src/services/clusters/live/liveCluster.ts';
import { readTraffic } from '../../../../../src/views/dashboard/flow/readTraffic.ts';
import { eventually } from '../../../../conformance/support.ts';
import { FlowHarness } from '../../../../unit/views/dashboard/flow/flowHarness.ts';
import { SteppedMember } from '../../../views/lagAgreement/steppedMember.ts';

const hourMs = 3_600_000;

describe('the polls of a local Eddy cluster', () => {
  let server: KafkaServer;
  let service: ClusterClient;
  let kafka: Kafka;
  let member: SteppedMember;
  let flow: FlowHarness;
  let live: LiveCluster;
  let shownTopics: readonly string[];
  /** Moves the system clock of both the cluster and the client. */
  let elapsedMs: number;
  const realNow = Date.now;

  beforeEach(async () => {
    elapsedMs = 0;
    Date.now = () => realNow() + elapsedMs;
    // Only the test starts polls.
    mock.method(Poller.prototype, 'setActive', () => {});
    server = await startCluster(
      {
        ports: [0, 0, 0],
        topics: [],
        autoCreateTopics: false,
        defaultPartitions: 1,
        defaultReplicationFactor: 3,
        memoryLimitMebibytes: 64,
        processLookup: false,
        security: { authorizer: { superUsers: [], allowsWithoutAcl: true } },
      },
      { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
    );
    const brokers = server.nodes.map(({ port }) => `127.0.0.1:${port}`);
    service = new ClusterClient({ profile: { id: 'test', name: 'test', bootstrapServers: brokers } });
    kafka = new kafkajs.Kafka({ clientId: 'shop', brokers, logLevel: kafkajs.logLevel.NOTHING });
    for (const name of ['orders', 'audit'])
      await service.createTopic({ name, partitions: 1, replicationFactor: 3 });
    await publish('audit', Date.now() - 3 * hourMs);
    await commit('stopped', 0);
    member = new SteppedMember(kafka, 'billing', ['orders']);
    member.assignment = { orders: [0] };
    await member.join();
    await member.sync([member]);
    await member.commit('orders', 0, 0);
    flow = new FlowHarness({ service, startPracticeConsumer: () => assert.fail() }, false);
    live = flow.live;
    shownTopics = ['orders'];
    live.watch(() => ({ topics: shownTopics }));
    await waitForIdle();
  });

  afterEach(async () => {
    await Promise.all([flow.close(), member.disconnect(), service.close()]);
    await server.close();
    mock.reset();
    Date.now = realNow;
  });

  async function publish(topic: string, timestamp = Date.now()): Promise<void> {
    const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
    await producer.connect();
    const messages = [{ value: 'message', timestamp: String(timestamp) }];
    await producer.send({ topic, messages }).finally(() => producer.disconnect());
  }

  async function commit(groupId: string, offset: number): Promise<void> {
    await service.admin.alterGroupOffsets(groupId, [{ topic: 'audit', partition: 0, offset }]);
  }

  async function poll(): Promise<ClusterSnapshot> {
    await live.updateDemand();
    assert.ifError(live.failure);
    return live.snapshot ?? assert.fail('no snapshot');
  }

  async function pollGroup(id: string): Promise<PolledGroup | undefined> {
    return (await poll()).groups.find(({ groupId }) => groupId === id);
  }

  async function countRequests(run: () => Promise<unknown>): Promise<number> {
    const spy = mock.method(ConnectionPool.prototype, 'request');
    await run().finally(() => spy.mock.restore());
    return spy.mock.callCount();
  }

  async function waitForIdle(read: () => Promise<unknown> = poll): Promise<void> {
    await eventually('a poll with one request', async () => (await countRequests(read)) === 1 || undefined);
  }

  it('sends one request and keeps all objects while a consumer commits the same offset', async () => {
    const before = await poll();
    await member.commit('orders', 0, 0);
    assert.equal(await countRequests(poll), 1);
    const after = await poll();
    for (const key of Object.keys(before) as (keyof ClusterSnapshot)[])
      if (key !== 'at') assert.equal(after[key], before[key], key);
  });

  it('does not read a stopped group because another group has changed', async () => {
    const stopped = await pollGroup('stopped');
    await publish('orders');
    assert.equal((await pollGroup('billing'))?.progress?.waiting, 1);
    assert.equal(live.snapshot?.messageCounts?.[0]?.count, 1);
    assert.equal(await pollGroup('stopped'), stopped);
  });

  it('confirms a group and offsets only until they change', async () => {
    assert.ok(await live.cache.confirmGroup?.('billing'));
    assert.equal((await live.cache.confirmOffsets?.(['orders']))?.length, 1);
    assert.equal(await live.cache.confirmOffsets?.(['audit']), undefined);
    await publish('orders');
    assert.equal(await live.cache.confirmGroup?.('billing'), undefined);
    assert.equal(await live.cache.confirmOffsets?.(['orders']), undefined);
  });

  it('advances the time lag without reading the group', async () => {
    await member.leave();
    await publish('audit');
    await commit('stopped', 1);
    await waitForIdle();
    const describeGroups = mock.method(service, 'describeGroups');
    elapsedMs += 10_000;
    assert.ok(Number((await pollGroup('stopped'))?.progress?.oldestAgeMs) >= 10_000);
    assert.ok(
      describeGroups.mock.calls.every((call) => call.arguments[0]?.groupIds?.has('stopped') === false),
    );
  });

  it('shows an overdue commit as soon as the cluster reports it', async () => {
    await publish('orders');
    await waitForIdle();
    assert.equal((await pollGroup('billing'))?.progress?.status, 'reading');
    let status: string | undefined = 'reading';
    while (status === 'reading') {
      assert.ok(elapsedMs < fullReadIntervalMs / 2, 'the commit is not overdue');
      elapsedMs += 1_000;
      await poll();
      status = server.monitor.groups.readProgress('billing')[0]?.status;
    }
    assert.equal((await pollGroup('billing'))?.progress?.status, 'not-committing');
  });

  it('shows a session timeout and retention', async () => {
    server.advance('1h');
    assert.deepEqual((await pollGroup('billing'))?.members, []);
    await service.admin.alterTopicConfigs('audit', { set: { 'retention.ms': '1000' } });
    await waitForIdle();
    server.advance('10m');
    assert.equal((await pollGroup('stopped'))?.partitions[0]?.start, 1);
  });

  it('shows a new group, a deleted group and a new topic', async () => {
    await commit('new', 1);
    assert.equal((await pollGroup('new'))?.progress?.waiting, 0);
    await waitForIdle();
    await service.admin.deleteGroups(['new']);
    assert.equal(await pollGroup('new'), undefined);
    await waitForIdle();
    await service.createTopic({ name: 'new', partitions: 1, replicationFactor: 1 });
    assert.ok((await poll()).cluster.topics.some(({ name }) => name === 'new'));
  });

  it('hides a topic that an ACL denies', async () => {
    const rule = { principal: 'User:ANONYMOUS', host: '*', isDenied: true };
    await service.admin.createAcls({ type: 'topic', name: 'audit', isPrefix: false, ...rule }, ['All']);
    assert.ok((await poll()).cluster.topics.every(({ name }) => name !== 'audit'));
  });

  it('reads the offsets of a topic that a view starts to show', async () => {
    shownTopics = ['audit'];
    assert.deepEqual((await poll()).offsets, [{ topic: 'audit', partition: 0, low: 0, high: 1 }]);
  });

  it('shows a transaction that stays open, and its end', async () => {
    const producer = kafka.producer({
      transactionalId: 'checkout',
      createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
    });
    await producer.connect();
    try {
      const transaction = await producer.transaction();
      await transaction.send({ topic: 'orders', messages: [{ value: 'message' }] });
      for (let count = 0; count < 3; count++) await poll();
      elapsedMs += 11_000;
      assert.equal((await poll()).transactions?.blockedPartitions.length, 1);
      await transaction.commit();
      assert.deepEqual((await poll()).transactions?.open, []);
    } finally {
      await producer.disconnect();
    }
  });

  it('reads everything during a fault', async () => {
    const metadata = mock.method(service, 'metadata');
    await handleClusterRequest(server, { type: 'slowNode', nodeId: 1, delayMs: 1 });
    await poll();
    assert.equal(metadata.mock.callCount(), 1);
    await handleClusterRequest(server, { type: 'healAll' });
    await waitForIdle();
  });

  it('shows a killed broker, even if it led every shown partition', async () => {
    const orders = (await poll()).cluster.topics.find(({ name }) => name === 'orders');
    const nodeId = orders?.partitions[0]?.leader ?? assert.fail('no leader');
    await handleClusterRequest(server, { type: 'killNode', nodeId });
    await poll();
    const { brokers } = (await poll()).cluster;
    assert.ok(brokers.every(({ id, unreachable }) => id !== nodeId || unreachable));
  });

  it('does not reuse a group whose progress could not be read', async () => {
    await publish('orders');
    const failing = mock.method(live.progressReader ?? assert.fail(), 'addProgress', () =>
      Promise.reject(new Error('timeout')),
    );
    for (let count = 0; count < 3; count++) assert.equal((await pollGroup('billing'))?.progress, undefined);
    failing.mock.restore();
    assert.equal((await pollGroup('billing'))?.progress?.waiting, 1);
  });

  it('reads a size again if it was unavailable, or if its topic is internal', async () => {
    const detailedTopics = ['audit'];
    live.watch(() => ({ detailedTopics }));
    const pollSize = async (topic: string): Promise<number> => {
      elapsedMs += 2_000;
      return Number((await poll()).topicDetails?.get(topic)?.sizeBytes);
    };
    const logDirs = mock.method(service.admin, 'describeLogDirs');
    logDirs.mock.mockImplementationOnce(() => Promise.reject(new Error('timeout')));
    assert.equal(await pollSize('audit'), Number.NaN);
    assert.ok((await pollSize('audit')) > 0);
    detailedTopics.push('__consumer_offsets');
    const sizeBytes = await pollSize('__consumer_offsets');
    await member.commit('orders', 0, 0);
    assert.ok((await pollSize('__consumer_offsets')) > sizeBytes);
  });

  it('shows a change that the cluster has missed after a refresh, or within a minute', async () => {
    mock.method(server.monitor.changes, 'read', (revision: ClusterRevision) => ({
      revision,
      changed: { topics: [], groupIds: [] },
      hasOpenTransactions: false,
    }));
    await publish('orders');
    assert.equal((await poll()).offsets[0]?.high, 0);
    await live.refresh();
    assert.equal(live.snapshot?.offsets[0]?.high, 1);
    await publish('orders');
    elapsedMs += fullReadIntervalMs;
    assert.equal((await poll()).offsets[0]?.high, 2);
  });

  it('reads the members for Flow only after they change', async () => {
    await waitForIdle(() => readTraffic(service));
    await member.leave();
    assert.deepEqual(
      (await readTraffic(service))?.groups.flatMap(({ members }) => members),
      [],
    );
  });

  it('builds no graph for an idle poll, and still advances its time lag', async () => {
    await flow.open();
    await eventually('a poll without a new graph', async () => {
      const { last } = flow;
      elapsedMs += 10;
      await poll();
      return flow.last === last || undefined;
    });
    const getAgeMs = (): number =>
      Number(flow.last.graph.readings.find(({ groupId }) => groupId === 'stopped')?.oldestAgeMs);
    const ageMs = getAgeMs();
    elapsedMs += 6_000;
    await poll();
    assert.ok(getAgeMs() >= ageMs + 5_000);
  });
});
