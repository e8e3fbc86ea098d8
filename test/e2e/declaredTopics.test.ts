/** Tests that the editor's other commands follow the cluster file: create, publish, start and reset. */
import assert from 'node:assert/strict';
import { renameSync } from 'node:fs';
import { RegistryClient } from '../../src/client/schemas/registryClient.ts';
import { type ClusterFile, clusterFilePath } from '../../src/services/project/clusterFile.ts';
import { waitForEqual } from '../browser/reach.ts';
import { RawClient } from '../storedData/rawClient.ts';
import { closeDialog, openFile, pickLabel } from './commandEffects.ts';
import { CommandWorkbench } from './commandWorkbench.ts';
import { dashboardFrame, openEddy, runCommand, runContextMenuItem, stopCluster } from './workbench.ts';

const toTopic = (name: string): string => `ecommerce.${name}.event.created.v1`;
const [stock, price, parcel] = [toTopic('stock'), toTopic('price'), toTopic('parcel')];
const schema = JSON.stringify({ type: 'record', name: 'Item', fields: [{ name: 'id', type: 'string' }] });
const toBlock = (topic: string, lines = ''): string => `PRODUCER\ntopic: ${topic}\n${lines}{"id":"a"}\n`;

describe('a project with a cluster file', function () {
  this.timeout(180_000);
  let content: ClusterFile = { brokers: 1, topics: { [stock]: { partitions: 1 } }, seed: ['first.kafka'] };
  const editor = new CommandWorkbench({
    files: {
      [clusterFilePath]: JSON.stringify(content),
      'first.kafka': toBlock(stock, 'partition: 7\n'),
      'parcel.kafka': toBlock(parcel),
      'item.avsc': schema,
    },
  });
  const lens = (hasText: string) => editor.page.locator('.codelens-decoration a:visible', { hasText });
  const toast = (hasText: string) => editor.page.locator('.notification-toast', { hasText });
  const status = (hasText: string) => editor.page.locator('.statusbar-item', { hasText });
  const openRegistry = () => new RegistryClient({ url: editor.registryUrl });

  function change(changes: ClusterFile): void {
    content = { ...content, ...changes, topics: { ...content.topics, ...changes.topics } };
    editor.writeFile(clusterFilePath, JSON.stringify(content, undefined, 2));
  }

  const countPartitions = (topic: string) =>
    editor.withAdmin(async (admin) => (await admin.fetchTopicOffsets(topic)).length);

  /** A message with a schema starts with the magic byte 0. */
  async function assertAvro(topic: string): Promise<void> {
    const [message = ''] = await new RawClient(editor.port).read(topic);
    assert.equal(message.slice(0, 3), '0:\0');
  }

  before(() => editor.page.setViewportSize({ width: 1366, height: 768 }));

  beforeEach(() => runCommand(editor.page, 'Notifications: Clear All Notifications'));

  it('offers a reset at the start after a seed file has failed', async () => {
    const { page } = editor;
    await runCommand(page, 'Eddy: Start Cluster');
    await toast('some of its data is missing').waitFor();
    editor.writeFile('first.kafka', toBlock(stock));
    await runCommand(page, 'Eddy: Restart Cluster');
    await toast('The seed files did not finish').getByRole('button', { name: 'Reset Cluster…' }).click();
    await closeDialog(page, 'Reset');
    await status('The cluster was reset').waitFor();
    assert.equal((await new RawClient(editor.port).read(stock)).length, 1);
  });

  it('offers Apply before a reset with a renamed and a new seed file', async () => {
    const { page } = editor;
    renameSync(editor.getPath('first.kafka'), editor.getPath('renamed.kafka'));
    editor.writeFile('second.kafka', toBlock(stock));
    change({ seed: ['renamed.kafka', 'second.kafka'] });
    await runCommand(page, 'Eddy: Reset Cluster');
    assert.match(await closeDialog(page, 'Apply'), /list of seed files has changed.*change "seed"/s);
    await closeDialog(page, 'Reset');
    await waitForEqual(async () => (await new RawClient(editor.port).read(stock)).length, 2);
  });

  it('creates a topic from its lens with the partitions and configs of its line', async () => {
    const { page } = editor;
    change({ topics: { [price]: { partitions: 6, configs: { 'cleanup.policy': 'compact' } } } });
    await openFile(page, 'cluster.json');
    await lens('create it').click();
    await pickLabel(page, price);
    await page.locator('.quick-input-list', { hasText: /Partitions: 6.*cleanup\.policy=compact/ }).waitFor();
    await pickLabel(page, 'Create Topic');
    await page.getByRole('treeitem', { name: price }).waitFor();
    await runCommand(page, 'Eddy: Apply Cluster File');
    await status('No pending changes').waitFor();
  });

  it('offers Apply before a block publishes to a declared topic, and then uses its schema', async () => {
    const { page } = editor;
    change({ topics: { [parcel]: { partitions: 1 } }, schemas: { [`${parcel}-value`]: 'item.avsc' } });
    await openFile(page, 'parcel.kafka');
    await lens('Publish message').first().click();
    assert.match(
      await closeDialog(page, 'Cancel'),
      /declares the topic .*parcel.*, which does not exist yet/,
    );
    await toast('To apply the file').waitFor();
    assert.equal((await new RawClient(editor.port).topics()).includes(parcel), false);
    await lens('Publish message').first().click();
    await closeDialog(page, 'Apply');
    await lens('offset 0').waitFor();
    assert.equal(await countPartitions(parcel), 1);
    await assertAvro(parcel);
  });

  it('offers Apply during the run of a file, for a topic that a variable names', async () => {
    const topic = toTopic('voucher');
    const consumer = 'CONSUMER check\ntopic: {{target}}\n-- @expect: value.id == "a"\n';
    editor.writeFile(
      'voucher.kafka',
      `-- @var target = ${topic}\n\n${toBlock('{{target}}')}\n###\n\n${consumer}`,
    );
    change({
      topics: { [topic]: { partitions: 1 } },
      schemas: { ...content.schemas, [`${topic}-value`]: 'item.avsc' },
    });
    await openFile(editor.page, 'voucher.kafka');
    await editor.page.locator('.testing-run-glyph').first().waitFor();
    await runCommand(editor.page, 'Test: Run Tests in Current File');
    assert.match(await closeDialog(editor.page, 'Apply'), /declares the topic .*voucher/);
    // A read would create the topic.
    await waitForEqual(async () => (await openRegistry().versions(`${topic}-value`)).length, 1);
    await waitForEqual(async () => (await new RawClient(editor.port).read(topic)).length, 1);
    await assertAvro(topic);
    await openEddy(editor.page);
  });

  it('offers Apply before the form publishes to a topic whose declared subject is missing', async () => {
    const { page } = editor;
    const topic = toTopic('invoice');
    await editor.withAdmin((admin) => admin.createTopics({ topics: [{ topic, numPartitions: 1 }] }));
    change({ schemas: { ...content.schemas, [`${topic}-value`]: 'item.avsc' } });
    await page.getByRole('treeitem', { name: topic }).first().waitFor();
    await runContextMenuItem(page, topic, 'Publish Test Message (Produce)');
    const dashboard = dashboardFrame(page);
    await dashboard.locator('#value .cm-content').fill('{"id":"a"}');
    await dashboard.getByRole('button', { name: 'Publish', exact: true }).click();
    assert.match(await closeDialog(page, 'Apply'), /declares the subject .*invoice.*-value/);
    await dashboard.locator('.sends .item').first().waitFor();
    await waitForEqual(async () => (await new RawClient(editor.port).read(topic)).length, 1);
    await assertAvro(topic);
    await runCommand(page, 'View: Close All Editors');
  });

  it('names the setting that overrides the port of the file', async () => {
    change({ port: editor.port + 1 });
    await openFile(editor.page, 'cluster.json');
    await lens(`eddy.cluster.port overrides ${editor.port + 1} with ${editor.port}`).waitFor();
  });

  it('prompts once for another number of brokers, which stays pending with the saved data', async () => {
    const { page } = editor;
    await stopCluster(page);
    change({ brokers: 2 });
    await runCommand(page, 'Eddy: Start Cluster');
    assert.match(await closeDialog(page, 'Start with Saved Data'), /from 1 to 2/);
    await lens('Apply… (changes:').click();
    assert.match(await closeDialog(page, 'Delete Data and Apply'), /set brokers: 1 -> 2/);
    await page.getByRole('button', { name: '2 of 2 brokers running' }).waitFor();
    await lens('No pending changes').waitFor();
  });

  it('stops only the topic whose entry has a typo, and opens the line', async () => {
    const { page } = editor;
    const valid = JSON.stringify(content, undefined, 2);
    editor.writeFile(clusterFilePath, valid.replace(`"${parcel}": {`, `"${parcel}": { "partitons": 2,`));
    editor.writeFile('typo.kafka', `${toBlock(stock)}\n###\n\n${toBlock(parcel)}`);
    await openFile(page, 'typo.kafka');
    await lens('Publish message').first().click();
    await lens('offset').waitFor();
    await lens('Publish message').last().click();
    await toast('Correct line').waitFor();
    await page.locator('.view-line:visible', { hasText: 'partitons' }).waitFor();
    const [offsets] = await editor.withAdmin((admin) => admin.fetchTopicOffsets(parcel));
    assert.equal(offsets?.high, '0');
    editor.writeFile(clusterFilePath, valid);
    await runCommand(page, 'View: Close All Editors');
  });

  it('names the setting that overrides the port of an imported Compose file', async () => {
    const { page } = editor;
    const ports = `["${editor.port + 2}:9092"]`;
    editor.writeFile('compose.yaml', `services:\n  kafka: { image: apache/kafka, ports: ${ports} }\n`);
    await runCommand(page, 'Eddy: Import from Docker Compose');
    await closeDialog(page, 'Replace');
    await page.locator('.quick-input-title', { hasText: 'Add the topics that your code uses?' }).waitFor();
    await page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
    await toast('The setting eddy.cluster.port overrides the value').waitFor();
  });
});
