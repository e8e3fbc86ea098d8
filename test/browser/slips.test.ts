/** Tests that a typing mistake or a double click in the dashboard changes nothing unintended. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { toForwardSlashes } from '../../src/services/flow/program.ts';
import { button, capture, dialog, openView, pickItem } from './controls.ts';
import { waitForEqual } from './reach.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

const source = `import { Kafka } from 'kafkajs';
await new Kafka({ brokers: [] }).producer().send({ topic: 'parcels', messages: [] });
`;

describe('slips in the dashboard', () => {
  const bed = new TestBed({ files: { 'package.json': '{}', 'main.js': source } });
  const stateFolder = (): string => join(bed.folder, '..', 'state');
  const observationsFile = (): string => join(stateFolder(), 'observations.v1.json');
  const countArrows = (): number => JSON.parse(readFileSync(observationsFile(), 'utf8')).length;
  let cluster: RunningCluster;

  before('start a cluster with a remembered arrow', async () => {
    const folder = toForwardSlashes(realpathSync.native(bed.folder));
    const arrow = { folder, kind: 'group', id: 'mail', topic: 'scans', match: 'process', wasInCode: false };
    mkdirSync(stateFolder(), { recursive: true });
    writeFileSync(observationsFile(), JSON.stringify([{ ...arrow, seenAt: Date.now() }]));
    cluster = await bed.startCluster('--topic', 'scans:1');
    await cluster.page.setViewportSize({ width: 1366, height: 768 });
  });

  it('forgets no traffic after a mistyped filter, and all of it only after a confirmation', async () => {
    const { page } = cluster;
    await openView(page, 'Flow');
    await button(page, 'Forget Past Traffic…').click();
    const input = dialog(page).locator('input');
    await input.fill('scnas');
    await input.press('Enter');
    await dialog(page).getByText('No matches').waitFor();
    await input.fill('');
    await pickItem(page, 'Forget all in this workspace');
    await dialog(page).getByText('Forget all remembered arrows of this workspace (1)?').waitFor();
    await capture(page, 'forget-all');
    assert.equal(countArrows(), 1);
    await button(dialog(page), 'Forget').click();
    await waitForEqual(countArrows, 0);
  });

  it('does not accept a checked row that a mistyped filter hides', async () => {
    const { page } = cluster;
    await page.locator('.flow-face', { hasText: 'ecommerce' }).press('Delete');
    await pickItem(page, 'ecommerce publishes to parcels');
    const input = dialog(page).locator('input');
    await input.fill('parcles');
    await input.press('Enter');
    await input.fill('parcels');
    await dialog(page).getByRole('option', { selected: true }).waitFor();
    await input.press('Escape');
  });

  it('opens one confirmation for a double click on Abort', async () => {
    const { page, brokers } = cluster;
    const producer = new Kafka({ brokers, logLevel: logLevel.NOTHING }).producer({
      transactionalId: 'packing',
      transactionTimeout: 600_000,
      createPartitioner: Partitioners.DefaultPartitioner,
    });
    await producer.connect();
    try {
      await (await producer.transaction()).send({ topic: 'scans', messages: [{ value: 'a' }] });
      await openView(page, 'Cluster');
      const abort = page.locator('.transaction button');
      await abort.evaluate((element: HTMLElement) => [element.click(), element.click()]);
      await button(dialog(page), 'Abort').click();
      await abort.waitFor({ state: 'detached' });
      assert.equal(await dialog(page).count(), 0);
    } finally {
      await producer.disconnect();
    }
  });
});
