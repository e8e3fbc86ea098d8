/** Tests finding and reading Connect's status topic with Kafka's own requests, and the traffic of that. */
import assert from 'node:assert/strict';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { getNetworkUsage } from '../../../src/client/connection/networkUsage.ts';
import { ConnectReader } from '../../../src/client/diagnosis/connect/connectReader.ts';
import { describeGaps } from '../../../src/client/diagnosis/describeGaps.ts';
import { FindingsReader } from '../../../src/client/diagnosis/findingsReader.ts';
import type { GroupDetail } from '../../../src/client/model.ts';
import type { KafkaServer } from '../../../src/cluster/server/server.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';
import { asOtherKafka } from './asOtherKafka.ts';

const workers: GroupDetail = {
  groupId: 'workers',
  state: 'Empty',
  protocolType: 'connect',
  protocol: '',
  coordinator: 1,
  members: [],
  partitions: [],
};
/** The name does not suggest Connect, and is the last one in the topic list. */
const statusTopic = 'zebra';

describe('ConnectReader', () => {
  let server: KafkaServer;
  let admin: ClusterClient;
  let guest: ClusterClient;
  let reader: ConnectReader;
  let now = 0;

  before(async () => {
    const users = ['admin', 'guest'].map((name) => ({ name, password: 'secret' }));
    server = await startCluster(
      {
        ports: [0],
        autoCreateTopics: false,
        defaultPartitions: 1,
        defaultReplicationFactor: 1,
        memoryLimitMebibytes: 128,
        topics: Array.from({ length: 600 }, (_, index) => ({ name: `team-${index}`, partitions: 1 })),
        security: {
          sasl: { mechanisms: ['PLAIN'], users, maxReauthMs: 0 },
          authorizer: { superUsers: ['User:admin'], allowsWithoutAcl: false },
        },
      },
      { onFailure: (error) => assert.ifError(error), log: () => {}, memoryChanged: () => {} },
    );
    [admin, guest] = [logIn('admin'), logIn('guest')];
    await createCompacted('connect-status', 1);
    await publish('connect-status', 'order-1', { state: 'FAILED' });
    await createCompacted('configs', 1);
    await publish('configs', 'connector-cdc', { properties: { name: 'cdc', password: 'db-secret' } });
  });
  beforeEach(async () => {
    await createCompacted(statusTopic, 5);
    reader = new ConnectReader(admin);
  });
  afterEach(() => admin.deleteTopics([statusTopic]));
  after(async () => {
    await Promise.all([admin.close(), guest.close()]);
    await server.close();
  });

  function logIn(username: string): ClusterClient {
    const security = { sasl: { mechanism: 'PLAIN', username, password: 'secret' } } as const;
    const bootstrapServers = [`127.0.0.1:${server.nodes[0]?.port}`];
    return new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers, security } });
  }

  async function createCompacted(name: string, partitions: number): Promise<void> {
    await admin.createTopic({ name, partitions, replicationFactor: 1 });
    await admin.admin.alterTopicConfigs(name, {
      set: { 'cleanup.policy': 'compact', 'min.compaction.lag.ms': '3600000' },
    });
  }

  async function publish(topic: string, key: string, value: object): Promise<void> {
    await admin.produce([
      { topic, key: Buffer.from(key), value: Buffer.from(JSON.stringify(value)), headers: [] },
    ]);
  }

  function setState(state: string, trace = 'java.io.IOException: disk full'): Promise<void> {
    return publish(statusTopic, 'status-task-cdc-0', { state, trace, worker_id: 'w:8083', generation: 1 });
  }

  async function poll({ afterMs = 30_000, details = [workers], isInFocus = true } = {}) {
    const allTopics = (await admin.metadata()).topics.filter(({ internal }) => !internal);
    const usage = getNetworkUsage(admin.profile);
    const before = { ...usage };
    now += afterMs;
    const report = await reader.read({ allTopics, details }, now, { isConnectorInFocus: () => isInFocus });
    return {
      state: report.connect?.connectors[0]?.tasks[0]?.state,
      gap: report.connectGaps?.[0]?.reason,
      requests: usage.requests - before.requests,
      bytes: usage.sentBytes + usage.receivedBytes - before.sentBytes - before.receivedBytes,
    };
  }

  function openFindings(client: ClusterClient): FindingsReader {
    return new FindingsReader(asOtherKafka(client, { describeGroups: async () => [workers] }));
  }

  it('sends no request without a worker group', async () => {
    const { requests, gap } = await poll({ details: [{ ...workers, protocolType: 'consumer' }] });
    assert.deepEqual([requests, gap], [0, undefined]);
  });

  it('finds the status topic among 600 topics, and then requests only its offsets', async () => {
    await setState('FAILED');
    const first = await poll();
    assert.equal(first.state, 'FAILED');
    assert.ok(first.requests <= 25 && first.bytes < 60_000, JSON.stringify(first));
    assert.equal((await poll({ afterMs: 5_000 })).requests, 0);
    const idle = await poll();
    assert.ok(idle.requests <= 2 && idle.bytes < 1_000, JSON.stringify(idle));
    assert.equal((await poll({ isInFocus: false })).state, undefined);
  });

  it('reports a failed task until it runs again, without values of the config topic', async () => {
    await setState('FAILED');
    const findings = openFindings(admin);
    const report = await findings.read();
    assert.deepEqual(
      report.findings.map(({ rule }) => rule),
      ['failed-connector'],
    );
    assert.deepEqual(report.connect?.workerTopics, [
      { topic: 'configs', role: 'config' },
      { topic: statusTopic, role: 'status' },
    ]);
    assert.doesNotMatch(JSON.stringify(report), /db-secret/);
    assert.deepEqual(report.connectGaps, []);
    await setState('RUNNING');
    assert.deepEqual((await findings.read()).findings, []);
  });

  it('reads a backlog in parts, and reports no old failure meanwhile', async () => {
    for (let index = 0; index < 20; index++) await setState('FAILED', 'x'.repeat(20_000));
    await setState('RUNNING');
    const [first, second] = [await poll(), await poll()];
    assert.deepEqual([first.state, second.state, second.gap], [undefined, undefined, 'reading']);
    assert.ok(second.bytes < 256 * 1024, `${second.bytes} bytes`);
    await poll();
    assert.equal((await poll()).state, 'RUNNING');
  });

  it('stops reading a status topic that is too large', async () => {
    for (let index = 0; index < 20; index++) await setState('FAILED', 'x'.repeat(950_000));
    let result = await poll();
    const state = { allTopics: (await admin.metadata()).topics, details: [workers] };
    for (let count = 0; count < 20 && result.gap === 'reading'; count++) {
      await reader.read(state, now);
      result = await poll();
    }
    assert.deepEqual([result.state, result.gap], [undefined, 'tooLarge']);
  });

  it('follows a status topic that is created again and is empty at first', async () => {
    await setState('FAILED');
    await poll();
    await admin.deleteTopics([statusTopic]);
    await createCompacted(statusTopic, 5);
    const { state, gap } = await poll();
    assert.deepEqual([state, gap], [undefined, 'notFound']);
    await setState('RUNNING');
    assert.equal((await poll()).state, 'RUNNING');
  });

  it('reports a missing or withdrawn Read permission as a note', async () => {
    const acl = {
      type: 'topic',
      name: statusTopic,
      isPrefix: false,
      principal: 'User:guest',
      host: '*',
    } as const;
    await admin.admin.createAcls({ ...acl, isDenied: false }, ['Describe', 'Read']);
    await setState('FAILED');
    const findings = openFindings(guest);
    assert.equal((await findings.read()).findings.length, 1);
    await admin.admin.createAcls({ ...acl, isDenied: true }, ['Read']);
    await setState('RUNNING');
    await findings.read();
    const [withdrawn, missing] = [await findings.read(), await openFindings(guest).read()];
    assert.deepEqual([withdrawn.findings, missing.findings], [[], []]);
    assert.match(describeGaps(withdrawn, '').join(), /cannot read the status topic zebra/);
    assert.match(describeGaps(missing, '').join(), /did not find the status topic/);
  });
});
