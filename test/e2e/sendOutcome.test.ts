/** Sends a message that a consumer rejects in all six ways, and checks the status bar and the history. */
import assert from 'node:assert/strict';
import { type Consumer, Kafka, logLevel, Partitioners, type Producer } from 'kafkajs';
import type { Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { fillValue } from '../browser/valueEditor.ts';
import {
  captureTestEnd,
  dashboardFrame,
  openEddy,
  openWorkbench,
  pickItem,
  repeatUntil,
  runCommand,
  runContextMenuItem,
  showAllRows,
  type Workbench,
} from './workbench.ts';

const topic = 'library.loan.event.opened.v1';
const deadLetterTopic = `${topic}.dlq`;
const groupId = 'reminders';
const reason = 'days is negative';
const loan = (loanId: string, days: number): string => JSON.stringify({ loanId, days });
const invalidLoan = loan('l-9', -1);

describe('the outcome of a send in the workbench', function () {
  this.timeout(300_000);
  this.bail(true);
  let workbench: Workbench | undefined;
  let page: Page;
  let consumer: Consumer;
  let producer: Producer;
  const status = () => page.locator('.statusbar-item[id$="eddy.lastSend"]');
  const button = (name: string) => dashboardFrame(page).getByRole('button', { name, exact: true });
  const failedEntries = () => dashboardFrame(page).locator('.sends .item', { hasText: reason });

  before('start a cluster and a consumer', async function () {
    this.timeout(600_000);
    const port = await findFreePortRange(3);
    const files = {
      'loan.json': invalidLoan,
      'loan.kafka': `PRODUCER loan\ntopic: ${topic}\nkey: l-9\n${invalidLoan}\n`,
    };
    workbench = await openWorkbench({ 'eddy.cluster.port': port }, 'loan.kafka', { files });
    ({ page } = workbench);
    await openEddy(page);
    await runCommand(page, 'Eddy: Start Cluster');
    await page.locator('.statusbar-item', { hasText: 'Kafka: 3 brokers' }).waitFor();
    await startConsumer(new Kafka({ brokers: [`127.0.0.1:${port}`], logLevel: logLevel.NOTHING }));
    await runCommand(page, 'View: Toggle Primary Side Bar Visibility');
  });

  after('close the workbench', async () => {
    await Promise.all([consumer?.disconnect(), producer?.disconnect()]);
    await workbench?.close();
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  // @checks eddy.produceSelection
  it('shows the failure of a lens, a file and a selection without a dashboard', async () => {
    await page.locator('.codelens-decoration a', { hasText: 'Publish' }).first().click();
    await waitForFailure(1);
    await page.keyboard.press('Control+P');
    await page.keyboard.type('loan.json');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'loan.json' }).first().click();
    await page.getByRole('button', { name: 'Publish File to Topic' }).click();
    await page.locator('.quick-input-title', { hasText: 'Publish the whole file to a topic' }).waitFor();
    // The workbench sorts the entries again. Enter must select the match, and not create a topic.
    const input = page.locator('.quick-input-box input');
    await input.fill('loan');
    await page.locator('.quick-input-list', { hasText: 'Create topic loan' }).waitFor();
    await page.locator('.quick-input-list .focused[data-index="0"]', { hasText: topic }).waitFor();
    await input.press('Enter');
    await waitForFailure(2);
    await page.locator(`.statusbar-item[aria-label*="l-9 · ${topic}"]`).waitFor();
    const menuItem = page.getByRole('menuitem', { name: 'Publish Selection to Topic' });
    await repeatUntil(
      page,
      async () => {
        await page.locator('.view-line', { hasText: 'loanId' }).click();
        await page.keyboard.press('Control+A');
        await page.keyboard.press('Shift+F10');
      },
      () => menuItem.waitFor({ timeout: 5_000 }),
    );
    await menuItem.hover();
    await menuItem.press('Enter');
    await pickItem(page, 'Publish the selection to a topic', topic);
    await waitForFailure(3);
    assert.equal(await page.locator('.notification-toast', { hasText: /sent|published/i }).count(), 0);
  });

  it('opens the history on a click, and then leaves the status bar', async () => {
    await status().click();
    await failedEntries().nth(2).getByText('from loan.kafka').waitFor();
    await failedEntries().nth(1).getByText('from loan.json').waitFor();
    await status().waitFor({ state: 'hidden' });
  });

  it('shows the failure of Send Back, of Edit and Resend, and of the form', async () => {
    await showAllRows(page);
    await openEddy(page);
    await runContextMenuItem(page, `${deadLetterTopic} ·`, 'View Messages');
    await dashboardFrame(page).getByRole('row', { name: 'l-9' }).first().click();
    await dashboardFrame(page)
      .getByRole('button', { name: /^Send back$/ })
      .click();
    await page.getByRole('button', { name: 'Send Back', exact: true }).click();
    await waitForFailure(4);
    await dashboardFrame(page).getByRole('row', { name: 'sent back' }).click();
    await button('Edit and resend').click();
    await dashboardFrame(page).locator('#value:focus').waitFor();
    await button('Publish').click();
    await failedEntries().nth(4).waitFor();
    await fillValue(dashboardFrame(page), loan('l-9', -2));
    await button('Publish').click();
    await failedEntries().nth(5).waitFor();
    await failedEntries().nth(2).getByText(`sent back to ${topic}`).waitFor();
    await failedEntries().nth(1).getByRole('button', { name: 'Edit and resend' }).click();
    await dashboardFrame(page).locator('#value', { hasText: '-1' }).waitFor();
    await runCommand(page, 'View: Close All Editors');
    await waitForFailure(6);
  });

  async function waitForFailure(sendNumber: number): Promise<void> {
    const hasText = new RegExp(`#${sendNumber} ${groupId}.*${reason}`);
    await status().filter({ hasText }).locator('.codicon-warning').waitFor();
    assert.equal(await page.locator('.statusbar-item:has(.codicon-check)', { hasText: topic }).count(), 0);
  }

  async function startConsumer(kafka: Kafka): Promise<void> {
    producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
    consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 200 });
    await producer.connect();
    // These messages show which field is the key, so that a file needs no prompt for it.
    await producer.send({
      topic,
      messages: ['l-1', 'l-2', 'l-3'].map((key) => ({ key, value: loan(key, 14) })),
    });
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({
      async eachMessage({ partition, message: { key, value, offset } }) {
        if (JSON.parse(String(value)).days > 0) return;
        const headers = {
          'kafka_dlt-original-topic': topic,
          'kafka_dlt-original-partition': Buffer.from([0, 0, 0, partition]),
          'kafka_dlt-original-offset': Buffer.from([0, 0, 0, 0, 0, 0, 0, Number(offset)]),
          'kafka_dlt-original-consumer-group': groupId,
          'kafka_dlt-exception-message': reason,
        };
        await producer.send({ topic: deadLetterTopic, messages: [{ key, value, headers }] });
      },
    });
  }
});
