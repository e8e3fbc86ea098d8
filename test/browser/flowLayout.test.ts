/** Tests that Flow shows the whole picture of a small application beside an editor. */
import assert from 'node:assert/strict';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import type { Page } from 'playwright-core';
import { cleanUp } from '../conformance/support.ts';
import { assertAccessible } from '../e2e/accessibility.ts';
import { assertInView, checkLayouts } from './layout.ts';
import { TestBed } from './testBed.ts';

const orders = 'ecommerce.order.event.created.v1';
const payments = 'payments';

describe('the layout of the Flow view', () => {
  const bed = new TestBed();
  const clean = cleanUp();
  let brokers: string[];
  const connect = (clientId: string): Kafka => new Kafka({ clientId, brokers, logLevel: logLevel.NOTHING });

  async function publish(clientId: string, topic: string): Promise<void> {
    const producer = connect(clientId).producer({ createPartitioner: Partitioners.DefaultPartitioner });
    clean.defer(() => producer.disconnect());
    await producer.connect();
    await producer.send({ topic, messages: [{ value: 'done' }] });
  }

  async function consume(groupId: string, topic: string, eachMessage = async () => {}): Promise<void> {
    // With the default retries, a failing consumer would leave and restart during the test.
    const retry = { retries: 10_000, maxRetryTime: 500 };
    const consumer = connect(groupId).consumer({ groupId, retry, maxWaitTimeInMs: 200 });
    clean.defer(() => consumer.disconnect());
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({ eachMessage });
  }

  it('shows a small application with a problem from top to bottom', async () => {
    const cluster = await bed.startCluster();
    ({ brokers } = cluster);
    await cluster.page.close();
    await Promise.all([publish('shop', orders), publish('billing', payments), publish('eddy', payments)]);
    await Promise.all([
      consume('billing', orders),
      consume('stock', orders, () => Promise.reject(new Error('Unknown product.'))),
      consume('shipping', payments),
    ]);
    await checkLayouts(bed, cluster, {
      name: 'flow',
      address: '#/flow',
      async prepare(page) {
        await page.locator('.flow-label.flow-problem').waitFor();
        await page.locator('.flow-label').nth(2).waitFor();
        await assertAccessible(page, 'Flow from top to bottom');
      },
      async check(page, { size }) {
        await waitForFit(page, size === 'full' ? 'horizontal' : 'vertical');
        await assertInView(page.locator('.flow-node'), 6);
        await assertInView(page.locator('.flow-label'), 3);
        if (size === 'full') await assertInView(page.locator('.flow-row:not(.head)'));
        if (size === 'beside') await assertTopToBottom(page);
      },
    });
  });
});

/** A worker computes the layout after a resize. */
async function waitForFit(page: Page, orientation: string): Promise<void> {
  await page.waitForFunction((value) => {
    const picture = document.querySelector(`.flow-drawing[aria-orientation="${value}"]`)?.parentElement;
    return (
      picture &&
      picture.scrollHeight <= picture.clientHeight + 1 &&
      picture.scrollWidth <= picture.clientWidth
    );
  }, orientation);
}

async function assertTopToBottom(page: Page): Promise<void> {
  let bottom = 0;
  for (const name of ['shop', 'created.v1', 'billing', payments, 'shipping']) {
    const box = (await page.locator('.flow-node', { hasText: name }).boundingBox()) ?? assert.fail(name);
    assert.ok(box.y > bottom, `${name} is not below its source`);
    bottom = box.y + box.height;
  }
  assert.equal(await page.locator('.flow-zoom').count(), 0, 'the texts are too small');
  await page.locator('.flow-face', { hasText: 'shop' }).press('ArrowDown');
  await page.locator('.flow-face:focus', { hasText: 'created.v1' }).blur();
}
