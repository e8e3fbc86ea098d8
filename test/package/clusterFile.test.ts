/** Tests that `broker`, `run`, `exec` and `startCluster` start the cluster of a cluster file. */
// @slow

import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import type { Cluster, startCluster as StartCluster } from '../../src/package/index.d.cts';
import type { ClusterFile } from '../../src/services/project/clusterFile.ts';
import { temporaryDirectory } from '../unit/cluster/server/storage/temporaryDirectory.ts';

const dist = join(import.meta.dirname, '..', '..', 'dist');
const cli = join(dist, 'cli.cjs');
const { startCluster }: { readonly startCluster: typeof StartCluster } = createRequire(import.meta.url)(
  join(dist, 'package', 'index.cjs'),
);
const seed = 'PRODUCER\ntopic: orders\n{"id": 1}\n';
const project: ClusterFile = {
  brokers: 1,
  port: 1,
  topics: { orders: { partitions: 2 } },
  schemas: { 'payments-value': 'payment.avsc' },
  seed: ['seed.kafka'],
};
const secured: ClusterFile = {
  ...project,
  users: { alice: 'secret' },
  acls: [{ user: 'alice', operations: ['Read'], topic: 'orders' }],
};

/** Returns the number of messages in each partition of `orders`, in ascending order. */
async function countOrders({ brokers }: Cluster, username?: string): Promise<readonly number[]> {
  const login = username && { sasl: { mechanism: 'plain', username, password: 'secret' } as const };
  const admin = new Kafka({ brokers, logLevel: logLevel.NOTHING, ...login }).admin();
  await admin.connect();
  try {
    return (await admin.fetchTopicOffsets('orders')).map(({ high }) => Number(high)).sort();
  } finally {
    await admin.disconnect();
  }
}

describe('the cluster file', () => {
  const directory = temporaryDirectory();
  const writeProject = (content: ClusterFile, seedText = seed): string => {
    const path = join(directory(), '.eddy', 'cluster.json');
    mkdirSync(join(directory(), '.eddy'), { recursive: true });
    writeFileSync(path, JSON.stringify(content, undefined, 2));
    writeFileSync(join(directory(), 'payment.avsc'), '"string"');
    writeFileSync(join(directory(), 'seed.kafka'), seedText);
    return path;
  };
  const eddy = (...args: readonly string[]) =>
    spawnSync(process.execPath, [cli, ...args], { cwd: directory(), encoding: 'utf8', timeout: 30_000 });

  it('gives startCluster its topics, schemas, ACLs and messages, with explicit options on top', async () => {
    await using cluster = await startCluster({
      file: writeProject(secured),
      topics: { orders: { partitions: 1 } },
    });
    assert.deepEqual(await countOrders(cluster, 'alice'), [1]);
    assert.deepEqual(await (await fetch(`${cluster.schemaRegistryUrl}/subjects`)).json(), ['payments-value']);
  });

  it('seeds a stored cluster once, and does not count a failed attempt', async () => {
    const dataDirectory = join(directory(), 'data');
    const file = writeProject(project, 'PRODUCER\ntopic: {{missing}}\n1\n');
    await assert.rejects(startCluster({ file, dataDirectory }), /seed\.kafka:\d+: /);
    writeProject(project);
    for (const start of ['first', 'second']) {
      await using cluster = await startCluster({ file, dataDirectory });
      assert.deepEqual(await countOrders(cluster), [0, 1], `${start} start`);
    }
  });

  it('reports an invalid config with its line and a suggestion', async () => {
    const file = writeProject({ configs: { 'num.partition': 1 } });
    const expected = /cluster\.json:3: Unknown broker config "num.partition"\. Did you mean "num.partitions"/;
    await assert.rejects(startCluster({ file }), expected);
    const { status, stderr } = eddy('broker', '--port', '0');
    assert.match(stderr, expected);
    assert.equal(status, 2);
  });

  it('is found by broker, whose first line stays the ready line', () => {
    writeProject(project);
    const { stdout, stderr } = eddy('broker', '--port', '0', '--stop-with-stdin');
    assert.match(stdout, /^ready 127\.0\.0\.1:\d+\nregistry http/);
    assert.match(stderr, /^eddy: using .*cluster\.json\n/);
  });

  it('lets run publish on a cluster with users', () => {
    writeProject(secured);
    const { status, stdout, stderr } = eddy('run', 'seed.kafka');
    assert.equal(status, 0, stdout + stderr);
  });

  it('gives exec the addresses, and exec returns the exit code of the command', () => {
    writeProject(project);
    const script = `const { env } = process;
      fetch(env.SCHEMA_REGISTRY_URL + '/subjects').then((response) => response.text()).then((subjects) => {
        console.log(env.KAFKA_BOOTSTRAP_SERVERS, env.SPRING_KAFKA_BOOTSTRAP_SERVERS, subjects, process.argv[2]);
        process.exitCode = 7;
      });`;
    writeFileSync(join(directory(), 'script.cjs'), script);
    const { status, stdout } = eddy('exec', '--', process.execPath, 'script.cjs', '--help');
    assert.match(stdout, /^(127\.0\.0\.1:\d{4,}) \1 \["payments-value"\] --help\n$/);
    assert.equal(status, 7);
  });

  it('is ignored with --no-file, and exec returns 127 for a missing command', function () {
    if (process.platform === 'win32') this.skip();
    writeProject({ brokers: 0 });
    const { status, stderr } = eddy('exec', '--no-file', '--brokers', '1', '--', './missing');
    assert.match(stderr, /^eddy: \.\/missing was not found.*\n$/);
    assert.equal(status, 127);
  });

  it('lets exec forward a signal to the command', async function () {
    if (process.platform === 'win32') this.skip();
    const script =
      "process.on('SIGTERM', () => process.exit(9)); console.log('started'); process.stdin.resume();";
    const args = [cli, 'exec', '--brokers', '1', '--', process.execPath, '-e', script];
    const child = spawn(process.execPath, args, { cwd: directory() });
    await once(child.stdout, 'data');
    child.kill('SIGTERM');
    assert.deepEqual(await once(child, 'exit'), [9, null]);
  });
});

describe('the configs option of startCluster', () => {
  it('sets broker configs', async () => {
    const configs = { 'num.partitions': 2 };
    await using cluster = await startCluster({ brokers: 1, configs });
    const admin = new Kafka({ brokers: cluster.brokers, logLevel: logLevel.NOTHING }).admin();
    await admin.connect();
    await admin.createTopics({ topics: [{ topic: 'orders' }] }).finally(() => admin.disconnect());
    assert.deepEqual(await countOrders(cluster), [0, 0]);
  });

  it('rejects a config that Eddy cannot honour', async () => {
    await assert.rejects(startCluster({ configs: { 'node.id': 7 } }), /node\.id cannot be set/);
  });
});
