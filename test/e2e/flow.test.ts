/** Tests the Flow view with the sample's two services, from the stopped cluster to the code of a listener. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { FrameLocator, Locator, Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { assertAccessible } from './accessibility.ts';
import { type MailingTraffic, startMailingTraffic } from './startMailingTraffic.ts';
import {
  captureTestEnd,
  dashboardFrame,
  openWorkbench,
  runCommand,
  screenshotDir,
  type Workbench,
} from './workbench.ts';

describe('the Flow view in the workbench', function () {
  this.timeout(300_000);
  this.bail(true);
  let workbench: Workbench | undefined;
  let page: Page;
  let view: FrameLocator;
  let port: number;
  let traffic: MailingTraffic | undefined;
  const headline = (text: RegExp): Locator => view.locator('.flow-headline', { hasText: text });
  const row = (name: RegExp): Locator => view.getByRole('row', { name });
  const showTable = (name: string): Promise<void> => view.getByRole('radio', { name }).click();
  const edges = (style: 'solid' | 'dashed'): Locator =>
    view.locator(style === 'solid' ? '.flow-arrow:not(.flow-unseen)' : '.flow-arrow.flow-unseen');

  before('open the dashboard', async function () {
    this.timeout(600_000);
    port = await findFreePortRange(3);
    workbench = await openWorkbench({ 'eddy.cluster.port': port }, 'orders.kafka');
    ({ page } = workbench);
    view = dashboardFrame(page);
    await runCommand(page, 'View: Close All Editors');
    await runCommand(page, 'Eddy: Open Flow');
  });

  after('close the workbench', async () => {
    await Promise.all([traffic?.producer.disconnect(), traffic?.consumer.disconnect()]);
    await workbench?.close();
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  // @checks eddy.panel.openFlow
  it('draws the code dashed before anything runs', async () => {
    await headline(/The cluster is not running/).waitFor();
    await row(/^orders-service only in the code/).waitFor();
    await edges('dashed').first().waitFor({ state: 'attached' });
    assert.equal(await edges('solid').count(), 0);
  });

  it('starts the cluster, draws traffic solid, and assigns it to the services', async () => {
    await view.getByRole('button', { name: 'Start cluster' }).click();
    await view.getByTitle(/No consumer group is reading.*Services not running: 2/s).waitFor();
    traffic = await startMailingTraffic([`127.0.0.1:${port}`]);
    await showTable('Groups');
    await row(/^mailing orders-service orderCreated 0 – caught up/).waitFor();
    await edges('solid').nth(1).waitFor({ state: 'attached' });
  });

  it('is accessible in dark, light and high contrast', async () => {
    await row(/mailing/).waitFor();
    await assertAccessible(view, 'dark Flow');
    for (const [theme, bodyClass, table] of [
      ['Light Modern', 'vscode-light', 'Services'],
      ['Dark High Contrast', 'vscode-high-contrast', 'Topics'],
    ] as const) {
      // `runCommand` would run the first match, which is another command with these words.
      await page.keyboard.press('F1');
      await page.locator('.quick-input-box input').fill('>Preferences: Color Theme');
      await page.getByRole('option', { name: /^Preferences: Color Theme/ }).click();
      const picker = page.getByPlaceholder(/^Select Color Theme/);
      await picker.fill(theme);
      await page.locator('.quick-input-list .monaco-list-row', { hasText: theme }).first().click();
      await view.locator(`body.${bodyClass}`).waitFor();
      await showTable(table);
      await assertAccessible(view, `${theme} Flow`);
      await page.screenshot({ path: join(screenshotDir, `flow-${bodyClass}.png`) });
    }
  });

  it('opens the listener of a group beside the dashboard', async () => {
    await showTable('Groups');
    await row(/mailing/)
      .getByRole('button', { name: 'Go to code' })
      .click();
    await page.locator('.tab.active', { hasText: 'OrderEvents.java' }).waitFor();
    await page.locator('.tab.active', { hasText: 'Eddy: Kafka' }).waitFor();
  });
});
