/** Tests the layout of the Cluster view's timeline after a broker was killed. */
import assert from 'node:assert/strict';
import { killBroker, openView } from './controls.ts';
import { checkLayouts } from './layout.ts';
import { TestBed } from './testBed.ts';

describe('the timeline', () => {
  const bed = new TestBed();

  it('aligns its times, and shows only a cause in bold', async () => {
    const cluster = await bed.startCluster();
    await openView(cluster.page, 'Cluster');
    await cluster.client.createTopic({ name: 'orders', partitions: 3, replicationFactor: 3 });
    await killBroker(cluster.page, 2);
    await checkLayouts(bed, cluster, {
      name: 'timeline',
      address: '#/cluster',
      prepare: (page) => page.locator('.event.after', { hasText: 'ISR' }).first().waitFor(),
      async check(page) {
        const rightEdges = await page
          .locator('.event > .num')
          .evaluateAll((times) => times.map((time) => time.getBoundingClientRect().right));
        assert.equal(new Set(rightEdges).size, 1);
        const [cause, ...others] = await page
          .locator('.event:is([data-type="nodeAction"], .after, :has(.subject)) > .cut > :first-child')
          .evaluateAll((texts) => texts.map((text) => getComputedStyle(text).fontWeight));
        assert.deepEqual([cause, ...new Set(others)], ['700', '400']);
      },
    });
  });
});
