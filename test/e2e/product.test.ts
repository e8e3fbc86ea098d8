/**
 * Tests the packaged VSIX in a real workbench, from starting the cluster to fixing a topic name. The tests
 * depend on each other and run in order. Screenshots go to test-results/.
 */
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import type { FrameLocator, Locator, Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { waitForPublish } from '../browser/controls.ts';
import { waitForEqual } from '../browser/reach.ts';
import { eventually } from '../conformance/support.ts';
import { assertAccessible } from './accessibility.ts';
import { publishOrderFlow } from './publishOrderFlow.ts';
import {
  captureTestEnd,
  createTopic,
  dashboardFrame,
  expand,
  joinEditorGroups,
  killBroker,
  openEddy,
  openWorkbench,
  repeatUntil,
  runCommand,
  runContextMenuItem,
  screenshotDir,
  showBrokers,
  startBroker,
  startEmptyButton,
  type Workbench,
} from './workbench.ts';

const topic = 'ecommerce.order.event.created.v1';
/** The first line of the first block in sample/orders.kafka. */
const firstBlock = 'PRODUCER order created';
/** The approximate height of two editor lines. */
const twoLinesPx = 40;
const memberScript = join(import.meta.dirname, '..', 'conformance', 'kafkajs', 'memberProcess.ts');

describe('packaged extension', function () {
  this.timeout(300_000);
  // Each test continues from the previous one, so results after a failure are meaningless.
  this.bail(true);
  let workbench: Workbench | undefined;
  let page: Page;
  let port: number;
  let consumer: ChildProcess | undefined;

  before('install the VSIX and open a workspace', async function () {
    this.timeout(600_000);
    port = await findFreePortRange(3);
    workbench = await openWorkbench({ 'eddy.cluster.port': port }, 'orders.kafka');
    ({ page } = workbench);
  });

  after('stop the consumer and close the workbench', async () => {
    consumer?.kill('SIGKILL');
    await workbench?.close();
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  // @checks eddy.cluster.start
  it('starts three brokers from the welcome view', async () => {
    await openEddy(page);
    await startEmptyButton(page).click({ timeout: 60_000 });
    await expand(page, /^Brokers · 3 · controller/);
    for (const id of [1, 2, 3]) await page.getByRole('treeitem', { name: `Broker ${id} ·` }).waitFor();
    await waitForEqual(() => page.getByRole('treeitem', { name: /Broker \d.*controller/ }).count(), 1);
  });

  // @checks eddy.topic.create
  it('creates a topic in the wizard and suggests a name that follows the convention', async () => {
    await runCommand(page, 'Eddy: Create Topic');
    const input = page.locator('.quick-input-widget input[type="text"]');
    const title = page.locator('.quick-input-title');
    await title.filter({ hasText: 'Create Topic' }).waitFor();
    await input.fill('orderCreated');
    await page.locator('.quick-input-list', { hasText: topic }).waitFor();
    await createTopic(page, topic);
  });

  // @checks eddy.kafkaFile.produce
  it('publishes a message from a CodeLens in a .kafka file', async () => {
    await clickLens(page, firstBlock, 'Publish message');
    const partition = page.getByRole('treeitem', { name: /Partition \d.* · 1 message/ }).first();
    await expand(page, topic);
    await partition.waitFor();
  });

  // @checks eddy.panel.open
  it('shows messages as they arrive, filters them and shows their details', async () => {
    await page.getByRole('treeitem', { name: topic }).click();
    await joinEditorGroups(page);
    const dashboard = dashboardFrame(page);
    const rows = dashboard.locator('.records .rows .tr');
    await dashboard.getByText('1 of 1 messages shown').waitFor();
    await waitForEqual(() => rows.count(), 1);
    await page.locator('.tab', { hasText: 'orders.kafka' }).click();
    await clickLens(page, firstBlock, 'Publish 10 messages');
    await page.locator('.tab', { hasText: 'Eddy' }).click();
    await dashboard.getByText('11 of 11 messages shown').waitFor();
    const filter = dashboard.getByRole('textbox', { name: 'Filter by key' });
    await filter.fill('order-');
    await dashboard.getByText('11 of 11 messages shown').waitFor();
    await dashboard.getByRole('button', { name: /^Expression/ }).click();
    await filter.fill('offset >= 0 && value.nothing == 1');
    await dashboard.getByText('No messages match the filter.').waitFor();
    await filter.fill('offset >=');
    await dashboard.getByText(/Invalid expression:/).waitFor();
    await page.screenshot({ path: join(screenshotDir, 'messages-invalid.png') });
    await filter.fill('has(value.orderId)');
    await dashboard.getByText('11 of 11 messages shown').waitFor();
    await rows.first().click();
    await dashboard.getByRole('heading', { name: /partition \d, offset \d/ }).waitFor();
    await dashboard.locator('.detail .code').getByText('"orderId"').waitFor();
    const goToLatest = dashboard.getByRole('button', { name: 'Go to latest' });
    await goToLatest.waitFor();
    await page.screenshot({ path: join(screenshotDir, 'message.png') });
    await page.keyboard.press('End');
    await goToLatest.waitFor({ state: 'detached' });
    await page.keyboard.press('Space');
    await goToLatest.waitFor();
    await page.keyboard.press('Space');
    await goToLatest.waitFor({ state: 'detached' });
    await rows.first().click();
    await page.keyboard.press('e');
    await dashboard.getByRole('tab', { name: 'Publish', selected: true }).waitFor();
    await dashboard.getByRole('button', { name: 'Publish', exact: true }).click();
    await waitForPublish(dashboard);
    await dashboard.getByRole('tab', { name: 'Messages' }).click();
    await dashboard.getByText('11 of 12 messages shown').waitFor();
    await goToLatest.click();
    await dashboard.getByText('12 of 12 messages shown').waitFor();
    await page.screenshot({ path: join(screenshotDir, 'messages.png') });
    await assertAccessible(dashboard, 'Messages');
    assert.equal(await page.getByRole('treeitem', { name: /^group / }).count(), 0);
    await page.locator('.tab', { hasText: 'orders.kafka' }).click();
  });

  it('shows the lag of an external KafkaJS consumer falling to 0', async () => {
    // Publish enough messages to reach every partition.
    for (let round = 0; round < 4; round += 1) {
      await clickLens(page, firstBlock, 'Publish 10 messages');
      await page
        .getByRole('treeitem', { name: new RegExp(`${topic}.* · ${22 + 10 * round} messages`) })
        .waitFor();
    }
    consumer = await startMember();
    await page.getByRole('treeitem', { name: /group billing/ }).waitFor({ timeout: 60_000 });
    await runCommand(page, 'Eddy: Open Dashboard');
    const dashboard = dashboardFrame(page);
    await dashboard.getByRole('tab', { name: 'Groups' }).click();
    await waitForLag(dashboard, '0');
    consumer.kill('SIGKILL');
    await page.locator('.tab', { hasText: 'orders.kafka' }).click();
    await clickLens(page, firstBlock, 'Publish 10 messages');
    await page.locator('.tab', { hasText: 'Eddy' }).click();
    await dashboard.getByRole('tab', { name: 'Groups' }).click();
    await waitForLag(dashboard, '10');
    await page.screenshot({ path: join(screenshotDir, 'lag-rose.png') });
    consumer = await startMember();
    await waitForLag(dashboard, '0', 60_000);
    consumer.kill('SIGKILL');
  });

  // @checks eddy.broker.injectFault
  it('shows a fault and an election in the Cluster view', async () => {
    const dashboard = dashboardFrame(page);
    await dashboard.getByRole('tab', { name: 'Cluster' }).click();
    const controller = await findBrokerId(page, 'controller');
    const other = (controller % 3) + 1;
    await runBrokerAction(dashboard, other, 'Inject fault…');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'producers send messages' }).click();
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Drop the response' }).click();
    await page
      .locator('.quick-input-list .monaco-list-row', { hasText: 'All requests to this broker' })
      .click();
    await page
      .locator('.quick-input-list .monaco-list-row', { hasText: 'All requests, until you clear the fault' })
      .click();
    await dashboard.getByText('Produce: response dropped').waitFor();
    await dashboard.getByText(`Fault injected into broker ${other}: response to Produce dropped`).waitFor();
    await page.getByRole('treeitem', { name: new RegExp(`Broker ${other}.*fault on Produce`) }).waitFor();
    await runBrokerAction(dashboard, controller, 'Kill');
    const timeline = dashboard.getByRole('list', { name: 'Timeline' });
    await timeline.getByText(`Broker ${controller} killed`).waitFor();
    await timeline.getByText(`previously broker ${controller}`).waitFor();
    await timeline.getByText(`Broker ${controller} fenced`).waitFor();
    await page.screenshot({ path: join(screenshotDir, 'cluster.png') });
    await assertAccessible(dashboard, 'Cluster');
    await dashboard.getByRole('radio', { name: 'Requests' }).click();
    consumer = await startMember(other);
    await dashboard
      .getByRole('table', { name: 'Requests' })
      .getByText(/Metadata|OffsetCommit/)
      .first()
      .waitFor();
    consumer.kill('SIGKILL');
    await dashboard.getByRole('radio', { name: 'Timeline' }).click();
    await dashboard.getByRole('button', { name: 'Start', exact: true }).click();
    await dashboard.getByRole('button', { name: 'Clear all faults' }).click();
    await dashboard.getByText('Produce: response dropped').waitFor({ state: 'detached' });
    await page.locator('.statusbar-item', { hasText: 'Kafka: 3 brokers' }).waitFor();
    await dashboard.getByRole('tab', { name: 'Groups' }).click();
  });

  // @checks eddy.broker.kill eddy.broker.start
  it("shows the new controller after the old one is killed, and keeps the killed broker's row", async () => {
    const controller = await findBrokerId(page, 'controller');
    await killBroker(page, controller);
    await page.getByRole('treeitem', { name: new RegExp(`Broker [^${controller}] · controller`) }).waitFor();
    const ledPartitions = page.getByRole('treeitem', {
      name: new RegExp(`Partition \\d.*leader ${controller}`),
    });
    await ledPartitions.first().waitFor({ state: 'detached' });
    const underReplicated = page.getByRole('treeitem', {
      name: /Partition \d · under-replicated · leader \d/,
    });
    await underReplicated.nth(2).waitFor();
    await page.locator('.statusbar-item', { hasText: 'Kafka: 2 of 3 brokers' }).waitFor();
    await page.screenshot({ path: join(screenshotDir, 'controller-killed.png') });
    await startBroker(page, controller);
    await page
      .getByRole('treeitem', { name: /Partition \d · under-replicated/ })
      .first()
      .waitFor({ state: 'detached' });
  });

  // @checks eddy.broker.isolate eddy.broker.slow eddy.cluster.healAll
  it('isolates one broker, adds latency to another, and clears both faults', async () => {
    const controller = await findBrokerId(page, 'controller');
    const other = (controller % 3) + 1;
    await runContextMenuItem(page, `Broker ${controller} ·`, 'Isolate Broker');
    await page.getByRole('treeitem', { name: `Broker ${controller} · fenced · isolated` }).waitFor();
    await page.getByRole('treeitem', { name: new RegExp(`Broker [^${controller}] · controller`) }).waitFor();
    await runContextMenuItem(page, `Broker ${other} ·`, 'Add Network Latency to Broker');
    const input = page.locator('.quick-input-widget input[type="text"]');
    await input.fill('fast');
    await page.locator('.quick-input-message', { hasText: 'Enter a delay from 1 to' }).waitFor();
    await page.screenshot({ path: join(screenshotDir, 'slow-down.png') });
    await input.fill('150');
    await input.press('Enter');
    await page.getByRole('treeitem', { name: new RegExp(`Broker ${other}.*latency \\+150 ms`) }).waitFor();
    await page.getByRole('treeitem', { name: `Broker ${controller} ·` }).hover();
    await page.locator('.statusbar-item', { hasText: 'Kafka: 2 faulty brokers' }).waitFor();
    await page.screenshot({ path: join(screenshotDir, 'drills-dark.png') });
    await toggleTheme(page, 'vs');
    await page.screenshot({ path: join(screenshotDir, 'drills-light.png') });
    await toggleTheme(page, 'vs-dark');
    await runContextMenuItem(page, 'Embedded cluster · 2 faulty brokers', 'Clear All Faults');
    for (const word of ['isolated', 'latency', 'fenced']) {
      await page
        .getByRole('treeitem', { name: new RegExp(`Broker.*${word}`) })
        .first()
        .waitFor({ state: 'detached' });
    }
  });

  it('reports the lost majority in every view while two of three brokers are down', async () => {
    const dashboard = dashboardFrame(page);
    const text = 'No majority: no leader can be elected';
    // The tree is redrawn until the cluster has recovered, and a redraw cancels the command of an open menu.
    for (const id of [1, 2, 3])
      await page.getByRole('treeitem', { name: new RegExp(`^Broker ${id} .*leader of 1`) }).waitFor();
    const controller = await findBrokerId(page, 'controller');
    const killedIds = [controller, (controller % 3) + 1];
    for (const id of killedIds) await killBroker(page, id);
    await page.getByRole('treeitem', { name: text }).waitFor();
    for (const view of ['Groups', 'Publish', 'Cluster']) {
      await dashboard.getByRole('tab', { name: view }).click();
      await dashboard.locator('.strip').getByText(text).waitFor();
    }
    await dashboard.locator('.status').getByText(text).waitFor();
    await dashboard.getByText('No majority: 1 of 3 brokers available').waitFor();
    await page.screenshot({ path: join(screenshotDir, 'no-majority.png') });
    await assertAccessible(dashboard, 'Cluster without a majority');
    for (const id of killedIds) await startBroker(page, id);
    await page.getByRole('treeitem', { name: text }).waitFor({ state: 'detached' });
    await dashboard.getByText('every partition has a leader').waitFor();
    await dashboard.getByRole('tab', { name: 'Groups' }).click();
  });

  it('has enough contrast in a light theme', async () => {
    await toggleTheme(page, 'vs');
    await assertAccessible(dashboardFrame(page), 'Groups in a light theme');
  });

  it('reports a name that breaks the convention and applies the quick fix', async () => {
    await page.locator('.tab', { hasText: 'orders.kafka' }).click();
    await page.locator('.squiggly-warning').first().waitFor();
    const name = page.locator('.view-line', { hasText: 'topic: couponIssued' });
    const fix = page.locator('.action-widget .monaco-list-row', { hasText: 'Use the existing name' });
    await repeatUntil(
      page,
      async () => {
        await page.keyboard.press('Escape');
        await name.click();
        await page.keyboard.press('Control+.');
      },
      () => fix.waitFor({ timeout: 3_000 }),
    );
    await page.keyboard.press('Enter');
    await page.locator('.quick-input-message', { hasText: 'the two topics would become one' }).waitFor();
    await page.locator('.quick-input-box input').press('Enter');
    // A Java method has the same name, but an identifier needs no preview.
    await page.locator('.view-line', { hasText: 'ecommerce.coupon.event.issued.v1' }).waitFor();
    await page.locator('.statusbar-item, .notification-toast', { hasText: 'Renamed in 1 file' }).waitFor();
    await runCommand(page, 'Notifications: Clear All Notifications');
  });

  it('names the publishers in the trace of an order', async () => {
    await publishOrderFlow(`127.0.0.1:${port}`);
    await runCommand(page, 'Eddy: Open Dashboard');
    const dashboard = dashboardFrame(page);
    await dashboard.getByRole('tab', { name: 'Messages' }).click();
    await dashboard.getByRole('textbox', { name: 'Filter by key' }).fill('');
    await dashboard.locator('#records-topic').fill('stock-orders');
    await page.keyboard.press('Enter');
    await dashboard.locator('.records .rows .tr', { hasText: '"id":23,' }).click();
    await dashboard.locator('.detail .code').waitFor();
    await page.keyboard.press('t');
    await page.locator('.quick-input-list').getByText('headers.traceparent').click();
    await dashboard.locator('#step-2', { hasText: /\+7 ms\s*stock-orders\s*stock-service/ }).waitFor();
  });

  async function startMember(bootstrapBroker = 1): Promise<ChildProcess> {
    const address = `127.0.0.1:${port + bootstrapBroker - 1}`;
    return spawn(process.execPath, [memberScript, address, 'billing', topic], {
      stdio: 'ignore',
    });
  }
});

/** Switches to the light theme (`vs`) or the dark theme (`vs-dark`). */
async function toggleTheme(page: Page, theme: 'vs' | 'vs-dark'): Promise<void> {
  await runCommand(page, 'Preferences: Toggle between Light/Dark Themes');
  await page.locator(`.monaco-workbench.${theme}`).waitFor();
  await dashboardFrame(page)
    .locator(theme === 'vs' ? 'body.vscode-light' : 'body.vscode-dark')
    .waitFor();
}

/** Returns the ID of the broker whose tree row contains `word`. */
async function findBrokerId(page: Page, word: string): Promise<number> {
  await showBrokers(page);
  const row = page.getByRole('treeitem', { name: new RegExp(`Broker \\d.*${word}`) });
  return Number(/Broker (\d)/.exec((await row.getAttribute('aria-label')) ?? '')?.[1]);
}

/** Runs an entry of a broker's menu in the Cluster view. */
async function runBrokerAction(dashboard: FrameLocator, broker: number, entry: string): Promise<void> {
  await dashboard.getByRole('button', { name: `Actions for broker ${broker}` }).click();
  await dashboard.getByRole('menuitem', { name: entry }).click();
}

/**
 * Clicks a CodeLens of the block whose first line contains `block`. Lenses are in no fixed DOM order, so it
 * is found by its position above that line.
 */
async function clickLens(page: Page, block: string, title: string): Promise<void> {
  const line = page.locator('.view-line', { hasText: block });
  const links = page.locator('.codelens-decoration a').filter({ hasText: new RegExp(`${title}$`) });
  const getTop = async (locator: Locator): Promise<number> => (await locator.boundingBox())?.y ?? Number.NaN;
  await line.waitFor();
  const link = await eventually(
    `the link "${title}" above "${block}"`,
    async () => {
      const lineTop = await getTop(line);
      for (const candidate of await links.all()) {
        const distance = lineTop - (await getTop(candidate));
        if (distance > 0 && distance < twoLinesPx) return candidate;
      }
      return undefined;
    },
    60_000,
  );
  await link.click();
}

/** Waits until the headline shows this lag. */
async function waitForLag(dashboard: FrameLocator, lag: string, timeout = 30_000): Promise<void> {
  await dashboard
    .locator('.group-lag b')
    .filter({ hasText: new RegExp(`^${lag}$`) })
    .waitFor({ timeout });
}
