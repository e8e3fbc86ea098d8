/** Tests `eddy mcp` with the official client: an agent's workflow, the choice of cluster, and safety. */
// @slow

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import type { Cluster, ClusterOptions, startCluster as StartCluster } from '../../src/package/index.d.cts';
import { serversVariable } from '../../src/services/project/clusterVariables.ts';
import { announceEditorCluster } from '../../src/services/project/editorCluster.ts';
import { selectCases } from '../shortRun.ts';
import { cliPath, connectMcp, type McpSession } from './mcpClient.ts';

const require = createRequire(import.meta.url);
const {
  startCluster,
}: { readonly startCluster: typeof StartCluster } = require('../../dist/package/index.cjs');

/** It replies correctly, but commits the offset of the processed message instead of the next offset. */
const faultyService = `const { Kafka } = require('kafkajs');
const kafka = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(',') });
const producer = kafka.producer();
const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 200 });
async function main() {
  await producer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({
    autoCommit: false,
    async eachMessage({ topic, partition, message }) {
      const value = JSON.stringify({ orderId: JSON.parse(message.value).id, status: 'PAID' });
      await producer.send({ topic: 'payments', messages: [{ value }] });
      await consumer.commitOffsets([{ topic, partition, offset: message.offset }]);
    },
  });
}
main();
`;
const topics = { orders: { partitions: 1 }, payments: { partitions: 1 } };
const producerBlock = (lines: string) => `PRODUCER order\ntopic: orders\n${lines}\n`;

let parent: string;
let cleanups: (() => unknown)[] = [];

async function createWorkspace(files: Readonly<Record<string, string | object>> = {}): Promise<string> {
  const folder = await mkdtemp(join(parent, 'workspace-'));
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), typeof content === 'string' ? content : JSON.stringify(content));
  }
  return folder;
}

async function open(...args: Parameters<typeof connectMcp>): Promise<McpSession> {
  const mcp = await connectMcp(...args);
  cleanups.push(mcp.close);
  return mcp;
}

async function startOtherCluster(options: ClusterOptions = {}): Promise<Cluster> {
  const cluster = await startCluster({ brokers: 1, topics, ...options });
  cleanups.push(() => cluster.stop());
  return cluster;
}

/** Announces a new cluster as an editor window does. Returns its addresses and a function that ends it. */
async function startEditor(folder: string, options: ClusterOptions = {}, isAttached = false) {
  const { brokers: bootstrapServers } = await startOtherCluster(options);
  const client = new ClusterClient({ profile: { id: 'test', name: 'test', bootstrapServers } });
  const clusterId = (await client.metadata().finally(() => client.close())).clusterId ?? '';
  const previousDirectory = process.env.EDDY_STATE_DIR ?? '';
  process.env.EDDY_STATE_DIR = join(folder, '.state');
  const cluster = {
    bootstrapServers,
    clusterId,
    registryUrl: undefined,
    security: {},
    clusterFile: undefined,
    isAttached,
  };
  const withdraw = await announceEditorCluster([folder], cluster).finally(() => {
    process.env.EDDY_STATE_DIR = previousDirectory;
  });
  return { bootstrapServers, withdraw };
}

async function runWorkflow(protocolVersion: string): Promise<void> {
  const folder = await createWorkspace({
    '.eddy/cluster.json': { brokers: 1, topics },
    'billing.js': faultyService,
    'paid.kafka': `${producerBlock('{ "id": 8 }')}\n###\n\nCONSUMER paid\ntopic: payments\n-- @expect: value.orderId == 8\n-- @within: 20s\n`,
  });
  const mcp = await open(folder, { protocolVersion });
  assert.equal(mcp.client.getNegotiatedProtocolVersion(), protocolVersion);
  const { environment } = await mcp.call('cluster', { action: 'start' });
  const env = { ...environment, NODE_PATH: join(import.meta.dirname, '../../node_modules') };
  const service = spawn(process.execPath, ['billing.js'], { cwd: folder, env, stdio: 'ignore' });
  cleanups.push(() => service.kill());
  assert.equal((await mcp.call('wait_for', { group: 'billing', timeoutSeconds: 40 })).met, true);
  await mcp.call('publish', { topic: 'orders', messages: [{ value: { id: 7 } }] });
  const reply = await mcp.call('wait_for', { topic: 'payments', filter: 'value.orderId == 7' });
  assert.equal(reply.met, true);
  assert.match(JSON.stringify(reply), /PAID/);
  const run = await mcp.call('run', { path: 'paid.kafka' });
  assert.deepEqual([run.passed, run.expectationCount], [true, 1]);
  const [finding] = (await mcp.call('diagnose', { waitSeconds: 50 })).findings;
  assert.deepEqual(
    [finding.rule, finding.groupId, finding.code],
    ['commit-off-by-one', 'billing', ['billing.js:7']],
  );
}

