/**
 * Checks the effects of the commands for `.kafka` files, topic names and the workspace's topics. The tests
 * depend on each other.
 */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createVSIX } from '@vscode/vsce';
import type { Locator } from 'playwright-core';
import { parse as parseYaml } from 'yaml';
import { installExtension } from '../../scripts/codeServer.ts';
import { waitForEqual, waitForMatch } from '../browser/reach.ts';
import { openFile, pickLabel, readEditor, readRows, saveAs } from './commandEffects.ts';
import { CommandWorkbench } from './commandWorkbench.ts';
import {
  fillInputBox,
  repeatUntil,
  runCommand,
  runContextMenuItem,
  selectMenuItems,
  startEmptyButton,
  waitForMenuResult,
} from './workbench.ts';

const orders = 'shop.order.event.created.v1';
const ticks = 'shop.clock.event.ticked.v1';
const misnamed = 'couponIssued';
const environmentsFile = '.eddy/environments.json';
const servicesFile = '.eddy/services.json';

const blocks = `PRODUCER order
topic: ${orders}
order from {{region}}

###

PRODUCER tick
topic: ${ticks}
every: 100ms
tick

###

CONSUMER billing
topic: ${orders}
from: earliest
`;

const script = `PRODUCER first
topic: ${misnamed}
first coupon

###

PRODUCER second
topic: ${misnamed}
second coupon
`;

/** Installs an empty extension with the ID of Tools for Apache Kafka. */
async function installOtherExtension(root: string): Promise<void> {
  const cwd = join(root, 'other-extension');
  const packagePath = join(root, 'other.vsix');
  const manifest = {
    publisher: 'jeppeandersen',
    name: 'vscode-kafka',
    version: '0.0.1',
    engines: { vscode: '*' },
    extensionKind: ['workspace'],
    files: ['package.json'],
  };
  mkdirSync(cwd);
  writeFileSync(join(cwd, 'package.json'), JSON.stringify(manifest));
  await createVSIX({
    cwd,
    packagePath,
    dependencies: false,
    allowMissingRepository: true,
    skipLicense: true,
  });
  await installExtension(root, packagePath);
}

