/** Tests window lifecycles: reopening after a lost connection, reloading, attaching, and Restricted Mode. */
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findFreePortRange, waitForFreePort } from '../../scripts/codeServer.ts';
import { RawClient } from '../storedData/rawClient.ts';
import { findBrokenLinks } from '../unit/markdownLinks.ts';
import {
  captureTestEnd,
  dashboardFrame,
  openEddy,
  openPage,
  openWorkbench,
  runCommand,
  startBroker,
  startEmptyButton,
  type Workbench,
} from './workbench.ts';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
const topic = 'ecommerce.order.event.kept.v1';

describe('VS Code window', function () {
  this.timeout(300_000);
  let workbench: Workbench | undefined;

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
    await workbench?.close();
    workbench = undefined;
  });

  it('takes over its cluster from the previous extension host after a lost connection', async () => {
    const port = await findFreePortRange(1);
    const settings = { 'eddy.cluster.port': port, 'eddy.cluster.brokers': 1 };
    workbench = await openWorkbench(settings, 'orders.kafka', { graceSeconds: 600 });
    const { page, browser, root } = workbench;
    await openEddy(page);
    await startEmptyButton(page).click();
    await page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
    execFileSync(process.execPath, [cli, 'publish', topic, '--bootstrap-servers', `127.0.0.1:${port}`], {
      input: 'x\n',
    });
    await page.getByRole('treeitem', { name: topic }).waitFor();
    const address = page.url();
    // After a crash, the extension host keeps running and waits for its window to reconnect.
    void (await page.context().newCDPSession(page)).send('Page.crash').catch(() => {});
    await page.waitForEvent('crash');
    const newPage = await openPage(browser);
    workbench = { ...workbench, page: newPage };
    await newPage.goto(address);
    await openEddy(newPage);
    // The new browser profile has no workspace state, so the cluster does not resume automatically.
    await runCommand(newPage, 'Eddy: Start Cluster');
    await newPage.getByRole('treeitem', { name: /^Embedded cluster/ }).waitFor();
    await newPage.getByRole('treeitem', { name: topic }).waitFor();
    const storageFolders = readdirSync(join(root, 'user-data', 'User', 'workspaceStorage'));
    assert.ok(
      storageFolders.some((name) => name.endsWith('-1')),
      `VS Code reused the storage folder: ${storageFolders}`,
    );
  });

  it('stops and starts the brokers of an attached cluster, and lists its clients', async () => {
    const port = await findFreePortRange(3);
    const flags = ['--brokers', '3', '--port', String(port)];
    const owner = spawn(process.execPath, [cli, 'broker', ...flags], { stdio: ['pipe', 'pipe', 'ignore'] });
    try {
      await once(owner.stdout, 'data');
      workbench = await openWorkbench({ 'eddy.cluster.port': port }, 'orders.kafka');
      const { page } = workbench;
      await openEddy(page);
      await startEmptyButton(page).click();
      await page.getByRole('treeitem', { name: /^Attached cluster/ }).waitFor();
      await runCommand(page, 'View: Close All Editors');
      await runCommand(page, 'Eddy: Open Dashboard');
      const dashboard = dashboardFrame(page);
      await dashboard.getByRole('tab', { name: 'Cluster' }).click();
      await dashboard.getByRole('button', { name: 'Actions for broker 1' }).click();
      await dashboard.getByRole('menuitem', { name: /^Kill/ }).click();
      await dashboard.getByRole('article', { name: 'Broker 1' }).getByText('killed').waitFor();
      await page.locator('.statusbar-item', { hasText: 'Kafka: 2 of 3 brokers' }).waitFor();
      await dashboard.getByText('Show internal clients').click();
      await dashboard.getByRole('cell', { name: /^eddy connections/ }).waitFor();
      await startBroker(page, 1);
    } finally {
      owner.kill();
    }
  });

  it('offers to apply its schemas after the owner of an attached cluster has started a registry', async () => {
    const port = await findFreePortRange(2);
    const startOwner = (...flags: readonly string[]) =>
      spawn(process.execPath, [cli, 'broker', '--brokers', '1', '--port', String(port), ...flags], {
        stdio: ['pipe', 'pipe', 'ignore'],
      });
    let owner = startOwner();
    try {
      await once(owner.stdout, 'data');
      const clusterFile = { port, brokers: 1, schemas: { 'order-value': 'order.avsc' } };
      const files = { '.eddy/cluster.json': JSON.stringify(clusterFile), 'order.avsc': '"string"' };
      workbench = await openWorkbench({}, 'orders.kafka', { files });
      const { page } = workbench;
      await openEddy(page);
      await runCommand(page, 'Eddy: Start Cluster');
      const row = page.getByRole('treeitem', { name: /^Pending changes: 1/ });
      await row.getByText('no registry').waitFor();
      owner.kill();
      await once(owner, 'exit');
      owner = startOwner('--schema-registry', String(port + 1));
      await row.getByText('cluster.json').click();
      await page.locator('.monaco-dialog-box').getByRole('button', { name: 'Apply', exact: true }).click();
      await page.locator('.statusbar-item', { hasText: 'Applied .eddy/cluster.json' }).waitFor();
      await row.waitFor({ state: 'detached' });
    } finally {
      owner.kill();
    }
  });

  // @checks eddy.manual.open
  it('opens the manual, and ignores project settings and files until the folder is trusted', async () => {
    const port = await findFreePortRange(2);
    const settings = {
      'eddy.cluster.port': port,
      'eddy.cluster.brokers': 1,
      'eddy.cluster.startOnOpen': true,
    };
    const restricted = { ...settings, 'security.workspace.trust.startupPrompt': 'never' };
    workbench = await openWorkbench(restricted, 'orders.kafka', { trustWorkspace: false });
    const { page, workspace } = workbench;
    mkdirSync(join(workspace, '.vscode'));
    writeFileSync(
      join(workspace, '.vscode', 'settings.json'),
      JSON.stringify({ 'eddy.cluster.port': port + 1 }),
    );
    writeFileSync(join(workspace, '.eddy', 'cluster.json'), JSON.stringify({ topics: { declared: {} } }));
    await openEddy(page);
    const start = startEmptyButton(page);
    await start.waitFor();
    await waitForFreePort(port);
    await start.click();
    await page.getByRole('treeitem', { name: /^Embedded cluster/ }).waitFor();
    await page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
    await waitForFreePort(port + 1);
    await checkManual(workbench);
    const topic = page.locator('.sidebar .monaco-list-row', { hasText: 'declared' });
    assert.equal(await topic.count(), 0);

    await runCommand(page, 'Workspaces: Manage Workspace Trust');
    await page.locator('.workspace-trust-editor .monaco-button', { hasText: 'Trust' }).first().click();
    await page.getByRole('treeitem', { name: /^Pending changes: 1/ }).waitFor();
  });
});

