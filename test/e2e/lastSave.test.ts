/** Tests that the saved cluster survives a crash and an interrupted stop. The storage starts empty. */
import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { lockFileName, readLockHolder } from '../../src/base/storedData/lockHolder.ts';
import { RawClient } from '../storedData/rawClient.ts';
import {
  captureTestEnd,
  openEddy,
  openWorkbench,
  runCommand,
  screenshotDir,
  startEmptyButton,
  type Workbench,
} from './workbench.ts';

const topic = 'ecommerce.order.event.kept.v1';

describe('last save of the embedded cluster', function () {
  this.timeout(300_000);
  let workbench: Workbench;
  let page: Page;
  let client: RawClient;

  const row = (name: string | RegExp): Locator => page.getByRole('treeitem', { name });
  const findStored = (path: string): readonly string[] =>
    globSync(join(workbench.root, 'user-data/User/workspaceStorage/*/*', path));

  beforeEach('start a cluster', async () => {
    const port = await findFreePortRange(1);
    workbench = await openWorkbench({ 'eddy.cluster.port': port, 'eddy.cluster.brokers': 1 }, 'orders.kafka');
    ({ page } = workbench);
    await page.setViewportSize({ width: 1366, height: 768 });
    await openEddy(page);
    await startEmptyButton(page).click();
    await row(/^Brokers/).waitFor();
    client = new RawClient(port);
    await client.createTopic(topic, {});
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
    await workbench?.close();
  });

  it('returns to the data of a reload after a crash, and moves it to disk on request', async () => {
    await client.produce(topic, ['saved']);
    await runCommand(page, 'Developer: Reload Window');
    await page.locator('.statusbar-item', { hasText: 'Kafka cluster restored' }).waitFor();
    await client.produce(topic, ['lost']);
    const [lockFile = ''] = findStored(`memory/${lockFileName}`);
    const extensionHost = await readLockHolder(lockFile);
    assert.ok(extensionHost !== undefined);
    // The workbench starts a new extension host automatically.
    process.kill(extensionHost.pid, 'SIGKILL');
    await row(/^Data from \d{4}-/).waitFor();
    await row('Saved · 1 topic · 1 message').waitFor();
    await row(/^Then restart your applications/).waitFor();
    await page.screenshot({ path: join(screenshotDir, 'lifecycle-crash.png') });
    await row('Keep Cluster on Disk').click();
    await row(topic).waitFor();
    assert.deepEqual(await client.read(topic), ['0:saved']);
    assert.equal(findStored(`cluster/node-1/${topic}-0`).length, 1);
  });

  it('keeps the data if the window closes immediately after Stop Cluster', async () => {
    const largeValues = new Array<string>(100).fill(`large=${'x'.repeat(1_000_000)}`);
    await client.produce(topic, [...largeValues, 'newest']);
    await client.commit('billing', topic, 2);
    await runCommand(page, 'Eddy: Stop Cluster');
    await page.reload();
    // The cluster resumes if the window has closed before the save ended. Otherwise this click starts it.
    await page
      .locator('.statusbar')
      .getByRole('button', { name: /^Eddy: .*(Kafka cluster|brokers running)/ })
      .click();
    await page.getByRole('button', { name: '1 of 1 brokers running' }).waitFor();
    assert.deepEqual(await client.read(topic, 0, largeValues.length), ['100:newest']);
    assert.equal(await client.committed('billing', topic), 2);
  });
});
