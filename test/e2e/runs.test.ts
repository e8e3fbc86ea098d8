/** Runs the sample .kafka file as a test in the Test Explorer, the debugger and the packaged CLI. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import {
  captureTestEnd,
  openEddy,
  openWorkbench,
  repeatUntil,
  runCommand,
  type Workbench,
} from './workbench.ts';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
const failedCondition = 'false: value.status == "SHIPPED" (value.status is "PAID")';

describe('running a .kafka file', function () {
  this.timeout(300_000);
  let workbench: Workbench | undefined;
  let page: Page;
  let workspace: string;
  const row = (name: RegExp) => page.locator('.sidebar .monaco-list-row').and(page.getByLabel(name)).first();

  before('open the sample, with one expectation changed to fail', async function () {
    this.timeout(600_000);
    const settings = { 'eddy.cluster.port': await findFreePortRange(3), 'eddy.cluster.startOnOpen': true };
    workbench = await openWorkbench(settings, 'checkout.kafka');
    ({ page, workspace } = workbench);
    await page.locator('.testing-run-glyph').first().waitFor();
    const path = join(workspace, 'checkout.kafka');
    const failing = '-- @within: 500ms\n-- @expect: value.status == "SHIPPED"';
    writeFileSync(path, readFileSync(path, 'utf8').replace('-- @expect: value.status == "PAID"', failing));
    await runCommand(page, 'File: Revert File');
    await page.locator('.view-line', { hasText: 'SHIPPED' }).waitFor();
    await openEddy(page);
    await row(/Brokers/).waitFor();
  });

  after('close the workbench', async () => {
    await workbench?.close();
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  it('shows results and the failed condition in the Test Explorer', async () => {
    await runCommand(page, 'Testing: Focus on Test Explorer View');
    await row(/checkout.kafka/).waitFor();
    await page.locator('.testing-run-glyph').first().click();
    await row(/checkout.kafka \(Failed\)/).waitFor();
    if ((await row(/checkout.kafka/).getAttribute('aria-expanded')) !== 'true') {
      await row(/checkout.kafka/)
        .locator('.monaco-tl-twistie')
        .click();
    }
    await row(/the payment arrives \(Failed\)/).waitFor();
    await row(/each row arrives once \(Passed\)/).waitFor();
    await row(/no payment is negative \(Passed\)/).waitFor();
    // VS Code cannot load the text of a test message until late in its startup, and gives no sign when it
    // can. A peek view that is opened earlier stays empty.
    await repeatUntil(
      page,
      async () => {
        await page.keyboard.press('Escape');
        await page.locator('.test-error-content-widget', { hasText: 'No message matched' }).click();
      },
      () =>
        page
          .locator('.view-line:visible', { hasText: 'false: value.status' })
          .first()
          .waitFor({ timeout: 5_000 }),
    );
  });

  // @checks eddy.kafkaFile.debugFile
  it('steps through the blocks in the debugger and shows variables and block results', async () => {
    await runCommand(page, 'Eddy: Debug File');
    await row(/Stack Frame PRODUCER paid/).waitFor();
    await row(/region, value eu/).waitFor();
    await runCommand(page, 'Debug: Step Over');
    await row(/PRODUCER paid, value Messages published/).waitFor();
    await runCommand(page, 'Debug: Continue');
    await row(/the payment arrives, value No message matched/).waitFor();
    await runCommand(page, 'Debug: Continue');
    await page.locator('.debug-toolbar').waitFor({ state: 'hidden' });
  });

  it('reports the same results on the command line and in the JUnit file', () => {
    const args = [cli, 'run', 'checkout.kafka', '--var', 'region=kr', '--junit', 'out.xml'];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, {
      cwd: workspace,
      encoding: 'utf8',
      timeout: 60_000,
    });
    assert.equal(status, 1, stderr);
    for (const text of [failedCondition, 'region=kr', '2 passed, 1 failed'])
      assert.ok(stdout.includes(text), stdout);
    assert.match(
      readFileSync(join(workspace, 'out.xml'), 'utf8'),
      /<testsuite name="checkout.kafka" tests="3" failures="1" errors="0"/,
    );
  });
});
