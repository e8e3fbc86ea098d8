/**
 * Tests the tree's selection, controller failure, preferred leader election, re-created topics, reset and
 * snapshots.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { eventually } from '../conformance/support.ts';
import { assertAccessible } from './accessibility.ts';
import {
  captureTestEnd,
  dashboardFrame,
  fillInputBox,
  openEddy,
  openWorkbench,
  pickItem,
  runCommand,
  runContextMenuItem,
  runSubmenuItem,
  screenshotDir,
  startBroker,
  type Workbench,
} from './workbench.ts';

const topic = 'ecommerce.order.event.created.v1';
const otherTopic = 'ecommerce.coupon.event.issued.v1';

describe('leader elections and re-created topics', function () {
  this.timeout(300_000);
  this.bail(true);
  let workbench: Workbench | undefined;
  let page: Page;
  let client: ClusterClient;

  before('start the cluster with a topic', async function () {
    this.timeout(600_000);
    const port = await findFreePortRange(3);
    workbench = await openWorkbench({ 'eddy.cluster.port': port }, 'orders.kafka');
    page = workbench.page;
    const bootstrapServers = [0, 1, 2].map((index) => `127.0.0.1:${port + index}`);
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers }, clientId: 'shop-1' });
    await openEddy(page);
    await runCommand(page, 'Eddy: Start Cluster');
    await page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
    await client.createTopic({ name: topic, partitions: 3, replicationFactor: 3 });
    await page.getByRole('treeitem', { name: topic }).waitFor();
  });

  after('close the client and the workbench', async () => {
    await client?.close();
    await workbench?.close();
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  it("shows the tree's selected topic in the dashboard, and leaves the focus in the tree", async () => {
    await client.createTopic({ name: otherTopic, partitions: 1, replicationFactor: 3 });
    await runCommand(page, 'View: Close All Editors');
    await runCommand(page, 'Eddy: Open Dashboard');
    await dashboardFrame(page).getByRole('tab', { name: 'Publish' }).click();
    const topicBox = dashboardFrame(page).getByRole('combobox', { name: 'Topic' });
    for (const name of [topic, otherTopic, topic]) {
      const row = page.getByRole('treeitem', { name }).first();
      await row.click();
      await dashboardFrame(page).getByRole('tab', { name: 'Messages', selected: true }).waitFor();
      await eventually(name, async () => (await topicBox.inputValue()) === name || undefined);
      await page.locator('.sidebar .monaco-list:focus').waitFor();
    }
  });

  it('compares a controller failure with a model of Kafka with ZooKeeper', async () => {
    await runCommand(page, 'Eddy: Open Dashboard');
    const dashboard = dashboardFrame(page);
    await dashboard.getByRole('tab', { name: 'Cluster' }).click();
    await dashboard.getByRole('radio', { name: 'ZooKeeper' }).click();
    await dashboard.getByRole('button', { name: 'Kill the controller' }).click();
    const selectedFault = dashboard.getByRole('combobox', { name: 'Fault' }).locator('.selected-value');
    const text = await selectedFault.filter({ hasText: 'killed (controller)' }).textContent();
    const controller = Number(/\d/.exec(text ?? '')?.[0]);
    const table = dashboard.getByRole('table', { name: 'ZooKeeper' });
    await table.getByText(`the controller fenced broker ${controller}`).waitFor();
    await table.getByText(`the ZooKeeper session of broker ${controller} ends`).waitFor();
    await dashboard.getByRole('combobox', { name: 'Large cluster' }).click();
    await dashboard.getByRole('option', { name: '100,000 partitions' }).click();
    await table.getByText('110,012 znodes').waitFor();
    await assertAccessible(dashboard, 'ZooKeeper');
    await page.screenshot({ path: join(screenshotDir, 'zookeeper.png') });
    await startBroker(page, controller);
    await dashboard.getByRole('radio', { name: 'Timeline' }).click();
  });

  it('elects preferred leaders on request and reports the result', async () => {
    const text = /Every partition already has its preferred leader|moved back to their preferred leader/;
    // The broker that has just started may not be in sync yet, and a partial result is a notification.
    const notice = page.locator('.statusbar-item, .notification-toast', { hasText: text });
    for (const elect of [
      () => runContextMenuItem(page, 'Embedded cluster', 'Elect Preferred Leaders'),
      () => runSubmenuItem(page, topic, 'More', 'Elect Preferred Leaders'),
    ]) {
      await notice.waitFor({ state: 'hidden', timeout: 30_000 });
      await elect();
      await notice.waitFor();
      await page.screenshot({ path: join(screenshotDir, 'elected.png') });
      await runCommand(page, 'Notifications: Clear All Notifications');
    }
  });

  it("copies a topic's definition from the More submenu", async () => {
    await runSubmenuItem(page, topic, 'More', 'Copy as Terraform');
    await page.locator('.statusbar-item', { hasText: 'Copied resource "kafka_topic"' }).waitFor();
  });

  it('reports which client re-created a deleted topic', async () => {
    await runContextMenuItem(page, topic, 'Delete Topic');
    await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
    await page.getByRole('treeitem', { name: topic }).waitFor({ state: 'detached' });
    await client.produce([{ topic, value: Buffer.from('x') }]);
    const text = `Client shop-1 recreated the topic ${topic}.`;
    await page.locator('.notification-toast', { hasText: text }).waitFor();
    const dashboard = dashboardFrame(page);
    await dashboard.getByRole('tab', { name: 'Cluster' }).click();
    await dashboard.getByText(`${topic} created again by client shop-1`).waitFor();
  });

  it('saves a snapshot, resets the cluster and restores the snapshot', async () => {
    const countMessages = async () =>
      (await client.offsets([topic])).reduce((sum, { low, high }) => sum + Number(high - low), 0);
    const confirm = (name: string) => page.getByRole('dialog').getByRole('button', { name }).click();
    await runSubmenuItem(page, 'Embedded cluster', 'Reset and Snapshots', 'Save Snapshot');
    await page.locator('.quick-input-message', { hasText: 'Snapshot name' }).waitFor();
    // The input box stays open when the focus moves.
    await page.locator('.part.statusbar').focus();
    await fillInputBox(page, 'Snapshot name', 'one order');
    await page.locator('.statusbar-item', { hasText: 'Saved snapshot' }).waitFor();
    await runSubmenuItem(page, 'Embedded cluster', 'Reset and Snapshots', 'Reset Cluster');
    await confirm('Reset');
    await page.locator('.statusbar-item', { hasText: 'The cluster was reset' }).waitFor();
    assert.equal(await countMessages(), 0);
    await runSubmenuItem(page, 'Embedded cluster', 'Reset and Snapshots', 'Restore Snapshot');
    await pickItem(page, 'Select a snapshot', 'one order');
    await confirm('Restore');
    await page.locator('.notification-toast', { hasText: 'Restart connected applications' }).waitFor();
    assert.equal(await countMessages(), 1);
  });
});
