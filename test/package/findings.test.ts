/** Tests that the package, `eddy doctor` and `eddy run` report the findings of one cluster. */
// @slow

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import type { Cluster, startCluster as StartCluster } from '../../src/package/index.d.cts';

const dist = join(import.meta.dirname, '..', '..', 'dist');
const { startCluster }: { readonly startCluster: typeof StartCluster } = createRequire(import.meta.url)(
  join(dist, 'package', 'index.cjs'),
);

describe('findings', () => {
  let cluster: Cluster;
  let folder: string;

  function runEddy(
    ...args: readonly string[]
  ): Promise<{ code: number | null; stdout: string; stderr: string }> {
    const allArgs = [join(dist, 'cli.cjs'), ...args, '--bootstrap-servers', cluster.brokers[0] ?? ''];
    return new Promise((resolve) => {
      const child = execFile(process.execPath, allArgs, { cwd: folder }, (_, stdout, stderr) =>
        resolve({ code: child.exitCode, stdout, stderr }),
      );
    });
  }

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'eddy-findings-'));
    cluster = await startCluster({ topics: { orders: { partitions: 1 } } });
    const connect = (clientId: string) =>
      new Kafka({ brokers: cluster.brokers, clientId, logLevel: logLevel.NOTHING });
    const longKey = Buffer.from([0, 0, 0, 0, 0, 0, 0, 7]);
    for (const [clientId, key] of [
      ['shop', longKey],
      ['import', 'order-7'],
    ] as const) {
      const producer = connect(clientId).producer();
      await producer.connect();
      await producer.send({ topic: 'orders', messages: [1, 2, 3].map(() => ({ key, value: '{}' })) });
      await producer.disconnect();
    }
    const admin = connect('setup').admin();
    await admin.setOffsets({
      groupId: 'billing',
      topic: 'orders',
      partitions: [{ partition: 0, offset: '0' }],
    });
    await admin.disconnect();
  });

  after(async () => {
    await cluster.stop();
    await rm(folder, { recursive: true });
  });

  it('are returned by the package and printed by doctor', async () => {
    const findings = await cluster.findings();
    assert.deepEqual(
      findings.map(({ rule, topic }) => [rule, topic]),
      [['mixed-formats', 'orders']],
    );
    const [json, text] = await Promise.all([runEddy('doctor', '--format', 'json'), runEddy('doctor')]);
    assert.deepEqual([json.code, JSON.parse(json.stdout)], [1, findings[0]]);
    assert.match(text.stdout, /^warning mixed-formats\n {2}.*orders.*\n {2}Fix: .+\n\n1 finding\.\n$/);
  });

  it('have their file and line in the output of doctor', async () => {
    const code = "const { Kafka } = require('kafkajs');\nproducer.send({ topic: 'orders', messages });\n";
    await writeFile(join(folder, 'shop.js'), code);
    const [json, text] = await Promise.all([runEddy('doctor', '--format', 'json'), runEddy('doctor')]);
    assert.deepEqual(JSON.parse(json.stdout).code, ['shop.js:2']);
    assert.match(text.stdout, /\n {2}At: shop\.js:2\n/);
  });

  it('explain the timeout of wait, after the facts of the group', async () => {
    const { code, stderr } = await runEddy('wait', 'billing', '--timeout', '0s');
    assert.equal(code, 1);
    assert.match(stderr, /not ready within 0s.*\n.*"billing": stopped, lag 6\..*\n.*cause \(mixed-formats\)/);
  });

  it('are hidden by the cluster file, unlike the facts of groups and invalid assignments', async () => {
    await writeFile(join(folder, 'cluster.json'), '{ "disabledRules": ["mixed-formats"] }');
    await mkdir(join(folder, '.eddy'), { recursive: true });
    await writeFile(join(folder, '.eddy/services.json'), '{ "group": {} }');
    const { code, stdout, stderr } = await runEddy('doctor', '--file', 'cluster.json');
    assert.deepEqual([code, stdout], [0, 'No findings.\n']);
    assert.match(stderr, /Group "billing": stopped, lag 6\. Its last member left at /);
    assert.match(stderr, /services\.json:1: Unknown key "group"/);
  });

  it('explain the timeout of waitForGroup only for a group of the topic', async () => {
    await assert.rejects(
      cluster.waitForGroup('billing', { timeoutMs: 1 }),
      /\nPossible cause \(mixed-formats\)/,
    );
    await assert.rejects(cluster.waitForGroup('shipping', { timeoutMs: 1 }), /^[^\n]+$/);
  });

  it('explain a failed expectation', async () => {
    await writeFile(
      join(folder, 'a.kafka'),
      'CONSUMER\ntopic: orders\n-- @expect: value.id == 1\n-- @within: 100ms\n',
    );
    const { code, stdout } = await runEddy('run', 'a.kafka');
    assert.equal(code, 1);
    assert.match(stdout, /Group "billing": stopped, lag 6\./);
    assert.match(stdout, /Possible cause \(mixed-formats\): /);
  });

  it('are paused after a run has killed its bootstrap server and started it again', async () => {
    await writeFile(join(folder, 'b.kafka'), '-- @do: kill 1\nPRODUCER\ntopic: orders\n{}\n');
    const { code, stdout } = await runEddy('run', 'b.kafka');
    assert.equal(code, 0, stdout);
    await cluster.slow(2, 1);
    const doctor = await runEddy('doctor');
    assert.deepEqual([doctor.code, doctor.stdout], [0, 'No rules were checked.\n']);
    assert.match(doctor.stderr, /Connected\. Brokers: 3\..*the diagnosis is paused/s);
  });

  it('make doctor exit with 3 if the cluster is down', async () => {
    await cluster.stop();
    const { code, stderr } = await runEddy('doctor');
    assert.equal(code, 3);
    assert.match(stderr, /Connection refused/);
  });
});