/** These tests share a window, in any order. Each has its own topic, and leaves the cluster running. */
describe('VS Code window with a running cluster', function () {
  this.timeout(300_000);
  let workbench: Workbench;
  let wire: RawClient;

  before('start the cluster', async () => {
    const port = await findFreePortRange(3);
    workbench = await openWorkbench({ 'eddy.cluster.port': port }, 'orders.kafka');
    const { page } = workbench;
    await openEddy(page);
    await startEmptyButton(page).click();
    await page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
    wire = new RawClient(port);
  });

  after(() => workbench?.close());

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  it('restores its cluster after a reload', async () => {
    const { page } = workbench;
    await openEddy(page);
    await wire.createTopic(topic, { 'retention.ms': '12345678' });
    await wire.produce(topic, ['a', 'b', 'c']);
    await wire.commit('shop', topic, 2);
    await page.getByRole('treeitem', { name: topic }).waitFor();
    // The status bar can still report the restore of the other test.
    await Promise.all([page.waitForEvent('load'), runCommand(page, 'Developer: Reload Window')]);
    await page.locator('.statusbar-item', { hasText: 'Kafka cluster restored' }).waitFor();
    await page.getByRole('treeitem', { name: topic }).waitFor();
    assert.deepEqual(await wire.read(topic), ['0:a', '1:b', '2:c']);
    assert.equal(await wire.committed('shop', topic), 2);
    assert.deepEqual(await wire.configs(topic), { 'retention.ms': '12345678' });
    assert.equal(await page.locator('.notification-toast').count(), 0);
  });

  it('keeps its cluster after Add Folder to Workspace and Save Workspace As', async () => {
    const movedTopic = 'ecommerce.order.event.moved.v1';
    await wire.createTopic(movedTopic, {});
    await wire.produce(movedTopic, ['a']);
    mkdirSync(join(workbench.root, 'billing', 'invoices'), { recursive: true });
    await fixWorkspaceLoading(workbench);
    await enterWorkspace(workbench, 'Add Folder to Workspace', 'billing/');
    await wire.produce(movedTopic, ['b']);
    await enterWorkspace(workbench, 'Save Workspace As', 'billing/shop.code-workspace');
    assert.deepEqual(await wire.read(movedTopic), ['0:a', '1:b']);
  });
});

/**
 * Repairs a race of the browser workbench for the next page loads. If its empty cache and the workspace file
 * arrive in one task, it opens the workspace without folders (`waitAndInitialize` in `configuration.ts`).
 */
async function fixWorkspaceLoading({ page }: Workbench): Promise<void> {
  const applyFile = /this\.doInitialize\(\w+\),this\.onDidWorkspaceConfigurationChange\(/;
  await page.route('**/workbench.js', async (route) => {
    const response = await route.fetch();
    const body = (await response.text()).replace(
      applyFile,
      'await new Promise((next) => setTimeout(next)),$&',
    );
    await route.fulfill({ response, body });
  });
}

/** Completes the file dialog of a command, and waits for the cluster of the new workspace. */
async function enterWorkspace({ root, page }: Workbench, command: string, name: string): Promise<void> {
  const address = page.url();
  await runCommand(page, `Workspaces: ${command}`);
  await page.locator('.quick-input-list').getByText('..', { exact: true }).waitFor();
  const input = page.locator('.quick-input-box input');
  await input.fill(join(root, name));
  await page.locator('.quick-input-list').getByText('invoices', { exact: true }).waitFor();
  await input.press('Enter');
  await page.waitForURL((url) => url.href !== address);
  await page.locator('.statusbar-item', { hasText: 'Kafka cluster restored' }).waitFor();
}

/** Checks the links of the installed pages, and follows one to a page with a picture. */
async function checkManual({ root, page }: Workbench): Promise<void> {
  const files = globSync('extensions/*/{.,docs}/*.md', { cwd: root }).map((path) => join(root, path));
  assert.ok(files.length > 40);
  assert.deepEqual(
    files.flatMap((file) => findBrokenLinks(file)),
    [],
  );
  await runCommand(page, 'Eddy: Open Manual');
  const preview = dashboardFrame(page);
  await preview.getByRole('link', { name: 'Read messages' }).click();
  // The promise is rejected if the picture cannot be loaded.
  await preview.locator('img[src*="trace"]').evaluate((picture: HTMLImageElement) => picture.decode());
}
