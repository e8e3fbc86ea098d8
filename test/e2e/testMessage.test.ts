/** Tests the way from a listener's lens to a published message, in a workspace without a running cluster. */

import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { sampleTopic } from '../../src/client/formats/loadTopicShape.ts';
import { waitForPublish } from '../browser/controls.ts';
import { waitForEqual } from '../browser/reach.ts';
import { fillValue, readValue, valueEditor } from '../browser/valueEditor.ts';
import { assertAccessible } from './accessibility.ts';
import { parcelFiles, parcelLabel, parcelTopic } from './parcelListener.ts';
import {
  captureTestEnd,
  dashboardFrame,
  openEddy,
  openWorkbench,
  runCommand,
  runSubmenuItem,
  type Workbench,
} from './workbench.ts';

const springJson = 'org.springframework.kafka.support.serializer.Json';
/** A second service, whose listener has no handler for the type that it publishes. */
const billingFiles = {
  'billing/pom.xml': '<project/>',
  'billing/src/main/resources/application.properties': [
    `spring.kafka.producer.value-serializer=${springJson}Serializer`,
    `spring.kafka.consumer.value-deserializer=${springJson}Deserializer`,
    'spring.kafka.consumer.properties.spring.json.trusted.packages=*',
  ].join('\n'),
  'billing/src/main/java/Inbox.java': `package billing; import org.springframework.kafka.annotation.*;
    @KafkaListener(topics = "bills")
    class Inbox { @KafkaHandler void on(Paid paid) {} }
    record Paid(int sum) {}`,
  'billing/src/main/java/Sender.java': `package billing; import org.springframework.kafka.core.*;
    class Sender { KafkaTemplate<String, Object> kafka;
      void send(Overdue overdue) { kafka.send("bills", overdue); } }
    record Overdue(int days) {}`,
};

describe('test message for a listener', function () {
  this.timeout(300_000);
  this.bail(true);
  let workbench: Workbench | undefined;
  let page: Page;
  let client: ClusterClient | undefined;
  const line = (text: string) => page.locator('.view-line', { hasText: text });
  const button = (name: string) => dashboardFrame(page).getByRole('button', { name, exact: true });

  before('open a workspace with a listener', async function () {
    this.timeout(600_000);
    const port = await findFreePortRange(3);
    workbench = await openWorkbench({ 'eddy.cluster.port': port }, 'ParcelListener.java', {
      files: { ...parcelFiles, ...billingFiles },
    });
    ({ page } = workbench);
    client = new ClusterClient({
      profile: { id: 'test', name: 'Test', bootstrapServers: [`127.0.0.1:${port}`] },
    });
  });

  after('close the workbench', async () => {
    await client?.close();
    await workbench?.close();
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  it("fills the form from the listener's type", async () => {
    await page.locator('.codelens-decoration a', { hasText: 'Publish test message' }).click();
    await button(parcelLabel).waitFor();
    await dashboardFrame(page).getByText('The field address is incomplete').waitFor();
    await assertAccessible(dashboardFrame(page), 'Publish for a listener');
  });

  it('starts the cluster, creates the topic and publishes with Ctrl+Enter', async () => {
    await button('Start cluster and publish').waitFor();
    await page.keyboard.press('ControlOrMeta+Enter');
    await waitForPublish(dashboardFrame(page));
    const [message] = await sampleTopic(client ?? assert.fail('no client'), parcelTopic, {
      readTimeoutMs: 30_000,
    });
    const { parcelId, size } = JSON.parse(Buffer.from(message?.value ?? []).toString());
    assert.match(parcelId, /^[\da-f-]{36}$/);
    assert.deepEqual([Buffer.from(message?.key ?? []).toString(), size], [parcelId, 'SMALL']);
  });

  it("shares the clipboard, Undo and Find with VS Code's own commands", async () => {
    const dashboard = dashboardFrame(page);
    const editor = valueEditor(dashboard);
    await fillValue(dashboard, 'ab');
    for (const key of ['a', 'c', 'End', 'v', 'v', 'z', 'f'])
      await page.keyboard.press(`ControlOrMeta+${key}`);
    await dashboard.getByRole('textbox', { name: 'Find' }).press('Escape');
    await waitForEqual(() => readValue(dashboard), 'abab');
    // The Edit menu makes this call.
    await editor.evaluate(() => document.execCommand('undo'));
    await waitForEqual(() => readValue(dashboard), 'ab');
    await page.keyboard.type(' {{string.uu');
    await dashboard.getByRole('option', { name: 'string.uuid' }).waitFor();
  });

  it('keeps the Undo history while another editor hides the dashboard', async () => {
    const dashboard = dashboardFrame(page);
    for (const value of ['{"st"}', 'second']) await fillValue(dashboard, value);
    await runCommand(page, 'File: New Untitled Text File');
    await page.locator('iframe.webview').waitFor({ state: 'detached' });
    await page.getByRole('tab', { name: 'Eddy: Kafka' }).click();
    await valueEditor(dashboard).getByText('second').waitFor();
    await page.keyboard.press('ControlOrMeta+z');
    await waitForEqual(() => readValue(dashboard), '{"st"}');
  });

  it('opens the class from the label, which still names it after an edit', async () => {
    await fillValue(dashboardFrame(page), '{"size": "HUGE"}');
    await button('Publish').click();
    await dashboardFrame(page)
      .getByRole('listitem')
      .getByText(/HUGE.*SMALL/)
      .waitFor();
    await button(parcelLabel).click();
    await line('public record Parcel').waitFor();
  });

  it('starts a .kafka file from the same type, and not from the published messages', async () => {
    await openEddy(page);
    await runSubmenuItem(page, `${parcelTopic} ·`, 'More', 'New .kafka File from Topic');
    await line(parcelLabel).waitFor();
    await line('"size": "SMALL"').waitFor();
  });

  it('warns of a published type for which a listener has no handler', async () => {
    await runCommand(page, 'Problems: Focus on Problems View');
    const problems = page.locator('.markers-panel');
    await problems.getByText('This listener fails on Overdue, which is published to bills.').waitFor();
  });
});
