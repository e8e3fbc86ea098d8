/** Tests the notices in the dashboard's header. */
import assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { button, capture, openView } from './controls.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

describe("the dashboard's header", () => {
  const bed = new TestBed();
  let cluster: RunningCluster;
  let notice: Locator;

  before('start the cluster', async () => {
    cluster = await bed.startCluster();
    notice = cluster.page.locator('.strip .header-notice');
  });

  it('shows the active faults outside Cluster, until they are cleared', async () => {
    const { page, eddy } = cluster;
    await openView(page, 'Publish');
    await page.getByText('3 brokers', { exact: true }).waitFor();
    assert.equal(await notice.count(), 0);
    eddy.control('fault Produce NOT_ENOUGH_REPLICAS');
    await notice.getByText('Fault: Produce returns NOT_ENOUGH_REPLICAS').waitFor();
    await capture(page, 'header-fault');
    eddy.control('slow 2 20');
    await notice.getByText('2 faults').waitFor();
    assert.match((await notice.getAttribute('title')) ?? '', /Broker 2: 20 ms network latency/);
    await notice.click();
    await button(page, 'Clear all faults').first().click();
    await notice.waitFor({ state: 'detached' });
  });

  it('removes a fault that has applied to its last request', async () => {
    const { page, eddy, client } = cluster;
    await openView(page, 'Publish');
    eddy.control(`fault ${(await client.metadata()).controllerId} CreateTopics delay=1 1`);
    await notice.waitFor();
    await client.createTopic({ name: 'orders', partitions: 1, replicationFactor: 1 });
    await notice.waitFor({ state: 'detached' });
  });

  it('shows the cause and the remedies of a full cluster as text, until it has room', async () => {
    const { page, client } = await bed.startCluster(
      '--memory-limit',
      '16',
      '--disk-limit',
      '0',
      '--topic',
      'clicks:1',
    );
    await assert.rejects(async () => {
      for (let count = 0; count < 20; count++)
        await client.produce([{ topic: 'clicks', value: Buffer.alloc(900_000) }]);
    }, /The cluster is full/);
    const banner = page.getByRole('alert').filter({ hasText: 'The cluster is full' });
    await banner
      .getByText(/memory limit is 16 MiB\. The largest topic is clicks\. Run "eddy topic purge"/)
      .waitFor();
    await capture(page, 'header-full');
    await client.deleteTopics(['clicks']);
    await banner.waitFor({ state: 'detached' });
  });
});
