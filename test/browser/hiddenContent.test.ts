/** Tests the dashboard when compression, an open transaction or a filter hides content. */
import { gzipSync } from 'node:zlib';
import kafkajs from 'kafkajs';
import type { Page } from 'playwright-core';
import { button, capture, openView, topicBox } from './controls.ts';
import { TestBed } from './testBed.ts';

const brokerArguments = 'broker --port 0 --brokers 1 --ui --ui-port 0 --topic packed:1 --topic pending:1';

describe('hidden content in the dashboard', () => {
  const bed = new TestBed();
  let page: Page;

  before('publish a gzip value, and leave a transaction open', async () => {
    const broker = await bed.start(...brokerArguments.split(' '));
    const kafka = new kafkajs.Kafka({
      brokers: [broker.printed('ready')],
      logLevel: kafkajs.logLevel.NOTHING,
    });
    const producer = kafka.producer({ transactionalId: 'till', transactionTimeout: 600_000 });
    await producer.connect();
    try {
      const committed = await producer.transaction();
      await committed.send({ topic: 'packed', messages: [{ value: gzipSync('{"city":"Bergen"}') }] });
      await committed.commit();
      const open = await producer.transaction();
      await open.send({ topic: 'pending', messages: [{ value: 'Tromsø' }] });
    } finally {
      await producer.disconnect();
    }
    page = await bed.newPage({ viewport: { width: 500, height: 660 } });
    await page.goto(broker.printed('ui'));
  });

  async function openTopic(topic: string): Promise<void> {
    await openView(page, 'Messages');
    await topicBox(page).fill(topic);
    await topicBox(page).press('Enter');
  }

  it('offers the messages of an open transaction', async () => {
    await openTopic('pending');
    await page.getByText('A transaction was open').waitFor();
    await capture(page, 'open-transaction');
    await button(page, 'Include aborted and open transactions').click();
    await page.getByText('Tromsø').first().waitFor();
  });

  it('unpacks a gzip value, and names the format', async () => {
    await openTopic('packed');
    await page.getByText('Bergen').first().click();
    await page.getByText('gzip').first().waitFor();
    await capture(page, 'gzip-value');
  });

  it('does not report an empty timeline if the filter hides its events', async () => {
    await openView(page, 'Cluster');
    await page.getByRole('radio', { name: 'Timeline' }).click();
    await page.getByLabel('Filter', { exact: true }).fill('unmatched');
    await page.getByText('Nothing matches the filter.').waitFor();
  });
});
