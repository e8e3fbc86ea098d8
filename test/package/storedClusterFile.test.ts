/** Tests the start of a stored cluster whose cluster file has changed. */
// @slow

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import type { ClusterOptions, startCluster as StartCluster } from '../../src/package/index.d.cts';
import type { ClusterFile } from '../../src/services/project/clusterFile.ts';
import { RawClient } from '../storedData/rawClient.ts';
import { temporaryDirectory } from '../unit/cluster/server/storage/temporaryDirectory.ts';

const dist = join(import.meta.dirname, '..', '..', 'dist');
const { startCluster }: { readonly startCluster: typeof StartCluster } = createRequire(import.meta.url)(
  join(dist, 'package', 'index.cjs'),
);
const original: ClusterFile = {
  topics: { own: { configs: { 'retention.ms': 600_000 } }, inherited: {} },
};
const changed: ClusterFile = {
  configs: { 'log.retention.hours': 168 },
  topics: { own: { configs: { 'retention.ms': 6 } }, inherited: { partitions: 4 }, added: {} },
};

describe('a stored cluster with a changed cluster file', () => {
  const directory = temporaryDirectory();
  const write = (content: ClusterFile): string => {
    const path = join(directory(), 'cluster.json');
    writeFileSync(path, JSON.stringify({ brokers: 1, ...content }));
    return path;
  };

  /** Starts the cluster, and returns the effective `retention.ms` of both topics. */
  async function readRetention(
    content: ClusterFile,
    options: ClusterOptions = {},
    topicsToFill: readonly string[] = [],
  ): Promise<readonly unknown[]> {
    await using cluster = await startCluster({
      ...options,
      file: write(content),
      dataDirectory: join(directory(), 'data'),
    });
    const client = new ClusterClient({
      profile: { id: 'test', name: 'test', bootstrapServers: cluster.brokers },
    });
    try {
      for (const topic of topicsToFill) await client.produce([{ topic, value: Buffer.from('a') }]);
      const { values } = await client.admin.describeTopicConfigs(['own', 'inherited'], {
        names: ['retention.ms'],
      });
      return ['own', 'inherited'].map((topic) => values.get(topic)?.[0]?.value);
    } finally {
      await client.close();
    }
  }

  function runBroker(content: ClusterFile, ...options: readonly string[]): string {
    const args = [
      'broker',
      '--port',
      '0',
      '--stop-with-stdin',
      '--data-dir',
      'data',
      '--file',
      write(content),
      ...options,
    ];
    const { status, stderr } = spawnSync(process.execPath, [join(dist, 'cli.cjs'), ...args], {
      cwd: directory(),
      encoding: 'utf8',
      timeout: 30_000,
    });
    assert.equal(status, 0, stderr);
    return stderr;
  }

  it('keeps its retention in startCluster until allowDeletion is set', async () => {
    await readRetention(original, {}, ['own', 'inherited']);
    const warning = once(process, 'warning');
    assert.deepEqual(await readRetention(changed), ['600000', '-1']);
    assert.match(String(await warning), /can delete messages: .*log\.retention\.hours.*allowDeletion/);
    assert.deepEqual(await readRetention(changed, { allowDeletion: true }), ['6', '604800000']);
  });

  it('keeps the retention of messages that were stored without a cluster file', async () => {
    const dataDirectory = join(directory(), 'data');
    const cluster = await startCluster({ brokers: 1, dataDirectory, topics: { inherited: {} } });
    await new RawClient(Number(cluster.brokers[0]?.split(':')[1])).produce('inherited', ['a']);
    await cluster.stop();
    assert.deepEqual(await readRetention(changed), ['6', '-1']);
  });

  it('keeps the unlimited retention that a topic has declared when the default changes', async () => {
    const topics = { own: { configs: { 'retention.ms': -1 } }, inherited: {} };
    await readRetention({ topics: { own: {}, inherited: {} } }, {}, ['own']);
    assert.match(runBroker({ topics }), /topic own \(retention\.ms: not set -> -1\)/);
    assert.doesNotMatch(runBroker({ topics }), /topic own/);
    const configs = { 'log.retention.hours': 1 };
    assert.deepEqual(await readRetention({}, { configs }), ['-1', '3600000']);
  });

  it('applies every change if it has no messages', async () => {
    await readRetention(original, { schemaRegistry: true });
    assert.deepEqual(await readRetention(changed), ['6', '604800000']);
  });

  it('changes an empty topic, but not the default of a topic with messages', async () => {
    await readRetention(original, {}, ['inherited']);
    assert.deepEqual(await readRetention(changed), ['6', '-1']);
  });

  it('lets an explicit broker config override the stored one', async () => {
    await readRetention(original, {}, ['own', 'inherited']);
    const configs = { 'log.retention.hours': 1 };
    assert.deepEqual(await readRetention(changed, { configs }), ['600000', '3600000']);
  });

  it('stores no password of the file in its copy, because the directory can be in the project', () => {
    runBroker({ ...original, users: { alice: 'secret-of-alice' } });
    assert.doesNotMatch(readFileSync(join(directory(), 'data/.applied.json'), 'utf8'), /secret/);
  });

  it('reports each change in broker, and skips the deleting ones at every start until --allow-deletion', async () => {
    assert.doesNotMatch(runBroker(original), /change|new topics/);
    await readRetention(original, {}, ['own', 'inherited']);
    const first = runBroker(changed);
    assert.match(first, /new topics in the cluster file: added\n/);
    assert.match(first, /applying a change: add partitions to topic inherited \(3 -> 4\)/);
    for (const stderr of [first, runBroker(changed)]) {
      assert.match(stderr, /skipped .*log\.retention\.hours: not set -> 168.*--allow-deletion/);
      assert.match(stderr, /skipped .*retention\.ms: 600000 -> 6\).*--allow-deletion/);
    }
    assert.equal(
      runBroker(changed, '--allow-deletion').match(/applying a change that can delete/g)?.length,
      2,
    );
    assert.doesNotMatch(runBroker(changed), /change|new topics/);
  });
});
