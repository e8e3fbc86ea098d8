/** Tests that Messages shows what a search has found, at the size at which the dashboard opens. */
import { randomUUID } from 'node:crypto';
import { deflateSync } from 'node:zlib';
import type { Locator, Page } from 'playwright-core';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, capture, dialog, messageRows, selectTopic } from './controls.ts';
import { assertInView, checkLayouts } from './layout.ts';
import { waitForEqual } from './reach.ts';
import { ShopScene, shop } from './shopScene.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

const currentMatch = (scope: Page | Locator): Locator => scope.locator('mark[aria-current="true"]');
const filterBox = (page: Page): Locator => page.locator('#records-filter');

describe('the matches of a search in Messages', () => {
  const scene = new ShopScene();
  after(() => scene.stop());
  const bed = new TestBed();
  let cluster: RunningCluster;

  before('start the shop', async () => {
    cluster = await bed.startCluster('--topic', 'parcels:1');
    await scene.start(cluster.brokers);
    await cluster.page.setViewportSize({ width: 500, height: 660 });
  });

  it('shows the topic, the reason and the first match without scrolling', async () => {
    await checkLayouts(bed, cluster, {
      name: 'matches',
      address: `#/messages?topic=${shop.deadLetters}`,
      prepare: async (page) => {
        await messageRows(page).nth(3).waitFor();
        await filterBox(page).fill(shop.match);
        await messageRows(page).locator('mark').nth(1).click();
        await currentMatch(page).waitFor();
      },
      check: async (page) => {
        const topic = page.locator('#records-topic');
        await waitForEqual(() => topic.evaluate((input) => input.scrollWidth - input.clientWidth), 0);
        await assertInView(messageRows(page).locator('mark'), 4);
        await assertInView(page.locator('.message-failure').getByText(shop.regionReason).first());
        await assertInView(currentMatch(page));
      },
    });
  });

  it('steps through a large value, the key and a header, and marks markup as text', async () => {
    const { page, client } = cluster;
    const text = '<b>glass';
    const stops = Array.from({ length: 30_000 }, (_, id) => ({ id, depot: 'central' }));
    await client.produce([
      {
        topic: 'parcels',
        key: Buffer.from(`a-long-prefix-of-the-key-${text}`),
        value: Buffer.from(JSON.stringify({ stops, label: text })),
        headers: [{ key: 'care', value: Buffer.from(`${'very '.repeat(3_000)}fragile ${text}`) }],
      },
    ]);
    await page.goto(new URL('#/messages?topic=parcels', page.url()).href);
    await messageRows(page).waitFor();
    await filterBox(page).fill(text);
    await assertInView(messageRows(page).locator('mark'), 2);
    await messageRows(page).click();
    for (const [index, part] of ['.code', '.metadata', '.headers', '.code'].entries()) {
      await page.getByText(`Match ${(index % 3) + 1} of 3`).waitFor();
      await assertInView(currentMatch(page.locator(part)));
      await waitForEqual(async () => (await currentMatch(page).allTextContents()).join(''), text);
      await page.keyboard.press('F3');
    }
  });

  it('selects only the value with Select All, and copies the lines that are not rendered too', async () => {
    const { page } = cluster;
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    const code = page.locator('.code');
    const isOnlyValueSelected = () =>
      code.evaluate((element) => {
        const range = getSelection()?.getRangeAt(0);
        return range?.collapsed === false && element.contains(range.commonAncestorContainer);
      });
    await code.press('ControlOrMeta+a');
    await waitForEqual(isOnlyValueSelected, true);
    // VS Code's menu and key binding run this command.
    await page.evaluate(() => document.execCommand('selectAll'));
    await waitForEqual(isOnlyValueSelected, true);
    await code.press('Home');
    await code.getByText('stops').waitFor();
    await code.press('ControlOrMeta+c');
    const readClipboard = () => page.evaluate(() => navigator.clipboard.readText());
    await waitForEqual(async () => (await readClipboard()).match(/"depot"/g)?.length, 30_000);
    await code.getByText('central').first().selectText();
    await code.press('ControlOrMeta+c');
    await waitForEqual(readClipboard, '"central"');
  });

  it('searches only the open message with Ctrl+F, until Escape', async () => {
    const { page } = cluster;
    await page.locator('.code').press('Control+f');
    await page.keyboard.type('CENTRAL');
    await page.getByText('Match 1 of 5,000+').waitFor();
    await page.keyboard.press('Shift+Enter');
    await assertInView(currentMatch(page.locator('.ln-row', { hasText: '"id": 4999,' })));
    await capture(page, 'matches-find');
    await assertAccessible(page, 'Find in this message');
    await page.keyboard.press('Escape');
    await page.getByText('Match 1 of 3').waitFor();
  });

  it('resumes the list for a new search, and shows a match in a header', async () => {
    const { page, client } = cluster;
    await client.produce([{ topic: 'parcels', value: Buffer.from('fragile vase') }]);
    await filterBox(page).fill('fragile');
    await assertInView(messageRows(page).locator('mark', { hasText: 'fragile' }), 2);
    await messageRows(page).getByText('header', { exact: true }).waitFor();
    await capture(page, 'matches-header');
  });

  it('resumes the list after Send Back', async () => {
    const { page } = cluster;
    await selectTopic(page, shop.deadLetters);
    await messageRows(page).nth(3).click();
    await button(page, 'Send back').click();
    await button(dialog(page), 'Send Back').click();
    await button(page, 'Pause').waitFor();
  });

  it('starts a value that does not fit at the relevant field, also if it is compressed', async () => {
    const { page, client } = cluster;
    const payload = { orderId: 'ord-1', amount: 49.9, customer: { id: 'c-42' }, status: 'PAID' };
    const value = Buffer.from(JSON.stringify({ eventId: randomUUID(), payload }));
    await client.createTopic({ name: 'invoices', partitions: 1, replicationFactor: 1 });
    const message = { topic: 'invoices', key: Buffer.from('ord-1') };
    await client.produce([
      { ...message, value },
      { ...message, value: deflateSync(value) },
    ]);
    const waitForStart = (start: string) =>
      page.waitForFunction((expected) => {
        const rows = [...document.querySelectorAll('.before-match')].map((box) => {
          const { length } = box.textContent;
          const shownShare = box.clientWidth / (box.firstElementChild as HTMLElement).offsetWidth;
          const hidden = Math.round(length * (1 - shownShare));
          const text = box.parentElement?.textContent ?? '';
          return hidden === 0 ? text : `…${text.slice(hidden + 1)}`;
        });
        return rows.length === 2 && rows.every((row) => row.startsWith(expected));
      }, start);
    await selectTopic(page, 'invoices');
    await filterBox(page).fill('');
    await waitForStart('…"amount":49.9');
    await capture(page, 'row-start');
    await filterBox(page).fill('PAID');
    await waitForStart('…"status":"PAID"');
    await capture(page, 'row-start-text');
    await page.getByRole('button', { name: /^Expression/ }).click();
    await filterBox(page).fill('value.payload.customer.id == "c-42"');
    await waitForStart('…"id":"c-42"');
    await capture(page, 'row-start-expression');
    await page.setViewportSize({ width: 1600, height: 660 });
    await waitForStart('{"eventId"');
  });
});
