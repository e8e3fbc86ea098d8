/** Tests the Cluster view and the publishers of a trace, for a cluster in the same process and in another. */
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { eventually } from '../conformance/support.ts';
import { publishOrderFlow } from '../e2e/publishOrderFlow.ts';
import { button, capture, killBroker, messageRows, openView, pickItem, selectTopic } from './controls.ts';
import { waitForEqual } from './reach.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

describe('the Cluster view', () => {
  const bed = new TestBed();
  let cluster: RunningCluster;
  const showSection = (name: string): Promise<void> => cluster.page.getByRole('radio', { name }).click();
  const findInSection = (text: string | RegExp): Promise<void> =>
    cluster.page.locator('.story').getByText(text).first().waitFor();

  before('start the cluster', async () => {
    cluster = await bed.startCluster();
    await publishOrderFlow(cluster.brokers[0] ?? '');
  });

  async function checkTracePublishers(page: Page): Promise<void> {
    await openView(page, 'Messages');
    await selectTopic(page, 'payment-orders');
    // The rows of the previous topic remain until the host has responded.
    await messageRows(page).filter({ hasText: 'ACCEPT' }).first().click();
    await page.locator('.detail .code').waitFor();
    await page.keyboard.press('t');
    await pickItem(page, 'headers.traceparent');
    await page.locator('#step-2').getByText('stock-service').waitFor();
  }

  async function startBroker(page: Page, id: number): Promise<void> {
    const broker = page.getByRole('article', { name: `Broker ${id}` });
    await broker.getByRole('button', { name: /^Start/ }).click();
    await broker.getByText('running', { exact: true }).waitFor();
  }

  it('has broker faults, clients and publishers, but no timeline, for a cluster in another process', async () => {
    const eddy = await bed.start('ui', '--port', '0', '--bootstrap-servers', cluster.brokers.join(','));
    const page = await bed.newPage();
    await page.goto(eddy.printed('ui'));
    await openView(page, 'Cluster');
    await page.locator('.story').getByText('stock-service').waitFor();
    await killBroker(page, 3);
    await startBroker(page, 3);
    assert.equal(await page.getByRole('radio', { name: 'Timeline' }).count(), 0);
    await checkTracePublishers(page);
    await page.close();
    await eddy.stop();
  });

  it("lists the requests of an application whose client ID starts with eddy, but not Eddy's own", async () => {
    const { page, client } = cluster;
    await openView(page, 'Cluster');
    await showSection('Requests');
    const application = new ClusterClient({ profile: client.profile, clientId: 'eddy-shop' });
    await eventually('a request of the application', async () => {
      await client.metadata();
      await application.metadata();
      return (await page.locator('.request', { hasText: 'eddy-shop' }).count()) > 0;
    }).finally(() => application.close());
    assert.equal(await page.getByRole('cell', { name: /^eddy / }).count(), 0);
  });

  it('shows publishers, requests and clients for a cluster in the same process', async () => {
    const { page, client } = cluster;
    await checkTracePublishers(page);
    await openView(page, 'Cluster');
    await showSection('Clients');
    await findInSection('stock-service');
    await showSection('Requests');
    await page.getByText('Hide Fetch, Heartbeat').click();
    await client.metadata();
    await findInSection('Metadata');
  });

  it("wraps the descriptions in a broker's menu", async () => {
    const { page } = cluster;
    await openView(page, 'Cluster');
    await button(page, 'Actions for broker 1').click();
    const menu = page.getByRole('menu', { name: 'Actions for broker 1' });
    await menu.waitFor();
    const overflow = await menu.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth);
    await button(page, 'Actions for broker 1').click();
    assert.equal(overflow, 0);
  });

  it('lists the faults of the page, of standard input and of another process in the timeline', async () => {
    const { page, eddy } = cluster;
    await showSection('Timeline');
    await killBroker(page, 2);
    eddy.control('kill 1');
    for (const id of [1, 2, 3])
      await findInSection(new RegExp(`broker ${id}.*killed|killed.*broker ${id}`, 'i'));
    await capture(page, 'cluster-timeline');
    await showSection('ZooKeeper');
    await findInSection('KRaft');
  });

  it('starts a broker while all brokers are down', async () => {
    const { page } = cluster;
    await killBroker(page, 3);
    await page.locator('.status').getByText('No broker is available').waitFor();
    await page.locator('.strip').getByText('No broker is available').waitFor();
    for (const id of [1, 2, 3]) await startBroker(page, id);
    await page.getByText('3 brokers', { exact: true }).waitFor();
    await button(page, 'More cluster actions').click();
    await waitForEqual(() => button(page, 'Clear all faults').isDisabled(), true);
  });
});