describe('the commands for .kafka files, names and workspace topics', function () {
  this.timeout(300_000);
  this.bail(true);
  const editor = new CommandWorkbench({ files: { 'orders.kafka': blocks, 'script.kafka': script } });

  before('start a cluster with topics', async () => {
    await startEmptyButton(editor.page).click();
    await editor.page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
    const topics = [orders, ticks, misnamed].map((topic) => ({ topic, numPartitions: 1 }));
    await editor.withAdmin((admin) => admin.createTopics({ topics }));
  });

  // @checks eddy.kafkaFile.produceMany
  it('publishes the entered number of messages', async () => {
    await runAtLine('PRODUCER order', 'Eddy: Publish Multiple Messages at Cursor');
    await fillInputBox(editor.page, 'Number of messages', '3');
    await lens('Open in Messages').waitFor();
    assert.equal(await countMessages(orders), 3);
  });

  // @checks eddy.kafkaFile.showProducerLog
  it('lists the published messages', async () => {
    await runCommand(editor.page, 'Eddy: Show Published Messages');
    const log = await waitForMatch(() => readEditor(editor.page, 'Published messages'), /order from eu/);
    assert.equal(log.match(/order from eu/g)?.length, 3);
  });

  // @checks eddy.kafkaFile.startSchedule eddy.kafkaFile.stopSchedule
  it('publishes on a schedule until the user stops it', async () => {
    await startSchedule();
    await runAtLine('PRODUCER tick', 'Eddy: Stop Scheduled Producer at Cursor');
    assert.equal(await waitForStoppedSchedule(), await countMessages(ticks));
  });

  // @checks eddy.kafkaFile.startConsumer eddy.kafkaFile.stopConsumer
  it('removes a stopped consumer from its group', async () => {
    await lens('Start consumer').click();
    await waitForEqual(countMembers, 1);
    await lens('Stop consumer').waitFor();
    await runFileMenuItem('CONSUMER billing', 'Stop Consumer at Cursor');
    await waitForEqual(countMembers, 0);
    await lens('Start consumer').waitFor();
  });

  // @checks eddy.kafkaFile.stopAll
  it('stops a consumer and a schedule together', async () => {
    const countBefore = await countMessages(ticks);
    await startConsumer();
    await startSchedule();
    await runCommand(editor.page, 'Eddy: Stop All Consumers and Scheduled Producers');
    await waitForEqual(countMembers, 0);
    assert.equal(countBefore + (await waitForStoppedSchedule()), await countMessages(ticks));
  });

  // @checks eddy.kafkaFile.showVariables
  it('shows the value of a variable, and opens its definition', async () => {
    await runAtLine('PRODUCER order', 'Eddy: Show Variables');
    const item = editor.page.locator('.quick-input-list .monaco-list-row', { hasText: 'region' });
    assert.match(await item.innerText(), /^region\s*eu\s+\.eddy.environments\.json$/);
    await item.click();
    await waitForMatch(() => readEditor(editor.page, 'environments.json'), /"region": "eu"/);
  });

  // @checks eddy.kafkaFile.editEnvironments
  it('opens the environments file, and creates it only if it is missing', async () => {
    const original = editor.readFile(environmentsFile);
    await runCommand(editor.page, 'View: Close All Editors');
    await openFile(editor.page, 'orders.kafka');
    await runFileMenuItem('PRODUCER order', 'Edit Environments');
    await waitForMatch(() => readEditor(editor.page, 'environments.json'), /"region": "eu"/);
    assert.equal(editor.readFile(environmentsFile), original);

    await runCommand(editor.page, 'View: Close All Editors');
    rmSync(editor.getPath(environmentsFile));
    await openFile(editor.page, 'orders.kafka');
    await runFileMenuItem('PRODUCER order', 'Edit Environments');
    await waitForMatch(() => readEditor(editor.page, 'environments.json'), /\$shared/);
    assert.deepEqual(JSON.parse(editor.readFile(environmentsFile)), { $shared: {}, embedded: {} });
  });

  // @checks eddy.naming.audit
  it("reports the cluster's topic that breaks the convention", async () => {
    await runCommand(editor.page, 'Eddy: Audit Topic Names');
    await waitForMatch(() => readEditor(editor.page, 'Topic Names on'), new RegExp(misnamed));
  });

  // @checks eddy.naming.exportAudit
  it('copies and saves the results for all topic names', async () => {
    const { page } = editor;
    const button = page.getByRole('button', { name: 'Save or Copy Audit Results…' });
    await button.click();
    await pickLabel(page, 'Copy as CSV');
    const csv = await waitForMatch(() => editor.readClipboard(), /^name,verdict,/);
    for (const topic of [orders, ticks, misnamed]) assert.ok(csv.includes(`\n"${topic}",`), csv);

    await button.click();
    await pickLabel(page, 'Save as JSON…');
    await saveAs(page, editor.getPath('audit.json'));
    const json = await waitForMatch(() => editor.readFile('audit.json'), /^\}$/m);
    const names: readonly { readonly name: string; readonly findings: readonly unknown[] }[] =
      JSON.parse(json).names;
    const withFindings = names.filter(({ findings }) => findings.length > 0).map(({ name }) => name);
    assert.deepEqual(withFindings, [misnamed]);
  });

  // @checks eddy.workspaceTopics.exportAsyncApi
  it("exports the services' operations as AsyncAPI", async () => {
    await runCommand(editor.page, 'Eddy: Export Topics as AsyncAPI');
    const text = await waitForMatch(() => readEditor(editor.page, 'asyncapi'), /web\.send\.orderCreated/);
    const { channels, operations } = parseYaml(text);
    assert.deepEqual(channels.orderCreated, { address: 'orderCreated' });
    assert.equal(operations['web.receive.ecommerce.order.event.created.v1'].action, 'receive');
  });

  // @checks eddy.workspaceTopics.exportMermaid
  it('exports a diagram with an arrow from the publisher to its topic', async () => {
    await runCommand(editor.page, 'Eddy: Export Topics as Mermaid Diagram');
    const text = await waitForMatch(() => readEditor(editor.page, '# Topics'), /flowchart LR.*-->/s);
    const service = /(service\d+)\["web"\]/.exec(text)?.[1];
    const topic = /(topic\d+)\(\["orderCreated"\]\)/.exec(text)?.[1];
    assert.match(text, new RegExp(`${service} --> ${topic}$`, 'm'));
  });

  // @checks eddy.workspaceTopics.markAsFalse
  it('hides a topic as incorrect, and saves that for the team', async () => {
    const { page } = editor;
    assert.equal(existsSync(editor.getPath(servicesFile)), false);
    await page.getByRole('button', { name: 'Topics in This Workspace Section' }).click();
    await runContextMenuItem(page, /^orderCreated/, 'Hide as Incorrect');
    await waitForMenuResult(page, 'orderCreated', statement());
    await confirmSelection();
    await waitForMatch(() => editor.readFile(servicesFile), /orderCreated/);
    await page.getByRole('treeitem', { name: /^orderCreated/ }).waitFor({ state: 'detached' });
  });

  // @checks eddy.workspaceTopics.restore
  it('restores the hidden topic', async () => {
    await runCommand(editor.page, 'Eddy: Restore Items Hidden as Incorrect');
    await statement().waitFor();
    await confirmSelection();
    await waitForMatch(() => readRows(editor.page), /^orderCreated/m);
    assert.doesNotMatch(editor.readFile(servicesFile), /orderCreated/);
  });

  // @checks eddy.kafkaFile.runFile
  it('runs all blocks of a file in their order', async () => {
    await openFile(editor.page, 'script.kafka');
    await editor.page.getByRole('button', { name: 'Run File', exact: true }).click();
    await waitForEqual(() => countMessages(misnamed), 2);
    const { stdout } = await editor.runCli(['read', misnamed]);
    assert.match(stdout, /first coupon.*second coupon/s);
  });

  // @checks eddy.kafkaFile.chooseLenses
  it('shows its lenses only if the user selects Eddy or has no other extension', async () => {
    const { page } = editor;
    const command = 'Select Extension for Actions in .kafka Files';
    const choose = (name: string): Promise<void> =>
      page.locator('.notification-toast').getByRole('button', { name, exact: true }).click();
    const publishLens = lens('Publish 10 messages').first();
    await openFile(page, 'orders.kafka');
    await runFileMenuItem('PRODUCER order', command);
    await page.locator('.notification-toast', { hasText: 'is not installed' }).waitFor();
    await publishLens.waitFor();

    await installOtherExtension(editor.workbench.root);
    await page.reload();
    // Eddy prompts by itself the first time.
    await choose('Eddy');
    await publishLens.waitFor();
    await runFileMenuItem('PRODUCER order', command);
    await choose('Tools for Apache Kafka');
    await publishLens.waitFor({ state: 'detached' });
  });

  async function runAtLine(text: string, title: string): Promise<void> {
    await line(text).click();
    await runCommand(editor.page, title);
  }

  /** Runs an entry of the Kafka File submenu in the editor's context menu. */
  async function runFileMenuItem(text: string, entry: string): Promise<void> {
    const { page } = editor;
    await repeatUntil(
      page,
      async () => {
        await page.keyboard.press('Escape');
        await line(text).click({ button: 'right', timeout: 10_000 });
      },
      () => selectMenuItems(page, ['Kafka File', entry]),
    );
  }

  async function startSchedule(): Promise<void> {
    const countBefore = await countMessages(ticks);
    await runAtLine('PRODUCER tick', 'Eddy: Start Scheduled Producer at Cursor');
    await waitForEqual(async () => (await countMessages(ticks)) >= countBefore + 3, true);
  }

  async function startConsumer(): Promise<void> {
    await runAtLine('CONSUMER billing', 'Eddy: Run Block at Cursor');
    await waitForEqual(countMembers, 1);
    await lens('Stop consumer').waitFor();
  }

  /** Returns the number of messages that the log reports for the schedule that stopped last. */
  async function waitForStoppedSchedule(): Promise<number> {
    const readLenses = async () => (await lens('').allTextContents()).join(' | ');
    await waitForMatch(readLenses, /Start\sscheduled\sproducer/);
    await runCommand(editor.page, 'Eddy: Show Published Messages');
    const lastLine = /stopped, (\d+) sent\s*$/;
    const log = await waitForMatch(() => readEditor(editor.page, 'Published messages'), lastLine);
    return Number(lastLine.exec(log)?.[1]);
  }

  async function countMessages(topic: string): Promise<number> {
    const [partition] = await editor.withAdmin((admin) => admin.fetchTopicOffsets(topic));
    return Number(partition?.high);
  }

  async function countMembers(): Promise<number | undefined> {
    const { groups } = await editor.withAdmin((admin) => admin.describeGroups(['billing']));
    return groups[0]?.members.length;
  }

  const confirmSelection = (): Promise<void> =>
    editor.page.locator('.quick-input-widget').getByRole('button', { name: 'OK', exact: true }).click();
  const statement = (): Locator =>
    editor.page.locator('.quick-input-list:visible .monaco-list-row', { hasText: 'orderCreated is a topic' });
  const line = (hasText: string): Locator => editor.page.locator('.view-line', { hasText });
  const lens = (hasText: string): Locator => editor.page.locator('.codelens-decoration a', { hasText });
});
