/** Tests the commands for stored data that another window or an earlier day has left. */
import assert from 'node:assert/strict';
import { existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { RawClient } from '../storedData/rawClient.ts';
import { closeDialog } from './commandEffects.ts';
import { CommandWorkbench } from './commandWorkbench.ts';
import {
  fillInputBox,
  pickItem,
  runCommand,
  runViewMenuItem,
  startEmptyButton,
  stopCluster,
} from './workbench.ts';

/** The lock of a running cluster. For the extension, this test is another process. */
const runningLock = `${process.pid} - -`;

describe('the commands for stored data', function () {
  this.timeout(300_000);
  this.bail(true);
  const editor = new CommandWorkbench();
  const row = (name: RegExp) => editor.page.getByRole('treeitem', { name });
  let storage: string;

  /** Returns the data directory. */
  function addWorkspace(name: string, folder: string, sizeBytes: number): string {
    const directory = join(storage, '..', '..', name, basename(storage));
    mkdirSync(join(directory, 'cluster'), { recursive: true });
    writeFileSync(join(directory, 'folders.json'), JSON.stringify({ folders: [folder] }));
    writeFileSync(join(directory, 'cluster', 'data'), Buffer.alloc(sizeBytes));
    return join(directory, 'cluster');
  }

  before('start a cluster with an old message', async () => {
    await startEmptyButton(editor.page).click();
    await row(/^Brokers/).waitFor();
    const configEntries = [{ name: 'retention.ms', value: String(7 * 24 * 60 * 60_000) }];
    await editor.withAdmin((admin) => admin.createTopics({ topics: [{ topic: 'orders', configEntries }] }));
    const producer = editor.kafka.producer();
    await producer.connect();
    const timestamp = String(Date.now() - 8 * 24 * 60 * 60_000);
    await producer.send({ topic: 'orders', messages: [{ value: 'apple', timestamp }] });
    await producer.disconnect();
    storage = dirname(
      globSync(join(editor.workbench.root, 'user-data/User/workspaceStorage/*/*/cluster'))[0] ?? '',
    );
  });

  it('offers to keep the old messages of a snapshot, and restores nothing after Cancel', async () => {
    const { page } = editor;
    await runCommand(page, 'Eddy: Save Snapshot');
    await fillInputBox(page, 'Snapshot name', 'last week');
    await page.locator('.statusbar-item', { hasText: 'Saved snapshot' }).waitFor();
    assert.equal((await editor.runCli(['publish', 'orders'], 'pear\n')).code, 0);
    const restore = async (button: string): Promise<string> => {
      await runCommand(page, 'Eddy: Restore Snapshot');
      await pickItem(page, 'Select a snapshot', 'last week');
      await page.getByRole('dialog').getByRole('button', { name: 'Restore', exact: true }).click();
      await page.getByRole('dialog').getByRole('button', { name: 'Keep Messages' }).waitFor();
      return await closeDialog(page, button);
    };
    assert.match(await restore('Cancel'), /of the restore: orders\./);
    assert.match((await editor.runCli(['read', 'orders'])).stdout, /pear/);
    await restore('Keep Messages');
    await page.locator('.notification-toast', { hasText: 'Restart connected applications' }).waitFor();
    assert.deepEqual(await new RawClient(editor.port).configs('orders'), { 'retention.ms': '-1' });
    assert.match((await editor.runCli(['read', 'orders'])).stdout, /^.*apple\n$/);
  });

  // @checks eddy.cluster.deleteOtherData
  it('deletes the stopped clusters of other workspaces, but not after Cancel', async () => {
    const { page, workbench } = editor;
    assert.deepEqual(JSON.parse(readFileSync(join(storage, 'folders.json'), 'utf8')).folders, [
      workbench.workspace,
    ]);
    const moved = addWorkspace('moved', join(workbench.root, 'old-shop'), 3 * 2 ** 20);
    const running = addWorkspace('running', editor.getPath('.'), 2 ** 20);
    writeFileSync(join(running, '.lock'), runningLock);
    const picker = page.locator('.quick-input-widget');
    const deleteAll = async (button: string): Promise<string> => {
      await runViewMenuItem(page, 'Delete Data of Other Workspaces');
      await picker.getByText(/3 MiB · last used \d{4}-.* · folder not found/).waitFor();
      await picker.getByText('1 MiB · running').waitFor();
      await picker.getByRole('checkbox', { name: 'Toggle all' }).click();
      await picker.getByRole('button', { name: 'OK' }).click();
      return await closeDialog(page, button);
    };
    assert.match(await deleteAll('Cancel'), /old-shop · 3 MiB\s+The running clusters are kept/);
    assert.ok(existsSync(moved));
    await deleteAll('Delete');
    await page.locator('.statusbar-item', { hasText: 'Deleted the data' }).waitFor();
    assert.deepEqual([moved, running, join(storage, 'cluster')].map(existsSync), [false, true, true]);
  });

  it('shows the saved data of a stopped cluster only while the next start would use it', async () => {
    await stopCluster(editor.page);
    await row(/^Saved/).waitFor();
    editor.writeFile('.vscode/settings.json', '{ "eddy.cluster.persistence": "none" }');
    await startEmptyButton(editor.page).waitFor();
    editor.writeFile('.vscode/settings.json', '{}');
    await row(/^Saved/).waitFor();
  });

  it('rejects Delete Stored Data while another window runs the cluster', async () => {
    writeFileSync(join(storage, 'cluster', '.lock'), runningLock);
    await row(/^Delete Stored Data/).click();
    await editor.page
      .locator('.notification-toast', { hasText: 'Another window is running the cluster' })
      .waitFor();
    assert.ok(existsSync(join(storage, 'cluster', 'node-1')));
  });
});
