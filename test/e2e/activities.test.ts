/** Tests that background activities outlive the dashboard and can be stopped without it. */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { waitForEqual } from '../browser/reach.ts';
import { fillValue, readValue, valueEditor } from '../browser/valueEditor.ts';
import { cleanUp, eventually } from '../conformance/support.ts';
import { closeDialog } from './commandEffects.ts';
import { startConsumerAtEnd } from './startConsumerAtEnd.ts';
import {
  captureTestEnd,
  dashboardFrame,
  openEddy,
  openWorkbench,
  repeatUntil,
  runCommand,
  showAllRows,
  type Workbench,
} from './workbench.ts';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
const topic = 'ecommerce.order.event.created.v1';

describe('closing the dashboard', function () {
  this.timeout(300_000);
  this.bail(true);
  let workbench: Workbench | undefined;
  let page: Page;
  let port: number;
  const clean = cleanUp();

  before('install the VSIX, and start with the example', async function () {
    this.timeout(600_000);
    port = await findFreePortRange(3);
    workbench = await openWorkbench({ 'eddy.cluster.port': port }, 'orders.kafka');
    page = workbench.page;
    await runCommand(page, 'View: Close All Editors');
    await openEddy(page);
    await page.getByRole('button', { name: 'Start with an Example' }).click();
    await dashboardFrame(page).getByText('Example traffic: 20 messages/s').waitFor();
  });

  after('close the workbench', async () => {
    await workbench?.close();
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  const row = (name: string | RegExp): Locator => page.getByRole('treeitem', { name });
  const running = (count: number): Locator =>
    page.locator('.statusbar-item', { hasText: `${count} running` });

  function countScheduledMessages(): number {
    const args = [cli, 'read', topic, '--bootstrap-servers', `127.0.0.1:${port}`];
    return execFileSync(process.execPath, args, { encoding: 'utf8' }).match(/kept/g)?.length ?? 0;
  }

  function sumCommittedOffsets(groupId: string): number {
    const args = [cli, 'groups', groupId, '--format', 'json', '--bootstrap-servers', `127.0.0.1:${port}`];
    const lines = execFileSync(process.execPath, args, { encoding: 'utf8' }).trim().split('\n');
    return lines.reduce((sum, line) => sum + JSON.parse(line).committed, 0);
  }

  /** A new dashboard opens on Flow, because the cluster has topics. */
  async function reopenPublish(): Promise<void> {
    await runCommand(page, 'Eddy: Open Dashboard');
    await dashboardFrame(page).getByRole('tab', { name: 'Flow', selected: true }).waitFor();
    await dashboardFrame(page).getByRole('tab', { name: 'Publish' }).click();
  }

  it('restores the form, schedule, filter and practice consumers on reopening', async () => {
    const dashboard = dashboardFrame(page);
    await dashboard.getByRole('tab', { name: 'Messages' }).click();
    await dashboard.getByRole('textbox', { name: 'Filter by key' }).fill('order-1');
    await dashboard.getByRole('tab', { name: 'Publish' }).click();
    await fillValue(dashboard, 'kept');
    await dashboard.getByRole('button', { name: 'Options', exact: true }).click();
    await dashboard.getByRole('combobox', { name: 'Schedule' }).click();
    await dashboard.getByRole('option', { name: 'every 1s' }).click();
    await dashboard.getByRole('button', { name: 'Start (every 1s)' }).click();
    await dashboard.getByRole('button', { name: /^Stop \(([2-9]|\d{2,}) sent\)$/ }).waitFor();
    await runCommand(page, 'View: Close All Editors');
    await row(`Publishing every 1 s · ${topic}`).waitFor();
    await row('Practice consumers: 1 · eddy-example').waitFor();
    await row('Example traffic: 20 messages/s').waitFor();
    await running(3).waitFor();
    const sent = countScheduledMessages();
    await eventually('two more scheduled messages', () => countScheduledMessages() >= sent + 2 || undefined);
    await reopenPublish();
    await dashboard.getByRole('button', { name: /^Stop \(([4-9]|\d{2,}) sent\)$/ }).waitFor();
    await waitForEqual(() => readValue(dashboard), 'kept');
    await dashboard.getByRole('radio', { name: /^1:/, checked: true }).waitFor();
    await dashboard.getByRole('tab', { name: 'Messages' }).click();
    await waitForEqual(
      () => dashboard.getByRole('textbox', { name: 'Filter by key' }).inputValue(),
      'order-1',
    );
  });

  it('accepts a 5 MB JSON paste without laying it out, and restores it on reopening', async () => {
    const dashboard = dashboardFrame(page);
    await dashboard.getByRole('tab', { name: 'Publish' }).click();
    const value = valueEditor(dashboard);
    const isIntercepted = await value.evaluate((area) => {
      const order = { name: 'order', items: [{ sku: 'abc-def', price: 12.5 }], note: '주문' };
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', JSON.stringify(new Array(38_000).fill(order), null, 2));
      const paste = new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true });
      area.dispatchEvent(paste);
      return paste.defaultPrevented;
    });
    const characters = dashboard.getByText(/^5,\d{3},\d{3} characters$/);
    const before = await characters.innerText();
    // The page freezes for seconds if the browser lays out the whole value.
    assert.ok(isIntercepted);
    assert.ok((await readValue(dashboard)).length < 5_000);
    assert.ok((await dashboard.locator('body').innerText()).length < 50_000);
    await runCommand(page, 'View: Close All Editors');
    await reopenPublish();
    await waitForEqual(() => characters.innerText(), before);
    await dashboard.getByRole('button', { name: 'Remove value' }).click();
    await waitForEqual(() => readValue(dashboard), 'kept');
  });

  // @checks eddy.activity.stop eddy.activity.choose
  it('allows stopping activities from the tree and the status bar', async () => {
    await runCommand(page, 'View: Close All Editors');
    const schedule = row(`Publishing every 1 s · ${topic}`);
    await repeatUntil(
      page,
      async () => {
        await schedule.hover();
        await schedule.getByRole('button', { name: 'Stop' }).click({ timeout: 2_000 });
      },
      () => schedule.waitFor({ state: 'detached', timeout: 5_000 }),
    );
    await running(2).click();
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Stop all' }).click();
    await row('Running').waitFor({ state: 'detached' });
    await page.locator('.statusbar-item', { hasText: /running$/ }).waitFor({ state: 'detached' });
  });

  const startConsumer = (groupId: string, handle: () => Promise<void>) =>
    startConsumerAtEnd(clean, { brokers: [`127.0.0.1:${port}`], topic, groupId }, handle);

  it("shows each group's progress, and completes a skip while the dashboard is closed", async () => {
    const [, stock, audit] = await Promise.all([
      startConsumer('payment', () => Promise.resolve()),
      startConsumer('stock', () => Promise.reject(new Error('Cannot deserialize the message.'))),
      startConsumer('audit', () => Promise.resolve()),
    ]);
    await audit.disconnect();
    await reopenPublish();
    const dashboard = dashboardFrame(page);
    await dashboard.getByRole('button', { name: 'Clear list' }).click();
    await dashboard.getByRole('button', { name: 'Options', exact: true }).click();
    await dashboard.getByRole('combobox', { name: 'Schedule' }).click();
    await dashboard.getByRole('option').first().click();
    await dashboard.getByRole('button', { name: 'Publish', exact: true }).click();
    const progress = (group: string): Locator => dashboard.locator('.group-row', { hasText: group });
    await progress('payment')
      .getByText(/ committed it$/)
      .waitFor();
    await dashboard.getByRole('button', { name: '2 stopped groups: audit' }).click();
    await progress('audit').getByText('has no running consumers').waitFor();
    await progress('stock').getByText('may be stuck').first().waitFor();
    assert.equal(await progress('audit').getByRole('button').count(), 0);
    await progress('stock').getByRole('button', { name: 'Skip message…' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Skip This Message' }).click();
    await progress('stock').getByText('Stop the consumers of stock (running: 1)').waitFor();
    await runCommand(page, 'View: Close All Editors');
    await stock.disconnect();
    await reopenPublish();
    await progress('stock').getByText('skipped it').waitFor();
  });

  // @checks eddy.finding.skipMessage
  it('shows a stuck consumer in the tree, the Groups view and Problems, until its message is skipped', async () => {
    const code = `const consumer = kafka.consumer({ groupId: 'invoices' });\nconsumer.subscribe({ topic: '${topic}' });\n`;
    writeFileSync(join(workbench?.workspace ?? '', 'invoices.js'), `import 'kafkajs';\n${code}`);
    const consumer = await startConsumer('invoices', () => Promise.reject(new Error('Unknown currency.')));
    const dashboard = dashboardFrame(page);
    await dashboard.getByRole('button', { name: 'Publish', exact: true }).click();
    await showAllRows(page);
    const finding = row(/^stuck on a message · Group invoices/);
    await finding.click({ timeout: 60_000 });
    await row(/^group invoices.*stuck on a message/).waitFor();
    await dashboard.locator('.findings').getByText('Group invoices is stuck at').waitFor();
    await dashboard.locator('.findings').getByRole('button', { name: 'Open message' }).waitFor();
    await runCommand(page, 'Problems: Focus on Problems View');
    await page.locator('.markers-panel').getByText('Group invoices is stuck at').waitFor();
    await page.locator('.markers-panel').getByText('Group invoices is stuck at').dblclick();
    await page.locator('.tab.active', { hasText: 'invoices.js' }).waitFor();
    const quickFix = page.locator('.action-widget .monaco-list-row', { hasText: 'Skip message…' });
    // VS Code cancels the request if the file's diagnostics change, and the message contains a duration.
    await repeatUntil(
      page,
      () => runCommand(page, 'Quick Fix...'),
      () => quickFix.waitFor({ timeout: 10_000 }),
    );
    await page.keyboard.press('Escape');
    // The groups of the previous test have the same client ID, but they have stopped.
    assert.equal(await row(/^stuck on a message/).count(), 1);
    await finding.click();
    await dashboard.getByRole('button', { name: 'Skip message…' }).click();
    await closeDialog(page, 'Cancel');
    await dashboard.getByRole('button', { name: 'Skip message…' }).click();
    await closeDialog(page, 'Skip This Message');
    const committedBefore = sumCommittedOffsets('invoices');
    await consumer.disconnect();
    await finding.waitFor({ state: 'detached' });
    await page.getByText('The message was skipped in').first().waitFor();
    assert.equal(sumCommittedOffsets('invoices'), committedBefore + 1);
  });
});
