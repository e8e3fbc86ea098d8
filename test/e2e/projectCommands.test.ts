/** Tests the effects of the commands on findings, and of those that write or apply the cluster file. */
import assert from 'node:assert/strict';
import kafkajs from 'kafkajs';
import { RegistryClient } from '../../src/client/schemas/registryClient.ts';
import { type ClusterFile, clusterFilePath } from '../../src/services/project/clusterFile.ts';
import { waitForEqual, waitForMatch } from '../browser/reach.ts';
import { closeDialog, pickLabel, readRows } from './commandEffects.ts';
import { CommandWorkbench } from './commandWorkbench.ts';
import { startConsumerAtEnd } from './startConsumerAtEnd.ts';
import { dashboardFrame, pickItem, runCommand, runContextMenuItem } from './workbench.ts';

/** The sample has a listener of the group `mailing` for this topic. */
const topic = 'orderCreated';
const sourceTopic = 'ecommerce.refund.event.issued.v1';
const stuckFinding = /^stuck on a message/;
const schema = JSON.stringify({ type: 'record', name: 'Order', fields: [{ name: 'id', type: 'string' }] });

describe('the commands of findings and of the cluster file', function () {
  this.timeout(300_000);
  // A registry port that the user has set would override every cluster file.
  const editor = new CommandWorkbench({ usesDefaultRegistryPort: true });
  const stopActions: (() => Promise<unknown>)[] = [];
  const stopConsumers = () => Promise.all(stopActions.splice(0).map((stop) => stop()));
  let stuckConsumer: kafkajs.Consumer;

  const row = (name: string | RegExp) => editor.page.getByRole('treeitem', { name });
  const readClusterFile = (): ClusterFile => JSON.parse(editor.readFile(clusterFilePath));
  const listSubjects = () => new RegistryClient({ url: editor.registryUrl }).subjects();
  const listTopics = async (): Promise<readonly string[]> => {
    const names = await editor.withAdmin((admin) => admin.listTopics());
    return names.filter((name) => !name.startsWith('_')).sort();
  };

  /** Joins a group as Kafka Streams does, with a source topic that does not exist. */
  async function startStreamsApplication(groupId: string, missingTopic: string): Promise<void> {
    const name = 'stream';
    const subscription = { version: 0, topics: [missingTopic], userData: Buffer.alloc(0) };
    const metadata = kafkajs.AssignerProtocol.MemberMetadata.encode(subscription);
    const assigner: kafkajs.PartitionAssigner = (context) => ({
      ...kafkajs.PartitionAssigners.roundRobin(context),
      name,
      protocol: () => ({ name, metadata }),
    });
    const consumer = editor.kafka.consumer({ groupId, partitionAssigners: [assigner], maxWaitTimeInMs: 100 });
    stopActions.push(() => consumer.disconnect());
    await consumer.subscribe({ topics: [topic], fromBeginning: true });
    await consumer.run({ eachMessage: async () => {} });
  }

  /** Cancels the dialog of a command, and opens it again. A late deletion would have happened by then. */
  async function cancelAndReopen(title: string): Promise<void> {
    const topics = await listTopics();
    assert.ok(topics.length > 0);
    await runCommand(editor.page, title);
    await closeDialog(editor.page, 'Cancel');
    await runCommand(editor.page, title);
    await editor.page.locator('.monaco-dialog-box').waitFor();
    assert.deepEqual(await listTopics(), topics);
  }

  before('start applications that have problems', async () => {
    await runCommand(editor.page, 'Eddy: Start Cluster');
    await row(/^Schemas/).waitFor();
    await editor.withAdmin((admin) => admin.createTopics({ topics: [{ topic, numPartitions: 1 }] }));
    const producer = editor.kafka.producer();
    stopActions.push(() => producer.disconnect());
    await producer.connect();
    await producer.send({ topic, messages: [{ value: 'first order' }] });
    stuckConsumer = await startConsumerAtEnd(
      { defer: (stop) => stopActions.push(stop) },
      { brokers: [`127.0.0.1:${editor.port}`], topic, groupId: 'mailing' },
      () => Promise.reject(new Error('Unknown currency.')),
    );
    await producer.send({ topic, messages: [{ value: 'second order' }] });
    await Promise.all([
      startStreamsApplication('refunds', sourceTopic),
      startStreamsApplication('reports', 'sales'),
    ]);
    // A new finding redraws the tree, which would take the row from an open menu.
    await row(stuckFinding).waitFor({ timeout: 120_000 });
    await row(/^missing source topics/)
      .nth(1)
      .waitFor();
  });

  after('stop the applications', stopConsumers);

  // @checks eddy.finding.goToCode
  it("opens a finding's listener", async () => {
    await runContextMenuItem(editor.page, stuckFinding, 'Go to Code');
    await editor.page.locator('.tab.active', { hasText: 'OrderEvents.java' }).waitFor();
    const lines = editor
      .readFile('orders-service/src/main/java/com/example/orders/OrderEvents.java')
      .split('\n');
    const line = lines.findIndex((text) => text.includes('groupId = "mailing"')) + 1;
    await editor.page.locator('.statusbar-item', { hasText: `Ln ${line},` }).waitFor();
  });

  // @checks eddy.finding.openRule
  it("opens the manual at a finding's rule", async () => {
    await runContextMenuItem(editor.page, stuckFinding, 'Learn More');
    const heading = dashboardFrame(editor.page).getByRole('heading', { name: 'stuck-consumer' });
    const isAtTop = () => heading.evaluate((element) => Math.abs(element.getBoundingClientRect().top) < 100);
    await waitForEqual(isAtTop, true);
    await runCommand(editor.page, 'View: Close All Editors');
  });

  // @checks eddy.finding.openMessage
  it("opens a finding's message", async () => {
    await runContextMenuItem(editor.page, stuckFinding, 'Open Message');
    const message = dashboardFrame(editor.page).getByLabel('Message at partition 0, offset 1');
    await message.getByText('second order').first().waitFor();
    await runCommand(editor.page, 'View: Close All Editors');
  });

  // @checks eddy.group.assignToService
  it('assigns a group to a service', async () => {
    await runContextMenuItem(editor.page, /^group reports/, 'Assign to Service…');
    await pickItem(editor.page, 'Group reports', 'orders-service');
    await waitForMatch(() => editor.readFile('.eddy/services.json'), /"reports": "orders-service"/);
  });

  // @checks eddy.finding.resetOffsets
  it("resets the offsets of a finding's group", async () => {
    const { page } = editor;
    const readOffset = async () => {
      const [offsets] = await editor.withAdmin((admin) =>
        admin.fetchOffsets({ groupId: 'mailing', topics: [topic] }),
      );
      return offsets?.partitions[0]?.offset;
    };
    assert.equal(await readOffset(), '1');
    await runContextMenuItem(page, stuckFinding, 'Reset Offsets…');
    await pickLabel(page, 'Earliest');
    await page.locator('.quick-input-list', { hasText: '1 → 0' }).waitFor();
    await page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
    await stuckConsumer.disconnect();
    await waitForEqual(readOffset, '0');
    await row(stuckFinding).waitFor({ state: 'detached' });
  });

  // @checks eddy.finding.createTopics
  it('creates the missing topics of a finding', async () => {
    const { page } = editor;
    await runContextMenuItem(page, /^missing source topics.*refunds/, 'Create Topics…');
    await page.locator('.quick-input-list', { hasText: 'follows the naming convention' }).waitFor();
    await page.locator('.quick-input-box input').press('Enter');
    await page.locator('.quick-input-widget', { hasText: '2/2' }).waitFor();
    await pickLabel(page, 'Create Topic');
    await waitForEqual(listTopics, [sourceTopic, topic]);
    await row(/^missing source topics.*refunds/).waitFor({ state: 'detached' });
  });

  // @checks eddy.finding.disableRule
  it('turns off a rule in a new cluster file', async () => {
    const finding = /^missing source topics.*reports/;
    await runContextMenuItem(editor.page, finding, 'Turn Off Rule for This Project');
    await waitForEqual(readClusterFile, { disabledRules: ['missing-source-topic'] });
    await row(finding).waitFor({ state: 'detached' });
    await stopConsumers();
  });

  // @checks eddy.project.saveCluster
  it('saves the topics and the registry, with or without schemas', async () => {
    const rules = editor.readFile(clusterFilePath);
    const save = async (): Promise<void> => {
      await runCommand(editor.page, 'Eddy: Save Cluster as Project File');
      await closeDialog(editor.page, 'Merge');
    };
    try {
      await save();
      await waitForEqual(() => Object.keys(readClusterFile().topics ?? {}), [sourceTopic, topic]);
      assert.equal(readClusterFile().schemaRegistry, true);

      editor.writeFile('order.avsc', schema);
      await editor.runCli(['schema', 'register', 'orders-value', 'order.avsc']);
      await save();
      const path = '.eddy/schemas/orders-value/orders-value.avsc';
      await waitForEqual(() => readClusterFile().schemas, { 'orders-value': path });
      assert.deepEqual(JSON.parse(editor.readFile(path)), JSON.parse(schema));
    } finally {
      editor.writeFile(clusterFilePath, rules);
    }
  });

  // @checks eddy.cluster.discardAndRestart
  it('restarts without data only after confirmation, and keeps the registry although a rule is off', async () => {
    await cancelAndReopen('Eddy: Delete Data and Restart');
    await closeDialog(editor.page, 'Delete and Restart');
    await waitForMatch(() => readRows(editor.page), /^Topics\s*0/m);
    assert.deepEqual(await listTopics(), []);
    await waitForEqual(listSubjects, []);
  });

  // @checks eddy.project.importCompose
  it('imports a Compose file, and warns that the registry will be off', async () => {
    const { page, port } = editor;
    const compose = [
      'services:',
      '  kafka:',
      '    image: apache/kafka',
      `    ports: ["${port}:9092"]`,
      '  shop: { image: shop, depends_on: [kafka] }',
    ];
    editor.writeFile('compose.yaml', compose.join('\n'));
    const rules = editor.readFile(clusterFilePath);
    await runCommand(page, 'Eddy: Import from Docker Compose');
    await closeDialog(page, 'Cancel');
    await runCommand(page, 'Eddy: Import from Docker Compose');
    await page.locator('.monaco-dialog-box').waitFor();
    assert.equal(editor.readFile(clusterFilePath), rules);
    await closeDialog(page, 'Replace');
    await page.locator('.quick-input-title', { hasText: 'Add the topics that your code uses?' }).waitFor();
    await page
      .locator('.quick-input-list .monaco-list-row', { hasText: /orderCreated.*Partitions: 1/ })
      .waitFor();
    // Enter accepts nothing while the filter has no match, and shows the list again.
    const filter = page.locator('.quick-input-box input');
    await filter.fill('ordrs');
    await filter.press('Enter');
    await waitForEqual(() => filter.inputValue(), '');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'orderCreated' }).waitFor();
    await page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
    await waitForMatch(
      () => editor.readFile(clusterFilePath),
      /from compose\.yaml.*"brokers": 1.*"orderCreated"/s,
    );
    await waitForMatch(() => editor.readFile('.eddy/compose.override.yaml'), /^ {2}kafka:/m);
    await page.locator('.notification-toast', { hasText: 'The schema registry will be off' }).waitFor();
    await page.locator('.notification-toast').getByRole('button', { name: 'Apply Cluster File…' }).click();
    assert.match(await closeDialog(page, 'Cancel'), /Apply .*cluster\.json to the embedded cluster/);
  });

  // @checks eddy.project.apply
  it('lists what another number of brokers creates, and applies it only after confirmation', async () => {
    await editor.withAdmin((admin) => admin.createTopics({ topics: [{ topic: 'drafts' }] }));
    editor.writeFile('order.avsc', schema);
    const content: ClusterFile = {
      brokers: 1,
      topics: { payments: { partitions: 2 } },
      schemaRegistry: { port: editor.port + 3 },
      schemas: { 'payments-value': 'order.avsc' },
    };
    editor.writeFile(clusterFilePath, JSON.stringify(content));
    await row(/^Pending changes/).waitFor();
    await cancelAndReopen('Eddy: Apply Cluster File');
    const text = await closeDialog(editor.page, 'Delete Data and Apply');
    assert.match(
      text,
      /create topic payments \(partitions: 2\).*register order\.avsc in subject payments-value/s,
    );
    await waitForEqual(listSubjects, ['payments-value']);
    assert.deepEqual(await listTopics(), ['payments']);
    const { brokers } = await editor.withAdmin((admin) => admin.describeCluster());
    assert.equal(brokers.length, 1);
  });

  it("merges the cluster's changes, and keeps an edit that is not applied yet", async () => {
    const topics = { payments: { partitions: 2, configs: { 'retention.ms': 60_000, 'segment.ms': 90_000 } } };
    const configEntries = [{ name: 'segment.ms', value: '120000' }];
    const resources = [{ type: kafkajs.ConfigResourceTypes.TOPIC, name: 'payments', configEntries }];
    await editor.withAdmin(async (admin) => {
      await admin.alterConfigs({ validateOnly: false, resources });
      await admin.createPartitions({ topicPartitions: [{ topic: 'payments', count: 4 }] });
    });
    editor.writeFile(clusterFilePath, JSON.stringify({ ...readClusterFile(), topics }));
    await runCommand(editor.page, 'Eddy: Save Cluster as Project File');
    await closeDialog(editor.page, 'Merge');
    await editor.page.locator('.notification-toast', { hasText: 'from the cluster, in payments' }).waitFor();
    const merged =
      /Conflict in segment\.ms of topic payments.*"partitions": 4.*"retention\.ms": 60000.*"segment\.ms": 90000/s;
    assert.match(editor.readFile(clusterFilePath), merged);
  });
});
