/** Tests the Flow view with the two services in the current folder. */
import assert from 'node:assert/strict';
import { type Consumer, Kafka, logLevel } from 'kafkajs';
import type { Locator, Page } from 'playwright-core';
import { assertAccessible } from '../e2e/accessibility.ts';
import { type MailingTraffic, startMailingTraffic } from '../e2e/startMailingTraffic.ts';
import { capture, openView } from './controls.ts';
import { waitForEqual } from './reach.ts';
import { TestBed } from './testBed.ts';

describe('the Flow view', function () {
  this.bail(true);
  const bed = new TestBed({ hasSample: true });
  let page: Page;
  let brokers: string[];
  let traffic: MailingTraffic | undefined;
  let audit: Consumer | undefined;
  const headline = (text: RegExp): Locator => page.locator('.flow-headline', { hasText: text });
  const row = (name: RegExp): Locator => page.getByRole('row', { name });
  const showTable = (name: string): Promise<void> => page.getByRole('radio', { name }).click();

  before('start the cluster', async () => {
    ({ page, brokers } = await bed.startCluster());
    await openView(page, 'Flow');
  });

  after('disconnect the clients', async () => {
    await Promise.all([traffic?.producer.disconnect(), traffic?.consumer.disconnect(), audit?.disconnect()]);
  });

  it('creates one missing topic, and then all others', async () => {
    await page.getByTitle(/No consumer group is reading.*Services not running: 2/s).waitFor();
    await showTable('Topics');
    await row(/^orderCreated missing/)
      .getByRole('button', { name: 'Create: orderCreated' })
      .click();
    await row(/^orderCreated exists \d+ 0 0 B 7 days /).waitFor();
    const createAll = page.getByRole('button', { name: /^Create missing topics/ });
    await createAll.click();
    await createAll.waitFor({ state: 'hidden' });
    await row(/^ecommerce.coupon.event.issued.v1 exists \d+ 0 /).waitFor();
  });

  it('reports and announces a stopped consumer', async () => {
    traffic = await startMailingTraffic(brokers);
    await showTable('Groups');
    await row(/^mailing .* caught up/).waitFor();
    await traffic.consumer.disconnect();
    await traffic.producer.send({ topic: 'orderCreated', messages: [{ value: 'second', partition: 0 }] });
    await headline(/mailing: stopped/).waitFor();
    await row(
      /mailing orders-service orderCreated 1 .*stopped · .*(?:Its last member left|Left the group) at/,
    ).waitFor();
    await page.getByRole('status').filter({ hasText: 'Stopped: mailing.' }).waitFor({ state: 'attached' });
  });

  it('filters, and opens the waiting message, from the keyboard', async () => {
    const filter = page.getByRole('textbox', { name: /^Filter/ });
    await page.getByRole('radio', { name: 'Groups' }).press('/');
    await page.keyboard.type('no such name');
    await page.getByText('Nothing matches the filter.').first().waitFor();
    await page.keyboard.press('Escape');
    await row(/mailing/).waitFor();
    await waitForEqual(() => filter.inputValue(), '');
    await page.getByRole('radio', { name: 'Groups' }).focus();
    for (const key of ['Tab', 'ArrowRight', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
    await page.getByLabel('Message at partition 0, offset 1').waitFor();
    await openView(page, 'Flow');
  });

  it('has no links to the code, which a browser cannot open', async () => {
    await row(/mailing orders-service/).waitFor();
    assert.equal(await page.getByRole('button', { name: 'Go to code' }).count(), 0);
    await showTable('Services');
    await page.getByRole('columnheader', { name: 'Reads from' }).waitFor();
    assert.equal(await page.getByRole('button', { name: 'Go to code' }).count(), 0);
    await capture(page, 'flow-services');
  });

  it('shows the diagnosed problem of a group that is caught up', async () => {
    const kafka = new Kafka({ clientId: 'audit', brokers, logLevel: logLevel.NOTHING });
    audit = kafka.consumer({ groupId: 'audit', maxWaitTimeInMs: 200 });
    await audit.subscribe({ topic: 'orderCreated', fromBeginning: false });
    await audit.run({ eachMessage: async () => {} });
    await showTable('Groups');
    await row(/^Needs attention: audit .*skipped existing messages · caught up/).waitFor({ timeout: 30_000 });
    await headline(/audit: skipped existing messages/).waitFor();
    await capture(page, 'flow-problem');
    await assertAccessible(page, 'Flow with problems');
  });

  it('switches from the picture to the tables in a narrow window', async () => {
    await page.setViewportSize({ width: 600, height: 800 });
    await page.locator('.flow-drawing[aria-orientation="vertical"]').waitFor();
    await capture(page, 'flow-narrow');
    await page.getByRole('button', { name: 'Tables' }).press('Enter');
    await page.locator('.flow-upper').waitFor({ state: 'hidden' });
    await showTable('Topics');
    await row(/^orderCreated .* \d+ 2 .* orders-service \(not seen\) web /).waitFor();
    await capture(page, 'flow-narrow-topics');
    await showTable('Groups');
    await assertAccessible(page, 'narrow Flow');
    await waitForEqual(
      () => page.locator('.flow-rows').evaluate((rows) => rows.scrollWidth <= rows.clientWidth),
      true,
    );
  });
});
