/** Tests the topic field, the history and the filter by keyboard, at the width beside an editor. */
import type { Page } from 'playwright-core';
import { button, newestSend, openView, selectTopic, tabTo, topicBox, waitForPublish } from './controls.ts';
import { waitForEqual } from './reach.ts';
import { TestBed } from './testBed.ts';

const topic = 'hall.ticket.sold';

describe('the keyboard in the dashboard', () => {
  const bed = new TestBed();
  let page: Page;

  async function enterTopic(text: string, ...keys: readonly string[]): Promise<void> {
    await topicBox(page).fill(text);
    for (const key of keys) await page.keyboard.press(key);
    await topicBox(page).and(page.locator('[aria-expanded="false"]')).waitFor();
  }

  const waitForTopic = (name: string) => waitForEqual(() => topicBox(page).inputValue(), name);

  before('start the cluster', async () => {
    const cluster = await bed.startCluster();
    ({ page } = cluster);
    for (const name of [`archive.${topic}`, 'hall.door.opened', topic, 'waiters'])
      await cluster.client.createTopic({ name, partitions: 1, replicationFactor: 1 });
    await page.setViewportSize({ width: 504, height: 668 });
    await openView(page, 'Publish');
    await selectTopic(page, 'waiters');
  });

  it('completes a fragment of a topic in Publish, and prefers an exact name', async () => {
    await enterTopic('door', 'Enter');
    await waitForTopic('hall.door.opened');
    await enterTopic(`${topic} `, 'Enter');
    await waitForTopic(topic);
  });

  it('accepts a new name, even if it is a part of an existing one', async () => {
    await enterTopic('cloakroom', 'Enter');
    await waitForTopic('cloakroom');
    await page.getByText('This topic does not exist yet.').waitFor();
    await enterTopic('hall.door', 'ArrowUp', 'Enter');
    await waitForTopic('hall.door');
    await page.getByRole('button', { name: /^Create topic/ }).press('Enter');
    await page.getByText('This topic does not exist yet.').waitFor({ state: 'detached' });
  });

  it('reaches the publish history with Tab', async () => {
    await selectTopic(page, topic);
    await page.locator('.foot > vscode-button:not([disabled])').click();
    await waitForPublish(page);
    await tabTo(page, button(newestSend(page), 'Edit and resend'));
    await tabTo(page, button(page, 'Clear list'));
  });

  for (const view of ['Messages', 'Flow'] as const) {
    it(`replaces the old filter of ${view} after Ctrl+F`, async () => {
      await openView(page, view);
      const filter = page.getByRole('textbox', { name: /^Filter/ });
      await filter.fill('stalls');
      await page.keyboard.press('Control+f');
      await page.keyboard.type('balcony');
      await waitForEqual(() => filter.inputValue(), 'balcony');
    });
  }
});
