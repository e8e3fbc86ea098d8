/** Tests Flow with a chain of services that is wider than an editor on a laptop. */
import assert from 'node:assert/strict';
import { type Consumer, Kafka, logLevel, Partitioners } from 'kafkajs';
import type { Page } from 'playwright-core';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, openView } from './controls.ts';
import { reach } from './reach.ts';
import { TestBed } from './testBed.ts';

const services = ['checkout', 'payment', 'warehouse', 'notification'];
const topicOf = (service: string): string => `ecommerce.${service}.event.completed.v1`;

describe('the Flow view of a chain of services', () => {
  const consumers: Consumer[] = [];
  // This hook must run before the test bed stops the cluster.
  after('disconnect the consumers', () => Promise.all(consumers.map((consumer) => consumer.disconnect())));
  const bed = new TestBed();
  let page: Page;
  let brokers: string[];
  const connect = (clientId: string): Kafka => new Kafka({ clientId, brokers, logLevel: logLevel.NOTHING });

  async function publish(clientId: string, topic: string): Promise<void> {
    const producer = connect(clientId).producer({ createPartitioner: Partitioners.DefaultPartitioner });
    await producer.connect();
    await producer.send({ topic, messages: [{ value: 'done' }] });
    await producer.disconnect();
  }

  async function consume(groupId: string, topic: string): Promise<void> {
    const consumer = connect(groupId).consumer({ groupId, maxWaitTimeInMs: 200 });
    consumers.push(consumer);
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({ eachMessage: async () => {} });
  }

  before('run the services', async () => {
    ({ page, brokers } = await bed.startCluster());
    await page.setViewportSize({ width: 1084, height: 800 });
    await Promise.all(services.map((service) => publish(service, topicOf(service))));
    await Promise.all(
      services.map((service, index) => consume(services[index + 1] ?? 'audit', topicOf(service))),
    );
    await openView(page, 'Flow');
    await page.waitForFunction(
      () =>
        document.querySelectorAll('.flow-arrow').length === 8 &&
        document.querySelectorAll('.flow-node').length === 9,
    );
  });

  it('shows the whole picture after Zoom to fit', async () => {
    await button(page, 'Zoom to fit').click();
    await page.waitForFunction(() =>
      [...document.querySelectorAll('.flow-picture, .flow-face .cut')].every(
        (element) =>
          element.scrollWidth <= element.clientWidth && element.scrollHeight <= element.clientHeight + 1,
      ),
    );
    await button(page, 'Zoom to a readable size').click();
  });

  it('moves nothing when the user publishes a message', async () => {
    const listPositions = (): Promise<unknown> =>
      page.locator('.flow-node').evaluateAll((nodes) => nodes.map((node) => node.getAttribute('style')));
    const positions = await listPositions();
    await publish('eddy', topicOf('payment'));
    await page.locator('.flow-node', { hasText: 'your messages' }).waitFor();
    assert.deepEqual(await listPositions(), positions);
    await assertAccessible(page, 'Flow with a long chain');
  });

  it('breaks the topic names of the table only at their dots', async () => {
    await page.setViewportSize({ width: 900, height: 800 });
    const link = page.getByRole('table').getByRole('button', { name: topicOf('warehouse'), exact: true });
    await reach('the resized table', async () => {
      const brokenTexts = await link.evaluate(({ childNodes }) =>
        [...childNodes].flatMap((node) => {
          const range = document.createRange();
          range.selectNodeContents(node);
          return range.getClientRects().length > 1 ? [node.textContent] : [];
        }),
      );
      assert.deepEqual(brokenTexts, []);
    });
  });
});
