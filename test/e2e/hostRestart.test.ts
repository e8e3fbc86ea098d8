/** Tests the dashboard and Learn when the extension host stops responding, crashes and restarts. */
import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import { join } from 'node:path';
import type { FrameLocator, Locator, Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { lockFileName, readLockHolder } from '../../src/base/storedData/lockHolder.ts';
import { waitForEqual } from '../browser/reach.ts';
import { fillValue, readValue } from '../browser/valueEditor.ts';
import { eventually } from '../conformance/support.ts';
import { RawClient } from '../storedData/rawClient.ts';
import {
  captureTestEnd,
  dashboardFrame,
  learnFrame,
  openEddy,
  openWorkbench,
  runCommand,
  screenshotDir,
  startEmptyButton,
  type Workbench,
} from './workbench.ts';

const topic = 'ecommerce.order.event.created.v1';
const draft = 'typed without a host';

describe('a restart of the extension host', function () {
  this.timeout(300_000);
  this.bail(true);
  let workbench: Workbench;
  let page: Page;
  let dashboard: FrameLocator;
  let client: RawClient;

  const tab = (name: string): Locator => page.locator('.tab', { hasText: name });
  const openView = (name: string): Promise<void> => dashboard.getByRole('tab', { name }).click();
  const message = (name: string): Locator => dashboard.getByRole('gridcell', { name }).first();
  const findStored = (path: string): readonly string[] =>
    globSync(join(workbench.root, 'user-data/User/workspaceStorage/*/*', path));
  const readLayout = (): Promise<string[]> => page.locator('.tabs-container').allTextContents();
  /** Each panel has its own resource name. */
  const readPanelId = (): Promise<string | null> => tab('Eddy: Kafka').getAttribute('data-resource-name');
  const waitUntilClosed = (panelId: string | null): Promise<void> =>
    page.locator(`.tab[data-resource-name="${panelId}"]`).waitFor({ state: 'detached' });

  async function findHostProcessId(): Promise<number> {
    const [lockFile = ''] = findStored(`cluster/${lockFileName}`);
    const holder = await readLockHolder(lockFile);
    assert.ok(holder !== undefined);
    return holder.pid;
  }

  async function waitForNewHost(previousId: number): Promise<void> {
    await eventually(
      'the new host',
      async () => (await findHostProcessId()) !== previousId || undefined,
      90_000,
    );
    await page.getByRole('button', { name: '1 of 1 brokers running' }).waitFor();
    await page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
  }

  /** Resolves when the new host has started the cluster. */
  async function crashHost(): Promise<void> {
    const processId = await findHostProcessId();
    process.kill(processId, 'SIGKILL');
    await waitForNewHost(processId);
  }

  async function assertOneDashboardWithDraft(): Promise<void> {
    await waitForEqual(() => readValue(dashboard), draft);
    await waitForEqual(() => tab('Eddy: Kafka').count(), 1);
  }

  before('start a cluster, and open the dashboard beside a file', async () => {
    const port = await findFreePortRange(1);
    workbench = await openWorkbench({ 'eddy.cluster.port': port, 'eddy.cluster.brokers': 1 }, 'orders.kafka');
    ({ page } = workbench);
    dashboard = dashboardFrame(page);
    await openEddy(page);
    await startEmptyButton(page).click();
    await page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
    client = new RawClient(port);
    await client.createTopic(topic, {});
    await client.produce(topic, ['before the crash']);
    await page.locator('.pane-header', { hasText: 'Learn' }).click();
    await learnFrame(page).locator('.lessons').waitFor();
    await runCommand(page, 'Eddy: Open Dashboard');
    await openView('Messages');
    await message('before the crash').waitFor();
    await openView('Publish');
    await fillValue(dashboard, 'typed with a host');
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  after(() => workbench?.close());

  it('shows the offline state, and replaces the tab in its place with the latest draft', async () => {
    const layout = await readLayout();
    const panelId = await readPanelId();
    const processId = await findHostProcessId();
    // The workbench restarts a killed host immediately. A suspended one leaves time to type.
    process.kill(processId, 'SIGSTOP');
    try {
      await dashboard.getByRole('alert').getByText('Eddy is not responding').waitFor();
      await fillValue(dashboard, draft);
      await page.screenshot({ path: join(screenshotDir, 'host-offline.png') });
      await tab('orders.kafka').click();
    } finally {
      process.kill(processId, 'SIGKILL');
    }
    await waitUntilClosed(panelId);
    await waitForNewHost(processId);
    await assertOneDashboardWithDraft();
    await waitForEqual(readLayout, layout);
    await page.locator('.editor-group-container.active .monaco-editor.focused').waitFor();
  });

  it('connects Learn to the new host', async () => {
    await runCommand(page, 'Eddy: Stop Cluster');
    await learnFrame(page).getByRole('button', { name: 'Start cluster' }).click();
    await page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
  });

  it('responds to the ping of an idle page', async () => {
    await dashboard.locator('body').evaluate(
      () =>
        new Promise<void>((resolve) => {
          window.addEventListener('message', ({ data }) => data.type === 'pong' && resolve());
        }),
    );
    assert.equal(await dashboard.locator('#panel.offline').count(), 0);
  });

  it('has the earlier messages, and shows new ones', async () => {
    await openView('Messages');
    await message('before the crash').waitFor();
    await client.produce(topic, ['after the crash']);
    await message('after the crash').waitFor();
    await openView('Publish');
    await assertOneDashboardWithDraft();
  });

  it('replaces a tab in the background only when the user selects it', async () => {
    await runCommand(page, 'View: Join All Editor Groups');
    await page.locator('.editor-group-container').nth(1).waitFor({ state: 'detached' });
    await tab('orders.kafka').click();
    const panelId = await readPanelId();
    await crashHost();
    assert.equal(await readPanelId(), panelId);
    await tab('Eddy: Kafka').click();
    await waitUntilClosed(panelId);
    await assertOneDashboardWithDraft();
  });

  it('opens no second dashboard beside a tab that is not restored yet', async () => {
    await tab('orders.kafka').click();
    // The original URL opens a file, and VS Code then restores no editors.
    await page.evaluate((url) => history.replaceState(null, '', url), `?folder=${workbench.workspace}`);
    const reloaded = page.waitForEvent('load');
    await runCommand(page, 'Developer: Reload Window');
    await reloaded;
    await tab('Eddy: Kafka').waitFor();
    await runCommand(page, 'Eddy: Open Dashboard');
    await assertOneDashboardWithDraft();
  });
});
