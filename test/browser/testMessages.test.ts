/** Tests the picker of test messages, and the confirmation of Keep as test message. */
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import {
  button,
  capture,
  newestSend,
  openView,
  selectOption,
  selectTopic,
  waitForPublish,
} from './controls.ts';
import { assertInView } from './layout.ts';
import { type RunningCluster, TestBed } from './testBed.ts';
import { fillValue, valueEditor } from './valueEditor.ts';

const blocks = ['small', 'medium', 'large'].map((name) => `PRODUCER ${name}\ntopic: boxes\n${name}\n###\n`);

describe('the test messages of the Publish form', () => {
  const bed = new TestBed({ files: { 'test-messages.kafka': blocks.join('') } });
  let cluster: RunningCluster;
  let page: Page;

  before('start the cluster', async () => {
    cluster = await bed.startCluster('--topic', 'boxes:1');
    ({ page } = cluster);
  });

  it('keeps the focus in the picker when a selection replaces a copied message', async () => {
    await cluster.client.produce([{ topic: 'boxes', value: Buffer.from('flat') }]);
    await openView(page, 'Messages');
    await selectTopic(page, 'boxes');
    await page.getByRole('row', { name: 'flat' }).click();
    await button(page, 'Edit and resend').click();
    await page.locator('#value:focus').waitFor();
    await selectOption(page, 'Message type', 'medium · saved');
    await valueEditor(page).getByText('medium').waitFor();
    await page.locator('.type-picker:focus-within .selected-value', { hasText: 'medium' }).waitFor();
    await page.keyboard.press('ArrowDown');
    await valueEditor(page).getByText('large').waitFor();
  });

  it('confirms Keep next to the Publish button, where a notification would cover it', async () => {
    await page.setViewportSize({ width: 500, height: 420 });
    await openView(page, 'Publish');
    await fillValue(page, 'round');
    await button(page, 'Message actions').click();
    await button(page, 'Keep as test message').click();
    const status = page.locator('.form-status');
    await assertInView(status.getByText('Saved the test message "kept-boxes"'));
    assert.equal(await page.locator('.notices .notice').count(), 0);
    await capture(page, 'publish-kept');
    await button(page, 'Publish').click();
    await waitForPublish(page);
  });

  it('publishes with Ctrl+Enter after a click on the button or on the tab', async () => {
    const waitForOffset = (offset: number) =>
      newestSend(page).getByText(`offset ${offset}`).waitFor({ state: 'attached' });
    await page.keyboard.press('ControlOrMeta+Enter');
    await waitForOffset(2);
    await openView(page, 'Messages');
    await page.keyboard.press('ControlOrMeta+Enter');
    await openView(page, 'Publish');
    await page.keyboard.press('ControlOrMeta+Enter');
    await waitForOffset(3);
  });
});
