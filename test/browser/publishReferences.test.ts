/** Tests that the copies of a later event refer to existing orders, unless the user chooses new ones. */
import assert from 'node:assert/strict';
import kafkajs from 'kafkajs';
import type { Page } from 'playwright-core';
import { sampleTopic } from '../../src/client/formats/loadTopicShape.ts';
import { eventually } from '../conformance/support.ts';
import { button, capture, openView, selectTopic } from './controls.ts';
import { TestBed } from './testBed.ts';
import { readValue } from './valueEditor.ts';

const topic = 'order-paid';

async function chooseNewOrder(page: Page): Promise<void> {
  await page
    .getByRole('radiogroup', { name: 'key, orderId' })
    .getByRole('radio', { name: 'New value' })
    .click();
  await page.keyboard.press('Escape');
}

describe('references in the Publish view', () => {
  const bed = new TestBed();

  it('sends recent orders in turn, and new ones on request', async () => {
    const { page, client, brokers } = await bed.startCluster('--topic', `${topic}:1`);
    const producer = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING }).producer();
    await producer.connect();
    const messages = [1, 2].map((id) => ({
      key: `${id}`,
      value: `{"orderId":${id},"customerId":"c-${id}"}`,
    }));
    await producer.send({ topic, messages }).finally(() => producer.disconnect());
    async function publishCopies(total: number): Promise<readonly string[]> {
      await button(page, 'Publish 3').click();
      await eventually(`${total} messages`, async () => (await sampleTopic(client, topic)).length === total);
      const records = (await sampleTopic(client, topic)).slice(0, 3).toReversed();
      return records.map(({ key }) => Buffer.from(key ?? []).toString());
    }
    await openView(page, 'Publish');
    await selectTopic(page, topic);
    await page.getByText('Suggested from the last 2 messages').waitFor();
    await page.getByRole('textbox', { name: 'Count', exact: true }).fill('3');
    const line = button(page, 'From recent messages: key, orderId, customerId and unedited fields');
    await line.waitFor();
    assert.deepEqual(await publishCopies(5), ['2', '1', '2']);
    await line.click();
    await chooseNewOrder(page);
    await button(page, 'New each time: key, orderId').waitFor();
    assert.deepEqual(await publishCopies(8), ['20001', '20002', '20003']);
    await button(page, 'Reset to suggestion').click();
    await button(page, 'Publish').waitFor();
    await eventually('a new order after the reset', async () => (await readValue(page)).includes('20004'));
  });

  it('copies an ID after one message, and renews it with one click', async () => {
    const { page, brokers } = await bed.startCluster('--topic', 'seat-hold:1');
    const producer = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING }).producer();
    await producer.connect();
    const messages = [{ key: '4', value: '{"eventId":"e-1","seatId":4}' }];
    await producer.send({ topic: 'seat-hold', messages }).finally(() => producer.disconnect());
    await page.setViewportSize({ width: 500, height: 620 });
    await openView(page, 'Publish');
    await selectTopic(page, 'seat-hold');
    await page.getByText(/These IDs were copied.*seatId/).waitFor();
    await capture(page, 'publish-undecided-id');
    await button(page, 'New seatId').click();
    await eventually('a new seat', async () => (await readValue(page)).includes('"seatId": 20001'));
    await button(page, 'New seatId').waitFor({ state: 'detached' });
  });

  it('renews a reference of a single message on request, in all its places', async () => {
    const payments = 'payment.requested';
    const { page, client, brokers } = await bed.startCluster('--topic', `${payments}:1`);
    const producer = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING }).producer();
    await producer.connect();
    const toOrder = (orderId: string) => ({ orderId, payload: JSON.stringify({ orderId }) });
    const messages = [{ key: 'o-1', value: JSON.stringify({ eventId: 'e-1', ...toOrder('o-1') }) }];
    await producer.send({ topic: payments, messages }).finally(() => producer.disconnect());
    const waitForOrder = (id: string) => eventually(id, async () => (await readValue(page)).includes(id));
    await openView(page, 'Publish');
    await selectTopic(page, payments);
    await button(page, 'New each time: eventId').waitFor();
    await waitForOrder('o-1');
    await button(page, 'Publish').click();
    await button(page, 'Edit and resend').click();
    await button(page, 'Same each time: key, orderId, payload.orderId, eventId').waitFor();
    await button(page, 'New IDs').click();
    await chooseNewOrder(page);
    await waitForOrder('o-20001');
    await page.getByRole('textbox', { name: 'Count', exact: true }).fill('2');
    await button(page, 'Publish 2').click();
    await waitForOrder('o-20003');
    const records = await sampleTopic(client, payments);
    for (const [index, id] of ['o-20002', 'o-20001', 'o-1'].entries()) {
      const { key, value } = records[index] ?? assert.fail();
      assert.equal(Buffer.from(key ?? []).toString(), id);
      assert.partialDeepStrictEqual(JSON.parse(Buffer.from(value ?? []).toString()), toOrder(id));
    }
  });
});
