/**
 * Tests integration with the editor: shared keybindings, the Problems view, completion and per-folder
 * settings.
 */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import type { Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { eventually } from '../conformance/support.ts';
import {
  captureTestEnd,
  dashboardFrame,
  joinEditorGroups,
  openEddy,
  openWorkbench,
  pickItem,
  repeatUntil,
  runCommand,
  runSubmenuItem,
  type Workbench,
} from './workbench.ts';

describe('editor integration', function () {
  this.timeout(300_000);
  let workbench: Workbench | undefined;
  let page: Page;
  let port: number;

  before('open a workspace', async function () {
    this.timeout(600_000);
    port = await findFreePortRange(3);
    workbench = await openWorkbench({ 'eddy.cluster.port': port }, 'orders.kafka');
    ({ page } = workbench);
  });

  after('close the workbench', async () => {
    await workbench?.close();
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  it('moves the focus to the next dashboard region on F6', async () => {
    await runCommand(page, 'Eddy: Start Cluster');
    await runCommand(page, 'Eddy: Open Dashboard');
    await joinEditorGroups(page);
    const dashboard = dashboardFrame(page);
    // The second region appears when the cluster runs.
    await dashboard.getByRole('tab', { name: 'Publish' }).click();
    await dashboard.locator('[data-region]').nth(1).waitFor();
    await dashboard.getByRole('tab', { name: 'Messages' }).click();
    const visitedRegions = new Set<string>();
    const focusedRegion = (): Promise<number> =>
      dashboard
        .locator('[data-region]')
        .evaluateAll((regions) => regions.findLastIndex((region) => region.matches(':focus-within')));
    for (let press = 0; press < 4; press += 1) {
      const previous = await focusedRegion();
      await page.keyboard.press('F6');
      await eventually(
        'the focus in another region',
        async () => ![-1, previous].includes(await focusedRegion()) || undefined,
      );
      visitedRegions.add(
        await dashboard.locator('[data-region]:focus-within').evaluate((region) => region.className),
      );
      assert.equal(await page.evaluate(() => document.activeElement?.tagName), 'IFRAME');
    }
    assert.ok(visitedRegions.size > 1, [...visitedRegions].join());
  });

  it('shows the Problems view after a check, even if it already has the focus', async () => {
    const problems = page.locator('.markers-panel');
    for (const _ of ['from the editor', 'from Problems']) {
      await runCommand(page, 'Eddy: Check Topic Names in Workspace');
      // No event shows that Problems stays open, so allow time for a wrong toggle to close it.
      await page.waitForTimeout(2_000);
      await problems.waitFor({ timeout: 5_000 });
    }
  });

  it('reports a created topic whose name resembles an existing one', async () => {
    await page.locator('.tab', { hasText: 'orders.kafka' }).click();
    for (const topic of ['shop.refund.event.paid.v1', 'shop.refnud.event.paid.v1']) {
      writeFileSync(
        join(workbench?.workspace ?? '', 'orders.kafka'),
        `PRODUCER refund\ntopic: ${topic}\nx\n`,
      );
      await page.locator('.view-line', { hasText: topic }).click();
      await runCommand(page, 'Eddy: Run Block at Cursor');
      await page.locator('.statusbar-item', { hasText: `Messages sent to ${topic}` }).waitFor();
    }
    await page
      .locator('.notification-toast', { hasText: 'Did you mean "shop.refund.event.paid.v1"?' })
      .waitFor();
    await runCommand(page, 'Notifications: Clear All Notifications');
  });

  it('completes a .kafka file from cluster data and corrects a misspelled directive', async () => {
    const topic = 'shop.parcel.event.sent.v1';
    const line = (text: string) => page.locator('.view-line', { hasText: text });
    const accept = async (typed: string, label: string): Promise<void> => {
      await page.keyboard.type(typed);
      await page.locator('.suggest-widget.visible .monaco-list-row.focused', { hasText: label }).waitFor();
      await page.keyboard.press('Tab');
    };
    const write = async (text: string): Promise<void> => {
      writeFileSync(join(workbench?.workspace ?? '', 'orders.kafka'), text);
      await line(text.split('\n')[0] ?? '').click();
    };
    await page.locator('.tab', { hasText: 'orders.kafka' }).click();
    await write(`PRODUCER first\ntopic: ${topic}\n{"carrier":"post"}\n`);
    await runCommand(page, 'Eddy: Run Block at Cursor');
    await repeatUntil(
      page,
      async () => {
        await page.mouse.move(0, 0);
        await page.locator('.editor-instance .view-line').getByText(topic).hover();
      },
      () =>
        page
          .locator('.monaco-hover', { hasText: /replication factor: 3.*1 message/s })
          .waitFor({ timeout: 3_000 }),
    );

    await page.mouse.move(0, 0);
    await write('PRODUCER second\n-- @clustr: embedded\n');
    await page.keyboard.press('Control+End');
    await accept('topi', 'topic');
    await accept('parcel', topic);
    await accept('\n{"', 'carrier');
    await page.keyboard.type('"{{');
    await page.locator('.suggest-widget.visible', { hasText: '$timestamp' }).waitFor();
    await accept('string.uui', 'string.uuid');
    await line('{"carrier": "{{string.uuid}}').waitFor();

    const fix = page.locator('.action-widget .monaco-list-row', { hasText: 'Change to cluster' });
    await repeatUntil(
      page,
      async () => {
        await page.keyboard.press('Escape');
        await line('@clustr').getByText('@clustr').click();
        await page.keyboard.press('Control+.');
      },
      () => fix.waitFor({ timeout: 3_000 }),
    );
    await page.keyboard.press('Enter');
    await line('-- @cluster: embedded').waitFor();
    await page.keyboard.press('Control+S');
    await page.locator('.tab.dirty').waitFor({ state: 'detached' });
  });

  // @checks eddy.topic.newKafkaFile
  it('starts a .kafka file from a topic, and fixes a block that differs from the topic', async () => {
    const topic = 'shop.parcel.event.weighed.v1';
    const line = (text: string) => page.locator('.view-line', { hasText: text });
    const open = async (name: string, lines: string): Promise<void> => {
      writeFileSync(
        join(workbench?.workspace ?? '', `${name}.kafka`),
        `PRODUCER ${name}\ntopic: ${topic}\n${lines}`,
      );
      await page.getByRole('treeitem', { name: `${name}.kafka`, exact: true }).click();
      await line(`PRODUCER ${name}`).click();
    };
    const application = new Kafka({ brokers: [`127.0.0.1:${port}`], logLevel: logLevel.NOTHING }).producer();
    const messages = [1, 2].map((id) => ({
      key: Buffer.of(0, 0, 0, 0, 0, 0, 0, id),
      value: `{"id":${id}}`,
      headers: { type: 'parcel' },
    }));
    await application.connect();
    await application.send({ topic, messages }).finally(() => application.disconnect());

    await open('untyped', 'key: 4711\n{"id":4711}\n');
    const fix = page.locator('.action-widget .monaco-list-row', { hasText: 'Apply all fixes' });
    await repeatUntil(
      page,
      async () => {
        await page.keyboard.press('Escape');
        await page.keyboard.press('Control+End');
        await page.keyboard.type(' ');
        await line('key: 4711').getByText('4711').click();
        await page.keyboard.press('Control+.');
      },
      () => fix.waitFor({ timeout: 3_000 }),
    );
    await page.keyboard.press('Enter');
    await line('key-format: long').waitFor();
    await line('headers: type=parcel').waitFor();
    await page.keyboard.press('Control+S');
    await page.locator('.tab.dirty').waitFor({ state: 'detached' });

    await openEddy(page);
    await runSubmenuItem(page, `${topic} ·`, 'More', 'New .kafka File from Topic');
    await line('Based on the recent messages').waitFor();
    await line('key: 3').waitFor();
    await runCommand(page, 'View: Revert and Close Editor');
  });

  it('adds an ignored name to the settings of the folder that overrides the setting', async () => {
    const { root = '', host } = workbench ?? {};
    const folder = join(root, 'shop');
    const settings = join(folder, '.vscode', 'settings.json');
    mkdirSync(join(folder, '.vscode'), { recursive: true });
    writeFileSync(settings, JSON.stringify({ 'eddy.naming.ignore': ['legacy'] }));
    writeFileSync(join(folder, 'shop.kafka'), 'PRODUCER one\ntopic: couponIssued\n{}\n');
    const workspace = join(root, 'both.code-workspace');
    writeFileSync(workspace, JSON.stringify({ folders: [{ path: 'ecommerce' }, { path: 'shop' }] }));
    const file = `vscode-remote://${new URL(host?.url ?? '').host}${join(folder, 'shop.kafka')}`;
    const payload = encodeURIComponent(JSON.stringify([['openFile', file]]));
    await page.goto(`${host?.url}/?workspace=${workspace}&payload=${payload}`);
    const warning = page.locator('.squiggly-warning');
    await warning.first().waitFor();
    const fix = page.locator('.action-widget .monaco-list-row', { hasText: 'Ignore couponIssued' });
    await repeatUntil(
      page,
      async () => {
        await page.keyboard.press('Escape');
        await page.locator('.view-line', { hasText: 'topic: couponIssued' }).click();
        await page.keyboard.press('Control+.');
      },
      () => fix.waitFor({ timeout: 3_000 }),
    );
    await fix.click();
    await pickItem(page, 'Select how to ignore couponIssued', 'Ignore couponIssued in this workspace');
    await warning.first().waitFor({ state: 'detached', timeout: 10_000 });
    const isSaved = () => /legacy.*couponIssued/s.test(readFileSync(settings, 'utf8')) || undefined;
    await eventually('the name in the setting of the folder', isSaved);
  });
});
