/**
 * Tests the commands that delete a topic, a group or the cluster's data, each with its Cancel, and some that
 * change a topic. The tests depend on each other.
 */
import assert from 'node:assert/strict';
import { waitForEqual, waitForMatch } from '../browser/reach.ts';
import { closeDialog, pickLabel } from './commandEffects.ts';
import { CommandWorkbench } from './commandWorkbench.ts';
import {
  fillInputBox,
  killBroker,
  pickItem,
  runCommand,
  runContextMenuItem,
  startBroker,
  startEmptyButton,
} from './workbench.ts';

describe('the commands that delete', function () {
  this.timeout(300_000);
  this.bail(true);
  const editor = new CommandWorkbench();

  const listTopics = () =>
    editor.withAdmin(async (admin) =>
      (await admin.listTopics()).filter((name) => !name.startsWith('_')).sort(),
    );
  const listGroups = () =>
    editor.withAdmin(async (admin) => (await admin.listGroups()).groups.map(({ groupId }) => groupId).sort());
  const readPartitions = () =>
    editor.withAdmin(
      async (admin) => (await admin.fetchTopicMetadata({ topics: ['orders'] })).topics[0]?.partitions,
    );
  const readOrders = async () => (await editor.runCli(['read', 'orders'])).stdout;

  /** Cancels the command once. The data must still exist when the second dialog is open. */
  async function cancelAndConfirm(
    run: () => Promise<void>,
    button: string,
    assertUnchanged: () => Promise<void>,
  ): Promise<void> {
    await run();
    await closeDialog(editor.page, 'Cancel');
    await run();
    await editor.page.locator('.monaco-dialog-box').waitFor();
    await assertUnchanged();
    await closeDialog(editor.page, button);
  }

  before('start a cluster with topics and a group', async () => {
    await startEmptyButton(editor.page).click();
    await editor.page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
    await editor.withAdmin(async (admin) => {
      const replicaAssignment = [{ partition: 0, replicas: [2, 1, 3] }];
      await admin.createTopics({ topics: [{ topic: 'orders', replicaAssignment }, { topic: 'refunds' }] });
      for (const groupId of ['billing', 'shipping'])
        await admin.setOffsets({ groupId, topic: 'orders', partitions: [{ partition: 0, offset: '0' }] });
    });
    assert.equal((await editor.runCli(['publish', 'orders'], 'apple\n')).code, 0);
  });

  // @checks eddy.cluster.menu
  it('runs an entry of the menu in the status bar', async () => {
    await editor.page.locator('[id$="eddy.cluster"] a').click();
    await pickLabel(editor.page, 'Copy Bootstrap Servers');
    await waitForMatch(() => editor.readClipboard(), new RegExp(`^127\\.0\\.0\\.1:${editor.port},`));
  });

  // @checks eddy.cluster.electLeaders
  it('returns a partition to its preferred leader', async () => {
    const readLeader = async () => (await readPartitions())?.[0]?.leader;
    await killBroker(editor.page, 2);
    await waitForEqual(readLeader, 1);
    await startBroker(editor.page, 2);
    await waitForEqual(async () => (await readPartitions())?.[0]?.isr.length, 3);
    assert.equal(await readLeader(), 1);
    await runCommand(editor.page, 'Eddy: Elect Preferred Leaders');
    await waitForEqual(readLeader, 2);
  });

  // @checks eddy.topic.addPartitions
  it('adds partitions', async () => {
    await runContextMenuItem(editor.page, /^orders ·/, 'More', 'Add Partitions');
    await fillInputBox(editor.page, 'New number of partitions (now 1)', '4');
    await waitForEqual(async () => (await readPartitions())?.length, 4);
  });

  // @checks eddy.topic.copyAsTerraform
  it("copies a topic's definition for Terraform", async () => {
    await runContextMenuItem(editor.page, /^orders ·/, 'More', 'Copy as Terraform');
    const text = await waitForMatch(() => editor.readClipboard(), /^resource "kafka_topic"/m);
    assert.match(text, /name += "orders"/);
    assert.match(text, /partitions += 4/);
    assert.match(text, /replication_factor += 3/);
  });

  // @checks eddy.topic.delete
  it('deletes only the selected topic, and nothing after Cancel', async () => {
    await cancelAndConfirm(
      () => runContextMenuItem(editor.page, /^refunds ·/, 'Delete Topic'),
      'Delete',
      async () => assert.deepEqual(await listTopics(), ['orders', 'refunds']),
    );
    await waitForEqual(listTopics, ['orders']);
  });

  // @checks eddy.group.delete
  it('deletes only the selected group, and nothing after Cancel', async () => {
    await cancelAndConfirm(
      () => runContextMenuItem(editor.page, /^group shipping/, 'Delete Group'),
      'Delete',
      async () => assert.deepEqual(await listGroups(), ['billing', 'shipping']),
    );
    await waitForEqual(listGroups, ['billing']);
  });

  // @checks eddy.cluster.saveSnapshot eddy.cluster.restoreSnapshot
  it('restores a snapshot, but keeps the newer messages after Cancel', async () => {
    await runCommand(editor.page, 'Eddy: Save Snapshot');
    await fillInputBox(editor.page, 'Snapshot name', 'one order');
    await editor.page.locator('.statusbar-item', { hasText: 'Saved snapshot' }).waitFor();
    assert.equal((await editor.runCli(['publish', 'orders'], 'pear\n')).code, 0);
    const restore = async (): Promise<void> => {
      await runCommand(editor.page, 'Eddy: Restore Snapshot');
      await pickItem(editor.page, 'Select a snapshot', 'one order');
    };
    await cancelAndConfirm(restore, 'Restore', async () => assert.match(await readOrders(), /pear/));
    await editor.page.locator('.notification-toast', { hasText: 'Restart connected applications' }).waitFor();
    await waitForMatch(readOrders, /^.*apple\n$/);
  });

  // @checks eddy.cluster.reset
  it('resets the cluster, but not after Cancel', async () => {
    await cancelAndConfirm(
      () => runCommand(editor.page, 'Eddy: Reset Cluster'),
      'Reset',
      async () => assert.match(await readOrders(), /apple/),
    );
    await waitForEqual(
      () => editor.runCli(['read', 'orders']).then(({ code, stdout }) => [code, stdout]),
      [0, ''],
    );
  });

  // @checks eddy.cluster.discardAndStop
  it('deletes the data and stops, but not after Cancel', async () => {
    await cancelAndConfirm(
      () => runCommand(editor.page, 'Eddy: Delete Data and Stop'),
      'Delete and Stop',
      async () => assert.deepEqual(await listTopics(), ['orders']),
    );
    await startEmptyButton(editor.page).click();
    await editor.page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
    assert.deepEqual(await listTopics(), []);
  });
});
