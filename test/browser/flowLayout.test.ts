/** Tests that Flow is readable beside an editor, and opens on the worst problem. */
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, capture, openView } from './controls.ts';
import { assertInView, checkLayouts } from './layout.ts';
import { reach, waitForMatch } from './reach.ts';
import { ShopScene, shop } from './shopScene.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

const headlines = {
  en: /^billing has 4 dead letters\s+and 1 more problem$/,
  ko: /^billing에 데드 레터 4개\s+외 문제 1개$/,
};

describe('the layout of the Flow view', () => {
  const scene = new ShopScene();
  after('stop the services', () => scene.stop());
  const bed = new TestBed();
  let cluster: RunningCluster;

  before('run the shop', async () => {
    cluster = await bed.startCluster();
    await scene.start(cluster.brokers);
    await cluster.client.produce([{ topic: shop.coupons, value: Buffer.from('{"percent":5}') }]);
  });

  it('shows the worst problem at full size, with all arrows in one direction', async () => {
    await checkLayouts(bed, cluster, {
      name: 'flow',
      address: '#/flow',
      async prepare(page) {
        await page.locator('.flow-lead', { hasText: /billing.* 4/ }).waitFor();
        await page.locator('.flow-label').nth(6).waitFor();
        await assertAccessible(page, 'Flow from top to bottom');
      },
      async check(page, { size, language }) {
        const isWide = size === 'full';
        // A worker computes the layout after a resize.
        await page
          .locator(`.flow-drawing[aria-orientation="${isWide ? 'horizontal' : 'vertical'}"]`)
          .waitFor();
        await waitForMatch(
          async () => (await page.locator('.flow-headline').innerText()).trim(),
          headlines[language],
        );
        await assertInView(node(page, 'billing'));
        await reach('a readable picture', async () => {
          await assertOneDirection(page, isWide ? 'x' : 'y');
          assert.ok((await measureSmallestText(page)) >= 11);
          assert.deepEqual(await listCoveredNames(page), []);
        });
        await assertInView(isWide ? page.locator('.flow-row:not(.head)') : node(page, 'stock'));
      },
    });
  });

  it('lists the dead letters only in the rows of their service', async () => {
    const { page } = cluster;
    await openView(page, 'Flow');
    await button(page, 'billing has 4 dead letters').waitFor();
    const rows = page.getByRole('row').filter({ hasText: 'dead letters' });
    await waitForMatch(() => rows.innerText(), /billing/);
    await page.getByRole('radio', { name: 'Services' }).click();
    await waitForMatch(() => rows.innerText(), /billing.*4 dead letters/s);
  });

  it('reaches the filter, the next node and each problem in a narrow window', async () => {
    const { page } = cluster;
    await page.setViewportSize({ width: 500, height: 660 });
    await openView(page, 'Flow');
    await page.locator('.flow-drawing[aria-orientation="vertical"]').waitFor();
    await page.locator('.flow-face', { hasText: 'storefront' }).press('ArrowDown');
    await page.locator('.flow-face:focus', { hasText: 'created.v1' }).waitFor();
    assert.deepEqual(await listCoveredNames(page), []);
    await button(page, 'More actions').click();
    await capture(page, 'flow-menu');
    await button(page, 'Filter (/)').click();
    await page.keyboard.type('mailer');
    await node(page, 'billing').waitFor({ state: 'detached' });
    await page.keyboard.press('Escape');
    await button(page, 'and 1 more problem').click();
    await button(page, 'stock: stopped').click();
    await page.getByRole('tab', { name: 'Groups', selected: true }).waitFor();
    await openView(page, 'Flow');
    await button(page, 'billing has 4 dead letters').click();
    await page.waitForURL(({ hash }) => hash.includes(shop.deadLetters));
  });

  it('opens on the worst problem among 40 services, and zooms to fit', async () => {
    const { page, client } = cluster;
    await page.setViewportSize({ width: 500, height: 660 });
    for (let index = 0; index < 32; index += 1) {
      // Three stopped groups of one topic would share a box.
      const topic = `reports-${Math.floor(index / 2)}`;
      if (index % 2 === 0) await client.createTopic({ name: topic, partitions: 1, replicationFactor: 1 });
      await client.admin.alterGroupOffsets(`report-${index}`, [{ topic, partition: 0, offset: 0 }]);
    }
    await page.mouse.move(0, 0);
    await openView(page, 'Flow');
    await page.locator('.flow-node:not(.flow-topic)').nth(39).waitFor();
    await capture(page, 'flow-40-services');
    await assertInView(node(page, 'billing'));
    await button(page, 'Zoom to fit').click();
    await assertInView(page.locator('.flow-node:not(.flow-topic)'), 40);
    await button(page, 'Zoom to a readable size').click();
    await assertInView(node(page, 'billing'));
  });
});

function node(page: Page, name: string): Locator {
  return page.locator('.flow-node', { hasText: name });
}

async function assertOneDirection(page: Page, axis: 'x' | 'y'): Promise<void> {
  let previous = -Infinity;
  for (const name of [
    'storefront',
    shop.orders,
    'billing',
    shop.payments,
    'loyalty',
    shop.coupons,
    'analytics',
  ]) {
    const box = (await node(page, name).boundingBox()) ?? assert.fail(name);
    assert.ok(box[axis] > previous, `${name} does not follow its source`);
    previous = box[axis];
  }
}

function measureSmallestText(page: Page): Promise<number> {
  return page
    .locator('.flow-drawing :is(span, small, button)')
    .evaluateAll((elements) =>
      Math.min(
        ...elements.map(
          (element) => Number.parseFloat(getComputedStyle(element).fontSize) * element.currentCSSZoom,
        ),
      ),
    );
}

function listCoveredNames(page: Page): Promise<(string | null)[]> {
  return page.locator('.flow-face > b').evaluateAll((names) => {
    const badges = [...document.querySelectorAll('.flow-tags > *, .flow-publish, .flow-deny')];
    const covers = (badge: Element, name: Element): boolean => {
      const [a, b] = [badge.getBoundingClientRect(), name.getBoundingClientRect()];
      return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    };
    return names
      .filter((name) => badges.some((badge) => covers(badge, name)))
      .map((name) => name.textContent);
  });
}
