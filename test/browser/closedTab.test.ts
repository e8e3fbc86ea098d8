/** Tests what remains after a tab of `eddy ui` is closed or reloaded. */
import type { Page } from 'playwright-core';
import { cleanUp } from '../conformance/support.ts';
import { startConsumerAtEnd } from '../e2e/startConsumerAtEnd.ts';
import { button, dialog, openView, pickItem, selectOption, selectTopic } from './controls.ts';
import { waitForEqual } from './reach.ts';
import { TestBed } from './testBed.ts';
import { fillValue, readValue } from './valueEditor.ts';

describe('a closed or reloaded tab of eddy ui', function () {
  this.bail(true);
  const bed = new TestBed();
  const clean = cleanUp();
  let page: Page;
  let brokers: string[];

  before('start a cluster', async () => {
    ({ page, brokers } = await bed.startCluster('--topic', 'orders:1'));
  });

  it('passes its draft to the next tab, although an idle tab closes after it', async () => {
    const context = page.context();
    const { origin } = new URL(page.url());
    await openView(page, 'Publish');
    await selectTopic(page, 'orders');
    await fillValue(page, 'not sent yet');
    const idle = await context.newPage();
    await idle.goto(origin);
    await openView(idle, 'Publish');
    for (const tab of [page, idle]) {
      const closed = tab.waitForEvent('close');
      await tab.close({ runBeforeUnload: true });
      await closed;
    }
    page = await context.newPage();
    await page.goto(origin);
    await openView(page, 'Publish');
    await waitForEqual(() => readValue(page), 'not sent yet');
  });

  it('reports the schedule that a reload has stopped', async () => {
    await button(page, 'Options').click();
    await selectOption(page, 'Schedule', 'every 1s');
    await page.getByRole('button', { name: 'Start (every 1s)' }).click();
    await page.getByRole('button', { name: /^Stop \([1-9]\d* sent\)$/ }).waitFor();
    await page.reload();
    await page.getByText('The reload stopped your schedule.').waitFor();
  });

  it('reports the waiting reset that a reload has cancelled', async () => {
    await startConsumerAtEnd(clean, { brokers, topic: 'orders', groupId: 'billing' }, async () => {});
    await page.goto(new URL('#/groups?group=billing', page.url()).href);
    await button(page, 'More group actions').click();
    await button(page, 'Reset offsets…').click();
    await pickItem(page, 'Earliest');
    await button(dialog(page), 'OK').click();
    await page.getByText(/Stop the consumers of billing \(running/).waitFor();
    await page.reload();
    await page.getByText(/^The reload cancelled an action/).waitFor();
  });
});
