/** Tests that the Groups view shows the lag, its chart and the partitions beside an editor. */
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { cleanUp } from '../conformance/support.ts';
import { assertAccessible } from '../e2e/accessibility.ts';
import { startConsumerAtEnd } from '../e2e/startConsumerAtEnd.ts';
import { button, capture } from './controls.ts';
import { assertInView, checkLayouts } from './layout.ts';
import { reach, waitForEqual } from './reach.ts';
import { ShopScene, shop } from './shopScene.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

const topic = shop.orders;
const addressOf = (group: string): string => `#/groups?group=${group}&topic=${topic}`;

async function assertLagInView(page: Page): Promise<void> {
  const isCut = await page
    .locator('.pick input')
    .evaluateAll((fields) => fields.map((field) => field.scrollWidth > field.clientWidth));
  assert.deepEqual(isCut, [false, false], 'the names of the group and the topic are whole');
  await assertInView(page.locator('.group-lag'));
  await assertInView(page.locator('.group-headline'));
  await assertInView(page.locator('.prow .lag'), 3);
  await assertInView(page.locator('.prow:not(.h) .offset'), 6);
  await assertInView(page.locator('.prow .owner'), 3);
}

describe('the layout of the Groups view', () => {
  const scene = new ShopScene();
  after(() => scene.stop());
  const bed = new TestBed();
  const clean = cleanUp();
  let cluster: RunningCluster;

  before('start the cluster', async () => {
    cluster = await bed.startCluster();
    await scene.start(cluster.brokers);
    await cluster.page.setViewportSize({ width: 500, height: 420 });
  });

  it('shows a stopped group with its chart and offsets, and reports once that it has no consumers', async () => {
    await checkLayouts(bed, cluster, {
      name: 'groups-stopped',
      address: addressOf('stock'),
      prepare: (page) => page.locator('.group-lag', { hasText: '11' }).waitFor(),
      async check(page, { language }) {
        await assertLagInView(page);
        await assertInView(page.locator('.group-status'));
        await assertInView(page.locator('.group-rates'));
        await assertInView(page.locator('.plots'));
        if (language === 'en')
          await waitForEqual(() => page.getByText(/(no|0) (consumers|members)/i).count(), 1);
      },
    });
  });

  it('shows a rebalance as one row of the timeline', async () => {
    const { page } = cluster;
    await page.getByRole('tab', { name: 'Cluster' }).click();
    await page.getByRole('button', { name: 'mailer: rebalanced in' }).first().waitFor();
    assert.equal(await page.locator('.event.after', { hasText: 'mailer' }).count(), 0);
  });

  it('shows the lag, the chart, three partitions and the idle consumers', async () => {
    // The services would otherwise process the whole backlog of this test.
    await scene.stop();
    await cluster.page.goto(new URL(addressOf('reports'), cluster.page.url()).href);
    await cluster.page.getByRole('radio', { name: /^5:/ }).click();
    await cluster.page.getByText('2 of 5 consumers idle').waitFor();
    const value = Buffer.from('order');
    await cluster.client.produce(
      Array.from({ length: 12_000 }, (_, index) => ({ topic, partition: index % 3, value })),
    );
    await checkLayouts(bed, cluster, {
      name: 'groups',
      address: addressOf('reports'),
      prepare: (page) => page.locator('.crow.idle').nth(1).waitFor(),
      async check(page, { size }) {
        await assertLagInView(page);
        await waitForEqual(() => page.locator('.plot.rates').isVisible(), size === 'full');
        await assertInView(page.locator('.lb.area'));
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
    for (const tick of await page.locator('.lag .lb.y').allTextContents()) assert.match(tick, /^\d+ s$/);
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

  it('keeps the menu in the row of a long topic name', async () => {
    const { page, client } = cluster;
    const name = 'ecommerce.order-management.event.lifecycle_changed.v1';
    await client.createTopic({ name, partitions: 3, replicationFactor: 1 });
    await client.admin.alterGroupOffsets('archive', [{ topic: name, partition: 0, offset: 0 }]);
    await page.goto(new URL(`#/groups?group=archive&topic=${name}`, page.url()).href);
    await page.locator('.prow .owner', { hasText: 'no consumer' }).first().waitFor();
    await assertLagInView(page);
    // At some of these widths, the first row has room for both names, but not for the buttons.
    for (let width = 680; width >= 500; width -= 30) {
      await page.setViewportSize({ width, height: 420 });
      await reach('the resized toolbar', async () => {
        const field = (await page.locator('.pick.topic').boundingBox()) ?? assert.fail();
        const menu = (await button(page, 'More group actions').boundingBox()) ?? assert.fail();
        assert.ok(menu.x >= field.x + field.width, `the menu follows the topic at ${width} px`);
      });
    }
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
        await assertInView(page.locator('.plots'));
        assert.equal(await page.locator('.advice').count(), 0);
        const toggle = page.locator('.group-headline .section-toggle');
        await toggle.press('Enter');
        await assertInView(page.locator('.findings .advice'));
        await toggle.press('Enter');
        await page.locator('.advice').waitFor({ state: 'detached' });
      },
    });
  });

  it("shows a partition's whole warning beside an editor", async () => {
    const { brokers, client, page } = cluster;
    let isFixed = false;
    await startConsumerAtEnd(clean, { brokers, topic, groupId: 'refunds', clientId: 'till' }, async () => {
      if (!isFixed) throw new Error('Unknown currency.');
    });
    await client.produce([{ topic, partition: 1, value: Buffer.from('order') }]);
    await page.setViewportSize({ width: 500, height: 660 });
    await page.goto(new URL(addressOf('refunds'), page.url()).href);
    await page.locator('.prow', { hasText: 'till' }).locator('.reader .codicon-warning').waitFor();
    isFixed = true;
    const warning = page.locator('.prow .reader').getByText('committed after retries');
    assert.equal(await warning.evaluate((label) => label.scrollWidth - label.clientWidth), 0);
    assert.equal(await warning.evaluate((label) => label.scrollHeight - label.clientHeight), 0);
    await assertInView(page.locator('.owner-heading'));
  });
});
