/** Tests the states that all views share: loading, a read-only cluster, and a tab that opens later. */
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import type { DashboardUpdate } from '../../src/views/dashboard/dashboardProtocol.ts';
import { topicNode } from '../unit/webview/fixtures/flowGraphs.ts';
import { button, capture, messageRows, newestSend, selectOption } from './controls.ts';
import { assertInView } from './layout.ts';
import { ShopScene, shop } from './shopScene.ts';
import { type RunningCluster, TestBed } from './testBed.ts';
import { fillValue } from './valueEditor.ts';

const addresses = {
  flow: '#/flow',
  messages: `#/messages?topic=${shop.deadLetters}`,
  publish: `#/publish?topic=${shop.orders}`,
  groups: `#/groups?group=stock&topic=${shop.orders}`,
  cluster: '#/cluster',
};

describe('the states of the views', () => {
  const scene = new ShopScene();
  after('stop the services', () => scene.stop());
  const bed = new TestBed();
  let cluster: RunningCluster;
  let page: Page;

  /** The page receives the host's updates through `change`, which returns undefined to withhold one. */
  async function openPage(change: (update: DashboardUpdate) => DashboardUpdate | undefined): Promise<void> {
    await page.close();
    page = await bed.newPage({ viewport: { width: 500, height: 660 } });
    await page.routeWebSocket(/./, (socket) => {
      socket.connectToServer().onMessage((text) => {
        const update = change(JSON.parse(String(text)));
        if (update !== undefined) socket.send(JSON.stringify(update));
      });
    });
    await page.goto(cluster.eddy.printed('ui'));
    await page.locator('.strip').waitFor();
  }

  async function show(view: keyof typeof addresses): Promise<void> {
    await page.locator('.strip [data-status="running"]').waitFor();
    await page.goto(new URL(addresses[view], page.url()).href);
    await page.locator(`#tab-${view}[aria-selected="true"]`).waitFor();
  }

  async function assertDisabled(...names: readonly string[]): Promise<void> {
    for (const name of names) {
      await page.locator('[disabled][title*="read-only"]', { hasText: name }).first().waitFor();
      assert.equal(await page.getByRole('button', { name, disabled: false }).count(), 0, name);
    }
  }

  before('start the cluster', async () => {
    cluster = await bed.startCluster();
    ({ page } = cluster);
    await scene.start(cluster.brokers);
  });

  it('reports that the cluster is loading', async () => {
    await openPage((update) => (update.type === 'cluster' ? undefined : update));
    await assertInView(page.getByRole('tabpanel').getByText('Loading the cluster…'));
  });

  it("reports that a view's data is loading", async () => {
    const withheld: readonly DashboardUpdate['type'][] = ['flow', 'records', 'group', 'clusterView'];
    await openPage((update) => (withheld.includes(update.type) ? undefined : update));
    for (const view of ['flow', 'messages', 'groups', 'cluster'] as const) {
      await show(view);
      await page.getByRole('tabpanel').getByText('Loading').waitFor();
      await capture(page, `loading-${view}`);
    }
  });

  it('disables the writing controls of a read-only cluster, with the reason', async () => {
    await openPage((update) => {
      if (update.type === 'group' && update.group) {
        const message = { topic: shop.orders, partition: 0, offset: 0 };
        const hold = { candidates: ['stock'], held: [] };
        return { ...update, group: { ...update.group, message, canSkipMessage: true, hold } };
      }
      if (update.type === 'flow') {
        const nodes = [...update.graph.nodes, topicNode('refunds', { state: 'missing' })];
        return { ...update, graph: { ...update.graph, nodes } };
      }
      if (update.type === 'schemaStatus')
        return {
          ...update,
          status: { ...update.status, failure: { message: 'Unknown.', canRegister: true } },
        };
      if (update.type !== 'clusters') return update;
      const all = update.clusters.all.map((entry) => ({ ...entry, readOnly: true }));
      return { ...update, clusters: { ...update.clusters, all } };
    });
    await show('publish');
    await button(page, 'Options').click();
    await selectOption(page, 'Value format', 'avro');
    await assertDisabled('Register');
    await button(page, 'Message actions').click();
    await assertDisabled('Publish a file…', 'Publish');
    await capture(page, 'read-only-publish');
    await show('messages');
    await messageRows(page).first().click();
    await assertDisabled('Send back');
    await capture(page, 'read-only-messages');
    await show('groups');
    await button(page, 'More group actions').click();
    await assertDisabled('Skip message…', 'Hold consumer', 'Reset offsets…', 'Delete group…');
    await show('flow');
    await button(page, 'More actions').click();
    await assertDisabled('Create Topic…');
    await page.getByRole('button', { name: /refunds.*Create.*read-only/s, disabled: true }).waitFor();
    await page.keyboard.press('Escape');
    await button(page, 'Tables').click();
    await page.getByRole('radio', { name: 'Topics' }).click();
    await page
      .getByRole('row', { name: 'refunds' })
      .getByRole('button', { name: 'Create', disabled: true })
      .waitFor();
  });

  it('shows the outcomes of an earlier send in a new tab of each language', async () => {
    await openPage((update) => update);
    await show('publish');
    await fillValue(page, '{"amount":-1}');
    await page.locator('.foot > vscode-button:not([disabled])').click();
    await newestSend(page).getByText(shop.amountReason).waitFor();
    for (const locale of ['en-US', 'ko-KR']) {
      await page.close();
      page = await bed.newPage({ locale });
      await page.goto(cluster.eddy.printed('ui'));
      await show('publish');
      await newestSend(page).getByText(shop.amountReason).waitFor();
    }
  });
});
