/**
 * Tests enabling security on the embedded cluster: messages survive, and a client can connect with the
 * generated configuration.
 */
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import {
  captureTestEnd,
  expand,
  fillInputBox,
  openEddy,
  openWorkbench,
  pickItem,
  repeatUntil,
  runCommand,
  runContextMenuItem,
  screenshotDir,
  showAllRows,
  startEmptyButton,
  type Workbench,
} from './workbench.ts';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
const topic = 'ecommerce.order.event.secured.v1';
const run = promisify(execFile);

describe('embedded cluster security', function () {
  this.timeout(300_000);
  let workbench: Workbench | undefined;

  after(async () => workbench?.close());

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  // @checks eddy.acl.create eddy.cluster.showClientSetup
  it('keeps all messages when enabled, and generates a working client configuration', async () => {
    const port = await findFreePortRange(1);
    workbench = await openWorkbench(
      { 'eddy.cluster.port': port, 'eddy.cluster.brokers': 1, 'workbench.editor.useModal': 'off' },
      'orders.kafka',
    );
    const { page, host, root } = workbench;
    await openEddy(page);
    await startEmptyButton(page).click();
    await page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
    const servers = ['--bootstrap-servers', `127.0.0.1:${port}`];
    execFileSync(process.execPath, [cli, 'publish', topic, ...servers], { input: 'kept\n' });
    await page.getByRole('treeitem', { name: topic }).waitFor();

    const restartPrompt = page.locator('.notification-toast', {
      hasText: 'The security settings take effect',
    });
    host.changeSettings({ 'eddy.cluster.securityProtocol': 'SASL_SSL', 'eddy.cluster.authorizer': true });
    // The test workbench does not watch its settings file. It rereads the file only after saving it.
    await runCommand(page, 'Preferences: Open User Settings (JSON)');
    await page.locator('.view-line', { hasText: 'workbench.startupEditor' }).waitFor();
    await repeatUntil(
      page,
      () => page.keyboard.press('ControlOrMeta+S'),
      () => restartPrompt.waitFor({ timeout: 5_000 }),
    );
    await restartPrompt.getByRole('button', { name: 'Restart' }).click();
    await page.locator('.statusbar-item', { hasText: 'Clients now connect with SASL_SSL' }).waitFor();
    // Only the restarted cluster has this row. Until it appears, the tree may still show the topic of the old
    // one.
    await page.getByRole('treeitem', { name: /^ACLs · 0/ }).waitFor();
    await page.getByRole('treeitem', { name: topic }).waitFor();
    await showAllRows(page);
    await expand(page, 'Security · SASL_SSL');
    await runCommand(page, 'Notifications: Clear All Notifications');
    await page.getByRole('treeitem', { name: 'user · app' }).click();
    await pickItem(page, 'Authentication mechanism (sasl.mechanism)', 'SCRAM-SHA-512');
    await pickItem(page, 'Application', 'Java');
    const file = join(root, 'client.properties');
    writeFileSync(file, await readEditorText(page, 'client.properties'));

    // The user can authenticate, but has no permissions until an ACL grants them.
    const read = () => run(process.execPath, [cli, 'read', topic, '--config', file]);
    await assert.rejects(read(), /eddy: /);
    await runContextMenuItem(page, 'ACLs', 'Create ACL…');
    await fillInputBox(page, 'User name, or *', 'app');
    await pickItem(page, 'Resource', 'Topic');
    await fillInputBox(page, 'Name. shop.*', 'ecommerce.*');
    await pickItem(page, 'Permission', 'Allow');
    await pickItem(page, 'Operations', 'Read');
    await page.locator('.quick-input-widget input[type="text"]').press('Enter');
    await expand(page, /^ACLs · 1/);
    await page.getByRole('treeitem', { name: /^topic · ecommerce\.\*/ }).waitFor();
    await page.screenshot({ path: join(screenshotDir, 'security-dark.png') });
    assert.match((await read()).stdout, /kept/);
  });
});

/** Returns the visible lines of an open document in DOM order, which may differ from document order. */
async function readEditorText(page: Page, title: string): Promise<string> {
  const lines = page.locator(`.editor-instance:has([aria-label*="${title}"]) .view-line`);
  await lines.filter({ hasText: /^ssl\.truststore\.location=/ }).waitFor();
  const texts = await lines.allTextContents();
  return texts.join('\n').replaceAll('\u00a0', ' ');
}
