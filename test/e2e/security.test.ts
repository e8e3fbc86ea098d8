/**
 * Security of the embedded cluster, as a person switches it on: nothing is lost, and an application gets in
 * with the lines that are shown.
 */
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import {
  choose,
  command,
  emptyStart,
  expand,
  openEddy,
  openWorkbench,
  pick,
  pictures,
  recordEnd,
  repeatUntil,
  type,
  type Workbench,
} from './workbench.ts';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
const topic = 'ecommerce.order.event.secured.v1';
const run = promisify(execFile);

describe('security of the embedded cluster, in the workbench', function () {
  this.timeout(300_000);
  let bench: Workbench | undefined;

  after(async () => bench?.close());

  afterEach(async function takePicture() {
    await recordEnd(bench, this.currentTest);
  });

  it('is switched on with all messages kept, and shows how an application connects', async () => {
    const port = await findFreePortRange(1);
    bench = await openWorkbench(
      { 'eddy.cluster.port': port, 'eddy.cluster.brokers': 1, 'workbench.editor.useModal': 'off' },
      'orders.kafka',
    );
    const { page, host, root } = bench;
    await openEddy(page);
    await emptyStart(page).click();
    await page.getByRole('treeitem', { name: /^Broker 1/ }).waitFor();
    const servers = ['--bootstrap-servers', `127.0.0.1:${port}`];
    execFileSync(process.execPath, [cli, 'publish', topic, ...servers], { input: 'kept\n' });
    await page.getByRole('treeitem', { name: topic }).waitFor();

    const question = page.locator('.notification-toast', { hasText: 'The security settings take effect' });
    host.changeSettings({ 'eddy.cluster.securityProtocol': 'SASL_SSL', 'eddy.cluster.authorizer': true });
    // The workbench of this run does not watch its settings: it reads them when it has saved them itself.
    await command(page, 'Preferences: Open User Settings (JSON)');
    await page.locator('.view-line', { hasText: 'workbench.startupEditor' }).waitFor();
    await repeatUntil(
      page,
      () => page.keyboard.press('ControlOrMeta+S'),
      () => question.waitFor({ timeout: 5_000 }),
    );
    await question.getByRole('button', { name: 'Restart' }).click();
    await page.locator('.notification-toast', { hasText: 'Clients now connect with SASL_SSL' }).waitFor();
    // Only the restarted cluster has this row. Until it appears, the tree may still show the topic of the old
    // one.
    await page.getByRole('treeitem', { name: /^ACLs · 0/ }).waitFor();
    await page.getByRole('treeitem', { name: topic }).waitFor();
    await expand(page, 'Security · SASL_SSL');
    await command(page, 'Notifications: Clear All Notifications');
    await page.getByRole('treeitem', { name: 'user · app' }).click();
    await pick(page, 'Authentication mechanism (sasl.mechanism)', 'SCRAM-SHA-512');
    await pick(page, 'Application', 'Java');
    const file = join(root, 'client.properties');
    writeFileSync(file, await textOf(page, 'client.properties'));

    // The user gets in, and may do nothing until an ACL says so.
    const read = () => run(process.execPath, [cli, 'read', topic, '--config', file]);
    await assert.rejects(read(), /eddy: /);
    await choose(page, 'ACLs', 'Create ACL…');
    await type(page, 'User name, or *', 'app');
    await pick(page, 'Resource', 'Topic');
    await type(page, 'Name. shop.*', 'ecommerce.*');
    await pick(page, 'Permission', 'Allow');
    await pick(page, 'Operations', 'Read');
    await page.locator('.quick-input-widget input[type="text"]').press('Enter');
    await expand(page, /^ACLs · 1/);
    await page.getByRole('treeitem', { name: /^topic · ecommerce\.\*/ }).waitFor();
    await page.screenshot({ path: join(pictures, 'security-dark.png') });
    assert.match((await read()).stdout, /kept/);
  });
});

/** The lines of a document that is shown; their order on the page is not the document's. */
async function textOf(page: Page, title: string): Promise<string> {
  const lines = page.locator(`.editor-instance:has([aria-label*="${title}"]) .view-line`);
  await lines.filter({ hasText: /^ssl\.truststore\.location=/ }).waitFor();
  const texts = await lines.allTextContents();
  return texts.join('\n').replaceAll('\u00a0', ' ');
}
