/** Tests the trace of a number that several entities share. */
import assert from 'node:assert/strict';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, capture, messageRows, openView, selectTopic } from './controls.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

describe('a trace of order 13', () => {
  const bed = new TestBed();
  let cluster: RunningCluster;

  before('publish the messages', async () => {
    const messages = [
      ['customers', '13', { id: 13, name: 'Ann' }, 3_600_000],
      ['orders', '13', { id: 13, status: 'NEW' }, 900],
      ['payments', '13', { id: 13, orderId: 99 }, 800],
      ['payments', '77', { id: 77, orderId: 13 }, 700],
      ['shipments', '5', { orderIds: [12, 13] }, 400],
    ] as const;
    const topics = new Set(messages.map(([topic]) => topic));
    cluster = await bed.startCluster(...[...topics].flatMap((topic) => ['--topic', `${topic}:1`]));
    await cluster.page.setViewportSize({ width: 1366, height: 768 });
    const now = Date.now();
    await cluster.client.produce(
      messages.map(([topic, key, value, ageMs]) => ({
        topic,
        key: Buffer.from(key),
        value: Buffer.from(JSON.stringify(value)),
        timestamp: now - ageMs,
      })),
    );
  });

  it('marks customer 13, leaves it out of the total time, and omits payment 13', async () => {
    const { page } = cluster;
    await openView(page, 'Messages');
    await selectTopic(page, 'orders');
    await messageRows(page).first().click();
    await button(page, 'Trace key in all topics').click();
    await page.getByText('total time: 500 ms').waitFor();
    const topics = await page.locator('.timeline .tr:not(.head) .step').allInnerTexts();
    assert.deepEqual(topics, ['customers', 'orders', 'payments', 'shipments']);
    await page.locator('#step-0').getByText('possibly unrelated').waitFor();
    await capture(page, 'trace-unrelated');
    await assertAccessible(page, 'Trace with a possibly unrelated step');
  });
});
