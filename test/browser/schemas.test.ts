import { execFileSync } from 'node:child_process';
import type { Page } from 'playwright-core';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, openView, selectTopic, waitForPublish } from './controls.ts';
import { TestBed } from './testBed.ts';
import { fillValue, valueEditor } from './valueEditor.ts';

const topic = 'ecommerce.order.event.created.v1';
const subject = `${topic}-value`;
/** An integer that a double cannot represent. */
const amount = '9007199254740993';
const fields = [
  { name: 'orderId', type: 'string' },
  { name: 'amount', type: 'long' },
];
const files = {
  'order.avsc': JSON.stringify({ type: 'record', name: 'shop.Order', fields }),
  'order.kafka': `PRODUCER\ntopic: ${topic}\nvalue-format: avro\n{ "orderId": "order-7", "amount": ${amount} }\n`,
};

describe('schemas in the dashboard', function () {
  this.bail(true);
  const bed = new TestBed({ files });
  let page: Page;
  let registryUrl: string;

  before('start a cluster with a schema and one message', async () => {
    const registry = ['--schema-registry', '0', '--schema', `${subject}=order.avsc`];
    const cluster = await bed.startCluster('--topic', `${topic}:1`, '--topic', 'refunds:1', ...registry);
    ({ page } = cluster);
    const { eddy } = cluster;
    registryUrl = eddy.printed('registry');
    const target = ['--bootstrap-servers', eddy.printed('ready'), '--schema-registry', registryUrl];
    execFileSync(process.execPath, [bed.cli, 'run', 'order.kafka', ...target], { cwd: bed.folder });
  });

  it('fills an untouched form from a newly registered schema, and from its next version', async () => {
    await openView(page, 'Publish');
    await selectTopic(page, 'refunds');
    await page.locator('.form .source').waitFor();
    for (const name of ['reason', 'comment']) {
      const added = { name, type: 'string', default: '' };
      const schema = JSON.stringify({ type: 'record', name: 'shop.Refund', fields: [...fields, added] });
      await fetch(`${registryUrl}/subjects/refunds-value/versions`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ schema }),
      });
      await valueEditor(page)
        .filter({ hasText: `"${name}"` })
        .waitFor();
      await page.getByText('Matches the schema').waitFor();
    }
  });

  it('selects the schema in the form, and shows where a value does not match it', async () => {
    await openView(page, 'Publish');
    await selectTopic(page, topic);
    await page.getByText('Matches the schema').waitFor();
    const value = JSON.stringify({ orderId: 'order-1', amount: 1, currency: 'KRW' }, null, 2);
    await fillValue(page, value);
    await page.getByText(/Line 4\s+shop.Order has no field "currency"/).waitFor();
    await button(page, 'Publish').click();
    await page.getByText('The message does not match its schema.').waitFor();
    await assertAccessible(page, 'Publish');
  });

  it('publishes random data that matches the schema', async () => {
    await button(page, 'Random data').click();
    await page.getByText('Matches the schema').waitFor();
    await button(page, 'Publish').click();
    await waitForPublish(page);
  });

  it('decodes an Avro long without losing precision, and filters by a field', async () => {
    await openView(page, 'Messages');
    await page.getByText('2 of 2 messages shown').waitFor();
    await page.getByRole('button', { name: /^Expression/ }).click();
    await page.getByRole('textbox', { name: 'Filter by key' }).fill('value.orderId == "order-7"');
    await page.getByText('1 of 2 messages shown').waitFor();
    await page.locator('.records .rows .tr', { hasText: 'order-7' }).click();
    await page.locator('.detail .code').getByText(amount).waitFor();
    await page.locator('.detail').getByText(`${subject}, version 1`).waitFor();
  });

  it('edits a message as JSON with its schema', async () => {
    await button(page, 'Edit and resend').click();
    await page.locator('#value:focus').waitFor();
    await valueEditor(page).getByText(amount).waitFor();
    await page.getByText('Matches the schema').waitFor();
  });
});
