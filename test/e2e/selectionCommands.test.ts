/**
 * Checks that a command acts only on its own cluster. Both clusters have the topic `orders`. The tests depend
 * on each other.
 */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { connect } from 'node:net';
import { type Admin, Kafka, logLevel } from 'kafkajs';
import type { Locator } from 'playwright-core';
import type * as Eddy from '../../src/package/index.d.cts';
import { waitForEqual } from '../browser/reach.ts';
import { closeDialog, openFile, pickLabel } from './commandEffects.ts';
import { CommandWorkbench } from './commandWorkbench.ts';
import {
  fillInputBox,
  learnFrame,
  pickItem,
  repeatUntil,
  runCommand,
  runContextMenuItem,
  selectMenuItems,
  startEmptyButton,
} from './workbench.ts';

const { startCluster }: typeof Eddy = createRequire(import.meta.url)('eddy-kafka');

const embedded = 'Embedded cluster';
type ClusterName = typeof embedded | 'staging';

describe('commands with two clusters', () => {
  let staging: Eddy.Cluster;
  let stagingAdmin: Admin;
  const editor = new CommandWorkbench({ settings: { 'eddy.cluster.brokers': 1 } });

  before('start both clusters', async () => {
    const { page } = editor;
    await startEmptyButton(page).click();
    staging = await startCluster({
      brokers: 1,
      topics: { orders: { partitions: 1 }, fines: { partitions: 1 } },
    });
    stagingAdmin = new Kafka({ brokers: staging.brokers, logLevel: logLevel.NOTHING }).admin();
    await stagingAdmin.connect();
    await page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
    await editor.withAdmin((admin) =>
      admin.createTopics({ topics: [{ topic: 'orders', numPartitions: 1 }] }),
    );
    editor.writeFile('fines.kafka', 'PRODUCER fine\ntopic: fines\nevery: 200ms\nlate\n');
    editor.writeFile('loan.json', '{"title":"Emma"}');
    editor.writeFile('client.properties', `bootstrap.servers=${staging.bootstrapServers}\n`);
    await runCommand(page, 'Eddy: Import Cluster from File');
    await pickItem(page, 'Import Cluster', 'client.properties');
    await fillInputBox(page, 'Display name of the cluster', 'staging');
    await pickItem(page, 'Access mode', 'Read and write');
    await waitForSelection('staging');
  });

  afterEach(() => editor.page.keyboard.press('Escape'));

  after('stop the remote cluster', async () => {
    await stagingAdmin?.disconnect();
    await staging?.stop();
  });

  it("runs each menu entry of the embedded cluster's row on that cluster", async () => {
    assert.deepEqual(await listMenuEntries(embedded), ['Switch Cluster', 'Copy Bootstrap Servers']);
    await runEntry(embedded, 'Copy Bootstrap Servers');
    await waitForEqual(() => editor.readClipboard(), `127.0.0.1:${editor.port}`);
    await waitForSelection('staging');
    await runEntry(embedded, 'Switch Cluster');
    await waitForSelection(embedded);
  });

  it("runs each menu entry of a saved cluster's row on that cluster", async () => {
    const { page } = editor;
    await switchTo(embedded);
    assert.deepEqual(await listMenuEntries('staging'), [
      'Switch Cluster',
      'Copy Bootstrap Servers',
      'Test Connection',
      'Edit Cluster…',
      'Edit Schema Registry…',
      'Remove Cluster…',
    ]);
    await runEntry('staging', 'Copy Bootstrap Servers');
    await waitForEqual(() => editor.readClipboard(), staging.bootstrapServers);
    await runEntry('staging', 'Test Connection');
    await page.locator('.notification-toast, .statusbar-item', { hasText: 'staging: ' }).first().waitFor();
    await runEntry('staging', 'Edit Cluster');
    await waitForEqual(() => page.locator('.quick-input-box input').inputValue(), staging.bootstrapServers);
    await page.keyboard.press('Escape');
    await runEntry('staging', 'Edit Schema Registry');
    await page.locator('.quick-input-message:visible', { hasText: 'Schema registry URL' }).waitFor();
    await waitForPrompt('staging');
    await page.keyboard.press('Escape');
    await runEntry('staging', 'Remove Cluster');
    assert.match(await closeDialog(page, 'Cancel'), /Remove staging from the list\?/);
    await waitForSelection(embedded);
    await runEntry('staging', 'Switch Cluster');
    await waitForSelection('staging');
  });

  it('creates the topic of Publish File only on the cluster that the picker names', async () => {
    const { page } = editor;
    await switchTo(embedded);
    await openFile(page, 'loan.json');
    await runCommand(page, 'Eddy: Publish File to Topic');
    await waitForPrompt(`Publish the whole file to a topic on ${embedded}`);
    await switchTo('staging');
    // Only staging has the topic `fines`, so the picker must still offer to create it.
    await page.getByRole('treeitem', { name: /^fines/ }).waitFor();
    await page.locator('.quick-input-box input').fill('fines');
    await page.locator('.quick-input-list').getByText('Create topic fines').first().waitFor();
    await page.locator('.quick-input-box input').fill('loans');
    await pickItem(page, 'Publish the whole file', 'Create topic loans');
    await waitForPrompt(`Publish to loans on ${embedded}`);
    await fillInputBox(page, 'Message key', '');
    await page.locator('.statusbar').getByText(`Messages sent to loans on ${embedded}: 1`).waitFor();
    await waitForEqual(async () => /Emma/.test((await editor.runCli(['read', 'loans'])).stdout), true);
    assert.deepEqual((await stagingAdmin.listTopics()).toSorted(), ['fines', 'orders']);
  });

  it('names the cluster of a topic that was created after a switch in the prompt', async () => {
    const { page } = editor;
    await switchTo(embedded);
    await runCommand(page, 'Eddy: Create Topic');
    await waitForSelection(embedded);
    await switchTo('staging');
    await page.locator('.quick-input-box input').fill('returns');
    await pickItem(page, 'Create Topic', 'returns');
    await pickItem(page, 'Create Topic', 'Partitions:');
    await findNotification(`${embedded}: Created topic returns.`).waitFor();
  });

  for (const [initial, other] of [
    [embedded, 'staging'],
    ['staging', embedded],
  ] as const) {
    it(`deletes no topic after a switch from ${initial} in the picker of Delete Topic`, async () => {
      await switchTo(initial);
      await runCommand(editor.page, 'Notifications: Clear All Notifications');
      await runCommand(editor.page, 'Eddy: Delete Topic');
      await waitForPrompt('Select a topic');
      await switchTo(other);
      await pickLabel(editor.page, 'orders');
      await findNotification(`you switched, edited, or removed its cluster (${initial})`).waitFor();
      await assertBothHaveOrders();
    });
  }

  it('reports why the connection ended during the confirmation of Delete Topic', async () => {
    const { page } = editor;
    await switchTo('staging');
    await runCommand(page, 'Eddy: Delete Topic');
    await pickItem(page, 'Select a topic', 'orders');
    await waitForPrompt('staging: Delete topic orders?');
    await switchTo(embedded);
    await fillInputBox(page, 'Type orders to confirm', 'orders');
    const notification = findNotification('The connection to staging ended, because you switched');
    assert.doesNotMatch(await notification.innerText(), /CLOSED/);
    await assertBothHaveOrders();
  });

  it('keeps the selected cluster and its schedule during Show Client Configuration', async () => {
    const { page } = editor;
    await switchTo('staging');
    await openFile(page, 'fines.kafka');
    await page.locator('.codelens-decoration').getByText('Publish to staging every').click();
    await closeDialog(page, 'Publish');
    await page.locator('.statusbar-item', { hasText: '1 running activity' }).waitFor();
    await runCommand(page, 'Eddy: Show Client Configuration');
    await pickItem(page, `Client Configuration on ${embedded}`, 'Java');
    await page.locator('.view-line', { hasText: `127.0.0.1:${editor.port}` }).waitFor();
    const countFines = async () => Number((await stagingAdmin.fetchTopicOffsets('fines'))[0]?.high);
    const count = await countFines();
    await waitForEqual(async () => (await countFines()) > count + 1, true);
    await waitForSelection('staging');
    await switchTo(embedded);
    await page.locator('.statusbar-item', { hasText: 'running activity' }).waitFor({ state: 'hidden' });
  });

  it('names the embedded cluster in a confirmation and a result', async () => {
    const { page } = editor;
    await switchTo(embedded);
    await editor.withAdmin((admin) =>
      admin.createTopics({ topics: [{ topic: 'drafts', numPartitions: 1 }] }),
    );
    await runCommand(page, 'Eddy: Delete Topic');
    await pickItem(page, 'Select a topic', 'drafts');
    assert.match(await closeDialog(page, 'Delete'), /Embedded cluster: Delete topic drafts\?/);
    await page.locator('.statusbar-item', { hasText: /Embedded cluster: .*drafts/ }).waitFor();
  });

  it('names the embedded cluster after its restart while another one is selected', async () => {
    await switchTo('staging');
    await runCommand(editor.page, 'Eddy: Restart Cluster');
    await editor.page.locator('.statusbar-item', { hasText: `Restarted: ${embedded}` }).waitFor();
    await waitForSelection('staging');
  });

  it('rejects the name of another cluster, and shows a name with a link and an icon as text', async () => {
    const { page } = editor;
    await runCommand(page, 'Eddy: Import Cluster from File');
    await pickItem(page, 'Import Cluster', 'client.properties');
    await fillInputBox(page, 'Display name of the cluster', 'Staging');
    await fillInputBox(page, 'A cluster with this name already exists', '[qa](command:eddy.refresh) $(bug)');
    await pickItem(page, 'Access mode', 'Read-only');
    const item = page.locator('.statusbar-item', { hasText: /qa.*eddy\.refresh.*\(bug\)/ }).first();
    await item.waitFor();
    assert.equal(await page.locator('.statusbar .codicon-bug').count(), 0);
    await runCommand(page, 'Eddy: Test Connection');
    await pickItem(page, 'Select a cluster', '[qa]');
    const notification = findNotification('eddy.refresh');
    assert.match(await notification.innerText(), /\(command:eddy\.refresh\)/);
    assert.equal(await notification.locator('.notification-list-item-message a').count(), 0);
  });

  it('saves a snapshot after a restart during the prompt for its name', async () => {
    const { page } = editor;
    await switchTo(embedded);
    await runCommand(page, 'Eddy: Save Snapshot');
    await waitForPrompt('Save Snapshot');
    const socket = connect(editor.port, '127.0.0.1').resume();
    await once(socket, 'connect');
    const stopped = new Promise((resolve) => socket.on('close', resolve).on('error', resolve));
    await findRow(embedded).click({ button: 'right', position: { x: 40, y: 10 } });
    await selectMenuItems(page, ['Restart Cluster']);
    await stopped;
    await editor.withAdmin((admin) => admin.listTopics());
    await page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
    await fillInputBox(page, 'Snapshot name', 'restarted');
    await page.locator('.statusbar-item', { hasText: 'Saved snapshot "restarted"' }).waitFor();
  });

  it('runs a lesson on the embedded cluster, and keeps a topic that appears during its prompt', async () => {
    const { page } = editor;
    const learn = learnFrame(page);
    const pressUntilPrompt = () =>
      repeatUntil(
        page,
        () => learn.locator('.steps .open').getByRole('button').click(),
        () => page.locator('.quick-input-title:visible').waitFor({ timeout: 10_000 }),
      );
    const create = (topic: string) =>
      editor.withAdmin((admin) => admin.createTopics({ topics: [{ topic }] }));
    await runCommand(page, 'Eddy: Open Lessons');
    await learn.getByRole('button', { name: '10. Topic names' }).click();
    await learn.getByRole('heading', { name: '10. Topic names' }).waitFor();
    await switchTo('staging');
    await pressUntilPrompt();
    await waitForPrompt(`Create Topic on ${embedded}`);
    await create('payments');
    await learn.locator('.steps .done').waitFor();
    await page.keyboard.press('Escape');
    await create('shop.payment.event.settled.v1');
    await learn.getByText('Keep the topic payments').waitFor();
    assert.ok(!(await stagingAdmin.listTopics()).includes('payments'));
  });

  function findNotification(text: string): Locator {
    return editor.page.locator('.notification-toast', { hasText: text });
  }

  function findRow(name: ClusterName): Locator {
    return editor.page.getByRole('treeitem', { name: new RegExp(`^${name}`) });
  }

  async function waitForPrompt(title: string): Promise<void> {
    await editor.page.locator('.quick-input-title:visible', { hasText: title }).waitFor();
  }

  /** Only the row of the selected cluster is expanded. */
  async function waitForSelection(name: ClusterName): Promise<void> {
    await findRow(name).and(editor.page.locator('[aria-expanded="true"]')).waitFor();
  }

  /** Clicks the left end of the row, which an open prompt does not cover. The prompt stays open. */
  async function switchTo(name: ClusterName): Promise<void> {
    if ((await findRow(name).getAttribute('aria-expanded')) === 'true') return;
    await findRow(name).click({ position: { x: 40, y: 10 } });
    await waitForSelection(name);
  }

  async function listMenuEntries(name: ClusterName): Promise<string[]> {
    const { page } = editor;
    const entries = page.locator('.monaco-menu').getByRole('menuitem');
    await repeatUntil(
      page,
      () => findRow(name).click({ button: 'right' }),
      () => entries.first().waitFor({ timeout: 5_000 }),
    );
    return (await entries.allInnerTexts()).map((text) => text.trim());
  }

  function runEntry(name: ClusterName, entry: string): Promise<void> {
    return runContextMenuItem(editor.page, new RegExp(`^${name}`), entry);
  }

  async function assertBothHaveOrders(): Promise<void> {
    assert.ok((await stagingAdmin.listTopics()).includes('orders'));
    assert.ok((await editor.withAdmin((admin) => admin.listTopics())).includes('orders'));
  }
});
