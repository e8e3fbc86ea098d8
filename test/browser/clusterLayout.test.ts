/** Tests that the Cluster view shows the state of the brokers first. */
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, capture, killBroker, openView } from './controls.ts';
import { assertInView, assertReadable, checkLayouts } from './layout.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

describe('the layout of the Cluster view', () => {
  const bed = new TestBed();
  let cluster: RunningCluster;

  before('start the cluster', async () => {
    cluster = await bed.startCluster('--topic', 'orders:3', '--topic', 'clicks:50');
    await cluster.page.setViewportSize({ width: 500, height: 420 });
    await openView(cluster.page, 'Cluster');
  });

  it('shows three brokers with their state, and the controller', async () => {
    await checkLayouts(bed, cluster, {
      name: 'cluster',
      address: '#/cluster',
      prepare: (page) => page.locator('.broker .controller').waitFor(),
      check: async (page) => {
        await assertInView(page.locator('.broker header .ok'), 3);
        await assertInView(page.locator('.broker .controller'));
      },
    });
  });

  it('expands and collapses the replicas', async () => {
    const { page } = cluster;
    const replica = page.locator('.broker .chip').first();
    await button(page, 'Details').press('Enter');
    await assertInView(replica);
    await page.keyboard.press('Enter');
    await replica.waitFor({ state: 'hidden' });
  });

  it('stays readable without a majority', async () => {
    const { page } = cluster;
    await killBroker(page, 2);
    await page.locator('.status').getByText('under-replicated').waitFor();
    await killBroker(page, 3);
    await page.locator('.status').getByText('No majority').waitFor();
    await capture(page, 'layout-cluster-failure');
    await assertInView(page.locator('.broker header'), 3);
    await assertReadable(page);
    await assertAccessible(page, 'a narrow Cluster view');
  });
});
