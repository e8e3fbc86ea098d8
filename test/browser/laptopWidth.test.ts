/** Tests that the views are readable in an editor next to the sidebar of a laptop. */
import assert from 'node:assert/strict';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, capture, killBroker, messageRows, openView, selectTopic } from './controls.ts';
import { reach } from './reach.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

const topic = 'pottery.workshop.event.glazing-completed.v1';

describe('a dashboard that is 930 px wide', () => {
  const bed = new TestBed();
  let cluster: RunningCluster;

  before('start the cluster', async () => {
    const shelves = Array.from({ length: 50 }, (_, index) => `pottery.cabinet.shelf-${index}`);
    const topics = [topic, ...shelves, 'waste-dlt'];
    cluster = await bed.startCluster(...topics.flatMap((name) => ['--topic', `${name}:1`]));
    await cluster.page.setViewportSize({ width: 930, height: 640 });
    const headers = Array.from({ length: 12 }, (_, index) => ({ key: `h${index}`, value: Buffer.from('x') }));
    const message = { key: Buffer.from('pot-7'), value: Buffer.from('{"colour":"celadon"}'), headers };
    await cluster.client.produce([topic, 'waste-dlt'].map((name) => ({ topic: name, ...message })));
  });

  it("shows Flow's problem again after zooming in", async () => {
    const { page } = cluster;
    await openView(page, 'Flow');
    await page.locator('.flow-node.flow-problem').waitFor();
    await button(page, 'Zoom to fit').click();
    await button(page, 'Zoom to a readable size').click();
    await button(page, 'Zoom to fit').waitFor();
    await page.waitForFunction(() => {
      const [node, picture] = ['.flow-node.flow-problem', '.flow-picture'].map((selector) =>
        document.querySelector(selector)?.getBoundingClientRect(),
      );
      return node && picture && node.top >= picture.top && node.bottom <= picture.bottom;
    });
  });

  it('has room for the values of a trace next to the details', async () => {
    const { page } = cluster;
    await openView(page, 'Messages');
    await selectTopic(page, topic);
    await messageRows(page).first().click();
    await button(page, 'Trace key in all topics').click();
    await page.locator('#step-1', { hasText: 'no group' }).click();
    await page.locator('.detail').waitFor();
    await capture(page, 'laptop-trace');
    await reach('a wide value', async () => {
      const { width = 0 } = (await page.locator('#step-1 > :last-child').boundingBox()) ?? {};
      assert.ok(width > 300, `the value has ${width} px`);
    });
    await assertAccessible(page, 'Trace with two lines per step');
  });

  it('separates the facts of a broker', async () => {
    const { page } = cluster;
    await openView(page, 'Cluster');
    await killBroker(page, 2);
    await button(page, 'More cluster actions').click();
    await button(page, 'Show quorum and broker details').click();
    await page.locator('.broker.down .facts').waitFor();
    await capture(page, 'laptop-brokers');
    const gap = await page
      .locator('.broker.down .facts > *')
      .evaluateAll(
        ([first, second]) =>
          (second?.getBoundingClientRect().left ?? 0) - (first?.getBoundingClientRect().right ?? 0),
      );
    assert.ok(gap >= 12, `the gap is ${gap} px`);
  });

  it("separates a broker's name from the controller's star in a narrow picture", async () => {
    const { page } = cluster;
    await button(page, 'Show picture').click();
    await page.locator('.topic-picture').waitFor();
    await page.setViewportSize({ width: 838, height: 640 });
    await reach('the resized picture', async () => {
      const gap = await page.locator('.broker header .controller').evaluate((controller) => {
        const name = document.createRange();
        name.selectNodeContents(controller.parentElement?.querySelector('h2') ?? controller);
        return controller.getBoundingClientRect().left - name.getBoundingClientRect().right;
      });
      assert.ok(gap >= 6, `the gap is ${gap} px`);
    });
  });
});
