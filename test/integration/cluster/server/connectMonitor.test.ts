/** Tests the findings about Kafka Connect on the embedded cluster, with clients that imitate a worker. */
import assert from 'node:assert/strict';
import { createConnection } from 'node:net';
import { type Admin, Kafka, logLevel, type Message } from 'kafkajs';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { FindingsReader } from '../../../../src/client/diagnosis/findingsReader.ts';
import { toPlainFinding } from '../../../../src/cluster/diagnosis/plainFinding.ts';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import { joinGroupApi } from '../../../../src/formats/protocol/messages/joinGroup.ts';
import { RawConnection } from '../../../conformance/raw/connection.ts';
import { TestFolder } from '../../../unit/analysis/workspace/testFolder.ts';
import { jsonRecord, statusValue } from '../../../unit/cluster/diagnosis/connect/connectRecords.ts';

const failed = jsonRecord('status-task-cdc-0', statusValue('FAILED', { trace: 'a.SqlException: no slot' }));
const running = jsonRecord('status-task-cdc-0', statusValue('RUNNING'));
const sourceOffset = jsonRecord('["cdc",{"server":"shop"}]', { lsn: 1 });
const failureText = 'Task 0 of connector cdc failed on worker a:8083. The cause is "SqlException: no slot".';

const folder = new TestFolder();
let server: KafkaServer;
let client: ClusterClient;
let admin: Admin;

function createKafka(clientId: string): Kafka {
  return new Kafka({ clientId, brokers: [`127.0.0.1:${server.nodes[0]?.port}`], logLevel: logLevel.NOTHING });
}

async function start(): Promise<void> {
  const defaults = { autoCreateTopics: true, defaultPartitions: 1, defaultReplicationFactor: 1 };
  server = await startCluster(
    {
      ...defaults,
      ports: [0],
      memoryLimitMebibytes: 64,
      topics: [],
      storage: { directory: folder.root, flush: 'os' },
    },
    { onFailure: assert.ifError, log() {}, memoryChanged() {} },
  );
  const bootstrapServers = [`127.0.0.1:${server.nodes[0]?.port}`];
  client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers } });
  admin = createKafka('admin').admin();
  await admin.connect();
}

async function stop(): Promise<void> {
  await admin.disconnect();
  await client.close();
  await server.close();
}

async function publish(topic: string, messages: readonly Message[], clientId = 'app'): Promise<void> {
  const producer = createKafka(clientId).producer();
  await producer.connect();
  for (const message of messages) await producer.send({ topic, messages: [message] });
  await producer.disconnect();
}

async function joinAsWorker(groupId: string): Promise<void> {
  // This request waits until the group's coordinator is loaded.
  await admin.fetchOffsets({ groupId });
  const connection = new RawConnection(createConnection(server.nodes[0]?.port ?? 0, '127.0.0.1'));
  const protocols = [{ name: 'sessioned', metadata: Buffer.alloc(0) }];
  const request = { groupId, sessionTimeoutMs: 60_000, memberId: '', protocolType: 'connect', protocols };
  const { errorCode } = await connection.request(joinGroupApi, 2, { ...request, rebalanceTimeoutMs: 60_000 });
  assert.equal(errorCode, 0);
}

async function setPolicy(topic: string, policy: string): Promise<void> {
  await client.admin.alterTopicConfigs(topic, { set: { 'cleanup.policy': policy } });
}

async function readFindings(field: 'message' | 'rule' | 'topic' | 'fix'): Promise<readonly unknown[]> {
  const { findings } = await new FindingsReader(client).read();
  return findings.map((finding) => toPlainFinding(finding)[field]);
}

