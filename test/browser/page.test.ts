/** Tests what the browser adds to the dashboard: addresses, tabs, reconnection, theme and language. */
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import type { ClusterClient } from '../../src/client/clusterClient.ts';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, capture, dialog, messageRows, openView, selectTopic, viewNames } from './controls.ts';
import type { EddyProcess } from './eddyProcess.ts';
import { waitForEqual } from './reach.ts';
import { TestBed } from './testBed.ts';
import { fillValue, readValue, valueEditor } from './valueEditor.ts';

describe('the page of eddy ui', function () {
  this.bail(true);
  const bed = new TestBed({ hasSample: true });
  let page: Page;
  let client: ClusterClient;
  let brokers: string[];
  let ui: EddyProcess;
  const startUi = (port: string) => bed.start('ui', '--port', port, '--bootstrap-servers', brokers.join(','));
  const produce = (topic: string, value: string) => client.produce([{ topic, value: Buffer.from(value) }]);
  const selectedTab = (name: string, tab = page): Locator => tab.getByRole('tab', { name, selected: true });
  const message = (text: string, tab = page): Locator => messageRows(tab).filter({ hasText: text });
  const addressOf = (fragment: string): string => new URL(fragment, page.url()).href;

  before('start a cluster, and eddy ui in another process', async () => {
    const cluster = await bed.startCluster('--topic', 'orders:1', '--topic', 'payments:1');
    ({ client, brokers } = cluster);
    await cluster.page.close();
    await produce('orders', 'first order');
    await produce('payments', 'first payment');
    ui = await startUi('0');
    page = await bed.newPage();
    await page.goto(ui.printed('ui'));
  });

  it('opens on Flow, and removes the token from the address', async () => {
    await selectedTab('Flow').waitFor();
    await page.waitForURL(addressOf('/#/flow'));
  });

  it('keeps the view and its topic after a reload', async () => {
    await openView(page, 'Messages');
    await selectTopic(page, 'payments');
    await page.waitForURL(addressOf('#/messages?topic=payments'));
    await page.reload();
    await message('first payment').waitFor();
  });

  it('returns to earlier topics and views with Back and Forward', async () => {
    await selectTopic(page, 'orders');
    await page.waitForURL(addressOf('#/messages?topic=orders'));
    await openView(page, 'Cluster');
    await page.waitForURL(addressOf('#/cluster'));
    await page.goBack();
    await message('first order').waitFor();
    await page.goBack();
    await message('first payment').waitFor();
    await page.goForward();
    await message('first order').waitFor();
  });

  it('follows different topics in two tabs', async () => {
    const other = await page.context().newPage();
    await other.goto(addressOf('#/messages?topic=payments'));
    await message('first payment', other).waitFor();
    await produce('orders', 'second order');
    await produce('payments', 'second payment');
    await message('second payment', other).waitFor();
    await message('second order').waitFor();
    await other.close();
    await produce('orders', 'third order');
    await message('third order').waitFor();
    assert.equal(await message('payment').count(), 0);
  });

  it('reports a stopped server, and reconnects after its restart', async () => {
    const notice = page.getByRole('alert').getByText('Not connected to Eddy');
    await ui.stop();
    await notice.waitFor();
    await produce('orders', 'order during the restart');
    ui = await startUi(new URL(page.url()).port);
    await message('order during the restart').waitFor();
    await notice.waitFor({ state: 'hidden' });
    await produce('orders', 'order after the restart');
    await message('order after the restart').waitFor();
  });

  it('mutes every view while the server is suspended, and continues with the typed text', async function () {
    if (process.platform === 'win32') this.skip();
    const notice = page.getByRole('alert').getByText('Eddy is not responding');
    assert.ok(ui.processId !== undefined);
    await openView(page, 'Publish');
    await valueEditor(page).waitFor();
    process.kill(ui.processId, 'SIGSTOP');
    try {
      await notice.waitFor();
      await fillValue(page, 'typed without a server');
      for (const name of viewNames) {
        await openView(page, name);
        await page.locator('#panel.offline').getByRole('tab', { name, selected: true }).waitFor();
      }
    } finally {
      process.kill(ui.processId, 'SIGCONT');
    }
    await notice.waitFor({ state: 'hidden' });
    await openView(page, 'Publish');
    await waitForEqual(() => readValue(page), 'typed without a server');
  });

  it('shows no data without the token, and explains why', async () => {
    const other = await bed.newPage();
    await other.goto(addressOf('#/messages?topic=orders'));
    await other.getByText('This page has no valid access token').waitFor();
    assert.equal(await messageRows(other).count(), 0);
    await other.close();
  });

  it('has no controls that need the editor', async () => {
    await openView(page, 'Flow');
    await page.getByRole('radio', { name: 'Services' }).click();
    await page.getByRole('row', { name: /^orders-service/ }).waitFor();
    assert.equal(await button(page, 'Go to code').count(), 0);
  });

  for (const colorScheme of ['light', 'dark'] as const) {
    it(`follows the system's ${colorScheme} theme, and is accessible in it`, async () => {
      await page.emulateMedia({ colorScheme });
      await page.locator(`body.vscode-${colorScheme}`).waitFor();
      const textColour = await page.locator('main').evaluate((main) => getComputedStyle(main).color);
      const hasLightText = Number(/\d+/.exec(textColour)?.[0]) > 127;
      assert.equal(hasLightText, colorScheme === 'dark', textColour);
      for (const name of viewNames) {
        await openView(page, name);
        await selectedTab(name).waitFor();
        await assertAccessible(page, `${colorScheme} ${name}`);
        await capture(page, `browser-${colorScheme}-${name}`);
      }
    });
  }

  it("shows the views and the dialogs in the browser's language", async () => {
    const korean = await bed.newPage({ locale: 'ko-KR' });
    await korean.goto(ui.printed('ui'));
    await selectedTab('흐름', korean).waitFor();
    await korean.goto(addressOf('#/messages?topic=payments'));
    await korean.getByText('메시지 2개 중 2개 표시').waitFor();
    await button(korean, '목록 옵션').click();
    await button(korean, '내보내기…').click();
    await dialog(korean).getByText('payments의 메시지 내보내기').waitFor();
    assert.match((await korean.locator('html').getAttribute('lang')) ?? '', /^ko/);
    await capture(korean, 'browser-korean');
    await korean.close();
  });

  it('blocks an inline script with its content security policy', async () => {
    // Every other test fails on such a report, so this test also shows that the check works.
    const report = page.waitForEvent('console');
    await page.evaluate(() => {
      const script = document.createElement('script');
      script.textContent = 'document.body.dataset.hasRun = "yes"';
      document.body.append(script);
    });
    await report;
    assert.match(bed.takeProblems().join('\n'), /inline script/);
    assert.equal(await page.locator('body').getAttribute('data-has-run'), null);
  });
});
