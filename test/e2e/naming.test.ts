/**
 * Tests the linter in the workbench: diagnostics in Java, JavaScript and YAML, renaming, adopting the
 * convention, and navigation between code and topics. The tests depend on each other. Screenshots go to
 * test-results/.
 */
import assert from 'node:assert/strict';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import type { Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { waitForEqual } from '../browser/reach.ts';
import { errorNames, eventually } from '../conformance/support.ts';
import { producerSource } from '../unit/analysis/workspace/testFolder.ts';
import {
  captureTestEnd,
  dashboardFrame,
  openWorkbench,
  pickItem,
  repeatUntil,
  runCommand,
  runContextMenuItem,
  screenshotDir,
  type Workbench,
} from './workbench.ts';

const java = 'orders-service/src/main/java/com/example/orders/OrderEvents.java';
const yaml = 'orders-service/src/main/resources/application.yml';
const script = 'web/orders.js';
const renamed = 'ecommerce.order.event.placed.v1';

describe('topic name linter in the workbench', function () {
  this.timeout(300_000);
  this.bail(true);
  let workbench: Workbench | undefined;
  let page: Page;
  let port: number;

  before('install the VSIX and open a workspace', async function () {
    this.timeout(600_000);
    port = await findFreePortRange(3);
    workbench = await openWorkbench({ 'eddy.cluster.port': port }, java);
    ({ page } = workbench);
  });

  after('close the workbench', async () => {
    await workbench?.close();
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  const read = (file: string) => readFileSync(join(workbench?.workspace ?? '', file), 'utf8');
  const problem = (text: string, position: string) =>
    page.locator('.markers-panel .monaco-list-row', { hasText: text }).filter({ hasText: position });

  // @checks eddy.naming.checkWorkspace
  it('reports each occurrence of a name in code and configuration', async () => {
    await runCommand(page, 'Eddy: Check Topic Names in Workspace');
    for (const position of ['Ln 10, Col 40', 'Ln 7, Col 13', 'Ln 9, Col 33']) {
      await problem('"orderCreated" is missing', position).waitFor({ timeout: 60_000 });
    }
    await problem('"couponIssued" is missing', 'Ln 17, Col 8').waitFor();
  });

  it("opens the rule's documentation from a diagnostic code", async () => {
    await problem('"orderCreated" is missing', 'Ln 10, Col 40').getByText('missing-segment').click();
    const heading = dashboardFrame(page).locator('#missing-segment');
    const isAtTop = async () =>
      ((await heading.boundingBox())?.y ?? Number.POSITIVE_INFINITY) < 250 || undefined;
    await eventually('the section at the top of the preview', isAtTop, 30_000);
    await page.screenshot({ path: join(screenshotDir, 'naming-rule.png') });
    await page.locator('.tab', { hasText: 'naming-rules.md' }).click({ button: 'middle' });
    await page.locator('.tab', { hasText: 'OrderEvents.java' }).click();
  });

  // @checks eddy.naming.renameEverywhere
  it('renames a topic in all files after a preview', async () => {
    const line = page.locator('.view-line', { hasText: 'ORDER_CREATED = "orderCreated"' });
    await line.getByText('"orderCreated"').first().click();
    await runCommand(page, 'Eddy: Rename Topic in Workspace');
    await page.locator('.quick-input-title', { hasText: 'Rename orderCreated everywhere' }).waitFor();
    const input = page.locator('.quick-input-box input');
    await input.fill('Order Created');
    await page.locator('.quick-input-message', { hasText: 'Topic names cannot contain' }).waitFor();
    await input.fill(renamed);
    await input.press('Enter');
    for (const file of ['OrderEvents.java:10', 'application.yml:7', 'orders.js:9']) {
      await page.locator('.quick-input-list .monaco-list-row', { hasText: file }).waitFor();
    }
    await page.screenshot({ path: join(screenshotDir, 'rename-preview.png') });
    await page.locator('[id="status.problems"][aria-label="Warnings: 4"]').waitFor();
    await input.press('Enter');
    const isRenamed = () => [java, yaml, script].every((file) => read(file).includes(renamed)) || undefined;
    await eventually('the new name in every file', isRenamed, 60_000);
    assert.ok(![java, yaml, script].some((file) => read(file).includes('orderCreated')));
    await runCommand(page, 'Notifications: Clear All Notifications');
  });

  // @checks eddy.naming.adopt
  it('baselines existing names when the convention is adopted, and reports new ones', async () => {
    await runCommand(page, 'Eddy: Adopt Naming Convention');
    await pickItem(page, 'Some names do not follow the convention', 'Keep the existing names');
    await page.locator('.tab', { hasText: 'naming.json' }).waitFor({ timeout: 60_000 });
    assert.deepEqual(JSON.parse(read('.eddy/naming.json')), { preset: 'eddy', baseline: ['couponIssued'] });
    const late = read(script).replaceAll(renamed, 'refundIssued');
    writeFileSync(join(workbench?.workspace ?? '', 'web/refunds.js'), late);
    await runCommand(page, 'Eddy: Check Topic Names in Workspace');
    await problem('"refundIssued" is missing', 'Ln 9, Col 33').waitFor({ timeout: 60_000 });
    assert.equal(await problem('"couponIssued" is missing', '').count(), 0);
  });

  it('makes the running cluster reject invalid names once naming.json enforces the convention', async () => {
    await runCommand(page, 'Eddy: Start Cluster');
    await page.locator('.statusbar-item', { hasText: 'Kafka: 3 brokers' }).waitFor();
    const admin = kafka().admin();
    try {
      await admin.connect();
      await admin.createTopics({ topics: [{ topic: 'early' }] });
      await page.locator('.view-line', { hasText: '"preset"' }).click();
      await page.keyboard.press('Home');
      await page.keyboard.insertText('"enforce": true, ');
      await page.keyboard.press('Control+S');
      let late = 0;
      const rejection = await eventually('a rejected topic', () => {
        late += 1;
        return admin.createTopics({ topics: [{ topic: `late${late}` }] }).then(
          () => undefined,
          (error: unknown) => error,
        );
      });
      assert.ok(errorNames(rejection).includes('POLICY_VIOLATION'), String(rejection));
      await admin.createTopics({ topics: [{ topic: renamed }] });
    } finally {
      await admin.disconnect();
    }
  });

  // @checks eddy.topic.findInCode
  it("shows a topic's consumer groups in code, and navigates to the topic and back", async () => {
    await page.locator('.tab', { hasText: 'OrderEvents.java' }).click();
    const link = (text: string) => page.locator('.codelens-decoration a', { hasText: text });
    await link('no consumer group').waitFor();
    // VS Code updates only the lenses in the viewport.
    await page.keyboard.press('Control+J');
    await link('Topic not found on').waitFor();
    const consumer = kafka().consumer({ groupId: 'billing' });
    const producer = kafka().producer();
    try {
      await Promise.all([consumer.connect(), producer.connect()]);
      await producer.send({ topic: renamed, messages: [{ value: 'a' }, { value: 'b' }] });
      await consumer.subscribe({ topic: renamed, fromBeginning: true });
      await consumer.run({ eachMessage: async () => {} });
      await link('read by billing').waitFor();
    } finally {
      await Promise.all([consumer.disconnect(), producer.disconnect()]);
    }
    await page.getByText(`"${renamed}"`).first().hover();
    await page.locator('.monaco-hover', { hasText: '3 partitions · 2 messages' }).waitFor();
    await page.screenshot({ path: join(screenshotDir, 'topic-hover.png') });
    await link('read by billing').click();
    await page.getByRole('treeitem', { name: renamed, selected: true }).waitFor();
    await runContextMenuItem(page, renamed, 'Find in Code');
    await page.locator('.quick-input-title', { hasText: `${renamed} in Code` }).waitFor();
    const results = page.locator('.quick-input-list .monaco-list-row');
    for (const label of ['OrderEvents.java:10', 'application.yml:7', 'orders.js:9']) {
      await results.filter({ hasText: label }).waitFor();
    }
    await page.screenshot({ path: join(screenshotDir, 'find-in-code.png') });
    await results.filter({ hasText: 'orders.js:9' }).click();
    await page.locator('.tab.active', { hasText: 'orders.js' }).waitFor();
  });

  it('renames a topic from its row, and offers to create the new topic', async () => {
    const newName = renamed.replace('v1', 'v2');
    await runContextMenuItem(page, renamed, 'Rename in Code…');
    const title = page.locator('.quick-input-title');
    const input = page.locator('.quick-input-widget input[type="text"]');
    await title.getByText(`Rename ${renamed} everywhere`).waitFor();
    await input.fill(newName);
    await input.press('Enter');
    await title.getByText(newName).waitFor();
    await input.press('Enter');
    const offer = page.locator('.notification-toast', { hasText: `messages stay in the topic ${renamed}` });
    await offer.getByRole('button', { name: 'Create Topic' }).click();
    await title.getByText('Create Topic').waitFor();
    await waitForEqual(() => input.inputValue(), newName);
    await input.press('Escape');
  });

  it('selects the placeholder in a suggested name so that typing replaces it', async () => {
    await runCommand(page, 'Eddy: Create Topic');
    const input = page.locator('.quick-input-widget input[type="text"]');
    await page.locator('.quick-input-title', { hasText: 'Create Topic' }).waitFor();
    await input.fill('orders');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'angle brackets' }).click();
    await page.locator('.quick-input-message', { hasText: 'Replace the text in angle brackets.' }).waitFor();
    await page.keyboard.type('returned');
    await waitForEqual(() => input.inputValue(), 'ecommerce.order.event.returned.v1');
    await page.screenshot({ path: join(screenshotDir, 'suggested-name.png') });
    await input.press('Enter');
    await page.locator('.quick-input-widget', { hasText: '2/2' }).waitFor();
    await input.press('Escape');
  });

  const kafka = () => new Kafka({ brokers: [`127.0.0.1:${port}`], logLevel: logLevel.NOTHING });

  async function createAndOpen(file: string, text: string): Promise<void> {
    const path = join(workbench?.workspace ?? '', file);
    writeFileSync(path, text);
    await page.keyboard.press('Control+P');
    await page.locator('.quick-input-box input').fill(path);
    await page.locator('.quick-input-list .monaco-list-row', { hasText: file }).first().click();
    await page.locator('.tab.active', { hasText: file }).waitFor();
  }

  // @checks eddy.produceFile eddy.produceFileAgain
  it('publishes an open JSON file with the key from its field, and again with one click', async () => {
    const topic = 'early';
    const producer = kafka().producer();
    const consumer = kafka().consumer({ groupId: 'files', maxWaitTimeInMs: 100 });
    const keys: string[] = [];
    const received = (key: string) => eventually(key, () => keys.includes(key) || undefined, 30_000);
    try {
      await Promise.all([consumer.connect(), producer.connect()]);
      const messages = ['o-1', 'o-2', 'o-3'].map((key) => ({ key, value: JSON.stringify({ orderId: key }) }));
      await producer.send({ topic, messages });
      await consumer.subscribe({ topic, fromBeginning: true });
      await consumer.run({ eachMessage: async ({ message }) => void keys.push(String(message.key)) });
      await createAndOpen('paid.json', '{"orderId":"o-9001"}');
      await page.getByRole('button', { name: 'Publish File to Topic' }).click();
      await pickItem(page, 'Publish the whole file to a topic on Embedded cluster', topic);
      await received('o-9001');
      await page.locator(`.statusbar-item[aria-label*="o-9001 · ${topic}"]`).waitFor();
      await page.locator('.view-line', { hasText: 'o-9001' }).click();
      for (const key of ['End', 'ArrowLeft', 'ArrowLeft', '7']) await page.keyboard.press(key);
      await page.getByRole('button', { name: 'Publish File Again' }).click();
      await received('o-90017');
    } finally {
      await Promise.all([consumer.disconnect(), producer.disconnect()]);
    }
  });

  it('renames every use with the first quick fix, after it lists a use that it cannot change', async () => {
    const listener = java.replace('OrderEvents', 'Refunds');
    const source = [
      'import org.springframework.kafka.annotation.KafkaListener;',
      'class Refunds {',
      `  @KafkaListener(topics = "\${app.refunds:refundIssued}") void read(String value) {}`,
      '  @KafkaListener(topics = "refund" + "Issued") void audit(String value) {}',
      '}',
    ];
    writeFileSync(join(workbench?.workspace ?? '', listener), source.join('\n'));
    await createAndOpen('refund.kafka', 'CONSUMER refunds\ntopic: refundIssued\n');
    const line = page.locator('.view-line', { hasText: 'topic: refundIssued' });
    const fix = page.locator('.action-widget .monaco-list-row.focused', { hasText: 'issued.v1 everywhere' });
    await repeatUntil(
      page,
      async () => {
        await page.keyboard.press('Escape');
        await line.click();
        await page.keyboard.press('Control+.');
      },
      () => fix.waitFor({ timeout: 3_000 }),
    );
    await page.keyboard.press('Enter');
    const warning = page.getByRole('dialog').filter({ hasText: 'Refunds.java:4' });
    await warning.getByRole('button', { name: 'Preview the Changes' }).click();
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Refunds.java:3' }).waitFor();
    await page.locator('.quick-input-box input').press('Enter');
    await page
      .locator('.statusbar-item, .notification-toast', { hasText: 'messages stay in the topic refundIssued' })
      .waitFor();
    const files = [listener, 'web/refunds.js', 'refund.kafka'];
    const allContain = (text: string) => files.every((file) => read(file).includes(text)) || undefined;
    await eventually('the new name in every file', () => allContain('.refund.event.issued.v1'));
    await page.locator('.view-line', { hasText: 'CONSUMER refunds' }).click();
    await page.keyboard.press('Control+Z');
    // VS Code for the browser saves automatically.
    await eventually('the old name in every file', () => allContain('refundIssued'), 30_000);
  });

  it('corrects a typo with the first of three quick fixes, after a confirmation', async () => {
    const listen = (topic: string) => `new Kafka({}).consumer().subscribe({ topic: '${topic}' });\n`;
    await createAndOpen(
      'depot.js',
      producerSource('depot.pallets') + listen('depot.pallets') + listen('depot.palelts'),
    );
    const fixes = page.locator('.action-widget .monaco-list-row.action');
    await repeatUntil(
      page,
      async () => {
        await page.keyboard.press('Escape');
        await page.locator('.view-line').getByText('depot.palelts').click();
        await page.keyboard.press('Control+.');
      },
      () => fixes.first().getByText('Use the existing name depot.pallets').waitFor({ timeout: 3_000 }),
    );
    assert.match(
      (await fixes.allInnerTexts()).join(),
      /^Use [^,]+,Edit the new [^,]+,Ignore depot\.palelts…/,
    );
    await page.keyboard.press('Enter');
    await page.locator('.quick-input-message', { hasText: 'the two topics would become one' }).waitFor();
    await page.locator('.quick-input-box input').press('Enter');
    await eventually('the corrected name', () => !read('depot.js').includes('palelts') || undefined, 30_000);
  });

  it('shows in the status bar which files were not fully analysed', async () => {
    const chain = Array.from({ length: 300 }, (_, index) => `const t${index} = t${index + 1};\n`).join('');
    const file = join(workbench?.workspace ?? '', 'web', 'chain.js');
    writeFileSync(file, `${producerSource()}${chain}producer.send({ topic: t0, messages: [] });\n`);
    await runCommand(page, 'Eddy: Check Topic Names in Workspace');
    const status = page.locator('.statusbar-item', { hasText: 'Topic names incomplete' });
    await status.waitFor();
    // The command ends by focusing Problems, which would close the list.
    await page.locator('.part.panel:focus-within').waitFor();
    await status.click();
    await page.locator('.quick-input-list', { hasText: 'web/chain.js' }).waitFor();
    await page.screenshot({ path: join(screenshotDir, 'naming-incomplete.png') });
    await page.keyboard.press('Escape');
    rmSync(file);
    await runCommand(page, 'Eddy: Check Topic Names in Workspace');
    await status.waitFor({ state: 'hidden' });
  });
});
