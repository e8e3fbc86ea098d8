/** Runs the commands of topics, brokers and transactions, and checks their effects. */
import assert from 'node:assert/strict';
import { Partitioners } from 'kafkajs';
import { waitForEqual, waitForMatch } from '../browser/reach.ts';
import { closeDialog, pickLabel, readRows } from './commandEffects.ts';
import { CommandWorkbench } from './commandWorkbench.ts';
import {
  expand,
  fillInputBox,
  pickItem,
  runCommand,
  runContextMenuItem,
  showBrokers,
  waitForMenuResult,
} from './workbench.ts';

const clusterFilePath = '.eddy/cluster.json';
const threeDaysMs = 259_200_000;
const oneHourMs = 3_600_000;
const clusterFile = {
  configs: { 'log.retention.hours': 24 },
  topics: {
    audit: { partitions: 1, configs: { 'retention.ms': oneHourMs } },
    orders: { partitions: 2, configs: { 'retention.ms': threeDaysMs } },
    payments: { partitions: 1 },
  },
};
const files = {
  [clusterFilePath]: JSON.stringify(clusterFile),
  'more.jsonl': '{"key":"f1","value":"filed"}\n',
};

describe('the commands of topics', () => {
  const editor = new CommandWorkbench({ files });

  before('start the cluster', async () => {
    await runCommand(editor.page, 'Eddy: Start Cluster');
    await editor.page.getByRole('treeitem', { name: /^payments ·/ }).waitFor();
  });

  async function readOutput(...args: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await editor.runCli(args);
    assert.equal(code, 0, stderr);
    return stdout;
  }

  const readConfigs = (topic: string) => readOutput('topic', 'describe', topic, '--all');
  const readQuickPick = () => editor.page.locator('.quick-input-widget').innerText();
  const waitForDialog = () => editor.page.locator('.monaco-dialog-box').waitFor();
  const runTopicMenuItem = (topic: string, ...path: readonly string[]) =>
    runContextMenuItem(editor.page, new RegExp(`^${topic} ·`), ...path);

  /** Opens the config from the list of all configs, which appears again after each change. */
  async function pickConfig(name: string): Promise<void> {
    await editor.page.getByPlaceholder('Select a config to change').fill(name);
    // The filter highlights the name in longer labels too.
    const hasText = new RegExp(`^\\s*${name}$`);
    await editor.page.locator('.quick-input-list .label-name', { hasText }).click();
  }

  async function closeConfigs(): Promise<void> {
    await editor.page.getByPlaceholder('Select a config to change').press('Escape');
    await editor.page.locator('.quick-input-widget').waitFor({ state: 'hidden' });
  }

  async function resetRetention(): Promise<void> {
    await pickConfig('retention.ms');
    await pickLabel(editor.page, 'Reset to default: 86400000');
  }

  // @checks eddy.topic.copyName
  it('copies the name of a topic', async () => {
    await runTopicMenuItem('orders', 'Copy Topic Name');
    await waitForEqual(() => editor.readClipboard(), 'orders');
  });

  // @checks eddy.topic.copyAsCommand eddy.topic.copyAsStrimzi
  it('copies the definition of a topic', async () => {
    await runTopicMenuItem('orders', 'More', 'Copy as kafka-topics.sh');
    await waitForMatch(
      () => editor.readClipboard(),
      /--topic orders.*--partitions 2.*factor 3.*retention\.ms=259200000/s,
    );
    await runCommand(editor.page, 'Eddy: Copy as Strimzi YAML');
    await pickLabel(editor.page, 'audit');
    await waitForMatch(
      () => editor.readClipboard(),
      /KafkaTopic.*audit.*replicas: 3.*retention\.ms: 3600000/s,
    );
  });

  // @checks eddy.topic.pin eddy.topic.unpin
  it('pins a topic to the top, and unpins it', async () => {
    await runTopicMenuItem('payments', 'More', 'Pin Topic');
    await waitForMatch(() => readRows(editor.page), /^payments.*\naudit.*\norders/m);
    await runTopicMenuItem('payments', 'More', 'Unpin Topic');
    await waitForMatch(() => readRows(editor.page), /^audit.*\norders.*\npayments/m);
  });

  it('shows the inherited default in the tree', async () => {
    await expand(editor.page, /^orders ·/);
    await expand(editor.page, /^Configs/);
    await waitForMatch(() => readRows(editor.page), /retention\.ms ?259200000 \(default: 86400000\)/);
    await editor.page
      .getByRole('treeitem', { name: /^orders ·/ })
      .locator('.monaco-tl-twistie')
      .click();
    await editor.page.getByRole('treeitem', { name: /^Configs/ }).waitFor({ state: 'hidden' });
  });

  it('warns before a cluster file resets the retention to a shorter default', async () => {
    const topics = { ...clusterFile.topics, orders: { partitions: 2 } };
    editor.writeFile(clusterFilePath, JSON.stringify({ ...clusterFile, topics }));
    await runCommand(editor.page, 'Eddy: Apply Cluster File');
    assert.match(
      await closeDialog(editor.page, 'Cancel'),
      /can delete messages permanently:\s+• set configs of topic orders/,
    );
    editor.writeFile(clusterFilePath, JSON.stringify(clusterFile));
  });

  // @checks eddy.topic.editConfigs
  it('resets the retention to a shorter default only after a confirmation', async () => {
    await runTopicMenuItem('orders', 'Edit Topic Configs');
    await waitForMatch(readQuickPick, /retention\.ms\s*259200000 \(default: 86400000\)/);
    await resetRetention();
    assert.match(await closeDialog(editor.page, 'Cancel'), /retention\.ms can delete messages/);
    await resetRetention();
    await waitForDialog();
    assert.match(await readConfigs('orders'), /^retention\.ms\t259200000\t/m);
    await closeDialog(editor.page, 'Apply Anyway');
    await waitForMatch(() => readConfigs('orders'), /^retention\.ms\t86400000\t/m);
    await closeConfigs();
  });

  it('resets the retention to a longer default without a warning', async () => {
    await runTopicMenuItem('audit', 'Edit Topic Configs');
    await resetRetention();
    await waitForMatch(() => readConfigs('audit'), /^retention\.ms\t86400000\t/m);
    await closeConfigs();
  });

  // @checks eddy.broker.editConfigs
  it('changes a config of all brokers', async () => {
    await runCommand(editor.page, 'Eddy: Edit Broker Configs');
    await pickItem(editor.page, 'Select the broker to configure', 'All brokers');
    await pickConfig('message.max.bytes');
    await fillInputBox(editor.page, 'Enter', '3000000');
    await waitForMatch(() => readConfigs('audit'), /^max\.message\.bytes\t3000000\tdynamic-default-broker/m);
    await closeConfigs();
  });

  // @checks eddy.topic.publishFile
  it('publishes the messages of a file', async () => {
    const { page } = editor;
    await runTopicMenuItem('payments', 'More', 'Publish Messages from a File');
    // The file dialog overwrites its input when it has listed the folder.
    await page.locator('.quick-input-list .label-name').getByText('..', { exact: true }).waitFor();
    const input = page.locator('.quick-input-box input');
    await input.fill(editor.getPath('more.jsonl'));
    await input.press('Enter');
    await closeDialog(page, 'Publish');
    await waitForMatch(() => readOutput('read', 'payments'), /f1\t"?filed/);
  });

  // @checks eddy.topic.deleteRecords
  it('deletes the messages of a topic only after a confirmation', async () => {
    const readRanges = async () => {
      const ranges = await editor.withAdmin((admin) => admin.fetchTopicOffsets('payments'));
      return ranges.map(({ low, high }) => [low, high]);
    };
    await runTopicMenuItem('payments', 'Delete Messages');
    await closeDialog(editor.page, 'Cancel');
    await runTopicMenuItem('payments', 'Delete Messages');
    await waitForDialog();
    assert.deepEqual(await readRanges(), [['0', '1']]);
    await closeDialog(editor.page, 'Delete All');
    await waitForEqual(readRanges, [['1', '1']]);
  });

  // @checks eddy.transaction.abort
  it('aborts a transaction only after a confirmation', async () => {
    const producer = editor.kafka.producer({
      transactionalId: 'checkout',
      transactionTimeout: 600_000,
      createPartitioner: Partitioners.DefaultPartitioner,
    });
    const openDialog = async () => {
      await runCommand(editor.page, 'Eddy: Abort Transaction');
      await pickItem(editor.page, 'Select a transaction to abort', 'checkout');
      await waitForDialog();
    };
    await producer.connect();
    try {
      const transaction = await producer.transaction();
      await transaction.send({ topic: 'audit', messages: [{ value: 'before' }] });
      await openDialog();
      await closeDialog(editor.page, 'Cancel');
      await openDialog();
      // An abort would have fenced the producer.
      await transaction.send({ topic: 'audit', messages: [{ value: 'after Cancel' }] });
      await closeDialog(editor.page, 'Abort');
      // The marker follows the two messages.
      await waitForEqual(
        async () => (await editor.withAdmin((admin) => admin.fetchTopicOffsets('audit')))[0]?.high,
        '3',
      );
      await assert.rejects(transaction.commit(), /epoch|fenced/i);
    } finally {
      await producer.disconnect();
    }
  });

  // @checks eddy.broker.stop
  it('stops a broker', async () => {
    const { page } = editor;
    await showBrokers(page);
    await runContextMenuItem(page, 'Broker 3 ·', 'Stop Broker');
    await waitForMenuResult(page, 'Broker 3', page.getByRole('treeitem', { name: /^Broker 3 .*stopped/ }));
    const listBrokers = async () => {
      const { brokers } = await editor.withAdmin((admin) => admin.describeCluster());
      return brokers.map(({ nodeId }) => nodeId).toSorted();
    };
    await waitForEqual(listBrokers, [1, 2]);
  });

  // @checks eddy.topic.cancelMoves
  it('cancels a reassignment to the stopped broker', async () => {
    const topic = 'moving';
    await editor.withAdmin(async (admin) => {
      await admin.createTopics({ topics: [{ topic, replicaAssignment: [{ partition: 0, replicas: [1] }] }] });
      await admin.alterPartitionReassignments({
        topics: [{ topic, partitionAssignment: [{ partition: 0, replicas: [3] }] }],
      });
    });
    const readReplicas = async () => {
      const { topics } = await editor.withAdmin((admin) => admin.fetchTopicMetadata({ topics: [topic] }));
      return topics[0]?.partitions[0]?.replicas.toSorted();
    };
    await waitForEqual(readReplicas, [1, 3]);
    await runCommand(editor.page, 'Eddy: Partition Reassignments');
    await pickItem(editor.page, 'Select the reassignments to cancel', topic);
    await editor.page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
    await waitForEqual(readReplicas, [1]);
  });
});