describe('Kafka Connect on the embedded cluster', () => {
  beforeEach(async () => {
    folder.create();
    await start();
    const configEntries = [{ name: 'cleanup.policy', value: 'compact' }];
    await admin.createTopics({
      topics: [{ topic: 'a', numPartitions: 3, configEntries }, { topic: 'b' }, { topic: 'c' }],
    });
    assert.deepEqual(await readFindings('rule'), []);
  });

  afterEach(async () => {
    await stop();
    folder.remove();
  });

  it('reports a failed task, also after a restart, until it runs again', async () => {
    await publish('a', [running, failed]);
    assert.deepEqual(await readFindings('message'), [failureText]);
    await stop();
    await start();
    assert.deepEqual(await readFindings('message'), [failureText]);
    assert.match(String(await readFindings('fix')), /^No worker is running/);
    await publish('a', [running]);
    assert.deepEqual(await readFindings('rule'), []);
  });

  it('discards a failure with its records or its topic', async () => {
    await publish('b', [failed]);
    assert.deepEqual(await readFindings('rule'), ['failed-connector', 'uncompacted-worker-topic']);
    await client.admin.deleteRecords([{ topic: 'b', partition: 0, offset: 1 }]);
    assert.deepEqual(await readFindings('rule'), ['uncompacted-worker-topic']);
    await admin.deleteTopics({ topics: ['b'] });
    assert.deepEqual(await readFindings('rule'), []);
  });

  it('reports no old failure while it reads a long stored status topic', async () => {
    const large = jsonRecord('status-task-cdc-0', statusValue('FAILED', { trace: 'x'.repeat(900_000) }));
    await publish('a', [...Array.from({ length: 6 }, () => large), running]);
    await stop();
    await start();
    assert.deepEqual(await readFindings('rule'), []);
    assert.equal(server.monitor.diagnose().connect?.connectors[0]?.tasks[0]?.state, 'RUNNING');
  });

  it("reports a worker's topic until it is only compacted, but no application's topic", async () => {
    await publish('b', [sourceOffset], 'workers-offsets');
    await publish('c', [sourceOffset]);
    await setPolicy('b', 'compact,delete');
    assert.deepEqual(await readFindings('topic'), ['b']);
    await setPolicy('b', 'compact');
    assert.deepEqual(await readFindings('topic'), []);
  });

  it('reports stored records with the shape of source offsets only if Connect has other topics', async () => {
    await publish('c', [sourceOffset]);
    await stop();
    await start();
    assert.deepEqual(await readFindings('topic'), []);
    await publish('a', [running]);
    assert.deepEqual(await readFindings('topic'), ['c']);
  });

  it('retains compacted source offsets in a reset, also without a worker', async () => {
    await publish('a', [sourceOffset]);
    assert.deepEqual(await server.resetMessages(), ['a']);
  });

  it('recognises an empty topic that a worker has created before it joined its group', async () => {
    for (const clientId of ['workers-statuses', 'order-statuses']) {
      const consumer = createKafka(clientId).consumer({ groupId: 'unused' });
      await consumer.connect();
      // The request that creates a topic still returns an error.
      await assert.rejects(consumer.subscribe({ topic: `${clientId}-topic` }), /does not host/);
      await consumer.disconnect();
    }
    await joinAsWorker('workers');
    assert.deepEqual(await readFindings('topic'), ['workers-statuses-topic']);
    assert.equal(server.monitor.diagnose().connect?.hasWorker, true);
  });

  it('returns only the role of a config topic, and accepts an uncompacted schema history', async () => {
    await publish('a', [jsonRecord('connector-cdc', { properties: { name: 'cdc', password: 'example' } })]);
    await publish('b', [jsonRecord(null, { source: {}, position: {}, ddl: '' })]);
    const { findings, connect } = await new FindingsReader(client).read();
    const workerTopics = [
      { topic: 'a', role: 'config', cleanupPolicy: 'compact' },
      { topic: 'b', role: 'schemaHistory', cleanupPolicy: 'delete' },
    ];
    assert.deepEqual(connect, { connectors: [], workerTopics, hasWorker: false });
    assert.deepEqual(findings, []);
  });
});
