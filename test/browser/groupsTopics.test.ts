/** Tests the Groups view with groups that read several topics. */
import assert from 'node:assert/strict';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, capture } from './controls.ts';
import { assertInView, checkLayouts } from './layout.ts';
import { type RunningCluster, TestBed } from './testBed.ts';
import { used } from './usedScene/names.ts';
import { UsedScene } from './usedScene/usedScene.ts';

describe('a group with several topics', () => {
  const scene = new UsedScene();
  after(() => scene.stop());
  const bed = new TestBed();
  const address = '#/groups?group=notifications';
  let cluster: RunningCluster;
  const waitForLag = (lag: string) =>
    cluster.page.locator('.group-lag').getByText(lag, { exact: true }).waitFor();
  const readDetail = (name: string) =>
    cluster.page.getByRole('option', { name, exact: true }).getAttribute('aria-description');

  before('start the cluster', async () => {
    cluster = await bed.startCluster();
    await scene.start(cluster.brokers, { temporaryGroupCount: 0 });
  });

  it('shows the total, its chart and the partitions of the worst topic', async () => {
    await checkLayouts(bed, cluster, {
      name: 'groups-topics',
      address,
      prepare: (page) => page.locator('.group-lag', { hasText: '949' }).waitFor(),
      async check(page, { size }) {
        assert.deepEqual(await page.locator('.topic-row .lag').allTextContents(), ['937', '12', '0']);
        await assertInView(page.locator('.plots'));
        await assertInView(page.locator('.topic-row'), size === 'tall' || size === 'full' ? 3 : 1);
        await assertInView(page.locator('.pname'), 2);
      },
    });
  });

  it('has the lags in both pickers, and retains the total while a topic is selected', async () => {
    const { page } = cluster;
    await page.goto(new URL(address, page.url()).href);
    await waitForLag('949');
    await capture(page, 'groups-topics-wide');
    await assertAccessible(page, 'Groups with several topics');
    await page.setViewportSize({ width: 500, height: 660 });
    await page.locator('#group').click();
    await page.locator('[aria-label="fulfilment"][aria-description="lag 937"]').waitFor();
    await page.keyboard.press('Escape');
    await page.locator('#group-topic').click();
    assert.deepEqual(
      [await readDetail('All 3 topics'), await readDetail(used.refunds)],
      ['lag 949', 'lag 12'],
    );
    await capture(page, 'groups-topics-picker');
    await page.getByRole('option', { name: used.refunds, exact: true }).click();
    await waitForLag('12');
    assert.equal(await page.locator('.topic-row').count(), 0);
    await capture(page, 'groups-topics-filter');
    await button(page, 'All topics: lag 949').click();
    await waitForLag('949');
  });

  it('does not move its rows when another topic becomes the worst', async () => {
    const { page, client } = cluster;
    await client.produce(
      Array.from({ length: 1_000 }, () => ({ topic: used.refunds, value: Buffer.from('{}') })),
    );
    await waitForLag('1,949');
    assert.deepEqual(await page.locator('.topic-row .lag').allTextContents(), ['937', '1,012', '0']);
    await page.locator('.topic-row button').nth(1).press('Enter');
    await page.locator('.pname').nth(5).waitFor();
  });

  it("offers practice consumers for the first row's topic, and counts only its listener", async () => {
    const { page } = cluster;
    await button(page, 'More group actions').click();
    await button(page, 'Practice consumers').click();
    assert.equal(await page.locator('.practice-topic').textContent(), `Topic: ${used.shipments}`);
    await page.getByRole('radio', { name: '2: one partition each' }).waitFor();
  });
});
