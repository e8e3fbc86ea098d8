/**
 * Tests the first-run experience: the example, the suggested next steps, and starting the cluster
 * automatically.
 */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { findFreePortRange, waitForFreePort } from '../../scripts/codeServer.ts';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { waitForEqual } from '../browser/reach.ts';
import { eventually } from '../conformance/support.ts';
import { assertAccessible } from './accessibility.ts';
import {
  captureTestEnd,
  createTopic,
  dashboardFrame,
  expand,
  learnFrame,
  openEddy,
  openWorkbench,
  pickItem,
  readStoredState,
  runCommand,
  showAllRows,
  stopCluster,
  type Workbench,
} from './workbench.ts';

const topic = 'ecommerce.order.event.created.v1';
const couponTopic = 'ecommerce.coupon.event.issued.v1';

describe('first-run experience', function () {
  this.timeout(300_000);
  this.bail(true);
  let workbench: Workbench | undefined;
  let page: Page;
  let port: number;

  before('install the VSIX and open a workspace', async function () {
    this.timeout(600_000);
    port = await findFreePortRange(3);
    workbench = await openWorkbench({ 'eddy.cluster.port': port }, 'orders.kafka');
    page = workbench.page;
  });

  after('close the workbench', async () => {
    await workbench?.close();
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  // @checks eddy.example.start
  it('shows changing lag after two clicks', async () => {
    const clicks = await countClicks(page);
    await openEddy(page);
    await page.getByRole('button', { name: 'Start with an Example' }).click();
    const dashboard = dashboardFrame(page);
    await dashboard.getByText('Example traffic: 20 messages/s').waitFor();
    const lag = dashboard.locator('.group-lag b').filter({ hasText: /^[1-9]\d*$/ });
    const first = await lag.innerText();
    await lag.filter({ hasNotText: new RegExp(`^${first}$`) }).waitFor();
    assert.equal(await clicks(), 2);
    await assertAccessible(dashboard, 'Groups with the example');
  });

  // @checks eddy.example.stop eddy.example.remove
  it("stops the example traffic and removes the example's topic and group", async () => {
    const dashboard = dashboardFrame(page);
    const strip = dashboard.getByRole('region', { name: 'Example' });
    await strip.getByRole('button', { name: 'Stop' }).click();
    await strip.getByText('Example traffic stopped').waitFor();
    await page.getByRole('treeitem', { name: topic }).waitFor();
    await runCommand(page, 'Eddy: Remove Example');
    await strip.waitFor({ state: 'detached' });
    await page.getByRole('treeitem', { name: topic }).waitFor({ state: 'detached' });
    await page.getByRole('treeitem', { name: /^group / }).waitFor({ state: 'detached' });
  });

  it('suggests next steps in an empty cluster and selects a new topic', async () => {
    await page.getByRole('treeitem', { name: 'Copy address for your app' }).waitFor();
    const next = page.getByRole('treeitem', { name: 'Create a topic' });
    await next.click();
    await createTopic(page, topic);
    await page.getByRole('treeitem', { name: topic, selected: true }).waitFor();
    await next.waitFor({ state: 'detached' });
  });

  // @checks eddy.explorer.viewAsList eddy.explorer.viewAsTree
  it('keeps the topic selected in the list and in the tree', async () => {
    const row = page.getByRole('treeitem', { name: topic, selected: true });
    // `runCommand` presses Escape, which would clear the selection.
    const topics = page.getByRole('treeitem', { name: /^Topics/ });
    await topics.hover();
    await topics.getByRole('button', { name: 'View as List' }).click();
    await row.getByText(topic, { exact: true }).waitFor();
    await topics.getByRole('button', { name: 'View as Tree' }).click();
    await row.getByText('…order.event.created.v1', { exact: true }).waitFor();
  });

  it('offers a missing topic of the code, and selects it in its new folder', async () => {
    await runCommand(page, 'Eddy: Create Topic');
    await pickItem(page, 'Create Topic', couponTopic);
    await pickItem(page, '2/2', 'Partitions: 3');
    await page.getByRole('treeitem', { name: couponTopic, selected: true }).waitFor();
  });

  it('shows distinct names, counts and offsets at the default width', async () => {
    await publish(port, { [topic]: 1_234, [couponTopic]: 12, [`${topic}.dlq`]: 3 });
    await showAllRows(page);
    const row = (name: string) => page.getByRole('treeitem', { name });
    await row(`${topic}.dlq · 3 messages`).waitFor();
    for (const name of [`${couponTopic} · 12 messages`, `${topic} · 1,234 messages`])
      await expand(page, name);
    await row('end offset 1234').waitFor();
    // The buttons of a selected or hovered row cover its end.
    await page.getByRole('treeitem', { name: /^Brokers/ }).click();
    const sideBar = await page.locator('.part.sidebar').boundingBox();
    assert.ok(sideBar !== null && sideBar.width <= 300);
    const rows = page.getByRole('treeitem', { name: /^(ecommerce\.|Partition 0)/ });
    await waitForEqual(
      async () => (await readUncutRows(rows)).map((text) => text.replace(/leader \d/, 'leader N')),
      [
        'ecommerce',
        'coupon.event.issued.v1 12',
        'P0 offsets 0–11 · leader N',
        'order.event.created.v1 1.2k',
        'P0 offsets 0–1233 · leader N',
        '↳ .dlq 3',
      ],
    );
  });

  it('starts the cluster automatically only when the window uses Eddy', async () => {
    await stopCluster(page);
    await runCommand(page, 'View: Close All Editors');
    await runCommand(page, 'View: Show Explorer');
    workbench?.host.changeSettings({ 'eddy.cluster.startOnOpen': true });
    // The workbench in a browser stores its layout every 5 s.
    await eventually('the stored layout', async () => {
      const state = await readStoredState(page);
      const showsEddy = /"workbench\.sidebar\.activeviewletid",".*eddy/.test(state);
      const hasEditor = /editorpart\.state.*(orders\.kafka|eddy\.panel)/.test(state);
      return showsEddy || hasEditor ? undefined : true;
    });
    // The original URL would also open a file, so load the folder alone.
    await page.goto(`${workbench?.host.url}/?folder=${workbench?.workspace}`);
    await waitForFreePort(port);
    const notStarted = page.getByRole('button', { name: 'The Kafka cluster is not running' });
    await notStarted.waitFor();
    // No event shows that the cluster does not start, so watch it for a while.
    await page.waitForTimeout(2_000);
    assert.equal(await notStarted.count(), 1);
    await openEddy(page);
    await page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
  });

  it('shows commands and lessons in Korean if that is the display language', async () => {
    selectKorean(workbench?.root ?? assert.fail('no workbench'));
    await page.reload();
    await page.locator('.statusbar-item', { hasText: 'Kafka' }).first().waitFor();
    await runCommand(page, 'Eddy: 대시보드 열기');
    // A loading dashboard receives the focus, which would close the palette.
    await dashboardFrame(page).getByRole('tab').first().waitFor();
    await runCommand(page, 'Focus on 배우기 View');
    const lesson = learnFrame(page).getByText('1. 파티션과 오프셋').first();
    assert.equal(await lesson.evaluate((element) => getComputedStyle(element).wordBreak), 'keep-all');
  });
});

/** Publishes a number of messages to the first partition of each topic. */
async function publish(port: number, counts: Readonly<Record<string, number>>): Promise<void> {
  const profile = { id: 'shop', name: 'shop', bootstrapServers: [`127.0.0.1:${port}`] };
  const client = new ClusterClient({ profile, clientId: 'shop' });
  try {
    for (const [name, length] of Object.entries(counts))
      await client.produce(
        Array.from({ length }, () => ({ topic: name, partition: 0, value: Buffer.from('{}') })),
      );
  } finally {
    await client.close();
  }
}

/** Returns the label and description of the rows whose text is completely visible. */
function readUncutRows(rows: Locator): Promise<string[]> {
  return rows.locator('.monaco-icon-label-container').evaluateAll((labels) =>
    labels
      .filter((label) => label.scrollWidth <= label.clientWidth)
      .map((label) =>
        [...label.children]
          .map((part) => part.textContent)
          .join(' ')
          .trim(),
      ),
  );
}

/** Registers an empty language pack. After a reload, only extensions are in Korean. */
function selectKorean(root: string): void {
  const write = (path: string, content: unknown): void =>
    writeFileSync(join(root, path), JSON.stringify(content));
  const extensions = [{ extensionIdentifier: { id: 'test.korean' }, version: '1.0.0' }];
  const translations = { vscode: join(root, 'korean.json') };
  write('korean.json', { contents: {} });
  write('user-data/languagepacks.json', { ko: { hash: 'ko', extensions, translations } });
  write('user-data/User/argv.json', { locale: 'ko' });
}

/** Starts counting clicks in the workbench, and returns a function that reads the count. */
async function countClicks(page: Page): Promise<() => Promise<number>> {
  const counter = await page.evaluateHandle(() => {
    const state = { clicks: 0 };
    addEventListener('click', () => (state.clicks += 1), { capture: true });
    return state;
  });
  return () => counter.evaluate(({ clicks }) => clicks);
}
