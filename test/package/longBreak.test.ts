/** Tests that messages and committed offsets outlast weeks in which their cluster did not run. */
// @slow

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import type { Cluster, ClusterOptions, startCluster as StartCluster } from '../../src/package/index.d.cts';
import { processTimeoutMs } from '../conformance/deadline.ts';
import { RawClient } from '../storedData/rawClient.ts';
import { temporaryDirectory } from '../unit/cluster/server/storage/temporaryDirectory.ts';

const packagePath = join(import.meta.dirname, '..', '..', 'dist', 'package', 'index.cjs');
const rawClientUrl = new URL('../storedData/rawClient.ts', import.meta.url).href;
const { startCluster }: { readonly startCluster: typeof StartCluster } = createRequire(import.meta.url)(
  packagePath,
);
const weekMinutes = 7 * 24 * 60;
const breakMs = 4 * weekMinutes * 60_000;

/** The brokers' thread inherits the module that moves the clock. */
const earlierClock = `data:text/javascript,const now = Date.now; Date.now = () => now() - ${breakMs};`;
const writePast = `(async () => {
  const [packagePath, rawClientUrl, dataDirectory, snapshot] = process.argv.slice(1);
  const { RawClient } = await import(rawClientUrl);
  const configs = { 'log.message.timestamp.type': 'LogAppendTime' };
  const topics = { orders: { partitions: 1 } };
  const cluster = await require(packagePath).startCluster({ brokers: 1, dataDirectory, configs, topics });
  const client = new RawClient(Number(cluster.brokers[0].split(':')[1]));
  await client.produce('orders', ['a', 'b']);
  await client.commit('billing', 'orders', 1);
  await cluster.saveSnapshot(snapshot);
  await cluster.stop();
})();`;

describe('data from four weeks ago', () => {
  const directory = temporaryDirectory();
  const dataDirectory = () => join(directory(), 'data');
  const snapshot = () => join(directory(), 'snapshot');
  const startStored = (configs: ClusterOptions['configs'] = {}) =>
    startCluster({ brokers: 1, dataDirectory: dataDirectory(), configs });

  beforeEach(() => {
    const args = [packagePath, rawClientUrl, dataDirectory(), snapshot()];
    execFileSync(process.execPath, ['--import', earlierClock, '--eval', writePast, ...args], {
      timeout: processTimeoutMs,
    });
  });

  it('stays in a stored cluster for years', async () => {
    await using cluster = await startStored();
    assert.deepEqual(await readAfter(cluster, '1000d'), { messageCount: 2, offset: 1 });
  });

  for (const [name, value] of [
    ['log.retention.hours', weekMinutes / 60],
    ['log.retention.minutes', weekMinutes],
    ['log.retention.ms', weekMinutes * 60_000],
  ] as const) {
    it(`loses its messages if the user sets ${name}`, async () => {
      await using cluster = await startStored({ [name]: value });
      assert.deepEqual(await readAfter(cluster, '1h'), { messageCount: 0, offset: 1 });
    });
  }

  it('loses its offsets if the user sets offsets.retention.minutes', async () => {
    await using cluster = await startStored({ 'offsets.retention.minutes': weekMinutes });
    assert.deepEqual(await readAfter(cluster, '1h'), { messageCount: 2, offset: -1 });
  });

  it('keeps its offsets for seven days after a restore into a temporary cluster', async () => {
    await using cluster = await startCluster({ brokers: 1 });
    await cluster.restoreSnapshot(snapshot());
    assert.deepEqual(await readAfter(cluster, '6d'), { messageCount: 0, offset: 1 });
    assert.equal((await readAfter(cluster, '2d')).offset, -1);
  });

  it('counts the age of its offsets from a restore, also after a restart', async () => {
    const configs = { 'offsets.retention.minutes': weekMinutes };
    const restored = await startStored(configs);
    await restored.restoreSnapshot(snapshot());
    await restored.stop();
    await using cluster = await startStored(configs);
    assert.deepEqual(await readAfter(cluster, '6d'), { messageCount: 2, offset: 1 });
    assert.equal((await readAfter(cluster, '2d')).offset, -1);
  });
});

async function readAfter(cluster: Cluster, duration: string) {
  const rawClient = new RawClient(Number(cluster.brokers[0]?.split(':')[1]));
  // The first check for expired offsets is scheduled when the coordinator has loaded them.
  await rawClient.committed('billing', 'orders');
  await cluster.advance(duration);
  const client = new ClusterClient({ profile: { id: 'test', name: '', bootstrapServers: cluster.brokers } });
  try {
    const [range] = await client.offsets(['orders']);
    assert.ok(range !== undefined);
    return { messageCount: range.high - range.low, offset: await rawClient.committed('billing', 'orders') };
  } finally {
    await client.close();
  }
}
