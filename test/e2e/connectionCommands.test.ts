/**
 * Checks the effects of the commands for logins and for a saved cluster. The tests depend on each other.
 */
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import kafkajs, { type Admin, Kafka, logLevel } from 'kafkajs';
import type * as Eddy from '../../src/package/index.d.cts';
import { waitForEqual, waitForMatch } from '../browser/reach.ts';
import { closeDialog, pickLabel, readRows } from './commandEffects.ts';
import { CommandWorkbench } from './commandWorkbench.ts';
import {
  clickViewAction,
  expand,
  fillInputBox,
  pickItem,
  runCommand,
  runContextMenuItem,
  showAllRows,
  startEmptyButton,
  waitForMenuResult,
} from './workbench.ts';

const { AclOperationTypes, AclPermissionTypes, AclResourceTypes, ResourcePatternTypes } = kafkajs;
const { startCluster }: typeof Eddy = createRequire(import.meta.url)('eddy-kafka');

describe('commands for logins and saved clusters', function () {
  this.timeout(300_000);
  this.bail(true);
  let staging: Eddy.Cluster;
  let stagingAdmin: Admin;
  let certificate: string;
  const editor = new CommandWorkbench({
    settings: {
      'eddy.cluster.brokers': 1,
      'eddy.cluster.securityProtocol': 'SASL_SSL',
      'eddy.cluster.users': ['alice', 'bob'],
    },
  });

  before('start both clusters', async () => {
    await startEmptyButton(editor.page).click();
    staging = await startCluster({
      brokers: 1,
      schemaRegistry: true,
      authorizer: { superUsers: ['ANONYMOUS'] },
      topics: { invoices: { partitions: 2, configs: { 'retention.ms': 86_400_000 } } },
    });
    stagingAdmin = new Kafka({ brokers: staging.brokers, logLevel: logLevel.NOTHING }).admin();
    await stagingAdmin.connect();
    await editor.page.getByRole('treeitem', { name: /^Security · SASL_SSL/ }).waitFor();
  });

  after('stop the remote cluster', async () => {
    await stagingAdmin?.disconnect();
    await staging?.stop();
  });

  // @checks eddy.cluster.showClientSetup
  it('shows a working client configuration for the selected user', async () => {
    const { page } = editor;
    await runCommand(page, 'Eddy: Show Client Configuration');
    await pickItem(page, 'User', 'bob');
    await pickLabel(page, 'SCRAM-SHA-512');
    await pickLabel(page, 'Java');
    const text = await copyEditorText('security.protocol=SASL_SSL');
    assert.match(text, /sasl\.mechanism=SCRAM-SHA-512.*username="bob"/s);
    editor.writeFile('bob.properties', text);
    await runCli(['topic', 'create', 'secured', '--config', 'bob.properties']);
    await page.getByRole('treeitem', { name: /^secured/ }).waitFor();
  });

  // @checks eddy.cluster.openCertificate
  it('opens the certificate that a client must trust', async () => {
    await runCommand(editor.page, 'Eddy: Open CA Certificate');
    certificate = await copyEditorText('BEGIN CERTIFICATE');
    const [, password = ''] = /password="(.+?)"/.exec(editor.readFile('bob.properties')) ?? [];
    await logIn('bob', password);
  });

  // @checks eddy.cluster.setPassword
  it('sets the password of one user, which is valid after the restart', async () => {
    const { page } = editor;
    const password = 'a-new-password';
    await assert.rejects(logIn('alice', password), /authentication failed/i);
    await runCommand(page, 'Eddy: Set Password');
    await pickLabel(page, 'alice');
    await fillInputBox(page, 'Password of alice', password);
    await page.locator('.notification-toast').getByRole('button', { name: 'Restart' }).click();
    await waitForEqual(() => logIn('alice', password), undefined);
    assert.match(await runCli(['topics', '--config', 'bob.properties']), /secured/);
  });

  // @checks eddy.cluster.use
  it('switches between the embedded and a saved cluster', async () => {
    const { page } = editor;
    editor.writeFile('client.properties', `bootstrap.servers=${staging.bootstrapServers}\n`);
    await runCommand(page, 'Eddy: Import Cluster from File');
    await pickItem(page, 'Import Cluster', 'client.properties');
    await fillInputBox(page, 'Display name of the cluster', 'staging');
    await pickItem(page, 'Access mode', 'Read and write');
    await waitForEqual(listKnownTopics, ['invoices']);
    await runCommand(page, 'Eddy: Switch Cluster');
    await pickItem(page, 'Select a cluster', 'Embedded cluster');
    await waitForEqual(listKnownTopics, ['secured']);
    await runCommand(page, 'Eddy: Switch Cluster');
    await pickItem(page, 'Select a cluster', 'staging');
    await waitForEqual(listKnownTopics, ['invoices']);
  });

  it('keeps the saved cluster selected after Escape in Show Client Configuration', async () => {
    const { page } = editor;
    await runCommand(page, 'Eddy: Show Client Configuration');
    const prompt = page.locator('.quick-input-title:visible', { hasText: 'Client Configuration' });
    await prompt.waitFor();
    await page.keyboard.press('Escape');
    await prompt.waitFor({ state: 'hidden' });
    // An outdated tree cannot contain this topic.
    await stagingAdmin.createTopics({ topics: [{ topic: 'returns' }] });
    await page.getByRole('treeitem', { name: /^returns/ }).waitFor();
  });

  // @checks eddy.cluster.editRegistry
  it('adds a schema registry to the saved cluster, and removes it', async () => {
    const { page } = editor;
    const row = page.getByRole('treeitem', { name: /^Schemas/ });
    assert.equal(await row.count(), 0);
    await runCommand(page, 'Eddy: Edit Schema Registry');
    await fillInputBox(page, 'Schema registry URL', staging.schemaRegistryUrl);
    await pickLabel(page, 'None');
    await row.filter({ hasText: `0 · ${new URL(staging.schemaRegistryUrl).host}` }).waitFor();
    await runCommand(page, 'Eddy: Edit Schema Registry');
    await fillInputBox(page, 'Schema registry URL', '');
    await waitForEqual(async () => [await row.count(), await listKnownTopics()], [0, ['invoices']]);
  });

  // @checks eddy.topic.clone
  it('clones a topic with its configs and messages to the embedded cluster', async () => {
    const { page } = editor;
    const source = ['invoices', '--bootstrap-servers', staging.bootstrapServers];
    await runCli(['publish', ...source], 'first\nsecond\nthird\n');
    await runCommand(page, 'Eddy: Clone Topic');
    await pickLabel(page, 'invoices');
    await pickItem(page, 'Select the target cluster', 'Embedded');
    await fillInputBox(page, 'Name of the copy', 'copy');
    const target = ['copy', '--config', 'bob.properties'];
    const original = await readMessages(source);
    assert.match(original.join(), /third/);
    await waitForEqual(() => readMessages(target), original);
    assert.match(await runCli(['topic', 'describe', ...target]), /retention\.ms\t86400000/);
  });

  // @checks eddy.refresh
  it('reads the ACLs again on Refresh, although no poll contains them', async () => {
    const { page } = editor;
    await page.getByRole('treeitem', { name: /^ACLs · 0/ }).waitFor();
    const acl = ['User:carol', 'User:dave'].map((principal) => ({
      principal,
      host: '*',
      resourceType: AclResourceTypes.TOPIC,
      resourceName: 'invoices',
      resourcePatternType: ResourcePatternTypes.LITERAL,
      operation: AclOperationTypes.READ,
      permissionType: AclPermissionTypes.ALLOW,
    }));
    await stagingAdmin.createAcls({ acl });
    await clickViewAction(page, 'Kafka', 'Refresh');
    await page.getByRole('treeitem', { name: /^ACLs · 2/ }).waitFor();
  });

  // @checks eddy.acl.delete
  it('deletes the ACL of one user, but not after Cancel', async () => {
    const { page } = editor;
    await expand(page, /^ACLs/);
    await expand(page, /^topic · invoices/);
    const question = page.getByRole('dialog').getByText('Delete the ACL of User:carol on invoices?');
    for (const button of ['Cancel', 'Delete']) {
      await runContextMenuItem(page, /^User:carol/, 'Delete ACL');
      await waitForMenuResult(page, 'User:carol', question);
      assert.deepEqual(await listPrincipals(), ['User:carol', 'User:dave']);
      await closeDialog(page, button);
    }
    await waitForEqual(listPrincipals, ['User:dave']);
  });

  // @checks eddy.explorer.showMore
  it('shows the next page of topics', async () => {
    const { page } = editor;
    const names = Array.from({ length: 105 }, (_, index) => `store${100 + index}`);
    await stagingAdmin.createTopics({ topics: names.map((topic) => ({ topic, numPartitions: 1 })) });
    // The window must have room for more than a page of rows.
    await page.setViewportSize({ width: 800, height: 5000 });
    await clickViewAction(page, 'Kafka', 'Refresh');
    const more = page.getByRole('treeitem', { name: /^More topics: 7/ });
    const lastTopic = page.getByRole('treeitem', { name: /^store204/ });
    await more.waitFor();
    assert.equal(await lastTopic.count(), 0);
    await more.click();
    await lastTopic.waitFor();
    assert.equal(await more.count(), 0);
    await showAllRows(page);
  });

  // @checks eddy.cluster.remove
  it('removes the saved cluster, but not after Cancel', async () => {
    const { page } = editor;
    for (const button of ['Cancel', 'Remove']) {
      await runCommand(page, 'Eddy: Remove Cluster');
      await pickLabel(page, 'staging');
      await page.getByRole('dialog').getByText('Remove staging from the list?').waitFor();
      await waitForMatch(() => readRows(page), /^staging.*^invoices/ms);
      await closeDialog(page, button);
    }
    await waitForEqual(listKnownTopics, ['secured']);
    await page.getByRole('treeitem', { name: /^staging/ }).waitFor({ state: 'detached' });
    assert.ok((await stagingAdmin.listTopics()).includes('invoices'));
  });

  /** Waits for the editor that shows `part`, and returns its whole text. */
  async function copyEditorText(part: string): Promise<string> {
    const { page } = editor;
    await page.locator('.editor-instance .view-line', { hasText: part }).click();
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.press('ControlOrMeta+C');
    return await waitForMatch(() => editor.readClipboard(), new RegExp(part));
  }

  /** Connects to the embedded cluster, and trusts only the opened certificate. */
  async function logIn(username: string, password: string): Promise<void> {
    const admin = new Kafka({
      brokers: [`127.0.0.1:${editor.port}`],
      ssl: { ca: certificate },
      sasl: { mechanism: 'scram-sha-512', username, password },
      retry: { retries: 0 },
      logLevel: logLevel.NOTHING,
    }).admin();
    await admin.connect().finally(() => admin.disconnect());
  }

  /** Returns the output of a command that must succeed. */
  async function runCli(args: readonly string[], input?: string): Promise<string> {
    const { code, stdout, stderr } = await editor.runCli(args, input);
    assert.equal(code, 0, stderr);
    return stdout;
  }

  async function readMessages(args: readonly string[]): Promise<string[]> {
    return (await runCli(['read', ...args])).split('\n').sort();
  }

  async function listPrincipals(): Promise<string[]> {
    const { resources } = await stagingAdmin.describeAcls({
      resourceType: AclResourceTypes.ANY,
      resourcePatternType: ResourcePatternTypes.ANY,
      operation: AclOperationTypes.ANY,
      permissionType: AclPermissionTypes.ANY,
    });
    return resources.flatMap(({ acls }) => acls.map(({ principal }) => principal)).sort();
  }

  /** The tree shows `secured` for the embedded cluster, and `invoices` for the saved one. */
  async function listKnownTopics(): Promise<string[]> {
    return (await readRows(editor.page)).match(/^(secured|invoices)/gm) ?? [];
  }
});
