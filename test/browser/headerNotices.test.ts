/** Tests the notices in the dashboard's header. */
import assert from 'node:assert/strict';
import { Kafka, logLevel } from 'kafkajs';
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

  it('names a slowed topic, its group and the remedies', async () => {
    const { page, brokers } = await bed.startCluster('--memory-limit', '16', '--topic', 'clicks:1');
    const kafka = new Kafka({ brokers: [...brokers], logLevel: logLevel.NOTHING });
    const [consumer, producer] = [
      kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 }),
      kafka.producer(),
    ];
    try {
      await consumer.subscribe({ topics: ['clicks'] });
      await consumer.run({ autoCommit: false, eachMessage: async () => {} });
      await consumer.commitOffsets([{ topic: 'clicks', partition: 0, offset: '0' }]);
      await producer.connect();
      for (let count = 0; count < 12; count++)
        await producer.send({ topic: 'clicks', messages: [{ value: Buffer.alloc(900_000) }] });
      const slowed = page.locator('.strip .header-notice');
      await slowed.getByText('Writes slowed · waiting for billing · clicks').waitFor();
      assert.match((await slowed.getAttribute('title')) ?? '', /catch up.*\n.*deletes unread messages/);
      await capture(page, 'header-slowed');
      await slowed.click();
      await page.waitForURL(/group=billing/);
    } finally {
      await Promise.all([consumer.disconnect(), producer.disconnect()]);
    }
  });

  it('leaves lost messages to Flow and Groups, which show them after the group has caught up', async () => {
    const { page, brokers } = await bed.startCluster('--memory-limit', '16', '--topic', 'clicks:1');
    const kafka = new Kafka({ brokers: [...brokers], logLevel: logLevel.NOTHING });
    const [admin, producer] = [kafka.admin(), kafka.producer()];
    const commit = (groupId: string, offset: string): Promise<void> =>
      admin.setOffsets({ groupId, topic: 'clicks', partitions: [{ partition: 0, offset }] });
    try {
      await producer.connect();
      await commit('billing', '0');
      for (let count = 0; count < 30; count++)
        await producer.send({ topic: 'clicks', messages: [{ value: Buffer.alloc(900_000) }] });
      await commit('billing', '30');
      await commit('audit', '30');
    } finally {
      await Promise.all([admin.disconnect(), producer.disconnect()]);
    }
    await openView(page, 'Flow');
    const row = (groupId: string): Locator => page.getByRole('row', { name: groupId });
    await row('billing').getByText('lost messages').waitFor();
    assert.doesNotMatch(await row('audit').innerText(), /lost/);
    await row('billing').getByText('billing', { exact: true }).click();
    await page.getByText(/clicks that were deleted before the group billing committed them: \d+/).waitFor();
    assert.equal(await page.locator('.header-notice').count(), 0);
  });
});
