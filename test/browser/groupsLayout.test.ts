/** Tests that the Groups view shows the lag, its chart and the partitions beside an editor. */
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { cleanUp } from '../conformance/support.ts';
import { assertAccessible } from '../e2e/accessibility.ts';
import { startConsumerAtEnd } from '../e2e/startConsumerAtEnd.ts';
import { button, capture } from './controls.ts';
import { assertInView, checkLayouts } from './layout.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

const topic = 'ecommerce.order.event.created.v1';
const maxMarginPx = 16;
const addressOf = (group: string): string => `#/groups?group=${group}&topic=${topic}`;

async function assertLagInView(page: Page): Promise<void> {
  await assertInView(page.locator('.group-lag'));
  await assertInView(page.locator('.group-headline'));
  await assertInView(page.locator('.prow .lag'), 3);
  await assertInView(page.locator('.prow .owner'), 3);
}

/** In a short window, a finding moves the chart below the tables. Its space must not stay reserved. */
async function assertNoGapBelowOverview(page: Page): Promise<void> {
  const gapPx = await page.locator('.group-overview').evaluate((overview) => {
    const bottoms = [...overview.children].map((child) => child.getBoundingClientRect().bottom);
    return overview.getBoundingClientRect().bottom - Math.max(...bottoms);
  });
  assert.ok(gapPx <= maxMarginPx, `the overview ends with a gap of ${gapPx} px`);
}

describe('the layout of the Groups view', () => {
  const bed = new TestBed();
  const clean = cleanUp();
  let cluster: RunningCluster;

  before('start the cluster', async () => {
    cluster = await bed.startCluster('--topic', `${topic}:3`);
    await cluster.page.setViewportSize({ width: 500, height: 420 });
  });

  it('shows the lag, the chart, three partitions and the idle consumers', async () => {
    await cluster.page.goto(new URL(addressOf('billing'), cluster.page.url()).href);
    await cluster.page.getByRole('radio', { name: /^5:/ }).click();
    await cluster.page.getByText('2 of 5 consumers idle').waitFor();
    const value = Buffer.from('order');
    await cluster.client.produce(
      Array.from({ length: 12_000 }, (_, index) => ({ topic, partition: index % 3, value })),
    );
    await checkLayouts(bed, cluster, {
      name: 'groups',
      address: addressOf('billing'),
      prepare: (page) => page.locator('.crow.idle').nth(1).waitFor(),
      async check(page) {
        await assertLagInView(page);
        await assertInView(page.locator('.lag-parts'));
        await assertInView(page.locator('.plots'));
        await assertInView(page.locator('.status').getByText(/2 of 5|5개 중 2개/));
      },
    });
  });

  it('keeps the start of the group ID and the end of the topic name visible', async () => {
    const directions = await cluster.page
      .locator('.pick.group input, .pick.topic input')
      .evaluateAll((fields) => fields.map((field) => getComputedStyle(field).direction));
    assert.deepEqual(directions, ['ltr', 'rtl']);
  });

  it('has the options of the chart in the menu of a narrow window', async () => {
    const { page } = cluster;
    await button(page, 'More group actions').press('Enter');
    await page.getByRole('radio', { name: 'messages' }).press('ArrowRight');
    await page.locator('.lag .lb.y', { hasText: /s$/ }).first().waitFor();
    await capture(page, 'layout-groups-menu');
    await page.keyboard.press('Escape');
    await assertAccessible(page, 'narrow Groups');
    await page.getByRole('radio', { name: 'messages' }).waitFor({ state: 'hidden' });
  });

  it('shows the rates in a short window on request, and reports idle consumers once', async () => {
    const { page } = cluster;
    for (const [label, state] of [
      ['Show rates plot', 'visible'],
      ['Hide rates plot', 'hidden'],
    ] as const) {
      await button(page, 'More group actions').click();
      await button(page, label).click();
      await page.locator('.plot.rates').waitFor({ state });
    }
    assert.doesNotMatch((await page.locator('.optional-hint').textContent()) ?? '', /idle/);
  });

  it('shows the time axis again when the chart loses the focus', async () => {
    const { page } = cluster;
    await page.mouse.move(0, 0);
    await page.locator('.plots').press('ArrowLeft');
    await page.locator('.readout').waitFor();
    await page.keyboard.press('Tab');
    await page
      .getByTitle(/^Data since .+ 15 minutes/)
      .locator('.lb.x')
      .first()
      .waitFor();
  });

  it('reports once that a stopped group has no consumers', async () => {
    const { page, client } = cluster;
    await client.admin.alterGroupOffsets('archive', [{ topic, partition: 0, offset: 0 }]);
    await page.goto(new URL(addressOf('archive'), page.url()).href);
    await page.locator('.group-status', { hasText: 'stopped' }).waitFor();
    await capture(page, 'layout-groups-stopped');
    assert.equal(await page.getByText(/(no|0) (consumers|members)/i).count(), 1);
  });

  it('shows a problem once, above the partitions', async () => {
    const { brokers, client } = cluster;
    const fail = (): Promise<void> => Promise.reject(new Error('Unknown currency.'));
    await startConsumerAtEnd(clean, { brokers, topic, groupId: 'invoices' }, fail);
    await client.produce([{ topic, partition: 1, value: Buffer.from('order') }]);
    await checkLayouts(bed, cluster, {
      name: 'groups-stuck',
      address: addressOf('invoices'),
      prepare: (page) => page.locator('.findings').waitFor(),
      async check(page) {
        await assertLagInView(page);
        await assertInView(page.locator('.findings'));
        await page.locator('.group-status').waitFor({ state: 'detached' });
        await page.locator('.group-headline').getByText('steady').waitFor({ state: 'detached' });
        assert.equal(await page.locator('.plots').count(), 1);
        await assertNoGapBelowOverview(page);
      },
    });
  });
});
