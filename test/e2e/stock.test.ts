/**
 * One journey through a workbench with default settings and other extensions, which the other files switch
 * off. The tests depend on each other.
 */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel } from 'kafkajs';
import type { Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { eventually } from '../conformance/support.ts';
import { RawClient } from '../storedData/rawClient.ts';
import { hasBackup, openStockWorkbench, runGit } from './openStockWorkbench.ts';
import {
  captureTestEnd,
  openEddy,
  readStoredState,
  runCommand,
  runContextMenuItem,
  runSubmenuItem,
  type Workbench,
  waitForMenuResult,
} from './workbench.ts';

const topic = 'refundIssued';
const topicRow = `${topic} ·`;
const renamed = 'ecommerce.refund.event.issued.v1';
const groupId = 'refunds';
const timeoutMs = 60_000;
const publishIntervalMs = 400;

const consumerSource = `import { Kafka } from 'kafkajs';

const consumer = new Kafka({ brokers: [] }).consumer({ groupId: '${groupId}' });
await consumer.subscribe({ topic: '${topic}' });
`;

describe('stock workbench', function () {
  this.timeout(300_000);
  this.bail(true);
  let workbench: Workbench;
  let page: Page;
  let port: number;
  let client: RawClient;

  const lens = (text: string | RegExp) => page.locator('.codelens-decoration > *', { hasText: text });
  const line = (text: string) => page.locator('.view-line', { hasText: text });
  const status = (text: string) => page.locator('.statusbar-item', { hasText: text });
  const git = (...args: string[]) => runGit(workbench.workspace, ...args);
  const warning = () => page.locator('.squiggly-warning');

  before('install the extensions and open a Git repository', async function () {
    this.timeout(600_000);
    port = await findFreePortRange(4);
    client = new RawClient(port);
    const ports = { 'eddy.cluster.port': port, 'eddy.cluster.schemaRegistry.port': port + 3 };
    const files = {
      '.vscode/settings.json': JSON.stringify(ports),
      '.eddy/cluster.json': JSON.stringify({ topics: { [topic]: { partitions: 1 } } }),
      'refunds.kafka': `PRODUCER refund\ntopic: ${topic}\nfirst\n`,
      'refunds.js': consumerSource,
    };
    workbench = await openStockWorkbench(files, 'refunds.kafka');
    ({ page } = workbench);
  });

  after('close the workbench', () => workbench?.close());

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  it('checks names in Restricted Mode, and starts the cluster of the project once it is trusted', async () => {
    await warning().waitFor();
    await status('Restricted Mode').click();
    await page.locator('.workspace-trust-editor .monaco-button', { hasText: 'Trust' }).first().click();
    // The Git extension starts only in a trusted workspace.
    await status('main').waitFor();
    await page.getByRole('button', { name: 'Close Modal Editor' }).click();
    await runCommand(page, 'Eddy: Start Cluster');
    await status('Kafka: 3 brokers').waitFor();
  });

  it('publishes from a lens', async () => {
    await lens('Embedded cluster').waitFor();
    // While other extensions register their providers, VS Code shows cached lenses, which are not buttons.
    await page.getByRole('button', { name: /Publish message$/ }).click();
    await waitForMessage('first');
  });

  it("updates its own lens and a slow extension's lens while the lag never rests", async () => {
    await page.getByRole('treeitem', { name: 'refunds.js' }).dblclick();
    await openEddy(page);
    await client.commit(groupId, topic, 0);
    await whilePublishing(port, async () => {
      await Promise.all([waitForUpdates(/lag \d+/), waitForUpdates(/slow response \d+/)]);
    });
    const { length } = await client.read(topic);
    await lens(new RegExp(`lag ${length}\\b`)).waitFor();
  });

  // @checks eddy.topic.renameInCode
  it('renames a topic from its row while the tree updates, and changes no other file', async () => {
    git('switch', '--create', 'rename');
    const title = page.locator('.quick-input-title');
    const input = page.locator('.quick-input-box input');
    await whilePublishing(port, async () => {
      await runContextMenuItem(page, topicRow, 'Rename in Code…');
      await waitForMenuResult(page, topic, title.getByText(`Rename ${topic} everywhere`));
    });
    await input.fill(renamed);
    await input.press('Enter');
    await title.getByText(renamed).waitFor();
    await input.press('Enter');
    await page.locator('.notification-toast', { hasText: 'does not exist yet' }).waitFor();
    await runCommand(page, 'Notifications: Clear All Notifications');
    await lens('Topic not found').waitFor();
    await warning().waitFor({ state: 'detached' });
    const listChanges = () => git('--no-optional-locks', 'status', '--porcelain').trimEnd().split('\n');
    await eventually('the saved files', () => listChanges().length >= 3 || undefined, timeoutMs);
    assert.deepEqual(listChanges(), [' M .eddy/cluster.json', ' M refunds.js', ' M refunds.kafka']);
  });

  it('follows a switch of branches in the lens, the warnings and the pending changes', async () => {
    const pending = page.getByRole('treeitem', { name: /^Pending changes/ });
    await pending.waitFor();
    git('commit', '--all', '--message=Rename the topic');
    git('switch', 'main');
    await line(topic).waitFor();
    await lens(/lag \d+/).waitFor();
    await warning().waitFor();
    await pending.waitFor({ state: 'detached' });
  });

  it('restores the cluster after a reload, and publishes from an unsaved file', async () => {
    // VS Code for the browser saves all other files automatically.
    await runSubmenuItem(page, topicRow, 'More', 'New .kafka File');
    await waitForMenuResult(page, topic, line('PRODUCER'));
    await line('PRODUCER').click();
    await page.keyboard.press('Control+A');
    await page.keyboard.insertText(`PRODUCER draft\ntopic: ${topic}\nunsaved\n`);
    await line('unsaved').waitFor();
    await eventually('the backup of the file', () => hasBackup(workbench, 'unsaved') || undefined, timeoutMs);
    // The workbench in a browser stores its layout every 5 s.
    const hasStoredEditor = async () => /editorpart\.state.*untitled/.test(await readStoredState(page));
    await eventually('the stored layout', async () => (await hasStoredEditor()) || undefined, timeoutMs);
    // The original URL opens a file, and VS Code then restores no editors.
    await page.evaluate((url) => history.replaceState(null, '', url), `?folder=${workbench.workspace}`);
    await Promise.all([page.waitForEvent('load'), runCommand(page, 'Developer: Reload Window')]);
    await status('Kafka: 3 brokers').waitFor();
    await page.locator('.tab.dirty').click();
    await line('unsaved').click();
    await warning().waitFor();
    await lens('Embedded cluster').waitFor();
    await runCommand(page, 'Eddy: Run Block at Cursor');
    await waitForMessage('unsaved');
    await waitForMessage('first');
    assert.equal(git('status', '--porcelain'), '');
  });

  async function waitForMessage(value: string): Promise<void> {
    const find = async () => (await client.read(topic)).find((message) => message.endsWith(`:${value}`));
    await eventually(`the message "${value}"`, find, timeoutMs);
  }

  /** Waits for several values, because VS Code needs a few slow responses to lengthen its lens delay. */
  async function waitForUpdates(pattern: RegExp): Promise<void> {
    const read = async () => pattern.exec((await lens(pattern).allTextContents()).join())?.[0];
    let previous: string | undefined;
    for (let update = 1; update <= 4; update += 1) {
      const readNewValue = async () => {
        const value = await read();
        return value === previous ? undefined : value;
      };
      previous = await eventually(`value ${update} of the lens ${pattern}`, readNewValue, timeoutMs);
    }
  }
});

async function whilePublishing(port: number, action: () => Promise<unknown>): Promise<void> {
  const producer = new Kafka({ brokers: [`127.0.0.1:${port}`], logLevel: logLevel.NOTHING }).producer();
  const done = new AbortController();
  const publish = async (): Promise<void> => {
    while (!done.signal.aborted) {
      await producer.send({ topic, messages: [{ value: 'refund' }] });
      await sleep(publishIntervalMs);
    }
  };
  await producer.connect();
  try {
    await Promise.all([publish(), action().finally(() => done.abort())]);
  } finally {
    await producer.disconnect();
  }
}
