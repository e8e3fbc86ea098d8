/** Tests how the Messages view shows what a real consumer did before the view was opened. */
import assert from 'node:assert/strict';
import { type Consumer, Kafka, logLevel, Partitioners } from 'kafkajs';
import type { Page } from 'playwright-core';
import { withDeadline } from '../conformance/deadline.ts';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, capture, messageRows, selectOption } from './controls.ts';
import { assertInView, assertReadable } from './layout.ts';
import { waitForEqual } from './reach.ts';
import { TestBed } from './testBed.ts';

describe('the deliveries of messages', function () {
  this.bail(true);
  let page: Page;
  let billing: Consumer | undefined;
  after('stop the consumer', () => billing?.disconnect());
  const bed = new TestBed();
  const position = (offset: number) => ({ topic: 'orders', partition: 0, offset: String(offset) });
  const row = (id: number) => messageRows(page).filter({ hasText: `order-${id}` });
  // The first uncommitted message also gets a mark when its commit is overdue, which depends on the time.
  const stableRows = () => messageRows(page).filter({ hasNotText: 'order-4' });
  const details = () => page.getByRole('group', { name: 'Deliveries' });

  before('receive offset 2 three times, and commit 4 of 6 messages', async () => {
    const cluster = await bed.startCluster();
    page = cluster.page;
    const connect = (clientId: string) =>
      new Kafka({ clientId, brokers: cluster.brokers, logLevel: logLevel.NOTHING });
    const producer = connect('shop').producer({ createPartitioner: Partitioners.DefaultPartitioner });
    const messages = [0, 1, 2, 3, 4, 5].map((id) => ({ key: `order-${id}`, value: `{"amount":${id + 40}}` }));
    await producer.connect();
    for (const topic of ['carts', 'orders']) {
      await cluster.client.createTopic({ name: topic, partitions: 1, replicationFactor: 3 });
      await producer.send({ topic, messages });
    }
    await producer.disconnect();
    const consumer = connect('billing-app').consumer({ groupId: 'billing', maxWaitTimeInMs: 100 });
    billing = consumer;
    await consumer.subscribe({ topic: 'orders', fromBeginning: true });
    let attempts = 0;
    const finished = new Promise<void>((resolve, reject) => {
      const running = consumer.run({
        autoCommit: false,
        eachMessage: async ({ message }) => {
          if (message.offset === '2' && ++attempts < 3) consumer.seek(position(2));
          else if (message.offset === '5') resolve();
        },
      });
      running.catch(reject);
    });
    await withDeadline('the last order', finished, 60_000);
    await consumer.commitOffsets([position(4)]);
    await page.goto(new URL('#/messages?topic=orders', page.url()).href);
  });

  it('marks the retried message, but not those behind it', async () => {
    await row(2).getByText('3 deliveries').click();
    assert.equal(await stableRows().locator('.tag.exceptional').count(), 1);
    await details().getByText('committed after 3 deliveries').waitFor();
    await details().getByText('after a seek').waitFor();
    await page.getByRole('group', { name: 'Details' }).getByText('shop').waitFor();
    await capture(page, 'deliveries');
    await assertAccessible(page, 'Deliveries');
  });

  it('shows the deliveries of each step in a trace', async () => {
    await button(page, 'Trace key in all topics').click();
    await page.locator('#step-0', { hasText: 'no group' }).waitFor();
    const header = page.getByRole('columnheader', { name: 'Found in' });
    const background = await header.evaluate((cell) => getComputedStyle(cell).backgroundImage);
    assert.equal(background, 'none', 'the column has the highlight of a search match');
    await page.locator('#step-1', { hasText: /3 deliveries\s+billing/ }).click();
    await details().getByText('after a seek').waitFor();
    await capture(page, 'deliveries-trace');
    await page.setViewportSize({ width: 500, height: 420 });
    await capture(page, 'deliveries-narrow');
    await assertInView(page.locator('#step-1'));
    await assertReadable(page);
    await page.setViewportSize({ width: 1280, height: 800 });
    await button(page, 'Back to messages').click();
  });

  it('lists only the exceptional messages', async () => {
    await selectOption(page, 'Start position', 'Delivery problems');
    await waitForEqual(() => stableRows().count(), 1);
    await row(2).getByText('3 deliveries').waitFor();
  });

  it('lists what a group has yet to commit, and updates the open details', async () => {
    await page.emulateMedia({ colorScheme: 'light' });
    await selectOption(page, 'Start position', 'Not committed by…');
    await selectOption(page, 'Consumer group', 'billing');
    await row(5).waitFor();
    await page.getByText('2 of 2 messages shown').waitFor();
    await row(5).click();
    await button(page, 'Deliveries billing: received').click();
    await details()
      .getByText(/^received/)
      .waitFor();
    await capture(page, 'deliveries-pending');
    await billing?.commitOffsets([position(6)]);
    await details()
      .getByText(/^committed/)
      .waitFor();
    await button(page, 'Close (Esc)').click();
    await page.getByText('billing has no messages left to commit.').waitFor();
  });
});
