/**
 * Does the daily tasks with the keyboard alone. No step focuses an element, so each key goes where Eddy has
 * put the focus. The tests depend on each other.
 */
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { newestSend, tabTo, waitForPublish } from '../browser/controls.ts';
import { RawClient } from '../storedData/rawClient.ts';
import {
  captureTestEnd,
  dashboardFrame,
  openEddy,
  openWorkbench,
  runCommand,
  type Workbench,
} from './workbench.ts';

const topic = 'hall.ticket.event.sold.v1';
const groupId = 'ushers';

describe('the keyboard in the workbench', function () {
  this.timeout(300_000);
  this.bail(true);
  let workbench: Workbench | undefined;
  let page: Page;
  let client: RawClient;

  const find = (selector: string, hasText = '') => dashboardFrame(page).locator(selector, { hasText });

  before('open a workspace', async function () {
    this.timeout(600_000);
    const port = await findFreePortRange(3);
    client = new RawClient(port);
    const files = {
      '.eddy/cluster.json': JSON.stringify({ topics: { [topic]: { partitions: 1 } } }),
      'sale.kafka': `PRODUCER sale\ntopic: ${topic}\nstalls\n`,
      'refund.kafka':
        'PRODUCER refund\ntopic: refundIssued\nrow 7\n###\nCONSUMER refunds\ntopic: refundIssued',
    };
    workbench = await openWorkbench({ 'eddy.cluster.port': port }, 'refund.kafka', { files });
    ({ page } = workbench);
    await page.evaluate(recordFocusReports);
  });

  after('close the workbench', () => workbench?.close());

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  // @checks eddy.topic.publish
  it('starts the cluster and publishes, with a visit to the editor while typing', async () => {
    await runCommand(page, 'Eddy: Start Cluster');
    await page.locator('.statusbar-item', { hasText: 'Kafka: 3 brokers' }).waitFor();
    await openView('Publish Test Message', '#value', topic);
    await find('#value:focus', 'stalls').waitFor();
    await page.keyboard.press('Home');
    await page.keyboard.press('Shift+End');
    await page.keyboard.type('row');
    await focusEditor();
    await returnToDashboard('#value');
    await page.keyboard.type(' 7');
    await publish('row 7');
    assert.deepEqual(await client.read(topic), ['0:row 7']);
  });

  it('resends from the history', async () => {
    await page.keyboard.type(' and 8');
    await tabTo(page, newestSend(dashboardFrame(page)).getByRole('button', { name: 'Edit and resend' }));
    await page.keyboard.press('Enter');
    await find('#value:focus').filter({ hasNotText: 'and 8' }).waitFor();
    await publish('row 7');
    assert.deepEqual(await client.read(topic), ['0:row 7', '1:row 7']);
  });

  // @checks eddy.topic.messages eddy.group.watch
  it('opens the messages, the lag and the flow in their main controls', async () => {
    await client.commit(groupId, topic, 0);
    await openView('View Messages', '#records', topic);
    await find('#records:focus', 'row 7').waitFor();
    await openView('View Lag', '#group', groupId);
    await find('.group-lag', 'Lag 2').waitFor();
    await openView('Open Flow', '.flow-canvas');
  });

  it('fixes a name', async () => {
    await focusEditor();
    await page.locator('.squiggly-warning').first().waitFor();
    await page.keyboard.press('Control+End');
    await page.locator('.editor-instance [class*="codicon-"][class*="bulb"]:visible').first().waitFor();
    await page.keyboard.press('Control+.');
    await page.locator('.action-widget .monaco-list-row.focused', { hasText: 'issued.v1' }).waitFor();
    await page.keyboard.press('Enter');
    await page.locator('.quick-input-widget:focus-within', { hasText: '2 Selected' }).waitFor();
    await page.keyboard.press('Enter');
    await page.locator('.view-line', { hasText: '.refund.event.issued.v1' }).nth(1).waitFor();
  });

  it('leaves the focus in the tree after a click, while the view loads', async () => {
    await openEddy(page);
    await page
      .getByRole('treeitem', { name: `${topic} ·` })
      .first()
      .click();
    await find('#records', 'row 7').waitFor();
    // The page would move the focus in its next frame.
    await find('#records').evaluate(() => new Promise(requestAnimationFrame));
    assert.equal(await page.locator('.sidebar .monaco-list:focus').count(), 1);
    await returnToDashboard('#records');
  });

  async function openView(command: string, control: string, name?: string): Promise<void> {
    await focusEditor();
    await waitForBlur();
    await runCommand(page, `Eddy: ${command}`);
    if (name !== undefined) {
      await page.locator('.quick-input-list .monaco-list-row.focused', { hasText: name }).waitFor();
      await page.keyboard.press('Enter');
    }
    await waitForFocus(control);
  }

  async function focusEditor(): Promise<void> {
    await page.keyboard.press('Control+1');
    await page.locator('.editor-instance .monaco-editor.focused').waitFor();
  }

  async function returnToDashboard(control: string): Promise<void> {
    await waitForBlur();
    await page.keyboard.press('Control+2');
    await waitForFocus(control);
  }

  async function waitForBlur(): Promise<void> {
    await page.locator('body[data-focus-report="did-focus"]').waitFor({ state: 'detached' });
  }

  async function waitForFocus(control: string): Promise<void> {
    await find(`${control}:focus`).waitFor();
    await page.locator('body[data-focus-report="did-focus"]').waitFor({ state: 'attached' });
  }

  async function publish(value: string): Promise<void> {
    const sendCount = await find('.sends .item').count();
    await find('#value', value).waitFor();
    await find('.foot > vscode-button:not([disabled])').waitFor();
    await page.keyboard.press('Control+Enter');
    await find('.sends .item').nth(sendCount).waitFor();
    await waitForPublish(dashboardFrame(page));
  }
});

/**
 * Runs in the page. VS Code polls the focus of a webview, and drops a request for the focus that crosses the
 * late report of a blur.
 */
function recordFocusReports(): void {
  window.addEventListener('message', ({ data, source, ports: [port] }) => {
    const dashboard = document.querySelector<HTMLIFrameElement>('iframe.webview:not([src*="webviewView"])');
    if (source !== dashboard?.contentWindow || data.channel !== 'webview-ready') return;
    // The dashboard opens with the focus, and reports only changes.
    document.body.dataset.focusReport = 'did-focus';
    port?.addEventListener('message', ({ data: { channel } }) => {
      if (channel === 'did-focus' || channel === 'did-blur') document.body.dataset.focusReport = channel;
    });
  });
}
