/** Tests the built `reset`, `fault` and `status` commands against clusters of other processes. */
// @slow

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Kafka, logLevel } from 'kafkajs';
import { startCluster as startServer } from '../../src/cluster/server/startCluster.ts';
import type { startCluster as StartCluster } from '../../src/package/index.d.cts';
import type { ClusterFile } from '../../src/services/project/clusterFile.ts';
import { announceEditorCluster } from '../../src/services/project/editorCluster.ts';
import { mergeServerOptions } from '../../src/services/project/mergeServerOptions.ts';
import { waitForResult } from '../conformance/eddy/waitForResult.ts';
import { eventually } from '../conformance/support.ts';
import { FakeBroker } from '../unit/client/fakeBroker.ts';
import { temporaryDirectory } from '../unit/cluster/server/storage/temporaryDirectory.ts';
import { cliPath } from './mcpClient.ts';

const { startCluster }: { readonly startCluster: typeof StartCluster } = createRequire(import.meta.url)(
  join(import.meta.dirname, '..', '..', 'dist', 'package', 'index.cjs'),
);

describe('reset, fault and status', () => {
  const cleanUps: (() => unknown)[] = [];
  let servers = '';
  afterEach(async () => {
    servers = '';
    for (const cleanUp of cleanUps.splice(0)) await cleanUp();
  });
  const directory = temporaryDirectory();

  function start(args: readonly string[]) {
    const env = { ...process.env, EDDY_BOOTSTRAP_SERVERS: servers, EDDY_STATE_DIR: directory() };
    return spawn(process.execPath, [cliPath, ...args], { cwd: directory(), env });
  }
  const eddy = (line: string) => waitForResult(start(line.split(' ')));

  async function succeed(line: string): Promise<string> {
    const { code, stdout, stderr } = await eddy(line);
    assert.equal(code, 0, stderr);
    return stdout;
  }

  async function fail(line: string, expectedCode: number, reason: RegExp): Promise<void> {
    const { code, stdout, stderr } = await eddy(line);
    assert.match(stderr, reason);
    assert.deepEqual([code, stdout], [expectedCode, '']);
  }

  async function startBroker(...args: readonly string[]): Promise<void> {
    const broker = start(['broker', '--port', '0', '--stop-with-stdin', ...args]);
    const exit = once(broker, 'exit');
    cleanUps.push(() => broker.stdin.end() && exit);
    const { value = '' } = await createInterface({ input: broker.stdout })[Symbol.asyncIterator]().next();
    servers = value.slice('ready '.length);
  }

  /** The project is in a subfolder, so its file is not the nearest one of the commands. */
  function writeProject(content: ClusterFile = {}): string {
    const root = join(directory(), 'project');
    mkdirSync(root);
    writeFileSync(join(root, 'seed.kafka'), 'PRODUCER\ntopic: orders\nseed\n');
    const file = { brokers: 1, topics: { orders: { partitions: 1 } }, seed: ['seed.kafka'], ...content };
    writeFileSync(join(root, 'cluster.json'), JSON.stringify(file));
    return join(root, 'cluster.json');
  }

  async function readOffsets(options = ''): Promise<readonly number[]> {
    const lines = (await succeed(`read orders --format json${options}`)).trim().split('\n');
    return lines.map((line) => JSON.parse(line).offset);
  }

  async function connectApplication(): Promise<void> {
    const admin = new Kafka({ clientId: 'shop', brokers: [servers], logLevel: logLevel.NOTHING }).admin();
    cleanUps.unshift(() => admin.disconnect());
    await admin.connect();
    await admin.listTopics();
  }

  it('lists a client with its process', async () => {
    await startBroker('--brokers', '1');
    await connectApplication();
    await eventually('the process of the client', async () => {
      const output = await succeed('status --clients --format json');
      return output.includes(`"pid":${process.pid}`) || undefined;
    });
    assert.match(await succeed('status --clients'), new RegExp(`^shop\\s.*\\s${process.pid}\\s`, 'm'));
  });

  it('lists a client without its process if the look-up is off', async () => {
    await startBroker('--brokers', '1', '--no-process-lookup');
    await connectApplication();
    const client = JSON.parse(await succeed('status --clients --format json'));
    assert.deepEqual(Object.keys(client), ['clientId', 'connections']);
  });

  it('stops and starts brokers, except the last one', async () => {
    await startBroker();
    assert.equal(await succeed('fault kill 1'), 'killed 1\n');
    assert.equal(await succeed('fault stop 2'), 'stopped 2\n');
    await fail('fault kill 3', 2, /Broker 3 is the last running broker/);
    assert.match(
      await succeed('status'),
      /^broker 1 \S+ killed\nbroker 2 \S+ stopped\nbroker 3 \S+ running\n/,
    );
    await succeed('fault start 1');
    assert.equal(await succeed('fault start 2'), 'started 2\n');
    assert.equal(JSON.parse(await succeed('status --format json')).ready, true);
  });

  it('injects and heals faults, even one that blocks all metadata', async () => {
    await startBroker('--brokers', '1', '--schema-registry', '0');
    assert.equal(await succeed('fault Metadata disconnect'), 'fault on all: Metadata disconnect\n');
    await succeed('fault fault 1 Produce NOT_ENOUGH_REPLICAS 3');
    await succeed('fault registry');
    const { brokers, registry, stored } = JSON.parse(await succeed('status --format json'));
    assert.deepEqual(
      [brokers[0].faults, registry.available, stored],
      [['Metadata disconnect', 'Produce NOT_ENOUGH_REPLICAS 3'], false, false],
    );
    assert.equal(await succeed('fault heal'), 'healed all\n');
    assert.match(await succeed('status'), /^broker 1 \S+ running\nmemory /);
    assert.equal(await succeed('fault advance 7d'), 'advanced 7d\n');
    await fail('fault advance soon', 2, /soon/);
    await fail('fault kill 4', 2, /unknown broker 4/);
    await fail('fault kil 1', 2, /eddy fault --help/);
    await fail('fault reset', 2, /missing API/);
  });

  it("seeds the package's cluster from its own file, and keeps the messages if a seed is invalid", async () => {
    const cluster = await startCluster({ file: writeProject() });
    cleanUps.push(() => cluster.stop());
    servers = cluster.bootstrapServers;
    assert.equal(await succeed('reset'), 'reset\n');
    writeFileSync(join(directory(), 'project', 'seed.kafka'), 'PRODUCER\ntopic: orders\n{{missing}}\n');
    await fail('reset', 3, /seed\.kafka:3/);
    assert.deepEqual(await readOffsets(), [1]);
  });

  it('keeps the state of Kafka Connect in a restarted cluster, and reports that outside stdout', async () => {
    const dataDirectory = join(directory(), 'data');
    await using first = await startCluster({ dataDirectory, topics: { settings: {} } });
    servers = first.bootstrapServers;
    writeFileSync(
      join(directory(), 'config.jsonl'),
      JSON.stringify({ key: 'commit-shop', value: { tasks: 1 } }),
    );
    await succeed('publish settings config.jsonl');
    await first.stop();

    const lines: string[] = [];
    await using second = await startCluster({ dataDirectory, log: (line) => lines.push(line) });
    servers = second.bootstrapServers;
    const report = 'the reset kept the state of Kafka Connect in settings';
    await second.reset();
    assert.ok(lines.includes(report), lines.join('\n'));
    const { stdout, stderr } = await eddy('reset --yes');
    assert.equal(stdout, 'reset\n');
    assert.ok(stderr.includes(report), stderr);
    assert.match(await succeed('read settings'), /tasks/);
  });

  it('resets a stored cluster only with --yes', async () => {
    await startBroker('--file', writeProject(), '--data-dir', 'data');
    await fail('reset', 2, /stores its data.*Add --yes/s);
    assert.deepEqual(await readOffsets(), [0]);
    await succeed('reset --yes');
    assert.deepEqual(await readOffsets(), [1]);
  });

  it("resets the editor's cluster only with --yes, with the file that the editor uses now", async () => {
    const options = mergeServerOptions({ brokers: 1 }, { port: 0, schemaRegistry: false });
    const host = { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} };
    const server = await startServer(
      { ...options, storage: { directory: join(directory(), 'data'), flush: 'os' } },
      host,
    );
    cleanUps.push(() => server.close());
    servers = `127.0.0.1:${server.listening[0]?.port}`;
    const address = { bootstrapServers: [servers], registryUrl: undefined, security: {} };
    const cluster = { ...address, clusterId: server.clusterId, clusterFile: writeProject() };
    const { env } = process;
    process.env = { ...env, EDDY_STATE_DIR: directory() };
    await announceEditorCluster([directory()], cluster).finally(() => {
      process.env = env;
    });
    await fail('reset', 2, /stores its data.*Add --yes/s);
    await succeed('reset --yes');
    assert.deepEqual(await readOffsets(), [0]);
  });

  it("does not reset another project's cluster on the same port without --yes", async () => {
    await startBroker('--file', writeProject());
    mkdirSync(join(directory(), '.eddy'));
    const port = Number(servers.split(':')[1]);
    servers = '';
    writeFileSync(join(directory(), '.eddy', 'cluster.json'), JSON.stringify({ port }));
    await fail('reset', 2, /belongs to .*cluster\.json.*Add --yes/s);
  });

  it('rejects another Kafka', async () => {
    const broker = await FakeBroker.start();
    cleanUps.push(() => broker.close());
    servers = broker.address;
    for (const line of ['reset --yes', 'fault kill 1', 'status'])
      await fail(line, 2, /is not an Eddy cluster/);
  });

  it('requires a login with the permission to alter the cluster', async () => {
    const users = { admin: 'secret', anna: 'secret' };
    const acls = [{ user: 'anna', cluster: true, operations: ['Describe'] }];
    await startBroker('--file', writeProject({ users, superUsers: ['admin'], acls } as ClusterFile));
    for (const user of Object.keys(users)) {
      const login = `org.apache.kafka.common.security.plain.PlainLoginModule required username="${user}" password="secret";`;
      const settings = `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=${login}`;
      writeFileSync(join(directory(), user), `bootstrap.servers=${servers}\n${settings}\n`);
    }
    await fail('reset', 3, /login|SASL/);
    await succeed('status --config anna');
    await fail('reset --config anna', 3, /Alter/);
    await fail('fault isolate 1 --config anna', 3, /Alter/);
    await succeed('reset --config admin');
    assert.deepEqual(await readOffsets(' --config admin'), [1]);
  });
});
