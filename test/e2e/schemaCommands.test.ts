/** Checks the effects of the commands for the schema registry. The tests depend on each other. */
import assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { startCluster } from '../../src/cluster/server/startCluster.ts';
import { waitForEqual, waitForMatch } from '../browser/reach.ts';
import { closeDialog, openFile, pickLabel, readEditor, readRows, saveAs } from './commandEffects.ts';
import { CommandWorkbench } from './commandWorkbench.ts';
import {
  expand,
  fillInputBox,
  pickItem,
  runCommand,
  runContextMenuItem,
  runViewMenuItem,
  startEmptyButton,
  waitForMenuResult,
} from './workbench.ts';

/** A short name, because the tree abbreviates long ones. */
const topic = 'orders';
const subject = `${topic}-value`;
const subjectRow = new RegExp(`^${subject}`);
const versionsPath = `/subjects/${subject}/versions`;

const currency = { name: 'currency', type: 'string', default: 'KRW' };
const channel = { name: 'channel', type: 'string', default: 'web' };

function createSchema(...extraFields: readonly object[]): string {
  const fields = [{ name: 'orderId', type: 'string' }, ...extraFields];
  return JSON.stringify({ type: 'record', name: 'Order', fields });
}

/** Eddy cannot find the subject of this schema by its name, so only a command can associate them. */
function createRenamedSchema(extraField: object): string {
  return JSON.stringify({ ...JSON.parse(createSchema(extraField)), name: 'Purchase', aliases: ['Order'] });
}

async function register(registryUrl: string, name: string, schema: string): Promise<void> {
  const response = await fetch(`${registryUrl}/subjects/${name}/versions`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ schema }),
  });
  assert.equal(response.status, 200, await response.text());
}

