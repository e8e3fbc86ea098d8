/**
 * Tests Avro in the packaged VSIX: registering and evolving a schema, and publishing, reading and filtering
 * with it. Also tests formats without a schema. The tests depend on each other.
 */

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import type { FrameLocator, Locator, Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { fillValue } from '../browser/valueEditor.ts';
import { assertAccessible } from './accessibility.ts';
import {
  captureTestEnd,
  createTopic,
  dashboardFrame,
  joinEditorGroups,
  openEddy,
  openWorkbench,
  pickItem,
  repeatUntil,
  runCommand,
  showAllRows,
  startEmptyButton,
  type Workbench,
} from './workbench.ts';

const topic = 'ecommerce.order.event.created.v1';
const subject = `${topic}-value`;
/** An integer that a double cannot represent. */
const amount = '9007199254740993';
const block = `PRODUCER order as Avro
topic: ${topic}
value-format: avro
value-schema: order.avsc
{ "orderId": "order-7", "amount": ${amount} }
`;

describe('schemas in the workbench', function () {
  this.timeout(300_000);
  this.bail(true);
  let workbench: Workbench;
  let page: Page;
  let dashboard: FrameLocator;
  let registry: string;
  let port: number;

  before('start a cluster with a registry and a topic', async function () {
    this.timeout(600_000);
    port = await findFreePortRange(4);
    const registryPort = port + 3;
    registry = `http://127.0.0.1:${registryPort}`;
    workbench = await openWorkbench(
      { 'eddy.cluster.port': port, 'eddy.cluster.schemaRegistry.port': registryPort },
      'orders.kafka',
    );
    ({ page } = workbench);
    dashboard = dashboardFrame(page);
    saveSchema();
    await openEddy(page);
    await startEmptyButton(page).click();
    await page
      .getByRole('treeitem', { name: 'Schemas' })
      .filter({ hasText: `127.0.0.1:${registryPort}` })
      .waitFor();
    await runCommand(page, 'Eddy: Create Topic');
    await createTopic(page, topic);
    await repeatUntil(
      page,
      async () => writeFileSync(join(workbench.workspace, 'orders.kafka'), block),
      () => line('order as Avro').waitFor({ timeout: 5_000 }),
    );
  });

  after('close the workbench', async () => await workbench?.close());

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  // @checks eddy.kafkaFile.runBlock eddy.schemas.registerFile
  it('publishes Avro from a .kafka file after the user registers its schema', async () => {
    const error = page.locator('.squiggly-error').first();
    await error.waitFor();
    await publishBlock();
    const register = page.getByRole('button', { name: `Register order.avsc in ${subject}` });
    await register.waitFor();
    assert.deepEqual(await queryRegistry('/subjects'), []);
    await register.click();
    await page
      .locator('.statusbar-item', { hasText: `Registered order.avsc as ${subject}, version 1` })
      .waitFor();
    await error.waitFor({ state: 'detached' });
    await publishBlock();
    await lens('offset 0').waitFor();
    await runCommand(page, 'Notifications: Clear All Notifications');
  });

  it("selects the topic's schema in the form, and reads the message with it", async () => {
    await runCommand(page, 'Eddy: Open Dashboard');
    await joinEditorGroups(page);
    await dashboard.getByRole('tab', { name: 'Publish' }).click();
    await dashboard.locator('#topic').fill(topic);
    await page.keyboard.press('Enter');
    await dashboard.getByText('Matches the schema').waitFor();
    await dashboard.getByRole('tab', { name: 'Messages' }).click();
    await dashboard.locator('.records .rows .tr', { hasText: 'order-7' }).click();
    await dashboard.locator('.detail .code').getByText(amount).waitFor();
    await dashboard.getByRole('button', { name: /^Expression/ }).click();
    // Changing the view saves the filter immediately, before the next test hides the page.
    for (const name of ['Publish', 'Messages']) await dashboard.getByRole('tab', { name }).click();
  });

  it('rejects a new field without a default', async () => {
    await page.locator('.tab', { hasText: 'orders.kafka' }).click();
    await repeatUntil(
      page,
      // The modifier makes the editor replace the link's element, which fails Playwright's check of the
      // target.
      () =>
        page
          .locator('.detected-link, .detected-link-active')
          .first()
          .click({ modifiers: ['ControlOrMeta'], force: true, timeout: 5_000 }),
      () => line('shop.Order').waitFor({ timeout: 5_000 }),
    );
    await repeatUntil(
      page,
      async () => saveSchema({ name: 'currency', type: 'string' }),
      () => lens('version 1, differs, incompatible').waitFor({ timeout: 5_000 }),
    );
    await runCommand(page, 'Eddy: Register Schema File');
    await pickItem(page, 'Subject for order.avsc', subject);
    await notification(/Incompatible with .*currency/).waitFor();
    assert.deepEqual(await queryRegistry(`/subjects/${subject}/versions`), [1]);
  });

  it('accepts a new field with a default and publishes with the new version', async () => {
    saveSchema({ name: 'currency', type: 'string', default: 'KRW' });
    await repeatUntil(
      page,
      () => lens('Register').click({ timeout: 5_000 }),
      () => lens(`${subject}, version 2`).waitFor({ timeout: 5_000 }),
    );
    await runCommand(page, 'Notifications: Clear All Notifications');
    await page.locator('.tab', { hasText: 'Eddy' }).click();
    await dashboard.getByRole('tab', { name: 'Publish' }).click();
    await dashboard.getByRole('button', { name: `${subject}, version 2` }).waitFor();
    await fillValue(dashboard, '{"orderId": "order-8", "amount": 1}');
    await clickButton('Publish');
    await dashboard.getByRole('tab', { name: 'Messages' }).click();
    await dashboard.getByRole('button', { name: 'Go to latest' }).click();
    await dashboard.getByRole('textbox', { name: 'Filter by key' }).fill('has(value.currency)');
    await dashboard.locator('.records .rows .tr', { hasText: 'KRW' }).waitFor();
  });

  // @checks eddy.schemas.open eddy.schemas.comparePrevious
  it('opens a version from the tree and compares two versions', async () => {
    const row = (name: RegExp | string): Locator => page.getByRole('treeitem', { name });
    await showAllRows(page);
    await row(/^Schemas/).click();
    await row(subject).click();
    await row(/^Version 1/).click();
    await page.locator('.tab', { hasText: `${subject}.v1.avsc` }).waitFor();
    await page.locator('.editor-group-container.active .view-line', { hasText: 'orderId' }).waitFor();
    await row(/^Version 2/).hover();
    await row(/^Version 2/)
      .getByRole('button', { name: 'Compare with Previous Version' })
      .click();
    await page.locator('.tab', { hasText: `${subject} v1 ↔ v2` }).waitFor();
    await page.locator('.monaco-diff-editor .modified .view-line', { hasText: 'KRW' }).waitFor();
    await page.locator('.monaco-diff-editor .line-insert').first().waitFor();
  });

  it('detects long keys and dead-letter headers, and saves another format for the team', async () => {
    const long = (value: bigint): Buffer => Buffer.from(value.toString(16).padStart(16, '0'), 'hex');
    const producer = new Kafka({ brokers: [`127.0.0.1:${port}`], logLevel: logLevel.NOTHING }).producer({
      createPartitioner: Partitioners.DefaultPartitioner,
    });
    await producer.connect();
    const headers = { 'kafka_dlt-original-offset': long(1234n) };
    await producer.send({
      topic: 'payments-dlt',
      messages: [41n, 42n].map((id) => ({ key: long(id), value: `order ${id}`, headers })),
    });
    await producer.disconnect();
    await joinEditorGroups(page);
    await dashboard.getByRole('tab', { name: 'Messages' }).click();
    await dashboard.getByRole('combobox', { name: 'Topic' }).fill('payments-dlt');
    await page.keyboard.press('Enter');
    await dashboard.getByText('2 of 2 messages shown').waitFor();
    await dashboard.getByRole('button', { name: /^Expression/ }).click();
    await dashboard.getByRole('textbox', { name: 'Filter by key' }).fill('key == 42');
    await dashboard.getByText('1 of 2 messages shown').waitFor();
    await dashboard.locator('.records .rows .tr', { hasText: 'order 42' }).click();
    const detail = dashboard.locator('.detail');
    // The size of the dashboard determines which sections are open at first.
    const openSection = async (name: string): Promise<void> => {
      const toggle = detail.getByRole('button', { name });
      if ((await toggle.getAttribute('aria-expanded')) === 'false') await toggle.click();
    };
    await openSection('Headers');
    await detail.getByText('1234').click();
    await detail.getByText('00 00 00 00 00 00 04 d2').waitFor();
    await openSection('Details');
    await detail.getByText('long, detected').waitFor();
    await assertAccessible(dashboard, 'Messages');
    for (const item of ['double', 'Save the current selection']) {
      await detail.locator('#key-schema-line').getByRole('button', { name: 'Decode as…' }).click();
      await pickItem(page, 'Decode Keys of', item);
      await page.locator('.quick-input-widget').waitFor({ state: 'hidden' });
      if (item === 'double') await detail.locator('.key').getByText('2.08e-322').waitFor();
    }
    await page.locator('.tab', { hasText: 'schemas.json' }).waitFor();
    const saved = readFileSync(join(workbench.workspace, '.eddy/schemas.json'), 'utf8');
    assert.deepEqual(JSON.parse(saved), { topics: [{ topic: 'payments-dlt', key: 'double' }] });
  });

  function saveSchema(...extraFields: readonly object[]): void {
    const fields = [{ name: 'orderId', type: 'string' }, { name: 'amount', type: 'long' }, ...extraFields];
    writeFileSync(
      join(workbench.workspace, 'order.avsc'),
      JSON.stringify({ type: 'record', name: 'shop.Order', fields }, null, 2),
    );
  }

  /** Uses the command, because the CodeLens ignores clicks while lenses are redrawn. */
  async function publishBlock(): Promise<void> {
    await line('order as Avro').click();
    await runCommand(page, 'Eddy: Run Block at Cursor');
  }

  const queryRegistry = async (path: string): Promise<unknown> => await (await fetch(registry + path)).json();
  const clickButton = (name: string): Promise<void> =>
    dashboard.getByRole('button', { name, exact: true }).click();
  const line = (hasText: string): Locator => page.locator('.view-line', { hasText });
  const lens = (hasText: string): Locator => page.locator('.codelens-decoration a', { hasText });
  const notification = (hasText: string | RegExp): Locator =>
    page.locator('.notification-toast', { hasText });
});
