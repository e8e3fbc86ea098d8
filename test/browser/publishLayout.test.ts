/** Tests that the Publish view shows the message and its outcome, and that its rare controls work by keyboard. */

import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { eventually } from '../conformance/support.ts';
import { assertAccessible } from '../e2e/accessibility.ts';
import {
  button,
  capture,
  newestSend,
  openView,
  selectOption,
  selectTopic,
  waitForPublish,
} from './controls.ts';
import { assertInView, assertReadable, checkLayouts } from './layout.ts';
import { reach, waitForEqual } from './reach.ts';
import { ShopScene, shop } from './shopScene.ts';
import { type RunningCluster, TestBed } from './testBed.ts';
import { fillValue } from './valueEditor.ts';

const order = {
  orderId: 'o-75',
  amount: -1,
  status: 'NEW',
  currency: 'KRW',
  customer: { id: 'c-42', grade: 'GOLD' },
  items: ['t-7', 't-8', 't-9'].map((sku) => ({ sku, quantity: 1 })),
};
const block = `topic: ${shop.orders}\nkey: o-75\nheaders: source=web\n${JSON.stringify(order, null, 2)}\n`;
const lines = (page: Page): Locator => page.locator('.editor .cm-line');
const reason = (page: Page): Locator => newestSend(page).getByText(shop.amountReason);
const skipLink = (page: Page): Locator =>
  newestSend(page).getByRole('button', { name: /Skip message|건너뛰기/ });
const lineHeightPx = 18;

describe('the layout of the Publish view', () => {
  const scene = new ShopScene();
  after('stop the services', () => scene.stop());
  const bed = new TestBed({
    files: {
      'orders.kafka': `PRODUCER created\n${block}\n###\nPRODUCER paid\n${block}`,
      'short.kafka': ['new', 'paid']
        .map((name) => `PRODUCER ${name}\n${block.replace(shop.orders, 'inventory.events')}`)
        .join('\n###\n'),
    },
  });
  let cluster: RunningCluster;

  async function pressKeys(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await cluster.page.keyboard.press(key);
  }

  before('start the cluster', async () => {
    cluster = await bed.startCluster();
    await scene.start(cluster.brokers);
    await cluster.page.setViewportSize({ width: 500, height: 420 });
    await openView(cluster.page, 'Publish');
    await selectTopic(cluster.page, shop.orders);
    await cluster.page.getByText('Suggested from orders.kafka').waitFor();
  });

  it("shows the topic's name, the reason of a failure and Skip, although the value is long", async () => {
    await checkLayouts(bed, cluster, {
      name: 'publish',
      address: `#/publish?topic=${shop.orders}`,
      async prepare(page) {
        await scene.restartStock();
        await lines(page).nth(9).waitFor();
        await page.locator('.foot > vscode-button:not([disabled])').click();
        await waitForPublish(page);
        await reason(page).waitFor();
        await skipLink(page).waitFor();
      },
      async check(page, { size }) {
        await assertInView(page.locator('#topic, #key, .foot > vscode-button'), 3);
        await waitForEqual(
          () => page.locator('#topic').evaluate((field) => field.scrollWidth <= field.clientWidth),
          true,
        );
        await assertInView(reason(page));
        const isTall = size === 'tall' || size === 'full';
        await assertInView(lines(page), isTall ? 15 : 6);
        if (isTall) await assertInView(skipLink(page));
      },
    });
  });

  it('fits the editor to its text, from eight lines to half of the view', async () => {
    const { page } = cluster;
    await page.setViewportSize({ width: 500, height: 1_400 });
    for (const [lineCount, expected] of [
      [1, 8],
      [12, 12],
      [3_000, 38],
    ] as const) {
      await fillValue(page, new Array(lineCount).fill('line').join('\n'));
      await eventually(`an editor of ${expected} lines`, async () => {
        const box = await page.locator('.editor').boundingBox();
        return Math.floor((box?.height ?? 0) / lineHeightPx) === expected;
      });
      await assertInView(lines(page).last());
      await capture(page, `layout-publish-lines-${lineCount}`);
    }
    await fillValue(page, JSON.stringify(order, null, 2));
    await page.setViewportSize({ width: 500, height: 420 });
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

  it('scrolls to the practice consumers', async () => {
    const { page } = cluster;
    await button(page, 'Message actions').click();
    await button(page, 'Show practice consumers').click();
    await capture(page, 'layout-publish-history');
    await assertInView(page.locator('.side .practice'));
  });

  it("gives the editor the type's row if the topic's name is short", async () => {
    const { page } = cluster;
    await page.setViewportSize({ width: 500, height: 660 });
    await cluster.client.createTopic({ name: 'inventory.events', partitions: 1, replicationFactor: 1 });
    await selectTopic(page, 'inventory.events');
    await page.locator('.type-picker .selected-value', { hasText: 'new' }).waitFor();
    await capture(page, 'layout-publish-short-name');
    await reach('the type beside the whole topic name', async () => {
      const topic = (await page.locator('#topic').boundingBox()) ?? assert.fail();
      const type = (await page.locator('.type-picker').boundingBox()) ?? assert.fail();
      assert.ok(type.x >= topic.x + topic.width);
      assert.ok(await page.locator('#topic').evaluate((field) => field.scrollWidth <= field.clientWidth));
    });
  });
});
