/**
 * Checks the effects of the commands for the embedded cluster, its tree, its groups and the lessons. The tests
 * depend on each other.
 */
import assert from 'node:assert/strict';
import { exec, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Partitioners } from 'kafkajs';
import { waitForEqual, waitForMatch } from '../browser/reach.ts';
import { closeDialog, pickLabel, readRows } from './commandEffects.ts';
import { CommandWorkbench, cliPath } from './commandWorkbench.ts';
import {
  clickViewAction,
  dashboardFrame,
  expand,
  fillInputBox,
  learnFrame,
  pickItem,
  repeatUntil,
  runCommand,
  runContextMenuItem,
  runViewMenuItem,
  showBrokers,
  startEmptyButton,
  stopCluster,
  waitForMenuResult,
} from './workbench.ts';

const messageCounts = { audit: 1, orders: 4, payments: 10 };

describe('commands for the embedded cluster', function () {
  this.timeout(300_000);
  this.bail(true);
  const home = join(tmpdir(), `eddy-e2e-home-${randomUUID()}`);
  const editor = new CommandWorkbench({ environment: { HOME: home, USERPROFILE: home } });
  after('delete the home folder', () => rmSync(home, { recursive: true, force: true }));

  before('start the cluster, and publish messages', async () => {
    mkdirSync(home, { recursive: true });
    await startEmptyButton(editor.page).click();
    await editor.page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
    const topics = Object.keys(messageCounts).map((topic) => ({
      topic,
      replicaAssignment: [0, 1].map((partition) => ({ partition, replicas: [1] })),
    }));
    await editor.withAdmin((admin) => admin.createTopics({ topics }));
    for (const [topic, count] of Object.entries(messageCounts)) await publish(topic, count);
    await commit('orders', 3);
    await commit('payments', 8);
  });

  // @checks eddy.cluster.copyBootstrapServers
  it('copies the addresses of all brokers', async () => {
    await runCommand(editor.page, 'Eddy: Copy Bootstrap Servers');
    const addresses = [0, 1, 2].map((index) => `127.0.0.1:${editor.port + index}`);
    await waitForEqual(() => editor.readClipboard(), addresses.join(','));
  });

  // @checks eddy.explorer.sortByRecords eddy.explorer.sortByName
  it('sorts the topics by their number of messages, and by name', async () => {
    await runViewMenuItem(editor.page, 'Sort Topics by Number of Messages');
    await waitForEqual(listKnownRows, ['payments', 'orders', 'audit', 'archive']);
    await runViewMenuItem(editor.page, 'Sort Topics by Name');
    await waitForEqual(listKnownRows, ['audit', 'orders', 'payments', 'archive']);
  });

  // @checks eddy.explorer.showInternal eddy.explorer.hideInternal
  it('shows and hides the internal topics', async () => {
    const row = editor.page.getByRole('treeitem', { name: /^__consumer_offsets/ });
    assert.equal(await row.count(), 0);
    await runViewMenuItem(editor.page, 'Show Internal Topics');
    await row.waitFor();
    await runViewMenuItem(editor.page, 'Hide Internal Topics');
    await row.waitFor({ state: 'detached' });
    await waitForEqual(listKnownRows, ['audit', 'orders', 'payments', 'archive']);
  });

  // @checks eddy.explorer.filter eddy.explorer.clearFilter
  it('filters the topics and groups, and clears the filter', async () => {
    await clickViewAction(editor.page, 'Kafka', 'Filter Topics and Groups');
    await fillInputBox(editor.page, 'Enter parts of names', 'pay');
    await waitForEqual(listKnownRows, ['payments']);
    await waitForEqual(() => editor.page.getByText('Filter: pay').count(), 2);
    assert.equal(await editor.page.getByText('No application yet').isVisible(), false);
    await clickViewAction(editor.page, 'Kafka', 'Clear Filter');
    await waitForEqual(listKnownRows, ['audit', 'orders', 'payments', 'archive']);
  });

  // @checks eddy.group.resetOffsets
  it('resets the offsets of one topic, and previews no difference for a partition without a commit', async () => {
    const { page } = editor;
    await runCommand(page, 'Eddy: Reset Offsets');
    await pickLabel(page, 'archive');
    await pickLabel(page, 'payments');
    await pickLabel(page, 'Earliest');
    const preview = page.locator('.quick-input-list .monaco-list-row');
    await preview.filter({ hasText: /Partition 0.*8 → 0 · -8/ }).waitFor();
    await preview.filter({ hasText: /Partition 1.*none → 0 · lag 0/ }).waitFor();
    await page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
    await waitForEqual(readOffsets, ['orders-0: 3', 'payments-0: 0', 'payments-1: 0']);
  });

  // @checks eddy.group.resetOffsets
  it('resets the offsets of all topics after one preview', async () => {
    const { page } = editor;
    await commit('payments', 8);
    await runCommand(page, 'Eddy: Reset Offsets');
    for (const label of ['archive', 'All topics', 'Earliest']) await pickLabel(page, label);
    const preview = page.locator('.quick-input-list .monaco-list-row');
    await preview.filter({ hasText: /orders.*replays up to 3 · lag up to 4/ }).waitFor();
    await preview.filter({ hasText: /payments.*replays up to 8 · lag up to 10/ }).waitFor();
    await page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
    await waitForEqual(readOffsets, ['orders-0: 0', 'orders-1: 0', 'payments-0: 0', 'payments-1: 0']);
  });

  // @checks eddy.group.deleteOffsets
  it('deletes the offsets of one topic, but not after Cancel', async () => {
    const { page } = editor;
    for (const button of ['Cancel', 'Delete']) {
      await runCommand(page, 'Eddy: Permanently Delete Offsets');
      await pickLabel(page, 'archive');
      await pickLabel(page, 'payments');
      await page.getByRole('dialog').getByText('offsets of archive for topic payments?').waitFor();
      assert.deepEqual(await readOffsets(), ['orders-0: 0', 'orders-1: 0', 'payments-0: 0', 'payments-1: 0']);
      await closeDialog(page, button);
    }
    await waitForEqual(readOffsets, ['orders-0: 0', 'orders-1: 0']);
  });

  // @checks eddy.group.removeMember
  it('removes a member from its group, but not after Cancel', async () => {
    const { page } = editor;
    // The session outlasts the test, so only the command can remove the member.
    const consumer = editor.kafka.consumer({
      groupId: 'billing',
      sessionTimeout: 300_000,
      maxWaitTimeInMs: 500,
    });
    try {
      await consumer.subscribe({ topics: ['orders'] });
      await consumer.run({ eachMessage: async () => {} });
      const [member = ''] = await listMembers('billing');
      await page.getByRole('treeitem', { name: /^group billing/ }).waitFor();
      for (const button of ['Cancel', 'Remove']) {
        await runCommand(page, 'Eddy: Remove Member');
        await pickLabel(page, 'billing');
        await pickItem(page, 'Remove Member from billing', 'Client shop');
        await page.getByRole('dialog').getByText('from billing?').waitFor();
        assert.deepEqual(await listMembers('billing'), [member]);
        await closeDialog(page, button);
      }
      // The consumer joins again with another ID.
      await waitForEqual(async () => (await listMembers('billing')).includes(member), false);
    } finally {
      await consumer.disconnect();
    }
  });

  // @checks eddy.broker.heal
  it('clears the faults of one broker', async () => {
    const { page } = editor;
    for (const broker of ['1', '2']) {
      const fault = [broker, 'Produce', 'TOPIC_AUTHORIZATION_FAILED'];
      const { code, stderr } = await editor.runCli(['fault', ...fault]);
      assert.equal(code, 0, stderr);
    }
    await assert.rejects(publish('audit', 1), /Not authorized/);
    await showBrokers(page);
    await runContextMenuItem(page, /^Broker 1 .*fault on Produce/, 'Clear Faults');
    await waitForMenuResult(page, 'Broker 1', page.getByRole('treeitem', { name: /^Broker 1 (?!.*fault)/ }));
    await publish('audit', 1);
    await page.getByRole('treeitem', { name: /^Broker 2 .*fault on Produce/ }).waitFor();
  });

  // @checks eddy.cluster.failRegistry
  it('makes the schema registry unavailable until all faults are cleared', async () => {
    const readStatus = async () => (await fetch(`${editor.registryUrl}/subjects`)).status;
    assert.equal(await readStatus(), 200);
    await runCommand(editor.page, 'Eddy: Make Schema Registry Unavailable');
    await waitForEqual(readStatus, 503);
    await runCommand(editor.page, 'Eddy: Clear All Faults');
    await waitForEqual(readStatus, 200);
  });

  // @checks eddy.commandLine.install eddy.commandLine.uninstall
  it('installs a working eddy command, and uninstalls it', async () => {
    const launcher = join(home, '.local', 'bin', process.platform === 'win32' ? 'eddy.cmd' : 'eddy');
    assert.equal(existsSync(launcher), false);
    await runCommand(editor.page, "Eddy: Install 'eddy' Command");
    await waitForEqual(() => existsSync(launcher), true);
    const { stdout } = await promisify(exec)(
      `"${launcher}" topics --bootstrap-servers 127.0.0.1:${editor.port}`,
    );
    assert.match(stdout, /payments/);
    await runCommand(editor.page, "Eddy: Uninstall 'eddy' Command");
    await waitForEqual(() => existsSync(launcher), false);
  });

  // @checks eddy.learn.restart
  it('restarts a lesson at its first step', async () => {
    const { page } = editor;
    const learn = learnFrame(page);
    await runCommand(page, 'Eddy: Open Lessons');
    await learn.getByRole('button', { name: '3. Lag' }).click();
    // The view ignores clicks just after a step opens.
    await repeatUntil(
      page,
      () => learn.getByRole('button', { name: 'Start traffic' }).click({ timeout: 5_000 }),
      () => learn.getByText('2 of 3').waitFor({ timeout: 5_000 }),
    );
    const traffic = page.getByRole('treeitem', { name: /traffic/i });
    await traffic.first().waitFor();
    await clickViewAction(page, 'Learn', 'Restart Lesson');
    await learn.getByText('1 of 3').waitFor();
    await waitForEqual(() => traffic.count(), 0);
  });

  // @checks eddy.learn.remove
  it('ends the lesson, and deletes only its topics', async () => {
    await waitForMatch(async () => (await listTopics()).join(), /learn\./);
    await runViewMenuItem(editor.page, 'Example and Lessons', 'End Lesson and Delete Lesson Topics');
    await waitForEqual(listTopics, ['audit', 'orders', 'payments']);
    await learnFrame(editor.page).getByRole('button', { name: '1. Partitions and offsets' }).waitFor();
  });

  // @checks eddy.practice.kill
  it('kills a practice consumer', async () => {
    const { page } = editor;
    await runCommand(page, 'Eddy: Start with an Example');
    // A loading dashboard receives the focus, which would close the menu.
    await dashboardFrame(page).getByRole('tab').first().waitFor();
    await waitForEqual(async () => (await listMembers('eddy-example')).length, 1);
    await runCommand(page, 'Eddy: Stop Example Traffic');
    await runCommand(page, 'View: Close All Editors');
    await expand(page, /^group eddy-example/);
    assert.equal((await listMembers('eddy-example')).length, 1);
    await runContextMenuItem(page, /^consumer practice-1/, 'Kill Consumer');
    const stoppedGroup = page.getByRole('treeitem', { name: /^group eddy-example.*stopped/ });
    await waitForMenuResult(page, 'practice-1', stoppedGroup);
    await waitForEqual(() => listMembers('eddy-example'), []);
  });

  // @checks eddy.cluster.detach
  it('detaches from a cluster, which keeps running', async () => {
    const { page } = editor;
    await stopCluster(page);
    const options = ['--no-file', '--brokers', '1', '--port', String(editor.port), '--topic', 'shared:1'];
    const env = { ...process.env, EDDY_STATE_DIR: join(home, 'state') };
    const owner = spawn(process.execPath, [cliPath, 'broker', ...options], { cwd: home, env });
    const exit = once(owner, 'close');
    try {
      await waitForEqual(listTopics, ['shared']);
      await runCommand(page, 'Eddy: Start Cluster');
      await waitForMatch(() => readRows(page), /^Attached cluster.*^shared/ms);
      await runViewMenuItem(page, 'Detach from Cluster');
      await page.getByRole('button', { name: 'The Kafka cluster is not running' }).waitFor();
      await page.getByRole('treeitem', { name: /^shared/ }).waitFor({ state: 'detached' });
      assert.deepEqual(await listTopics(), ['shared']);
    } finally {
      owner.kill();
      await exit;
    }
  });

  // @checks eddy.cluster.openSettings
  it('opens the settings of the cluster', async () => {
    await runViewMenuItem(editor.page, 'Open Cluster Settings');
    await editor.page.locator('.settings-editor [data-key="eddy.cluster.brokers"]').first().waitFor();
  });

  /** Publishes to partition 0, whose leader is broker 1. */
  async function publish(topic: string, count: number): Promise<void> {
    const producer = editor.kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
    const messages = Array.from({ length: count }, (_, index) => ({ partition: 0, value: String(index) }));
    await producer.connect();
    await producer.send({ topic, messages }).finally(() => producer.disconnect());
  }

  /** Commits an offset of the group `archive` in partition 0. */
  async function commit(topic: string, offset: number): Promise<void> {
    const partitions = [{ partition: 0, offset: String(offset) }];
    await editor.withAdmin((admin) => admin.setOffsets({ groupId: 'archive', topic, partitions }));
  }

  async function readOffsets(): Promise<string[]> {
    const topics = await editor.withAdmin((admin) => admin.fetchOffsets({ groupId: 'archive' }));
    return topics
      .flatMap(({ topic, partitions }) => partitions.map((row) => `${topic}-${row.partition}: ${row.offset}`))
      .sort();
  }

  async function listMembers(groupId: string): Promise<string[]> {
    const { groups } = await editor.withAdmin((admin) => admin.describeGroups([groupId]));
    return groups.flatMap(({ members }) => members.map(({ memberId }) => memberId));
  }

  /** Omits the internal topics. */
  async function listTopics(): Promise<string[]> {
    const topics = await editor.withAdmin((admin) => admin.listTopics());
    return topics.filter((topic) => !topic.startsWith('_')).sort();
  }

  /** Returns the test's topics and group in the order of the tree. */
  async function listKnownRows(): Promise<string[]> {
    return (await readRows(editor.page)).match(/^(audit|orders|payments|archive)(?![.-])/gm) ?? [];
  }
});
