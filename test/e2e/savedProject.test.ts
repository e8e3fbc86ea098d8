/**
 * Follows an Avro topic from Save Cluster through a merge, a registry outage, a rename and its removals.
 * The tests depend on each other.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { parse } from 'jsonc-parser';
import { type ClusterFile, clusterFilePath } from '../../src/services/project/clusterFile.ts';
import { waitForEqual } from '../browser/reach.ts';
import { closeDialog, pickLabel } from './commandEffects.ts';
import { CommandWorkbench } from './commandWorkbench.ts';
import {
  dashboardFrame,
  runCommand,
  runContextMenuItem,
  screenshotDir,
  waitForMenuResult,
} from './workbench.ts';

const topic = 'shop.parcel.event.sent.v1';
const renamed = 'shop.parcel.event.shipped.v1';
const schema = JSON.stringify({ type: 'record', name: 'Parcel', fields: [{ name: 'city', type: 'string' }] });

describe('a project file that Eddy has saved', function () {
  this.timeout(300_000);
  this.bail(true);
  const editor = new CommandWorkbench({
    files: { 'parcel.avsc': schema },
  });
  const readClusterFile = (): ClusterFile => parse(editor.readFile(clusterFilePath));
  const toast = (text: string) => editor.page.locator('.notification-toast', { hasText: text });

  async function runCli(...args: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await editor.runCli(args);
    assert.equal(code, 0, stdout + stderr);
    return stdout;
  }

  before('start a cluster with an Avro topic', async () => {
    await editor.page.setViewportSize({ width: 1366, height: 768 });
    await runCommand(editor.page, 'Eddy: Start Cluster');
    await editor.page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
    await runCli('topic', 'create', topic, '--partitions', '1', '--set', 'retention.ms=7000000');
    await runCli('schema', 'register', `${topic}-value`, 'parcel.avsc');
    const producer = editor.kafka.producer();
    await producer.connect();
    const value = Buffer.concat([Buffer.of(0, 0, 0, 0, 1, 10), Buffer.from('Daegu')]);
    const headers = { Authorization: 'Bearer live-token', source: 'web' };
    await producer.send({ topic, messages: [{ value, headers }] }).finally(() => producer.disconnect());
  });

  it("merges the cluster's later changes, together with the unsaved edits of the file", async () => {
    const { page } = editor;
    await runCommand(page, 'Eddy: Save Cluster as Project File');
    await page.locator('.codelens-decoration', { hasText: 'No pending changes' }).waitFor();
    await runCli('topic', 'alter', topic, '--partitions', '2', '--set', 'retention.ms=8000000', '--yes');
    await page.locator('.view-line', { hasText: '"brokers"' }).click();
    await page.keyboard.press('End');
    await page.keyboard.insertText(' "terminalVariables": false,');
    await runCommand(page, 'Eddy: Save Cluster as Project File');
    await closeDialog(page, 'Merge');
    const merged = { partitions: 2, replicationFactor: 3, configs: { 'retention.ms': '8000000' } };
    await waitForEqual(() => readClusterFile().topics?.[topic], merged);
    assert.equal(readClusterFile().terminalVariables, false);
    await page.locator('.view-line', { hasText: '8000000' }).waitFor();
  });

  it('restarts with what it has saved', async () => {
    await runCommand(editor.page, 'Eddy: Restart Cluster');
    await waitForEqual(async () => /Daegu/.test((await editor.runCli(['read', topic])).stdout), true);
  });

  it('reports a registry outage in the form, and suggests the decoded message afterwards', async () => {
    const dashboard = dashboardFrame(editor.page);
    await runCommand(editor.page, 'View: Close All Editors');
    await runCli('fault', 'registry');
    await runContextMenuItem(editor.page, 'event.sent', 'Publish Test Message');
    const failure = dashboard.getByText(`The schema of ${topic} is unknown.`);
    await waitForMenuResult(editor.page, topic, editor.page.locator('.tab'));
    await failure.waitFor();
    await editor.page.screenshot({ path: join(screenshotDir, 'registry-outage.png') });
    await runCli('fault', 'heal');
    await dashboard.locator('.cm-content', { hasText: 'Daegu' }).waitFor();
    await failure.waitFor({ state: 'detached' });
  });

  it('keeps a test message without its credential', async () => {
    const dashboard = dashboardFrame(editor.page);
    await dashboard.getByRole('button', { name: 'Message actions' }).click();
    await dashboard.getByRole('button', { name: 'Keep as test message' }).click();
    await dashboard.getByRole('form').getByText('are not saved: Authorization').waitFor();
    assert.match(editor.readFile('test-messages.kafka'), /^headers: source=web$/m);
  });

  it('renames the subject with its topic, so that a block without a format still sends Avro', async () => {
    const { page } = editor;
    const title = page.locator('.quick-input-title');
    const input = page.locator('.quick-input-widget input[type="text"]');
    await runContextMenuItem(page, 'event.sent', 'Rename in Code…');
    await waitForMenuResult(page, topic, title.getByText(`Rename ${topic} everywhere`));
    await input.fill(renamed);
    await input.press('Enter');
    await title.getByText(renamed).waitFor();
    await page.screenshot({ path: join(screenshotDir, 'rename-subject.png') });
    await input.press('Enter');
    await waitForEqual(() => Object.keys(readClusterFile().schemas ?? {}), [`${renamed}-value`]);
    await toast('does not exist yet').getByRole('button', { name: 'Apply Cluster File…' }).click();
    await closeDialog(page, 'Apply');
    await page.locator('.statusbar-item', { hasText: `Applied ${clusterFilePath}` }).waitFor();
    editor.writeFile('parcel.kafka', `PRODUCER\ntopic: ${renamed}\n{"city": "Busan"}\n`);
    await runCli('run', 'parcel.kafka');
    assert.match(await runCli('read', renamed, '--raw', '--format', 'json'), /AAAAAAEK|\\u0001\\nBusan/);
  });

  it('lists the removals of both sides, and follows only the selected ones', async () => {
    const { page } = editor;
    const list = page.locator('.quick-input-widget:visible');
    const merge = async (offers: readonly string[], selected: readonly string[]): Promise<void> => {
      await runCommand(page, 'Notifications: Clear All Notifications');
      await runCommand(page, 'Eddy: Save Cluster as Project File');
      await closeDialog(page, 'Merge');
      await waitForEqual(
        () => list.locator('.quick-input-list-row:first-child .label-name').allInnerTexts(),
        offers,
      );
      await list.getByText('0 Selected').waitFor();
      await page.screenshot({ path: join(screenshotDir, 'merge-removals.png') });
      for (const label of selected) await pickLabel(page, label);
      await list.getByRole('button', { name: 'OK' }).click();
      await toast(`Saved ${clusterFilePath}`).waitFor();
    };
    await runCli('topic', 'alter', renamed, '--unset', 'retention.ms', '--yes');
    const reset = `retention.ms of topic ${renamed}`;
    const oldNames = [`topic ${topic}`, `subject ${topic}-value`];
    const before = readClusterFile();
    await merge([reset, ...oldNames], []);
    assert.deepEqual(readClusterFile(), before);
    await runCommand(page, 'Eddy: Restart Cluster');
    await waitForEqual(async () => /Busan/.test((await editor.runCli(['read', renamed])).stdout), true);
    await merge([reset, ...oldNames], [reset]);
    assert.deepEqual(readClusterFile(), {
      ...before,
      topics: { [renamed]: { partitions: 2, replicationFactor: 3 } },
    });
    await page.locator('.codelens-decoration', { hasText: 'No pending changes' }).waitFor();
    await runCli('topic', 'delete', renamed, '--yes');
    await runCli('topic', 'create', renamed, '--partitions', '1');
    await merge([`partitions of topic ${renamed}`, ...oldNames], []);
    assert.equal(readClusterFile().topics?.[renamed]?.partitions, 2);
  });
});