describe('the commands for schemas', function () {
  this.timeout(300_000);
  this.bail(true);
  const editor = new CommandWorkbench({
    files: {
      'order.avsc': createSchema(),
      'draft.avsc': createRenamedSchema(currency),
      'incompatible.avsc': createRenamedSchema({ name: 'total', type: 'long' }),
    },
  });

  before('start a cluster with a topic', async () => {
    await startEmptyButton(editor.page).click();
    await editor.page.getByRole('treeitem', { name: /^Schemas/ }).waitFor();
    await editor.withAdmin((admin) => admin.createTopics({ topics: [{ topic, numPartitions: 1 }] }));
  });

  // @checks eddy.schemas.copyUrl
  it("copies the registry's URL", async () => {
    await runCommand(editor.page, 'Eddy: Copy Schema Registry URL');
    await waitForEqual(() => editor.readClipboard(), editor.registryUrl);
  });

  // @checks eddy.schemas.add
  it('registers the selected file in the selected subject', async () => {
    const { page } = editor;
    await runContextMenuItem(page, /^Schemas/, 'Register Schema…');
    await waitForMenuResult(page, 'Schemas', title('Select a schema file'));
    await pickLabel(page, 'order.avsc');
    await pickItem(page, 'Subject for order.avsc', subject);
    await waitForEqual(() => queryRegistry(versionsPath), [1]);
    assert.equal(await queryRegistry(`${versionsPath}/1/schema`).then(JSON.stringify), createSchema());
    await register(editor.registryUrl, subject, createSchema(currency));
    await register(editor.registryUrl, subject, createSchema(currency, channel));
    await expand(page, /^Schemas/);
    await expand(page, subjectRow);
    await waitForMatch(() => readRows(page), /^Version 3/m);
  });

  // @checks eddy.schemas.check
  it("compares a file with a row's subject, and does not register it", async () => {
    const { page } = editor;
    await runContextMenuItem(page, subjectRow, 'Check File Against Subject…');
    await waitForMenuResult(page, subject, title('Select a schema file'));
    await pickLabel(page, 'incompatible.avsc');
    await page.getByRole('button', { name: 'Show Problems' }).click();
    await page.locator('.markers-panel .monaco-list-row', { hasText: 'total' }).waitFor();
    await lens(`${subject}, version 3, differs, incompatible`).waitFor();
    assert.deepEqual(await queryRegistry(versionsPath), [1, 2, 3]);
  });

  // @checks eddy.schemas.checkFile
  it('compares the open file with the selected subject, and does not register it', async () => {
    const { page } = editor;
    await openFile(page, 'draft.avsc');
    await lens('Register schema…').waitFor();
    await runCommand(page, 'Eddy: Check Schema File');
    await pickItem(page, 'Subject for draft.avsc', subject);
    await lens(`${subject}, version 3, differs`).waitFor();
    assert.deepEqual(await queryRegistry(versionsPath), [1, 2, 3]);
  });

  // @checks eddy.schemas.compare
  it('compares the latest version with the selected one', async () => {
    const { page } = editor;
    await runForSubject('Eddy: Compare Schema Versions');
    await pickItem(page, 'Compare version 3 with', 'Version 1');
    await page.locator('.tab.active', { hasText: `${subject} v1 ↔ v3` }).waitFor();
    await page.locator('.monaco-diff-editor .modified .view-line', { hasText: 'channel' }).waitFor();
    const older = page.locator('.monaco-diff-editor .original .view-lines');
    assert.doesNotMatch(await waitForMatch(() => older.first().innerText(), /orderId/), /currency/);
  });

  // @checks eddy.schemas.save
  it("saves a row's version as a file", async () => {
    await runContextMenuItem(editor.page, /^Version 2/, 'Save Schema As…');
    const dialogButton = editor.page.getByRole('button', { name: 'OK', exact: true });
    await waitForMenuResult(editor.page, 'Version 2', dialogButton);
    await saveAs(editor.page, editor.getPath('saved.avsc'));
    await editor.page.locator('.tab.active', { hasText: 'saved.avsc' }).waitFor();
    assert.deepEqual(JSON.parse(editor.readFile('saved.avsc')), JSON.parse(createSchema(currency)));
  });

  // @checks eddy.schemas.generate
  it('generates a block that publishes a message with the latest schema', async () => {
    const { page } = editor;
    await runForSubject('Eddy: Generate .kafka File from Schema');
    await waitForMatch(() => readEditor(page, 'PRODUCER'), /value-format: avro.*"channel".*CONSUMER/s);
    await runCommand(page, 'Eddy: Run Block at Cursor');
    await lens('offset 0').waitFor();
    const { stdout } = await editor.runCli(['read', topic]);
    assert.match(stdout, /"orderId".*"currency".*"channel"/s);
  });

  // @checks eddy.schemas.setDefaultLevel
  it("sets the registry's default compatibility level", async () => {
    await runCommand(editor.page, 'Eddy: Set Default Compatibility Level');
    await title('Default compatibility level').waitFor();
    await pickLabel(editor.page, 'FULL');
    await waitForEqual(() => queryRegistry('/config'), { compatibilityLevel: 'FULL' });
  });

  // @checks eddy.schemas.setLevel
  it("sets and removes a subject's own compatibility level", async () => {
    const readLevel = () => queryRegistry(`/config/${subject}?defaultToGlobal=true`);
    for (const [label, compatibilityLevel] of [
      ['NONE', 'NONE'],
      ['Default of the registry', 'FULL'],
    ] as const) {
      await runContextMenuItem(editor.page, subjectRow, 'Set Compatibility Level…');
      await waitForMenuResult(editor.page, subject, title(`Compatibility level of ${subject}`));
      await pickLabel(editor.page, label);
      await waitForEqual(readLevel, { compatibilityLevel });
      assert.deepEqual(await queryRegistry('/config'), { compatibilityLevel: 'FULL' });
    }
  });

  // @checks eddy.schemas.delete
  it("soft-deletes only a row's version, and nothing after Cancel", async () => {
    await cancelAndReopen('Version 1', 'Delete Schema…');
    assert.deepEqual(await queryRegistry(versionsPath), [1, 2, 3]);
    await closeDialog(editor.page, 'Delete');
    await waitForMatch(() => readRows(editor.page), /^Version 1\s*deleted/m);
    assert.deepEqual(await queryRegistry(versionsPath), [2, 3]);
    assert.deepEqual(await queryRegistry(`${versionsPath}?deleted=true`), [1, 2, 3]);
  });

  // @checks eddy.schemas.deletePermanently
  it("permanently deletes only a row's version, and nothing after Cancel", async () => {
    await cancelAndReopen('Version 1', 'Delete Permanently…');
    assert.deepEqual(await queryRegistry(`${versionsPath}?deleted=true`), [1, 2, 3]);
    await closeDialog(editor.page, 'Delete Permanently');
    await waitForEqual(() => queryRegistry(`${versionsPath}?deleted=true`), [2, 3]);
  });

  // @checks eddy.schemas.delete eddy.schemas.deletePermanently
  it('can decode messages until their subject is deleted permanently', async () => {
    const { page } = editor;
    const readTopic = async () => (await editor.runCli(['read', topic])).stdout;
    await runForSubject('Eddy: Delete Schema');
    await closeDialog(page, 'Delete');
    await waitForMatch(() => readRows(page), new RegExp(`^${subject}\\s*deleted`, 'm'));
    assert.deepEqual(await queryRegistry('/subjects'), []);
    assert.match(await readTopic(), /"orderId"/);

    await openDialog(subject, 'Delete Permanently…');
    await closeDialog(page, 'Delete Permanently');
    await waitForEqual(() => queryRegistry('/subjects?deleted=true'), []);
    assert.doesNotMatch(await readTopic(), /"orderId"/);
  });

  // @checks eddy.schemas.refresh
  it('reloads the subjects of a registry that stores them outside the cluster', async () => {
    const { page } = editor;
    const topicDefaults = { autoCreateTopics: false, defaultPartitions: 1, defaultReplicationFactor: 1 };
    const hosted = await startCluster(
      { ...topicDefaults, ports: [0], schemaRegistryPort: 0, memoryLimitMebibytes: 64, topics: [] },
      { onFailure: (error) => assert.fail(String(error)), log: () => {}, memoryChanged: () => {} },
    );
    try {
      const url = hosted.schemaRegistry?.url ?? assert.fail('The registry did not start.');
      await register(url, 'payments-value', createSchema());
      const properties = `bootstrap.servers=127.0.0.1:${editor.port}\nschema.registry.url=${url}\n`;
      editor.writeFile('client.properties', properties);
      await runViewMenuItem(page, 'Import Cluster from File');
      await pickItem(page, 'Import Cluster', 'client.properties');
      await fillInputBox(page, 'Display name of the cluster', 'hosted');
      await pickItem(page, 'Access mode', 'Read and write');
      await expand(page, new RegExp(`^Schemas.*:${new URL(url).port}`));
      await waitForMatch(() => readRows(page), /^payments-value\s*Avro/m);

      await register(url, 'refunds-value', createSchema());
      assert.doesNotMatch(await readRows(page), /refunds-value/);
      await runContextMenuItem(page, /^Schemas/, 'Refresh Schemas');
      await waitForMatch(() => readRows(page), /^refunds-value/m);
    } finally {
      await hosted.close();
    }
  });

  async function runForSubject(command: string): Promise<void> {
    await runCommand(editor.page, command);
    await pickItem(editor.page, 'Select a subject', subject);
  }

  async function openDialog(row: string, entry: string): Promise<void> {
    await runContextMenuItem(editor.page, new RegExp(`^${row}`), entry);
    await waitForMenuResult(editor.page, row, editor.page.locator('.monaco-dialog-box'));
  }

  /** When the second dialog is open, the cancelled command has ended. */
  async function cancelAndReopen(row: string, entry: string): Promise<void> {
    await openDialog(row, entry);
    await closeDialog(editor.page, 'Cancel');
    await openDialog(row, entry);
  }

  const queryRegistry = async (path: string): Promise<unknown> =>
    await (await fetch(editor.registryUrl + path)).json();
  const title = (hasText: string): Locator => editor.page.locator('.quick-input-title:visible', { hasText });
  const lens = (hasText: string): Locator => editor.page.locator('.codelens-decoration a', { hasText });
});
