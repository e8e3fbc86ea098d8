/**
 * The panel's views as a person reads them, on the cluster of the example: what is filtered, who is behind
 * and why.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { FrameLocator, Locator, Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import {
  command,
  createTopic,
  killBroker,
  openEddy,
  openWorkbench,
  panelOf,
  pictures,
  recordEnd,
  type Workbench,
} from './workbench.ts';

const topic = 'ecommerce.order.event.created.v1';
const emptyTopic = 'ecommerce.coupon.event.issued.v1';

describe("the panel's views", function () {
  this.timeout(300_000);
  this.bail(true);
  let bench: Workbench | undefined;
  let page: Page;
  let panel: FrameLocator;

  before('start with the example', async function () {
    this.timeout(600_000);
    bench = await openWorkbench({ 'eddy.cluster.port': await findFreePortRange(3) }, 'orders.kafka');
    page = bench.page;
    panel = panelOf(page);
    await openEddy(page);
    await page.getByRole('button', { name: 'Start with an Example' }).click();
    await panel.getByText('Example traffic: 20 messages/s').waitFor();
    await command(page, 'Eddy: Create Topic');
    await page.locator('.quick-input-title').filter({ hasText: 'Create Topic' }).waitFor();
    await createTopic(page, emptyTopic);
    await panel.getByRole('tab', { name: 'Messages' }).click();
  });

  after('close everything', async () => {
    await bench?.close();
  });

  afterEach(async function takePicture() {
    await recordEnd(bench, this.currentTest);
  });

  it('replaces the topic when one types into its box, and keeps it when one looks', async () => {
    const box = topicBox(panel);
    await choose(box, 'order');
    assert.equal(await box.inputValue(), topic);
    await box.click();
    await panel.getByRole('option', { name: emptyTopic }).waitFor();
    await page.keyboard.press('Delete');
    await page.keyboard.press('Tab');
    assert.equal(await box.inputValue(), topic);
  });

  it('shows the time that is read as a filter, which ends with its topic', async () => {
    const remove = panel.getByRole('button', { name: 'Remove the time range' });
    const some = panel.getByText(/^[1-9][\d,]* of [1-9][\d,]* messages shown$/);
    await some.waitFor();
    await brush(page, panel, 0.2, 0.6);
    await remove.waitFor();
    await remove.click();
    await remove.waitFor({ state: 'detached' });
    await brush(page, panel, 0.2, 0.6);
    await remove.waitFor();
    await page.screenshot({ path: join(pictures, 'messages-time.png') });
    await choose(topicBox(panel), 'coupon');
    await panel.getByText('No messages yet.').waitFor();
    assert.equal(await remove.count(), 0);
    await choose(topicBox(panel), 'order');
    await some.waitFor();
  });

  it('leads from an offset of a group to its message', async () => {
    await panel.getByRole('tab', { name: 'Groups' }).click();
    await panel
      .getByRole('button', { name: /^[1-9]\d*\. Show the message at offset/ })
      .first()
      .click();
    const heading = panel.getByRole('heading', { name: /^Partition 0 offset \d/ });
    const [offset = ''] = /\d+$/.exec(await heading.innerText()) ?? [];
    await panel.locator('.records .tr.sel', { hasText: offset }).waitFor();
  });

  it('says why lag grows when a practice consumer is killed', async () => {
    await panel.getByRole('tab', { name: 'Groups' }).click();
    await panel.getByRole('radio', { name: /^2:/ }).click();
    await panel.getByText('2 consumers in the group').waitFor();
    const verdict = panel.locator('.reading');
    await verdict.getByText('Rebalancing').waitFor({ state: 'detached' });
    await panel.getByRole('button', { name: 'Kill practice-1' }).click();
    await verdict.getByText('practice-1 stopped: its partitions are reassigned within 10 s').waitFor();
    const parts = ['.practice', '.reading', '.chart', '.ptable'];
    const tops = await Promise.all(parts.map((part) => topOf(panel.locator(part))));
    assert.deepEqual(
      tops,
      tops.toSorted((one, other) => one - other),
    );
    await panel.getByText('1 consumer in the group').waitFor();
  });

  it('has three brokers side by side', async () => {
    await panel.getByRole('tab', { name: 'Cluster' }).click();
    const cards = panel.getByRole('article');
    await cards.nth(2).waitFor();
    const tops = await Promise.all([0, 1, 2].map((index) => topOf(cards.nth(index))));
    assert.equal(new Set(tops).size, 1);
  });

  it('says that a state is from earlier while the coordinator is gone', async () => {
    await panel.getByRole('tab', { name: 'Groups' }).click();
    await panel.getByText('Stable', { exact: true }).waitFor();
    const coordinator = /broker (\d)/.exec(await panel.locator('.status').innerText())?.[1];
    const other = (Number(coordinator) % 3) + 1;
    await killBroker(page, other);
    await killBroker(page, Number(coordinator));
    await panel.getByText('last known: Stable').waitFor();
    assert.equal(await panel.getByText('Stable', { exact: true }).count(), 0);
  });
});

async function topOf(part: Locator): Promise<number> {
  return (await part.boundingBox())?.y ?? Number.NaN;
}

function topicBox(panel: FrameLocator): Locator {
  return panel.getByRole('combobox', { name: 'Topic' });
}

/** As a person does: a click, a part of the name, Enter. */
async function choose(box: Locator, part: string): Promise<void> {
  await box.click();
  await box.pressSequentially(part);
  await box.press('Enter');
}

/** Selects a stretch of the histogram, from one share of its width to another. */
async function brush(page: Page, panel: FrameLocator, from: number, until: number): Promise<void> {
  const plot = await panel.locator('.histo .plot').boundingBox();
  assert.ok(plot !== null);
  const middle = plot.y + plot.height / 2;
  await page.mouse.move(plot.x + from * plot.width, middle);
  await page.mouse.down();
  await page.mouse.move(plot.x + until * plot.width, middle, { steps: 5 });
  await page.mouse.up();
}
