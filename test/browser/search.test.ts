/** Tests the search of a topic that is much larger than the list of the Messages view. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, capture, messageRows, pickItem } from './controls.ts';
import type { EddyProcess } from './eddyProcess.ts';
import { TestBed } from './testBed.ts';

const messageCount = 1_000_000;
const messagesPerRequest = 20_000;

describe('the search of the Messages view', function () {
  this.bail(true);
  const bed = new TestBed();
  let page: Page;
  let eddy: EddyProcess;
  let bar: Locator;

  before('publish a million messages', async () => {
    const cluster = await bed.startCluster();
    ({ page, eddy } = cluster);
    bar = page.getByRole('group', { name: 'Search' });
    await cluster.client.createTopic({ name: 'orders', partitions: 2, replicationFactor: 1 });
    for (let first = 0; first < messageCount; first += messagesPerRequest) {
      const ids = Array.from({ length: messagesPerRequest }, (_, index) => first + index);
      await cluster.client.produce(
        ids.map((id) => ({
          topic: 'orders',
          partition: id % 2,
          value: Buffer.from(`{"order":"R${id}","shop":${id % 80}}`),
        })),
      );
    }
    await page.goto(new URL('#/messages?topic=orders', page.url()).href);
    await page.getByText(/^shown: 5,000, messages read: [\d,]+/).waitFor();
  });

  async function setFilter(text: string): Promise<void> {
    await page.getByRole('textbox', { name: 'Filter by key' }).fill(text);
    await bar.getByText('The filter covers only the loaded messages (5,000).').waitFor();
  }

  it('stops, continues, and finds the oldest message', async () => {
    // The delay makes the search last until the test stops it.
    eddy.control('fault Fetch delay=2000 topic=orders');
    await setFilter('"R0"');
    await page.getByText('No loaded messages match the filter.').waitFor();
    await capture(page, 'search-offer');
    await button(bar, 'Search the whole topic').click();
    await bar.getByText(/^[1-9][\d,]* of 1,000,000 messages searched/).waitFor();
    await button(bar, 'Stop').click();
    await page.getByText('The search is incomplete.').waitFor();
    await capture(page, 'search-stopped');
    await assertAccessible(page, 'Search');
    eddy.control('heal');
    await button(bar, 'Continue').click();
    await bar.getByText(/^1,000,000 of 1,000,000 messages searched, [\d.]+ MiB read/).waitFor();
    await page.getByText('1 of 1 matches shown').waitFor();
    await messageRows(page).click();
    await page.locator('.detail .code').getByText('"R0"').waitFor();
    await capture(page, 'search-found');
  });

  it('reports what it searched if nothing matches', async () => {
    await setFilter('R1000000');
    await button(bar, 'Search the whole topic').click();
    await page.getByText('Searched all messages of orders as of').waitFor();
  });

  it('exports more matches than the list holds', async () => {
    await setFilter('"shop":7}');
    await button(bar, 'Search the whole topic').click();
    await bar.getByText('The list is full.').waitFor();
    await page.setViewportSize({ width: 760, height: 800 });
    await capture(page, 'search-full');
    await button(page, 'List options').click();
    await button(page, 'Export…').click();
    const download = page.waitForEvent('download');
    await pickItem(page, 'JSON Lines');
    await pickItem(page, 'All matches');
    const lines = readFileSync(await (await download).path(), 'utf8')
      .trimEnd()
      .split('\n');
    assert.equal(lines.length, messageCount / 80);
    await button(bar, 'Continue').click();
    await page.getByText('2,500 of 12,500 matches shown').waitFor();
    await button(bar, 'Close the search').click();
    await button(bar, 'Search the whole topic').waitFor();
  });
});
