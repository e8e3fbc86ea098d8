/** Selects another cluster while the page is open, and while it is unloaded like a hidden webview. */
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { capture, messageRows, openView, selectOption, selectTopic, topicBox } from './controls.ts';
import { waitForEqual } from './reach.ts';
import { type SwitchableDashboard, startSwitchableDashboard } from './switchableDashboard.ts';
import { TestBed } from './testBed.ts';

describe('a cluster switch in the dashboard', () => {
  let dashboard: SwitchableDashboard;
  let page: Page;
  after(() => dashboard?.close());
  const bed = new TestBed();

  /** Each topic has one message, whose value is the cluster's name. Returns the address. */
  async function startCluster(name: string, topics: readonly string[]): Promise<string> {
    const broker = await bed.start('broker', '--brokers', '1', '--port', '0', '--ui', '--ui-port', '0');
    const address = broker.printed('ready');
    const client = new ClusterClient({ profile: { id: name, name, bootstrapServers: [address] } });
    for (const topic of topics)
      await client.createTopic({ name: topic, partitions: 1, replicationFactor: 1 });
    await client.produce(topics.map((topic) => ({ topic, value: Buffer.from(name) })));
    if (topics.includes('payments'))
      await client.admin.alterGroupOffsets('billing', [{ topic: 'payments', partition: 0, offset: 1 }]);
    await client.close();
    return address;
  }

  async function switchWhileUnloaded(topic: string): Promise<void> {
    await page.waitForURL(new RegExp(`topic=${topic}$`));
    const address = page.url();
    await page.goto('about:blank');
    await dashboard.select('staging');
    await page.goto(address);
  }

  before(async () => {
    const [embedded, staging] = await Promise.all([
      startCluster('embedded', ['orders', 'payments']),
      startCluster('staging', ['orders']),
    ]);
    dashboard = await startSwitchableDashboard(bed, { embedded, staging });
  });

  beforeEach(async () => {
    await dashboard.select('embedded');
    page = await bed.newPage();
    await page.goto(dashboard.link);
  });

  afterEach(() => page.context().close());

  it('keeps a draft with its topic after a switch while the page was unloaded', async () => {
    const key = page.getByRole('textbox', { name: 'Key', exact: true });
    await openView(page, 'Publish');
    await selectTopic(page, 'payments');
    await key.fill('typed');
    await switchWhileUnloaded('payments');
    await page.getByText('1 broker', { exact: true }).waitFor();
    await waitForEqual(
      async () => [await topicBox(page).inputValue(), await key.inputValue()],
      ['payments', 'typed'],
    );
  });

  it('reports that nothing was published after a switch during the confirmation', async () => {
    await dashboard.select('staging');
    await openView(page, 'Publish');
    await selectTopic(page, 'orders');
    await page.getByRole('textbox', { name: 'Count' }).fill('20');
    await page.getByRole('button', { name: /^Publish/ }).click();
    const dialog = page.getByRole('dialog').or(page.getByRole('alertdialog'));
    await dialog.getByText('Publish 20 messages to orders on staging?').waitFor();
    await dashboard.select('embedded');
    await page.locator('.strip .selected-value').getByText('embedded').waitFor();
    await dialog.getByRole('button', { name: 'Publish' }).click();
    await page.getByText('No message was published, because the cluster was switched').first().waitFor();
    await capture(page, 'publish-after-switch');
  });

  for (const [view, address, inEmbedded, inStaging] of [
    ['Messages', 'messages?topic=payments', '1 of 1 messages', 'Topic "payments" does not exist.'],
    ['Publish', 'publish?topic=payments', 'The fields are unknown', 'This topic does not exist yet.'],
    ['Groups', 'groups?group=billing', 'Stopped', 'No consumer groups yet.'],
    ['Flow', 'flow?topic=payments', 'billing', 'No consumer group is reading.'],
    ['Cluster', 'cluster?topic=payments', 'No member of the group', 'No known group reads this topic.'],
  ] as const) {
    it(`finishes loading ${view} if the cluster lacks its topic and group`, async () => {
      const waitForText = (text: string) => page.getByText(text).filter({ visible: true }).first().waitFor();
      const link = new URL(`#/${address}`, page.url()).href;
      await page.goto(link);
      await waitForText(inEmbedded);
      await selectOption(page, 'Cluster', 'staging');
      await waitForText(inStaging);
      await page.goto('about:blank');
      await page.goto(link);
      // A link names the group again, whereas a switch clears it.
      await waitForText(view === 'Groups' ? 'This group does not read any topic yet.' : inStaging);
    });
  }

  for (const pageState of ['open', 'unloaded']) {
    it(`resets the start offset after a switch while the page was ${pageState}`, async () => {
      const offset = page.getByRole('textbox', { name: 'Start offset' });
      await openView(page, 'Messages');
      await selectTopic(page, 'orders');
      await selectOption(page, 'Start position', 'From offset…');
      await offset.fill('0');
      await offset.press('Enter');
      if (pageState === 'open') await selectOption(page, 'Cluster', 'staging');
      else await switchWhileUnloaded('orders');
      await messageRows(page).getByText('staging').waitFor();
      assert.equal(await offset.count(), 0);
    });
  }
});
