/** Tests that a stopped listener or a finding hides no measurement in the Groups view. */
import assert from 'node:assert/strict';
import { cleanUp } from '../conformance/support.ts';
import { assertAccessible } from '../e2e/accessibility.ts';
import { startConsumerAtEnd } from '../e2e/startConsumerAtEnd.ts';
import { button, capture } from './controls.ts';
import { waitForMatch } from './reach.ts';
import { TestBed } from './testBed.ts';

describe('the rows of a group', () => {
  const clean = cleanUp();
  const bed = new TestBed();

  it('shows the backlog of a stopped listener, and the number of a long consumer name', async () => {
    const { page, client, brokers } = await bed.startCluster('--topic', 'orders:1', '--topic', 'refunds:1');
    const options = { brokers, groupId: 'billing', clientId: `${'billing'.repeat(12)}-2` };
    const start = (topic: string) => startConsumerAtEnd(clean, { ...options, topic }, async () => {});
    await (await start('refunds')).disconnect();
    const consumer = await start('orders');
    await client.produce(Array.from({ length: 40 }, () => ({ topic: 'refunds', value: Buffer.from('{}') })));
    await page.goto(new URL('#/groups?group=billing', page.url()).href);
    await page.getByRole('row', { name: /^refunds 40 .* not subscribed$/ }).waitFor();
    await page.locator('.group-lag').getByText('0', { exact: true }).waitFor();
    await capture(page, 'groups-unsubscribed');
    await assertAccessible(page, 'Groups with a stopped listener');
    const name = page.getByRole('row', { name: /billing-2 app.*partition 0/ }).getByRole('rowheader');
    assert.equal(await name.locator('b .cut').textContent(), 'billing'.repeat(12));
    assert.ok(await name.evaluate((cell) => cell.scrollWidth <= cell.clientWidth));
    await button(page, 'refunds').click();
    await page.locator('.group-lag').getByText('40', { exact: true }).waitFor();
    await consumer.disconnect();
  });

  it('shows the last backlog although the group has a finding', async () => {
    const { eddy, brokers } = await bed.startCluster('--topic', 'orders:1');
    await startConsumerAtEnd(clean, { brokers, groupId: 'billing', topic: 'orders' }, async () => {});
    const finding = { severity: 'warning', subject: {}, label: 'slow', message: 'A problem.', actions: [] };
    const page = await bed.newPage();
    await page.routeWebSocket(/./, (socket) => {
      socket.connectToServer().onMessage((text) => {
        const update = JSON.parse(String(text));
        if (update.type === 'findings') update.findings = [finding];
        if (update.type === 'group' && update.group) update.group.backlogs = 'Last backlog: 100 messages.';
        socket.send(JSON.stringify(update));
      });
    });
    await page.goto(eddy.printed('ui'));
    await page.locator('.strip').waitFor();
    await page.goto(new URL('#/groups?group=billing', page.url()).href);
    const summary = page.locator('.reading', { hasText: finding.message });
    await waitForMatch(() => summary.innerText(), /Last backlog: 100 messages/);
  });
});
