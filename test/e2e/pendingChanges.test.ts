/** Tests that the embedded cluster gets the changes of its cluster file only when the user applies them. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import type { ClusterSecurity } from '../../src/client/model.ts';
import { RegistryClient } from '../../src/client/schemas/registryClient.ts';
import type { ClusterFile } from '../../src/services/project/clusterFile.ts';
import { captureTestEnd, openEddy, openWorkbench, runCommand, type Workbench } from './workbench.ts';

const orders = 'ecommerce.order.event.placed.v1';
const payments = 'ecommerce.payment.event.received.v1';
const original: ClusterFile = { topics: { [orders]: { configs: { 'retention.ms': 600_000 } } } };

describe('a changed cluster file', function () {
  this.timeout(300_000);
  let workbench: Workbench;
  let port: number;

  const write = (content: ClusterFile): void =>
    writeFileSync(
      join(workbench.workspace, '.eddy/cluster.json'),
      JSON.stringify({ brokers: 1, port, ...content }, undefined, 2),
    );
  const row = (name: string | RegExp) => workbench.page.getByRole('treeitem', { name });
  const lens = (hasText: string) => workbench.page.locator('.codelens-decoration a', { hasText });

  async function openClusterFile(): Promise<void> {
    const { page } = workbench;
    await page.keyboard.press('Control+P');
    await page.locator('.quick-input-box input').fill('.eddy/cluster.json');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'cluster.json' }).first().click();
  }

  async function choose(button: string, expected: RegExp): Promise<void> {
    const dialog = workbench.page.locator('.monaco-dialog-box');
    assert.match(await dialog.innerText(), expected);
    await dialog.getByRole('button', { name: button, exact: true }).click();
  }

  const connect = (security: ClusterSecurity = {}) =>
    new ClusterClient({
      profile: { id: 'test', name: 'test', bootstrapServers: [`127.0.0.1:${port}`], security },
    });

  /** Returns the effective `retention.ms` of each topic. */
  async function readRetention(): Promise<Readonly<Record<string, unknown>>> {
    const client = connect();
    try {
      const topics = (await client.metadata()).topics
        .filter(({ internal }) => !internal)
        .map(({ name }) => name);
      const { values } = await client.admin.describeTopicConfigs(topics, { names: ['retention.ms'] });
      return Object.fromEntries([...values].map(([topic, [entry]]) => [topic, entry?.value]));
    } finally {
      await client.close();
    }
  }

  before(async () => {
    port = await findFreePortRange(2);
    // Without the setting, the file decides whether the registry runs.
    const settings = {
      'eddy.cluster.schemaRegistry.port': undefined,
    };
    workbench = await openWorkbench(settings, 'orders.kafka');
    const { page, workspace } = workbench;
    mkdirSync(join(workspace, '.eddy'), { recursive: true });
    write(original);
    await openEddy(page);
    await runCommand(page, 'Eddy: Start Cluster');
    await row(orders).waitFor();
    await openClusterFile();
    await lens('No pending changes').waitFor();
  });

  after(() => workbench?.close());

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  it('is pending after a save and a restart, until Apply', async () => {
    const { page } = workbench;
    write({
      configs: { 'log.retention.hours': 1 },
      topics: { [orders]: { configs: { 'retention.ms': 6 } }, [payments]: {} },
    });
    const pendingRow = row('Pending changes: 3 · can delete messages');
    await pendingRow.waitFor();
    assert.deepEqual(await readRetention(), { [orders]: '600000' });

    await runCommand(page, 'Developer: Reload Window');
    await page.locator('.statusbar-item', { hasText: 'Kafka cluster restored' }).waitFor();
    await openClusterFile();
    await pendingRow.waitFor();
    await runCommand(page, 'Eddy: Stop Cluster');
    await pendingRow.waitFor({ state: 'detached' });
    await runCommand(page, 'Eddy: Start Cluster');
    await choose('Start Without Changes', /can delete messages.*log\.retention\.hours/s);
    await pendingRow.waitFor();
    await lens('Apply… (changes: 3, can delete messages)').click();
    await choose(
      'Cancel',
      /can delete messages.*hours: not set -> 1.*retention\.ms: 600000 -> 6.*Other.*create topic/s,
    );
    assert.deepEqual(await readRetention(), { [orders]: '600000' });

    await pendingRow.click();
    await choose('Apply Anyway', /restarts with its data/);
    await page.locator('.statusbar-item', { hasText: 'Applied .eddy/cluster.json' }).waitFor();
    await lens('No pending changes').waitFor();
    assert.deepEqual(await readRetention(), { [orders]: '6', [payments]: '3600000' });
  });

  it('resets a removed config without a warning if the default is safer', async () => {
    write({ configs: { 'log.retention.hours': 1 }, topics: { [orders]: {} } });
    await lens('Apply… (changes: 1)').click();
    await choose('Apply', /retention\.ms: 6 -> not set/);
    await lens('No pending changes').waitFor();
    assert.deepEqual(await readRetention(), { [orders]: '3600000', [payments]: '3600000' });
  });

  it('deletes the data for another number of brokers', async () => {
    const { page } = workbench;
    write({ ...original, brokers: 2 });
    await lens('can delete messages').click();
    await choose('Delete Data and Apply', /brokers: 1 -> 2.*all its data is lost/s);
    await page.locator('.statusbar-item', { hasText: 'Applied .eddy/cluster.json (changes: 3)' }).waitFor();
    assert.deepEqual(await readRetention(), { [orders]: '600000' });
  });

  it('keeps the messages when the port, the users and the schemas change', async () => {
    const before = connect();
    const { length: brokers } = (await before.metadata()).brokers;
    await before.produce([{ topic: orders, value: Buffer.from('kept') }]).finally(() => before.close());
    const registryPort = await findFreePortRange(3);
    port = registryPort + 1;
    writeFileSync(join(workbench.workspace, 'order.avsc'), '"string"');
    write({
      brokers,
      topics: { [orders]: {} },
      users: { alice: 'secret' },
      schemaRegistry: { port: registryPort },
      schemas: { 'order-value': 'order.avsc' },
    });
    await lens('Apply… (changes: 4)').click();
    await choose('Apply', /port: .*"schemaRegistry".*"users".*restarts with its data/s);
    await lens('No pending changes').waitFor();

    const after = connect({ sasl: { mechanism: 'SCRAM-SHA-512', username: 'alice', password: 'secret' } });
    const offsets = await after.offsets([orders]).finally(() => after.close());
    assert.equal(offsets.filter(({ low, high }) => high > low).length, 1);
    const registry = new RegistryClient({ url: `http://127.0.0.1:${registryPort}` });
    assert.deepEqual(await registry.versions('order-value'), [1]);
  });
});
