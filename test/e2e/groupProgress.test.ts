/** Tests how the side bar and the lenses show a healthy and a failing consumer of a transactional topic. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Consumer, Kafka, logLevel } from 'kafkajs';
import type { Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import {
  captureTestEnd,
  dashboardFrame,
  expand,
  openEddy,
  openWorkbench,
  repeatUntil,
  runCommand,
  type Workbench,
} from './workbench.ts';

const topic = 'ecommerce.parcel.event.packed.v1';
const listenerSource = (groupId: string) => `const { Kafka } = require('kafkajs');
const consumer = new Kafka({ brokers: [] }).consumer({ groupId: '${groupId}' });

consumer.subscribe({ topic: '${topic}' });
`;
const publisherSource = `const { Kafka } = require('kafkajs');
new Kafka({ brokers: [] }).producer().send({ topic: '${topic}', messages: [] });
`;
const springFiles = {
  'pom.xml': '<project/>',
  'src/main/resources/application.properties': `parcels.topic=${topic}\nspring.kafka.consumer.group-id=audit`,
  'src/main/java/Auditor.java': `import org.springframework.kafka.annotation.KafkaListener;
class Auditor {
  @KafkaListener(topics = "\${parcels.topic}")
  void record(String parcel) {}
}`,
};

describe('progress of groups in the workbench', function () {
  this.timeout(300_000);
  this.bail(true);
  let workbench: Workbench | undefined;
  let page: Page;
  let port: number;
  const consumers: Consumer[] = [];
  const row = (name: RegExp) => page.getByRole('treeitem', { name }).last();
  const lens = (text: RegExp) => page.locator('.codelens-decoration a', { hasText: text });

  before('start a cluster, two consumers and a transactional producer', async function () {
    this.timeout(600_000);
    port = await findFreePortRange(3);
    workbench = await openWorkbench({ 'eddy.cluster.port': port }, 'orders.kafka');
    ({ page } = workbench);
    for (const groupId of ['audit', 'shipping', 'returns'])
      writeFileSync(join(workbench.workspace, `web/${groupId}.js`), listenerSource(groupId));
    writeFileSync(join(workbench.workspace, 'web/packing.js'), publisherSource);
    for (const [path, text] of Object.entries(springFiles)) {
      const file = join(workbench.workspace, 'audit-service', path);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
    }
    await openEddy(page);
    await runCommand(page, 'Eddy: Start Cluster');
    await page.locator('.statusbar-item', { hasText: 'Kafka: 3 brokers' }).waitFor();
    const connect = (clientId: string) =>
      new Kafka({ clientId, brokers: [`127.0.0.1:${port}`], logLevel: logLevel.NOTHING });
    const producer = connect('packing').producer({
      transactionalId: 'packing',
      maxInFlightRequests: 1,
      idempotent: true,
    });
    await producer.connect();
    for (const value of ['first', 'aborted', 'second']) {
      const transaction = await producer.transaction();
      await transaction.send({ topic, messages: [{ value, partition: 0 }] });
      await (value === 'aborted' ? transaction.abort() : transaction.commit());
    }
    await producer.disconnect();
    for (const groupId of ['audit', 'shipping']) {
      const consumer = connect(groupId).consumer({ groupId, maxWaitTimeInMs: 500 });
      consumers.push(consumer);
      await consumer.subscribe({ topic, fromBeginning: true });
      await consumer.run({ autoCommit: groupId === 'audit', eachMessage: async () => {} });
    }
  });

  after('close the workbench', async () => {
    await Promise.all(consumers.map((consumer) => consumer.disconnect()));
    await workbench?.close();
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  it('counts neither markers nor aborted messages', async () => {
    await row(new RegExp(`^${topic}.* · 2 messages`)).waitFor();
    await row(/^group audit.*lag 0 · caught up/).waitFor();
  });

  it('leads from a group that does not commit to its message and its listener', async () => {
    await row(/^group shipping.*not committing · lag 2 · time lag.*has committed nothing/).waitFor();
    await expand(page, /^group shipping/);
    await row(/^Open Message · offset 0/).click();
    await dashboardFrame(page).getByLabel('Message at partition 0, offset 0').waitFor();
    await page.locator('.tab.active', { hasText: 'orders.kafka' }).waitFor();
    await row(/^Go to Code/).click();
    await page.locator('.tab.active', { hasText: 'shipping.js' }).waitFor();
    await page.locator('.tab.active', { hasText: 'Eddy: Kafka' }).waitFor();
    await lens(/^\s*shipping: not committing, lag 2.*audit: lag 0/).waitFor();
    await lens(/^Open Message$/).waitFor();
    await page.locator('.codelens-decoration', { hasText: /^Publish test message.*shipping/ }).waitFor();
  });

  it('compares two messages in the diff editor, beside the dashboard', async () => {
    const dashboard = dashboardFrame(page);
    await dashboard.getByRole('row', { name: 'first' }).click({ button: 'right' });
    await dashboard.getByRole('menuitem', { name: 'Select for compare' }).click();
    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('Shift+F10');
    await dashboard.getByRole('menuitem', { name: 'Compare with selected' }).click();
    await page.locator('.monaco-diff-editor .view-line', { hasText: '"second"' }).waitFor();
    await page.locator('.tab.active', { hasText: 'Eddy: Kafka' }).waitFor();
  });

  it('shows the group of a listener first, even if another group fails', async () => {
    // Beside the dashboard, the topic name is outside the visible part of its line.
    await runCommand(page, 'View: Close All Editors');
    await openFile('audit.js');
    await lens(/^\s*audit: lag 0.*shipping: not committing/).waitFor();
    await page.locator('.view-line').getByText(topic).last().hover();
    const hover = page.locator('.monaco-hover', { hasText: 'has committed nothing' });
    await hover.waitFor();
    // Unlike `hasText`, this rejects no-break spaces, with which lines break inside words.
    assert.match(await hover.innerText(), /has committed nothing/);
  });

  it("shows that a listener's group does not read, before the other groups", async () => {
    await openFile('returns.js');
    await lens(/^returns: not reading.*shipping: not committing/).waitFor();
  });

  it('names the readers above a publisher', async () => {
    await openFile('packing.js');
    await lens(/^read by\s+shipping: not committing.* · audit$/).waitFor();
  });

  it('shows the lag above a listener whose topic is a placeholder', async () => {
    await openFile('Auditor.java');
    await lens(/^\s*audit: lag 0.*shipping: not committing/).waitFor();
  });

  it('runs no command on another topic if the row of an open context menu is lost', async () => {
    const admin = new Kafka({ brokers: [`127.0.0.1:${port}`], logLevel: logLevel.NOTHING }).admin();
    await admin.connect();
    await admin.createTopics({ topics: [{ topic: 'deleted' }], waitForLeaders: false });
    const item = page.getByRole('menuitem', { name: 'View Messages' });
    await repeatUntil(
      page,
      () => row(/^deleted/).click({ button: 'right', timeout: 10_000 }),
      () => item.waitFor({ timeout: 5_000 }),
    );
    await admin.deleteTopics({ topics: ['deleted'] });
    await admin.disconnect();
    await row(/^deleted/).waitFor({ state: 'hidden' });
    await item.hover();
    await item.press('Enter');
    await page.locator('.quick-input-title', { hasText: 'Select the row for this command' }).waitFor();
    await page.locator('.quick-input-list .monaco-list-row', { hasText: topic }).waitFor();
  });

  async function openFile(name: string): Promise<void> {
    await page.keyboard.press('Control+P');
    await page.keyboard.type(name);
    await page.locator('.quick-input-list .monaco-list-row', { hasText: name }).first().click();
  }
});
