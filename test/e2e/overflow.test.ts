/** Tests the editor's temporary cluster at five times its memory limit. The tests depend on each other. */
import assert from 'node:assert/strict';
import { waitForEqual } from '../browser/reach.ts';
import { closeDialog, pickLabel } from './commandEffects.ts';
import { CommandWorkbench } from './commandWorkbench.ts';
import { dashboardFrame, fillInputBox, pickItem, runCommand, startEmptyButton } from './workbench.ts';

const messageCount = 800;
const lines = `${'x'.repeat(100_000)}\n`.repeat(messageCount);
const publishFile = ['publish', 'load', 'load.txt'];

describe('a temporary cluster above its memory limit', function () {
  this.timeout(300_000);
  this.bail(true);
  const editor = new CommandWorkbench({
    settings: {
      'eddy.cluster.persistence': 'none',
      'eddy.cluster.memoryLimit': 16,
      'eddy.cluster.diskLimit': 160,
    },
  });
  const row = (name: RegExp) => editor.page.getByRole('treeitem', { name });
  const countMessages = (topic: string) =>
    editor.withAdmin(async (admin) => {
      const offsets = await admin.fetchTopicOffsets(topic).catch(() => []);
      return offsets.reduce((sum, { low, high }) => sum + Number(high) - Number(low), 0);
    });

  it('keeps all messages, and shows the size of its files', async () => {
    editor.writeFile('load.txt', lines);
    await startEmptyButton(editor.page).click();
    await row(/^Embedded cluster/).waitFor();
    assert.equal((await editor.runCli(['topic', 'create', 'load'])).code, 0);
    assert.equal((await editor.runCli(publishFile)).code, 0);
    assert.equal(await countMessages('load'), messageCount);
    await row(/^1\d\d MiB on disk/).waitFor();
  });

  it('restores its own snapshot, and clones a topic', async () => {
    const { page } = editor;
    await runCommand(page, 'Eddy: Save Snapshot');
    await fillInputBox(page, 'Snapshot name', 'large');
    await page.locator('.statusbar-item', { hasText: 'Saved snapshot' }).waitFor();
    assert.equal((await editor.runCli(['publish', 'load'], 'later\n')).code, 0);
    await runCommand(page, 'Eddy: Restore Snapshot');
    await pickItem(page, 'Select a snapshot', 'large');
    await closeDialog(page, 'Restore');
    await page.locator('.notification-toast', { hasText: 'Restart connected applications' }).waitFor();
    assert.equal(await countMessages('load'), messageCount);
    await runCommand(page, 'Eddy: Clone Topic');
    await pickLabel(page, 'load');
    await fillInputBox(page, 'Name of the copy', 'copy');
    await waitForEqual(() => countMessages('copy'), messageCount);
  });

  it('shows why it is full, in the side bar and the dashboard', async () => {
    const { code, stderr } = await editor.runCli(publishFile);
    assert.notEqual(code, 0);
    assert.match(stderr, /Its disk limit is 160 MiB\. Replicas count once\. Together they use 4\d\d MiB\./);
    assert.match(stderr, /The largest topic is load\. .* Set eddy\.cluster\.diskLimit\./);
    await row(/^Largest topic:/).waitFor();
    await runCommand(editor.page, 'Eddy: Open Dashboard');
    await dashboardFrame(editor.page).getByText('The largest topic is load. Run Delete Messages.').waitFor();
  });

  it('has room again after a reset', async () => {
    await runCommand(editor.page, 'Eddy: Reset Cluster');
    await closeDialog(editor.page, 'Reset');
    await row(/^Full: writes are rejected/).waitFor({ state: 'detached' });
    assert.equal((await editor.runCli(publishFile)).code, 0);
    assert.equal(await countMessages('load'), messageCount);
  });
});
