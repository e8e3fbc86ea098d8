/** Tests that the Publish view shows the message first, and that its rare controls work by keyboard. */

import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, capture, openView, selectOption, selectTopic } from './controls.ts';
import { assertInView, assertReadable, checkLayouts } from './layout.ts';
import { type RunningCluster, TestBed } from './testBed.ts';
import { fillValue } from './valueEditor.ts';

const order = {
  orderId: 'o-75',
  amount: 12_900,
  status: 'NEW',
  currency: 'KRW',
  customer: { id: 'c-42', grade: 'GOLD' },
};
const block = `topic: orders\nkey: o-75\nheaders: source=web\n${JSON.stringify(order, null, 2)}\n`;
const lines = (page: Page): Locator => page.locator('.editor .cm-line');

describe('the layout of the Publish view', () => {
  const bed = new TestBed({
    files: { 'orders.kafka': `PRODUCER created\n${block}\n###\nPRODUCER paid\n${block}` },
  });
  let cluster: RunningCluster;

  async function pressKeys(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await cluster.page.keyboard.press(key);
  }

  before('start the cluster', async () => {
    cluster = await bed.startCluster('--topic', 'orders:3');
    await cluster.page.setViewportSize({ width: 500, height: 420 });
    await openView(cluster.page, 'Publish');
    await selectTopic(cluster.page, 'orders');
    await cluster.page.getByText('Suggested from orders.kafka').waitFor();
  });

  it('shows the topic, the key, ten lines of the value, the button and the last result', async () => {
    await checkLayouts(bed, cluster, {
      name: 'publish',
      address: '#/publish?topic=orders',
      prepare: async (page) => {
        await lines(page).nth(9).waitFor();
        await page.locator('.foot > vscode-button:not([disabled])').click();
        await page.locator('.result .codicon-send').waitFor();
      },
      check: async (page) => {
        await assertInView(page.locator('#topic, #key, .foot > vscode-button, .result .codicon-send'), 4);
        await assertInView(lines(page), 10);
      },
    });
  });

  it('operates a menu by keyboard, and returns the focus to its button', async () => {
    const { page } = cluster;
    await button(page, 'Message actions').press('Enter');
    await assertInView(button(page, 'Clear form'));
    await capture(page, 'layout-publish-menu');
    await assertAccessible(page, 'Publish with a menu');
    await pressKeys('ArrowDown', 'Escape');
    await button(page, 'Clear form').waitFor({ state: 'hidden' });
    await page.locator('#publish-actions:focus').waitFor();
  });

  it('keeps a changed option visible after its section is collapsed', async () => {
    const { page } = cluster;
    await button(page, 'Options').click();
    await selectOption(page, 'Acks', '1 (leader only)');
    await capture(page, 'layout-publish-options');
    await button(page, 'Options').click();
    await assertInView(page.getByText('acks=1', { exact: true }));
  });

  it('shows the problem of a collapsed header', async () => {
    const { page } = cluster;
    await button(page, 'Headers (1)').click();
    await selectOption(page, 'Format of header 1', 'long');
    await button(page, 'Headers (1)').click();
    await button(page, 'Publish').click();
    await assertInView(page.getByRole('form').getByRole('alert'));
    await capture(page, 'layout-publish-failure');
    await assertReadable(page);
  });

  it('wraps long lines', async () => {
    const { page } = cluster;
    await fillValue(
      page,
      JSON.stringify(new Array(6).fill(`${'주문 note '.repeat(9)}${'x'.repeat(90)}`), null, 2),
    );
    await capture(page, 'layout-publish-wrapped');
    const hiddenWidth = await page
      .locator('.cm-scroller')
      .evaluate((area) => area.scrollWidth - area.clientWidth);
    assert.equal(hiddenWidth, 0);
  });

  it('scrolls to the history and to the practice consumers', async () => {
    const { page } = cluster;
    await button(page, 'History').click();
    await assertInView(page.getByRole('heading', { name: 'Publish history' }));
    await button(page, 'Message actions').click();
    await button(page, 'Show practice consumers').click();
    await capture(page, 'layout-publish-history');
    await assertInView(page.locator('.side .practice'));
  });
});
