/** Tests how Flow shows the limits of the analysis, and how the user corrects it. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import type { Locator, Page } from 'playwright-core';
import { assertAccessible } from '../e2e/accessibility.ts';
import { capture, openView, pickItem } from './controls.ts';
import { TestBed } from './testBed.ts';

const source = `import { Kafka } from 'kafkajs';
const kafka = new Kafka({ brokers: [] });
await kafka.producer().send({ topic: 'parcel-shipped', messages: [] });
await kafka.consumer({ groupId: 'mail' }).subscribe({ topic: 'parcel.shipped' });
`;

describe('unknowns and assignments in Flow', function () {
  this.bail(true);
  const bed = new TestBed({ files: { 'package.json': '{}', 'main.js': source } });
  let page: Page;
  let kafka: Kafka;
  const row = (name: RegExp): Locator => page.getByRole('row', { name });
  const showTable = (name: string): Promise<void> => page.getByRole('radio', { name }).click();
  const assign = (name: RegExp): Promise<void> =>
    row(name).getByRole('button', { name: 'Assign to Service…' }).press('Enter');
  const file = (): string => join(bed.folder, '.eddy/services.json');

  before('start the cluster', async () => {
    const cluster = await bed.startCluster('--topic', 'scans:1');
    page = cluster.page;
    kafka = new Kafka({ brokers: cluster.brokers, logLevel: logLevel.NOTHING });
    await openView(page, 'Flow');
  });

  it('marks a mismatched pair, and does not offer to create it', async () => {
    await page.getByText('Mismatched topics: parcel-shipped and parcel.shipped').waitFor();
    await showTable('Topics');
    await row(/parcel-shipped mismatched with parcel\.shipped/).waitFor();
    assert.equal(await page.getByRole('button', { name: /Create(?! Topic…)/ }).count(), 0);
    await capture(page, 'flow-mismatched');
  });

  it('accepts the pair if naming.json ignores one name', async () => {
    mkdirSync(join(bed.folder, '.eddy'), { recursive: true });
    writeFileSync(join(bed.folder, '.eddy/naming.json'), '{ "ignore": ["parcel.shipped"] }');
    await page.getByRole('button', { name: 'Create: parcel-shipped' }).waitFor();
  });

  it('shows the line of a listener with an unresolved topic', async () => {
    const listener = "await kafka.consumer({ groupId: 'any' }).subscribe({ topic: process.argv[2] });";
    writeFileSync(join(bed.folder, 'main.js'), source + listener);
    await showTable('Services');
    await row(/^ecommerce .*unresolved topic main\.js:5/).waitFor();
  });

  it('assigns a client to a service, and removes the assignment', async () => {
    const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
    await producer.connect();
    await producer.send({ topic: 'scans', messages: [{ value: 'a' }] }).finally(() => producer.disconnect());
    await assign(/^kafkajs .*code unknown/);
    await pickItem(page, /ecommerce/);
    await row(/^ecommerce .*kafkajs assigned/).waitFor();
    assert.deepEqual(JSON.parse(readFileSync(file(), 'utf8')), { clients: { kafkajs: { scans: '.' } } });
    await assertAccessible(page, 'Flow with an assignment');
    await assign(/^ecommerce/);
    await pickItem(page, /Remove the assignment/);
    await row(/^ecommerce (?!.*assigned)/).waitFor();
  });

  it('hides an arrow as incorrect with the keyboard, and restores it', async () => {
    const confirm = (): Promise<void> => page.getByRole('button', { name: 'OK', exact: true }).click();
    await page.locator('.flow-face', { hasText: 'ecommerce' }).press('Delete');
    await pickItem(page, 'ecommerce publishes to parcel-shipped');
    await confirm();
    await row(/^ecommerce (?!.*parcel-shipped)/).waitFor();
    await capture(page, 'flow-denied');
    await page.getByRole('button', { name: 'Hidden as incorrect (1)' }).click();
    await confirm();
    await row(/^ecommerce .*parcel-shipped/).waitFor();
  });

  it('reports an invalid file and a missing service, and does not overwrite the file', async () => {
    const text = '{ "groups": { "mail": "old" }, "client": {} }';
    writeFileSync(file(), text);
    await page.getByText('.eddy/services.json:1: Unknown key "client".').waitFor();
    await page.getByText('assigns mail to the folder "old", which does not exist').waitFor();
    await assign(/^kafkajs/);
    await pickItem(page, /ecommerce/);
    await page.getByText('The assignment was not saved.').waitFor();
    assert.equal(readFileSync(file(), 'utf8'), text);
  });

  it('opens the assignment and Groups from the box of a group that is not matched', async () => {
    const admin = kafka.admin();
    await admin.connect();
    const offsets = { groupId: 'night-job', topic: 'scans', partitions: [{ partition: 0, offset: '1' }] };
    await admin.setOffsets(offsets).finally(() => admin.disconnect());
    const box = page.locator('.flow-node', { hasText: 'night-job' });
    await box.click({ button: 'right' });
    await page.getByText('Another folder…').waitFor();
    await page.keyboard.press('Escape');
    await box.click();
    await page.getByRole('tab', { name: 'Groups', selected: true }).waitFor();
  });
});
