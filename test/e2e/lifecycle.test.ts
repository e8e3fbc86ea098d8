/**
 * Tests that only a deletion loses the data of a running application. The tests depend on each other and run
 * in order.
 */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { globSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { lockFileName, readLockHolder } from '../../src/base/storedData/lockHolder.ts';
import { RegistryClient } from '../../src/client/schemas/registryClient.ts';
import { withDeadline } from '../conformance/deadline.ts';
import { eventually } from '../conformance/support.ts';
import { RawClient } from '../storedData/rawClient.ts';
import { BillingApplication } from './billingApplication.ts';
import {
  captureTestEnd,
  openEddy,
  openWorkbench,
  runCommand,
  runSubmenuItem,
  screenshotDir,
  startEmptyButton,
  stopCluster,
  type Workbench,
} from './workbench.ts';

const topic = 'ecommerce.order.event.created.v1';
const subject = 'invoice-value';
const settingsFile = '.vscode/settings.json';
const timeoutMs = 60_000;

describe('lifecycle of the embedded cluster', function () {
  this.timeout(300_000);
  this.bail(true);
  let workbench: Workbench;
  let page: Page;
  let port: number;
  let registryPort: number;
  let application: BillingApplication;

  const row = (name: string | RegExp): Locator => page.getByRole('treeitem', { name });
  const toast = (hasText: string): Locator => page.locator('.notification-toast', { hasText });
  const findStored = (path: string): readonly string[] =>
    globSync(join(workbench.root, 'user-data/User/workspaceStorage/*/*', path));
  const openRegistry = (): RegistryClient => new RegistryClient({ url: `http://127.0.0.1:${registryPort}` });

  before('start a cluster and an application', async () => {
    port = await findFreePortRange(5);
    registryPort = port + 3;
    const settings = { 'eddy.cluster.port': port, 'eddy.cluster.schemaRegistry.port': registryPort };
    workbench = await openWorkbench(settings, 'orders.kafka', { files: { [settingsFile]: '{}' } });
    ({ page } = workbench);
    await page.setViewportSize({ width: 1366, height: 768 });
    await openEddy(page);
    await startEmptyButton(page).click();
    await row(/^Brokers/).waitFor();
    await openRegistry().register(subject, { kind: 'AVRO', text: '"string"', references: [] });
    application = new BillingApplication(port, topic);
    await application.start();
    await application.publishAndVerify();
  });

  after(async () => {
    try {
      await application?.stop();
    } finally {
      await workbench?.close();
    }
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  // @checks eddy.cluster.stop
  it('shows the saved data after Stop, and continues with it after Start', async () => {
    await stopCluster(page);
    await row(`Saved · 1 topic · ${application.messageCount} messages`).waitFor();
    await capture('stopped');
    await selectRow('Start Cluster');
    await assertContinues();
  });

  // @checks eddy.cluster.restart
  it('keeps the data in a Restart', async () => {
    await waitForStop(() => runCommand(page, 'Eddy: Restart Cluster'));
    await assertContinues();
  });

  it('resumes the cluster after a reload', async () => {
    await waitForStop(() => runCommand(page, 'Developer: Reload Window'));
    await assertContinues();
  });

  it('keeps the data at Enter in the dialog of Delete Data and Stop', async () => {
    await runSubmenuItem(page, 'Embedded cluster', 'Reset and Snapshots', 'Delete Data and Stop');
    await pressEnter('Delete the data of the embedded cluster?', 'delete-running');
    await assertContinues();
  });

  it('starts again after a crash of the extension host, and the application continues', async () => {
    const holder = await readLockHolder(findStored(`cluster/${lockFileName}`)[0] ?? '');
    await waitForStop(async () => void process.kill(holder?.pid ?? assert.fail('no lock'), 'SIGKILL'));
    await assertContinues();
  });

  it('shows a port conflict in the view, and starts while its notification has no response', async () => {
    await stopCluster(page);
    const blocker = createServer((socket) => socket.destroy()).listen(port, '127.0.0.1');
    try {
      await once(blocker, 'listening');
      await selectRow('Start Cluster');
      await toast(`Port ${port} is in use`).waitFor();
      await row(`Port ${port} is in use`).waitFor();
      await row('Use Other Ports').waitFor();
      await capture('conflict');
    } finally {
      await new Promise((resolve) => blocker.close(resolve));
    }
    await selectRow('Try Again');
    await assertContinues();
  });

  it('keeps the data at Enter in the dialog of Delete Stored Data', async () => {
    await stopCluster(page);
    await row(`Saved · 1 topic · ${application.messageCount} messages`).waitFor();
    await selectRow('Delete Stored Data');
    await pressEnter('Delete all stored data of the embedded cluster?', 'delete-stored');
    await selectRow('Start Cluster');
    await assertContinues();
  });

  it('keeps running at Cancel, and keeps the data at Enter, if the number of brokers has changed', async () => {
    // The notification for the registry shows that the extension has received both settings.
    changeSettings({ 'eddy.cluster.schemaRegistry.port': port + 4, 'eddy.cluster.brokers': 2 });
    await toast('The schema registry port takes effect').waitFor();
    await runCommand(page, 'Eddy: Restart Cluster');
    await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
    await assertContinues();
    await runCommand(page, 'Eddy: Restart Cluster');
    await waitForStop(() => pressEnter('of the embedded cluster has changed from 3 to 2.', 'brokers'));
    registryPort = port + 4;
    await assertContinues();
  });

  it('offers a temporary cluster if the storage is unusable, and confirms its loss', async () => {
    await application.stop();
    await stopCluster(page);
    const [directory = ''] = findStored('cluster');
    renameSync(directory, `${directory}.hidden`);
    writeFileSync(directory, '');
    await runCommand(page, 'Eddy: Start Cluster');
    await row('Start Temporary Cluster').waitFor();
    await capture('storage-error');
    await toast('Could not start').getByRole('button', { name: 'Start Temporary Cluster' }).click();
    await row(/^Embedded cluster · lost on reload/).waitFor();
    assert.equal((await new RawClient(port).topics()).includes(topic), false);
    await runCommand(page, 'Eddy: Stop Cluster');
    await pressEnter('Delete the data of the embedded cluster?', 'temporary');
    rmSync(directory);
    renameSync(`${directory}.hidden`, directory);
    await runCommand(page, 'Eddy: Restart Cluster');
    await page.getByRole('dialog').getByRole('button', { name: 'Delete and Restart' }).click();
    await pressEnter('has changed from 3 to 2.', 'brokers');
    await row(/^Embedded cluster · 127/).waitFor();
    assert.ok((await new RawClient(port).topics()).includes(topic));
  });

  // @checks eddy.cluster.deleteData
  it('deletes the stored data on request', async () => {
    await stopCluster(page);
    await selectRow('Delete Stored Data');
    await page.getByRole('dialog').getByRole('button', { name: 'Delete', exact: true }).click();
    await startEmptyButton(page).click();
    await page.getByRole('button', { name: '2 of 2 brokers running' }).waitFor();
    assert.equal((await new RawClient(port).topics()).includes(topic), false);
    assert.deepEqual(await openRegistry().subjects(), []);
  });

  async function selectRow(name: string): Promise<void> {
    await row(name).click();
    // Otherwise the tooltip of the row below the pointer would cover the next row.
    await page.mouse.move(0, 0);
  }

  /** Changes the workspace settings, because the test workbench reads the user settings only at startup. */
  function changeSettings(settings: Readonly<Record<string, unknown>>): void {
    writeFileSync(join(workbench.workspace, settingsFile), JSON.stringify(settings));
  }

  /** Waits until the action closes a connection, because the view may never show a short stop. */
  async function waitForStop(action: () => Promise<void>): Promise<void> {
    const socket = connect(port, '127.0.0.1').resume();
    await once(socket, 'connect');
    const closed = new Promise((resolve) => socket.on('close', resolve).on('error', resolve));
    await action();
    await withDeadline('the stop of the cluster', closed, timeoutMs);
  }

  async function assertContinues(): Promise<void> {
    assert.deepEqual(await eventually('the schema', () => openRegistry().versions(subject), timeoutMs), [1]);
    await page.getByRole('button', { name: '3 of 3 brokers running' }).waitFor();
    await application.publishAndVerify();
    await row(new RegExp(`${topic}.* · ${application.messageCount} messages`)).waitFor();
  }

  async function pressEnter(question: string, screenshotName: string): Promise<void> {
    const dialog = page.getByRole('dialog', { name: question });
    await dialog.locator('.monaco-button:focus').waitFor();
    await capture(screenshotName);
    await page.keyboard.press('Enter');
    await dialog.waitFor({ state: 'detached' });
  }

  async function capture(name: string): Promise<void> {
    await page.screenshot({ path: join(screenshotDir, `lifecycle-${name}.png`) });
  }
});
