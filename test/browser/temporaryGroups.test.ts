/** Tests that 60 stopped temporary groups leave the first screen of each view to the running groups. */
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, capture, dialog, messageRows, newestSend } from './controls.ts';
import { assertInView } from './layout.ts';
import { shop } from './shopScene.ts';
import { type RunningCluster, TestBed } from './testBed.ts';
import { used } from './usedScene/names.ts';
import { UsedScene } from './usedScene/usedScene.ts';
import { fillValue } from './valueEditor.ts';

const label = '60 stopped temporary groups';

describe('stopped temporary groups', () => {
  const scene = new UsedScene();
  after(() => scene.stop());
  const bed = new TestBed();
  let cluster: RunningCluster;
  let page: Page;
  const open = (address: string) => page.goto(new URL(address, page.url()).href);
  const names = (scope: Page | Locator): Locator => scope.getByText(used.temporaryGroupPrefix);

  async function listTemporaryGroups(): Promise<readonly string[]> {
    const groupIds = (await cluster.client.groups()).map(({ groupId }) => groupId);
    return groupIds.filter((groupId) => groupId.startsWith(used.temporaryGroupPrefix));
  }

  async function assertExpands(scope: Locator): Promise<void> {
    assert.equal(await names(scope).count(), 0);
    await button(page, label).click();
    await names(scope).nth(59).waitFor();
    await button(page, label).click();
  }

  before('start the cluster', async () => {
    cluster = await bed.startCluster();
    page = cluster.page;
    await scene.start(cluster.brokers);
    await page.setViewportSize({ width: 500, height: 660 });
    // The page has seen these groups while they were running.
    await page.reload();
  });

  it('share a box and one problem with the other stopped groups of their topic', async () => {
    await open('#/flow');
    const box = page.locator('.flow-face', { hasText: /7\d stopped\s*groups/ });
    await box.waitFor();
    await page.locator('#flow-problems').click();
    const problems = page.locator('#flow-problems-popover');
    await problems.getByText(/7\d stopped groups/).waitFor();
    assert.doesNotMatch(await problems.innerText(), /try1/);
    await page.keyboard.press('Escape');
    // Flow scrolls when it has counted the dead letters. Its list must be visible even if the box is cut off.
    await page.locator('.flow-canvas').getByRole('button', { name: '4 dead letters. Open' }).waitFor();
    await box.focus();
    await box.evaluate((face) => {
      const left = face.getBoundingClientRect().right - window.innerWidth - 50;
      face.closest('.flow-picture')?.scrollBy({ left, behavior: 'instant' });
    });
    await page.keyboard.press('Enter');
    await page.keyboard.press('ArrowDown');
    await assertInView(page.locator('.more-item:focus', { hasText: 'debug-orders' }));
    await capture(page, 'stopped-box');
    await assertAccessible(page, 'Flow with an expanded box');
    await page.keyboard.press('Enter');
    await page.waitForURL(({ hash }) => hash.includes('debug-orders'));
  });

  it('take one row in Flow, unless the filter finds them', async () => {
    await open('#/flow');
    // Flow scrolls to the worst problem, so the visible groups change when it has counted the dead letters.
    const canvas = page.locator('.flow-canvas');
    await canvas.getByRole('button', { name: '4 dead letters. Open' }).waitFor();
    await assertInView(canvas.getByText(/^(billing|mailer|fulfilment|notifications)$/));
    await capture(page, 'temporary-flow');
    assert.deepEqual(await names(page).filter({ visible: true }).allTextContents(), []);
    await button(page, 'Tables').click();
    await assertInView(page.getByRole('rowheader', { name: /billing|mailer|fulfilment|notifications/ }));
    await capture(page, 'temporary-table');
    await assertAccessible(page, 'Flow with temporary groups');
    await assertExpands(page.locator('.flow-row:not(.removed)'));
    const [groupId = ''] = await listTemporaryGroups();
    await page.keyboard.press('/');
    await page.getByPlaceholder('Filter (/)').fill(groupId);
    await assertInView(button(page, groupId));
    await page.keyboard.press('Escape');
  });

  it('take the last row of the group picker', async () => {
    await open('#/groups');
    await page.locator('.group-lag').waitFor();
    assert.doesNotMatch(await page.locator('#group').inputValue(), /anonymous/);
    await page.locator('#group').click();
    await assertInView(page.getByRole('option', { name: /billing|fulfilment|notifications/ }), 3);
    await page.keyboard.press('ArrowUp');
    await page.getByRole('option', { name: label, selected: true }).waitFor();
    await capture(page, 'temporary-picker');
    await page.keyboard.press('Enter');
    await page.getByRole('option', { name: used.temporaryGroupPrefix }).nth(59).waitFor();
    await page.keyboard.press('Escape');
  });

  it('follow the deliveries of a message to the running groups', async () => {
    await open(`#/messages?topic=${shop.orders}`);
    await messageRows(page).first().click();
    const summary = page.locator('.delivery-summary');
    await assertInView(summary);
    assert.doesNotMatch(await summary.innerText(), /anonymous/);
    await page.getByRole('button', { name: /^Deliveries/ }).click();
    await button(page, label).waitFor();
    await capture(page, 'temporary-messages');
    await assertExpands(page.getByRole('group', { name: 'Deliveries' }));
  });

  it('follow the outcomes of the running groups in Publish', async () => {
    await open(`#/publish?topic=${shop.orders}`);
    await page.getByText('Suggested from the last').first().waitFor();
    await page.locator('.editor .cm-line').first().waitFor();
    await fillValue(page, '{"orderId":"o-900","amount":5}');
    await button(page, 'Publish').click();
    const line = newestSend(page).getByRole('button', { name: /^71 stopped groups: debug-orders, mina/ });
    await assertInView(line);
    await assertInView(newestSend(page).getByText(/^(billing|mailer)$/), 2);
    await capture(page, 'temporary-publish');
    const rows = newestSend(page).getByText('has no running consumers');
    assert.equal(await rows.count(), 0);
    await line.press('Enter');
    await rows.nth(70).waitFor();
  });

  it('leave the first screen of Flow to the marked path', async () => {
    await open('#/flow');
    await button(page, 'Picture').click();
    const marked = page.locator('.flow-node.flow-marked');
    await marked.nth(2).waitFor();
    await capture(page, 'stopped-path');
    await assertInView(marked, 2);
    await assertInView(marked.filter({ hasText: 'billing' }));
  });

  it('are not deleted if one of them commits during the preview', async () => {
    // A wide window always shows the tables, which have the row of these groups.
    await page.setViewportSize({ width: 1010, height: 670 });
    await open('#/flow');
    await button(page.locator('.flow-view'), 'Delete…').click();
    await names(dialog(page)).nth(59).waitFor();
    await button(dialog(page), 'OK').click();
    await dialog(page).getByText(`Delete ${label}?`).waitFor();
    await capture(page, 'temporary-preview');
    const [groupId = ''] = await listTemporaryGroups();
    await cluster.client.admin.alterGroupOffsets(groupId, [{ topic: shop.orders, partition: 0, offset: 1 }]);
    await button(dialog(page), 'Delete').click();
    await page.getByText(`Nothing was changed. The group ${groupId}`).first().waitFor();
    assert.equal((await listTemporaryGroups()).length, 60);
  });

  it('are deleted after the preview, and no other group is', async () => {
    const groupCount = (await cluster.client.groups()).length;
    await page.reload();
    await button(page, label).waitFor();
    await button(page, 'Delete…').click();
    await button(dialog(page), 'OK').click();
    await button(dialog(page), 'Delete').click();
    await page.locator('.temporary-groups').waitFor({ state: 'detached' });
    assert.deepEqual(await listTemporaryGroups(), []);
    assert.equal((await cluster.client.groups()).length, groupCount - 60);
  });
});
