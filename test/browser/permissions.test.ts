/** Tests that the dashboard does not report as absent what the user has no permission to see. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { capture, openView, topicBox } from './controls.ts';
import { TestBed } from './testBed.ts';

const topic = 'shop.orders';
const brokerArguments = 'broker --port 0 --brokers 1 --ui --ui-port 0';
const securityArguments =
  '--sasl plain --user admin:secret --user anna:secret --authorizer --super-user admin';

describe('the dashboard of a user who may only write to one topic', function () {
  this.bail(true);
  const bed = new TestBed();
  let page: Page;

  before('start a cluster with a hidden group', async () => {
    const broker = await bed.start(...brokerArguments.split(' '), ...securityArguments.split(' '));
    const address = broker.printed('ready');
    await prepareTopic(address);
    const properties = [
      `bootstrap.servers=${address}`,
      'security.protocol=SASL_PLAINTEXT',
      'sasl.mechanism=PLAIN',
      'sasl.username=anna',
      'sasl.password=secret',
    ];
    writeFileSync(join(bed.folder, 'anna.properties'), properties.join('\n'));
    const ui = await bed.start('ui', '--port', '0', '--allow-writes', '--config', 'anna.properties');
    page = await bed.newPage({ viewport: { width: 1366, height: 768 } });
    await page.goto(ui.printed('ui'));
  });

  it('does not call the topic empty', async () => {
    await openView(page, 'Messages');
    await page.getByText('You have no permission to read these messages.').waitFor();
    assert.equal(await page.getByText('No messages yet.').count(), 0);
    await capture(page, 'permissions-messages');
  });

  it('reports that a pattern may also match hidden topics', async () => {
    await topicBox(page).fill('*');
    await topicBox(page).press('Enter');
    await page.getByText('visible topics: 1').waitFor();
    await page.getByText('The cluster hides topics').waitFor();
    await capture(page, 'permissions-pattern');
  });

  it('reports in Groups and Flow that groups may be hidden', async () => {
    await openView(page, 'Groups');
    await page.getByText('No visible consumer groups.').waitFor();
    await capture(page, 'permissions-groups');
    await openView(page, 'Flow');
    await page.getByText('No visible consumer group is reading.').first().waitFor();
  });

  it('reports in a picker without a match that the topic may be hidden', async () => {
    await page.setViewportSize({ width: 500, height: 660 });
    for (const view of ['Messages', 'Groups'] as const) {
      await openView(page, view);
      await topicBox(page).fill('payroll');
      await page.getByRole('listbox').getByText('The cluster hides topics').waitFor();
      await capture(page, `permissions-picker-${view}`);
      await topicBox(page).press('Escape');
    }
  });
});

async function prepareTopic(address: string): Promise<void> {
  const security = { sasl: { mechanism: 'PLAIN', username: 'admin', password: 'secret' } } as const;
  const client = new ClusterClient({
    profile: { id: 'test', name: 'Test', bootstrapServers: [address], security },
  });
  try {
    await client.createTopic({ name: topic, partitions: 1, replicationFactor: 1 });
    await client.produce([{ topic, value: Buffer.from('order') }]);
    await client.admin.alterGroupOffsets('invoices', [{ topic, partition: 0, offset: 1 }]);
    const target = { name: topic, isPrefix: false, principal: 'User:anna', host: '*', isDenied: false };
    await client.admin.createAcls({ ...target, type: 'topic' }, ['Write']);
  } finally {
    await client.close();
  }
}
