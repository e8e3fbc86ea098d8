/** Runs the packaged extension in an extension host for Windows, in the browser workbench of `npm start`. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { installCodeServer } from '../../scripts/codeServer.ts';
import { packageExtension } from '../../scripts/package.ts';
import { openBrowser } from '../e2e/browser.ts';
import { prepareBuiltins } from '../e2e/extensions.ts';
import {
  captureTestEnd,
  dashboardFrame,
  openEddy,
  openPage,
  repeatUntil,
  runCommand,
  screenshotDir,
} from '../e2e/workbench.ts';
import { prepareWorkbench } from './prepareWorkbench.ts';
import { createFolder, getWindowsPath, startNode, type WindowsProcess } from './windows.ts';

const files = {
  'shop/테스트 자료/customers.kafka': 'PRODUCER\r\ntopic: NewCustomers\r\n-- @messages: 고객.csv\r\n',
  'shop/테스트 자료/고객.csv': 'name\r\n민준\r\n서연\r\n',
};

describe('the extension on Windows', function () {
  this.timeout(300_000);
  let root: string;
  let workbench: WindowsProcess | undefined;
  let browser: Browser | undefined;
  let page: Page;

  before('start the workbench', async () => {
    root = createFolder(files);
    await installCodeServer();
    if (process.platform !== 'win32') await prepareWorkbench(process.env.WINEPREFIX ?? assert.fail());
    prepareBuiltins(root);
    renameSync(await packageExtension(root), join(root, 'eddy.vsix'));
    workbench = startNode(root, [getWindowsPath(join(import.meta.dirname, 'workbenchProcess.ts'))]);
    const [url] = await workbench.waitForOutput(/^http\S+(?=\n)/m);
    browser = await openBrowser();
    page = await openPage(browser);
    await page.goto(url);
  });

  afterEach(async function takeScreenshot() {
    mkdirSync(screenshotDir, { recursive: true });
    const log = (): string => readFileSync(join(root, 'workbench.log'), 'utf8');
    await captureTestEnd({ page, host: { log } }, this.currentTest);
  });

  after('stop the workbench', async () => {
    await browser?.close();
    if (workbench === undefined) return;
    writeFileSync(join(root, 'stop'), '');
    const { code, stderr } = await workbench.exited;
    assert.equal(code, 0, stderr);
  });

  it('starts the example, lints a file, publishes, and has the messages after a reload', async () => {
    await openEddy(page);
    await page.getByRole('button', { name: 'Start with an Example' }).click();
    await dashboardFrame(page).getByText('practice-1').first().waitFor();
    await runCommand(page, 'Eddy: Stop Example Traffic');
    // Only an extension host for Windows writes this launcher.
    const launcher = join(root, 'user-data/User/globalStorage/eddy.eddy-kafka/bin/eddy.cmd');
    assert.match(readFileSync(launcher, 'utf8'), /node\.exe/);

    await openFile(page, 'customers.kafka');
    await page.locator('.squiggly-warning, .squiggly-info').first().waitFor();

    await page.locator('.codelens-decoration a', { hasText: 'Publish 2 messages' }).click();
    const topic = page.getByRole('treeitem', { name: /^NewCustomers.*2 messages/ });
    await topic.waitFor();

    await Promise.all([page.waitForEvent('load'), runCommand(page, 'Developer: Reload Window')]);
    await topic.waitFor();
  });
});

async function openFile(page: Page, name: string): Promise<void> {
  await repeatUntil(
    page,
    async () => {
      await page.keyboard.press('F1');
      await page.locator('.quick-input-box input').fill(name, { timeout: 2_000 });
    },
    () =>
      page
        .locator('.quick-input-list .monaco-list-row', { hasText: name })
        .first()
        .click({ timeout: 10_000 }),
  );
}
