/** Tests the Topics in This Workspace view: producers, consumers and navigation to the code. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import {
  captureTestEnd,
  openEddy,
  openWorkbench,
  repeatUntil,
  runCommand,
  screenshotDir,
  type Workbench,
} from './workbench.ts';

describe('Topics in This Workspace', function () {
  this.timeout(300_000);
  let workbench: Workbench | undefined;
  let page: Page;

  before('install the VSIX and open a workspace', async function () {
    this.timeout(600_000);
    workbench = await openWorkbench({}, 'orders-service/pom.xml');
    ({ page } = workbench);
  });

  after('close the workbench', async () => {
    await workbench?.close();
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  it('navigates from a topic to the line that publishes to it', async () => {
    await openEddy(page);
    await page.getByRole('button', { name: 'Topics in This Workspace Section' }).click();
    // The tree draws only the rows that fit.
    await page.getByRole('button', { name: 'Kafka Section' }).click();
    await page.getByRole('treeitem', { name: /^orderCreated/ }).click();
    await page.screenshot({ path: join(screenshotDir, 'workspace-topics.png') });
    // The neighbouring views are still rendering, which moves the rows.
    await repeatUntil(
      page,
      () => page.getByRole('treeitem', { name: /^OrderEvents\.java:19/ }).click(),
      () => page.locator('.tab.active', { hasText: 'OrderEvents.java' }).waitFor({ timeout: 5_000 }),
    );
    await page.locator('.statusbar-item', { hasText: 'Ln 19' }).waitFor();
  });

  it('shows uses with an unknown direction or an unknown topic', async () => {
    const web = join(workbench?.workspace ?? '', 'web');
    writeFileSync(join(web, 'config.yml'), 'kafka:\n  topic: audit\n');
    const send =
      'export const relay = (row) => new Kafka({}).producer().send({ topic: row.topic, messages: [] });';
    writeFileSync(join(web, 'relay.js'), `import { Kafka } from 'kafkajs';\n${send}\n`);
    await runCommand(page, 'Eddy: Check Topic Names in Workspace');
    await page.getByRole('treeitem', { name: 'audit · Used by web, direction unknown' }).click();
    await page.getByRole('treeitem', { name: 'Unknown topics · Published by web' }).waitFor();
  });
});