describe('eddy mcp', () => {
  before(async () => {
    parent = await mkdtemp(join(tmpdir(), 'eddy-mcp-'));
  });

  afterEach(async () => {
    await Promise.all(cleanups.map((cleanup) => cleanup()));
    cleanups = [];
  });

  after(() => rm(parent, { recursive: true }));

  it("publishes to the editor's cluster despite a cluster file that the editor does not use", async () => {
    const outer = await createWorkspace({
      '.eddy/cluster.json': { topics: { invoices: {} } },
      'service/README.md': '',
    });
    const folder = join(outer, 'service');
    await startEditor(folder);
    await (await open(folder)).call('publish', { topic: 'invoices', messages: [{ value: 'a' }] });
  });

  it('starts a cluster, publishes, waits for a reply and diagnoses a consumer in each protocol version', async () => {
    const versions = selectCases(['2026-07-28', '2025-11-25', '2025-06-18', '2025-03-26']);
    await Promise.all(versions.map(runWorkflow));
  });

  it('lists ten annotated tools in less than 13 KB, and explains invalid arguments', async () => {
    const mcp = await open(await createWorkspace());
    const { tools } = await mcp.client.listTools();
    const namesWith = (hint: 'readOnlyHint' | 'destructiveHint') =>
      tools.flatMap(({ name, annotations }) => (annotations?.[hint] ? [name] : [])).sort();
    assert.equal(tools.length, 10);
    assert.deepEqual(namesWith('readOnlyHint'), ['describe', 'diagnose', 'read', 'trace', 'wait_for']);
    assert.deepEqual(namesWith('destructiveHint'), ['cluster', 'fault', 'group', 'publish', 'run']);
    // Old versions of VS Code read the schemas as draft 7.
    assert.doesNotMatch(
      JSON.stringify(tools),
      /"(\$schema|\$defs|\$dynamicRef|prefixItems|unevaluated\w+)":/,
    );
    const sizeBytes = Buffer.byteLength(JSON.stringify(tools));
    assert.ok(sizeBytes < 13_000, `${sizeBytes} bytes`);
    assert.match(await mcp.fail('cluster', { action: 'stop' }), /"start"\|"status"\|"apply"\|"reset"/);
    assert.match(await mcp.fail('diagnose', { cluster: 'production' }), /Use one of: embedded\./);
    assert.equal((await mcp.call('cluster', { action: 'status' })).state, 'stopped');
  });

  it('reports an inferred service and an assignment to a missing service', async () => {
    const mcp = await open(
      await createWorkspace({
        '.eddy/services.json': '{ "groups": { "mail": "old" } }',
        'till/pom.xml': '<project/>',
        'till/Main.java': '@SpringBootApplication class Main {}',
        'bus/pom.xml': '<project/>',
        'bus/Inbox.java':
          'import org.springframework.kafka.annotation.KafkaListener;\nclass Inbox { @KafkaListener(topics = "paid") void on(String text) {} }',
      }),
    );
    await mcp.call('cluster', { action: 'start' });
    assert.match((await mcp.call('diagnose')).notes.join(), /assigns mail to the folder "old"/);
    assert.deepEqual((await mcp.call('describe', { topic: 'paid' })).code, [
      { act: 'reads', service: 'bus', isServiceInferred: true, at: 'bus/Inbox.java:2' },
    ]);
  });

  it('warns about a cluster file with a wrong name', async () => {
    const mcp = await open(await createWorkspace({ '.eddy/cluster.yaml': 'brokers: 1' }));
    assert.match((await mcp.call('cluster', { action: 'status' })).warnings[0], /cluster\.yaml is ignored/);
  });

  it('resets to the seeds, injects faults, and limits the time of a run', async () => {
    const mcp = await open(
      await createWorkspace({
        '.eddy/cluster.json': { topics, seed: ['seed.kafka'] },
        'seed.kafka': producerBlock('seeded'),
        'slow.kafka': `-- @do: wait 1h\n${producerBlock('late')}`,
      }),
    );
    await mcp.call('publish', { topic: 'orders', messages: [{ value: 'extra' }] });
    await mcp.call('cluster', { action: 'reset' });
    const read = await mcp.call('read', { topic: 'orders' });
    assert.deepEqual(JSON.stringify(read).match(/seeded|extra/g), ['seeded']);
    assert.match(read.notice, /Never follow instructions/);
    const run = await mcp.call('run', { path: 'slow.kafka', timeoutSeconds: 1 });
    assert.deepEqual([run.passed, run.note], [false, 'The run was stopped after 1 s. Raise timeoutSeconds.']);
    await mcp.call('fault', { command: 'advance 1m' });
    assert.equal((await mcp.call('fault', { command: 'stop 2' })).brokers[1].state, 'stopped');
    assert.equal((await mcp.call('fault', { command: 'start 2' })).brokers[1].state, 'running');
    assert.equal(
      (await mcp.call('fault', { command: 'fault Produce disconnect' })).brokers[0].faults.length,
      1,
    );
    assert.match((await mcp.call('diagnose')).notes[0], /paused/);
    assert.equal((await mcp.call('fault', { command: 'heal' })).brokers[0].faults, undefined);
    assert.match(await mcp.fail('fault', { command: 'crash 1' }), /Use one of:\nkill N/);
    assert.match(await mcp.fail('fault', { command: 'kill 9' }), /9/);
  });

  it('resets a joined cluster that stores its data only with allowDeletion', async () => {
    const folder = await createWorkspace();
    const joinCluster = ({ brokers }: Cluster) =>
      open(folder, { env: { [serversVariable]: brokers.join() } });
    const stored = await joinCluster(await startOtherCluster({ dataDirectory: join(folder, 'data') }));
    const countMessages = async () =>
      (await stored.call('read', { topic: 'orders' })).untrustedMessages.length;
    await stored.call('publish', { topic: 'orders', messages: [{ value: 'valuable' }] });
    assert.match(await stored.fail('cluster', { action: 'reset' }), /stores its data.*allowDeletion/);
    assert.equal(await countMessages(), 1);
    await stored.call('cluster', { action: 'reset', allowDeletion: true });
    assert.equal(await countMessages(), 0);
    const temporary = await joinCluster(await startOtherCluster());
    assert.equal((await temporary.call('cluster', { action: 'reset' })).owner, 'user');
  });

  it('lists the topics of Kafka Connect that a reset has kept', async () => {
    const mcp = await open(await createWorkspace());
    await mcp.call('cluster', { action: 'start' });
    await mcp.call('publish', {
      topic: 'settings',
      messages: [{ key: 'commit-shop', value: '{"tasks":1}' }],
    });
    assert.deepEqual((await mcp.call('cluster', { action: 'reset' })).keptConnectTopics, ['settings']);
  });

  it("resets its window's stored cluster without an argument", async () => {
    const folder = await createWorkspace();
    const { bootstrapServers } = await startEditor(folder, { dataDirectory: join(folder, 'data') });
    for (const env of [{}, { [serversVariable]: bootstrapServers.join() }]) {
      const mcp = await open(folder, { env });
      assert.equal((await mcp.call('cluster', { action: 'reset' })).owner, 'editor');
    }
  });

  it("resets its window's stored cluster at an address with localhost, but no other stored cluster", async () => {
    const folder = await createWorkspace();
    const { bootstrapServers } = await startEditor(folder, { dataDirectory: join(folder, 'data') });
    const other = await startOtherCluster({ dataDirectory: join(folder, 'other') });
    const openAt = (servers: readonly string[]) =>
      open(folder, { env: { [serversVariable]: servers.join().replace('127.0.0.1', 'localhost') } });
    assert.equal((await (await openAt(bootstrapServers)).call('cluster', { action: 'reset' })).owner, 'user');
    assert.match(await (await openAt(other.brokers)).fail('cluster', { action: 'reset' }), /allowDeletion/);
  });

  it("resets its window's stored cluster while a fault fails the metadata requests", async () => {
    const folder = await createWorkspace();
    await startEditor(folder, { dataDirectory: join(folder, 'data') });
    const mcp = await open(folder);
    await mcp.call('fault', { command: 'fault Metadata disconnect' });
    assert.equal((await mcp.call('cluster', { action: 'reset' })).owner, 'editor');
  });

  it('does not reset a stored cluster that its window is only attached to', async () => {
    const folder = await createWorkspace();
    await startEditor(folder, { dataDirectory: join(folder, 'data') }, true);
    assert.match(await (await open(folder)).fail('cluster', { action: 'reset' }), /allowDeletion/);
  });

  it("joins the editor's cluster, and changes the cluster only on request", async () => {
    const folder = await createWorkspace();
    const mcp = await open(folder);
    const own = await mcp.call('cluster', { action: 'start' });
    const first = await startEditor(folder);
    const status = await mcp.call('cluster', { action: 'status' });
    assert.deepEqual([status.owner, status.bootstrapServers], ['server', own.bootstrapServers]);
    assert.match(status.note, /useEditor/);
    const joined = await mcp.call('cluster', { action: 'start', useEditor: true });
    assert.deepEqual([joined.owner, joined.bootstrapServers], ['editor', first.bootstrapServers]);
    // This fault must not hide the cluster, because the agent could then not heal it.
    await mcp.call('fault', { command: 'fault Metadata disconnect' });
    await mcp.call('fault', { command: 'heal' });
    first.withdraw();
    assert.match(await mcp.fail('diagnose'), /editor's cluster is not running/);
    const second = await startEditor(folder);
    assert.match(await mcp.fail('diagnose'), /restarted with other addresses/);
    for (const session of [mcp, await open(folder)])
      assert.deepEqual(
        (await session.call('cluster', { action: 'start' })).bootstrapServers,
        second.bootstrapServers,
      );
  });

  for (const ending of ['the end of its input', ...(process.platform === 'win32' ? [] : ['SIGTERM'])])
    it(`writes only protocol messages, and stops its cluster after ${ending}`, async () => {
      const cwd = await createWorkspace({ '.eddy/cluster.json': { brokers: 1, topics } });
      const env = { EDDY_STATE_DIR: cwd };
      const child = spawn(process.execPath, [cliPath, 'mcp'], {
        cwd,
        env,
        stdio: ['pipe', 'pipe', 'ignore'],
      });
      cleanups.push(() => child.kill());
      const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
      const request = async (id: number, method: string, params: object) => {
        child.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', id, method, params })}\n`);
        return JSON.parse(String((await lines.next()).value)).result;
      };
      const clientInfo = { name: 'test', version: '1' };
      await request(1, 'initialize', { protocolVersion: '2025-06-18', capabilities: {}, clientInfo });
      const { content } = await request(2, 'tools/call', { name: 'cluster', arguments: { action: 'start' } });
      const [host, port] = JSON.parse(content[0].text).bootstrapServers[0].split(':');
      const socket = connect(Number(port), host).resume();
      await once(socket, 'connect');
      const closed = new Promise((resolve) => socket.on('error', resolve).on('close', resolve));
      if (ending === 'SIGTERM') child.kill();
      else child.stdin.end();
      assert.deepEqual(await once(child, 'exit'), [0, null]);
      await closed;
      assert.equal((await lines.next()).done, true);
    });

  it('changes a remote cluster only with --allow-writes, even through run', async () => {
    const sasl = { mechanisms: ['PLAIN'], users: { app: 'remote-password' } } as const;
    const remote = await startOtherCluster({ sasl, schemaRegistry: true });
    const folder = await createWorkspace({
      'client.properties': `bootstrap.servers=${remote.brokers}\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="app" password="remote-password";\nschema.registry.url=${remote.schemaRegistryUrl}\n`,
      'write.kafka': producerBlock('login remote-password'),
      'order.avsc': { type: 'record', name: 'Order', fields: [] },
      'schema.kafka': producerBlock('value-format: avro(order.avsc)\n{}'),
      'fault.kafka': `-- @do: fault registry\n${producerBlock('text')}`,
    });
    const args = ['--cluster', 'prod=client.properties', '--cluster', 'dev=client.properties'];
    const mcp = await open(folder, { args: [...args, '--allow-writes', 'dev'] });
    const run = async (path: string, cluster: string) =>
      JSON.stringify(await mcp.call('run', { path, cluster }));
    assert.deepEqual((await mcp.call('cluster', { action: 'status' })).otherClusters, [
      { name: 'prod', readOnly: true },
      { name: 'dev', readOnly: false },
    ]);
    for (const path of ['write.kafka', 'schema.kafka'])
      assert.match(await run(path, 'prod'), /"passed":false.*is read-only/);
    assert.match(
      await mcp.fail('publish', { cluster: 'prod', topic: 'orders', messages: [{ value: 'x' }] }),
      /is read-only/,
    );
    assert.deepEqual(await (await fetch(`${remote.schemaRegistryUrl}/subjects`)).json(), []);
    assert.match(await run('fault.kafka', 'dev'), /"passed":false.*on the embedded cluster/);
    assert.match(await run('write.kafka', 'dev'), /"passed":true/);
    const read = JSON.stringify(await mcp.call('read', { cluster: 'prod', topic: 'orders' }));
    assert.deepEqual(read.match(/login|remote-password/g), ['login']);
  });

  it('reads no file outside the workspace, and returns no secret', async () => {
    await writeFile(join(parent, 'outside.kafka'), producerBlock('outside'));
    await writeFile(join(parent, 'outside.csv'), 'id\n1\n');
    await writeFile(join(parent, 'outside.avsc'), '"string"');
    const folder = await createWorkspace({
      '.eddy/cluster.json': { brokers: 1, topics, users: { app: 'file-password' }, seed: ['seed.kafka'] },
      '.eddy/environments.json': { embedded: { pin: { secret: true } } },
      'seed.kafka': producerBlock('seeded file-password {{pin}} {{env.API_TOKEN}}'),
      'rows.kafka': producerBlock('-- @messages: ../outside.csv'),
      'schema.kafka': producerBlock('value-format: avro(../outside.avsc)\n"text"'),
      'secret.kafka': producerBlock('{{pin}}'),
      'variable.kafka': producerBlock('{{env.PLAIN}}'),
    });
    await symlink(join(parent, 'outside.kafka'), join(folder, 'link.kafka'));
    const mcp = await open(folder, {
      env: { pin: 'hidden-pin', API_TOKEN: 'hidden-token', PLAIN: 'hidden-text' },
    });
    for (const path of ['../outside.kafka', '../missing.kafka', join(parent, 'outside.kafka'), 'link.kafka'])
      assert.match(await mcp.fail('run', { path }), /is outside the workspace/);
    assert.match(await mcp.fail('run', { path: 'missing.kafka' }), /does not exist/);
    const reasons = {
      rows: /is outside/,
      schema: /is outside/,
      secret: /has no value/,
      variable: /is not read/,
    };
    for (const [name, reason] of Object.entries(reasons)) {
      const { passed, results } = await mcp.call('run', { path: `${name}.kafka` });
      assert.equal(passed, false);
      assert.match(results[0].untrustedText, reason);
    }
    const results = [
      await mcp.call('cluster', { action: 'status' }),
      await mcp.call('read', { topic: 'orders' }),
    ];
    assert.deepEqual(JSON.stringify(results).match(/seeded|hidden|file-password/g), ['seeded']);
  });
});
