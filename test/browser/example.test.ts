/** Tests the dashboard's views on the example cluster: filters, suggestions, lag and its explanation. */
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { eventually } from '../conformance/support.ts';
import { button, capture, openView, topicBox } from './controls.ts';
import type { EddyProcess } from './eddyProcess.ts';
import { assertInView } from './layout.ts';
import { reach, waitForEqual } from './reach.ts';
import { TestBed } from './testBed.ts';

const topic = 'ecommerce.order.event.created.v1';
const emptyTopic = 'ecommerce.coupon.event.issued.v1';

describe('dashboard views with the example', function () {
  this.bail(true);
  const bed = new TestBed();
  let eddy: EddyProcess;
  let page: Page;

  before('start with the example', async () => {
    const cluster = await bed.startCluster();
    ({ eddy, page } = cluster);
    await page.getByRole('button', { name: 'Start with an example' }).click();
    await page.getByText('Example traffic: 20 messages/s').waitFor();
    await cluster.client.createTopic({ name: emptyTopic, partitions: 3, replicationFactor: 3 });
    await openView(page, 'Messages');
  });

  it('changes the topic on typing, and keeps it when the picker is left without a selection', async () => {
    const box = topicBox(page);
    await typeTopic(box, 'order');
    await waitForEqual(() => box.inputValue(), topic);
    await box.click();
    await page.getByRole('option', { name: emptyTopic }).waitFor();
    await page.keyboard.press('Delete');
    await page.keyboard.press('Tab');
    await page.getByRole('option', { name: emptyTopic }).waitFor({ state: 'hidden' });
    await waitForEqual(() => box.inputValue(), topic);
  });

  it('shows the time range as a filter and clears it when the topic changes', async () => {
    const remove = page.getByRole('button', { name: 'Remove the time range' });
    const shownCount = page.getByText(/^[1-9][\d,]* of [1-9][\d,]* messages shown$/);
    await shownCount.waitFor();
    await selectTimeRange(page, 0.2, 0.6);
    await remove.waitFor();
    await remove.click();
    await remove.waitFor({ state: 'detached' });
    await selectTimeRange(page, 0.2, 0.6);
    await remove.waitFor();
    await capture(page, 'messages-time');
    await typeTopic(topicBox(page), 'coupon');
    await page.getByText('No messages yet.').waitFor();
    assert.equal(await remove.count(), 0);
    await typeTopic(topicBox(page), 'order');
    await shownCount.waitFor();
  });

  it('opens Publish on the selected topic with a suggestion, and warns about a missing key', async () => {
    await openView(page, 'Publish');
    await page.getByText(/^Suggested from the last \d+ messages$/).waitFor();
    await waitForEqual(() => topicBox(page).inputValue(), topic);
    const key = page.getByRole('textbox', { name: 'Key', exact: true });
    await key.fill('');
    const warning = page.getByRole('form').getByText('The message has no key');
    await warning.waitFor();
    await page.getByRole('button', { name: 'Publish', exact: true }).click();
    await page.getByRole('listitem').getByText('The message has no key').waitFor();
    await page.getByRole('button', { name: 'Reset to suggestion' }).click();
    await warning.waitFor({ state: 'detached' });
    await eventually('the suggested key', async () => (await key.inputValue()) || undefined);
  });

  it("navigates from a group's offset to its message", async () => {
    await openView(page, 'Groups');
    await page
      .getByRole('button', { name: /^[1-9]\d*\. Show the message at offset/ })
      .first()
      .click();
    const heading = page.getByRole('heading', { name: /partition 0, offset \d/ });
    const [offset = ''] = /\d+$/.exec(await heading.innerText()) ?? [];
    await page.locator('.records .tr.sel', { hasText: offset }).waitFor();
  });

  it('explains why lag grows when a practice consumer is killed', async () => {
    await openView(page, 'Groups');
    await page.getByRole('radio', { name: /^2:/ }).click();
    await page.locator('.status').getByText('2 consumers').waitFor();
    const summary = page.locator('.reading');
    await summary.getByText('rebalancing', { exact: true }).waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Kill practice-1' }).click();
    await summary.getByText('practice-1 stopped: its partitions are reassigned within 10 s').waitFor();
    const parts = ['.practice', '.reading', '.chart', '.ptable'];
    const tops = await Promise.all(parts.map((part) => getTop(page.locator(part))));
    assert.deepEqual(
      tops,
      tops.toSorted((top, other) => top - other),
    );
    await page.locator('.status').getByText('1 consumer').waitFor();
  });

  it('leaves room for the chart beside an editor', async () => {
    const size = page.viewportSize() ?? assert.fail();
    await page.setViewportSize({ width: 500, height: 420 });
    await button(page, 'Try next').waitFor();
    await capture(page, 'layout-example');
    await reach('the narrow strip', async () => {
      const strip = await page.locator('.example').boundingBox();
      assert.ok(strip !== null && strip.height < 30, 'the strip takes one line');
    });
    await assertInView(page.locator('.plots'));
    await button(page, 'Try next').click();
    await button(page, 'Kill a broker').click();
    await assertInView(page.getByRole('article'), 3);
    await page.setViewportSize(size);
  });

  it("shows three brokers with the replicas of the example's topic", async () => {
    await openView(page, 'Cluster');
    await waitForEqual(() => page.locator('#cluster-topic').inputValue(), topic);
    await assertInView(page.getByRole('article'), 3);
    await assertInView(page.locator('.replica'), 9);
  });

  it("unfolds the picture on the example's topic and group for Kill a broker", async () => {
    await typeTopic(page.locator('#cluster-topic'), 'coupon');
    await waitForEqual(() => page.locator('#cluster-topic').inputValue(), emptyTopic);
    await button(page, 'Fold picture').click();
    await openView(page, 'Messages');
    await button(page, 'Kill a broker').click();
    await waitForEqual(() => page.locator('#cluster-topic').inputValue(), topic);
    await waitForEqual(() => page.locator('#cluster-group').inputValue(), 'eddy-example');
    await assertInView(page.locator('.replica'), 9);
  });

  it('leads to three consumers', async () => {
    await button(page, 'Add a consumer').click();
    await button(page, 'Add a third consumer').click();
    await page.locator('.status').getByText('3 consumers').waitFor();
  });

  it('marks the group state as last known while the coordinator is down', async () => {
    await openView(page, 'Groups');
    await page.getByText('Group details').click();
    await page.getByText('Stable', { exact: true }).waitFor();
    const coordinator = /broker (\d)/.exec(await page.locator('.group-details').innerText())?.[1];
    const other = (Number(coordinator) % 3) + 1;
    for (const id of [other, coordinator]) eddy.control(`kill ${id}`);
    await page.getByText('last known: Stable').waitFor();
    assert.equal(await page.getByText('Stable', { exact: true }).count(), 0);
  });
});

async function getTop(part: Locator): Promise<number> {
  return (await part.boundingBox())?.y ?? Number.NaN;
}

/** Selects a topic as a user would: clicks the box, types part of the name and presses Enter. */
async function typeTopic(box: Locator, part: string): Promise<void> {
  await box.click();
  await box.pressSequentially(part);
  await box.press('Enter');
}

/** Drags across the histogram. `from` and `until` are fractions of its width. */
async function selectTimeRange(page: Page, from: number, until: number): Promise<void> {
  const plot = await page.locator('.histo .plot').boundingBox();
  assert.ok(plot !== null);
  const middle = plot.y + plot.height / 2;
  await page.mouse.move(plot.x + from * plot.width, middle);
  await page.mouse.down();
  await page.mouse.move(plot.x + until * plot.width, middle, { steps: 5 });
  await page.mouse.up();
}
