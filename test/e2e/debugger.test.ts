/** Tests a KafkaJS consumer at a breakpoint of VS Code's JavaScript debugger, and a slow one without it. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Kafka, logLevel } from 'kafkajs';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { cleanUp, eventually } from '../conformance/support.ts';
import {
  captureTestEnd,
  dashboardFrame,
  openEddy,
  openWorkbench,
  runCommand,
  type Workbench,
} from './workbench.ts';

const topic = 'payments';
const timeouts = { sessionTimeout: 6_000, heartbeatInterval: 500, maxWaitTimeInMs: 500 };
const consumerSource = `const { Kafka } = require(process.env.KAFKAJS);
const log = (line) => require('node:fs').appendFileSync('handled.txt', line + ' ');
const kafka = new Kafka({ clientId: 'billing', brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(',') });
const consumer = kafka.consumer({ groupId: 'billing', ...${JSON.stringify(timeouts)} });
consumer.on(consumer.events.GROUP_JOIN, () => log('joined'));
async function eachMessage({ message }) {
  if (String(message.value) === 'stop') debugger;
  log(message.value);
}
consumer.subscribe({ topic: '${topic}', fromBeginning: true }).then(() => consumer.run({ eachMessage }));
`;
const launch = {
  type: 'node',
  request: 'launch',
  name: 'billing',
  program: 'billing.cjs',
  runtimeExecutable: process.execPath,
  sourceMaps: false,
  internalConsoleOptions: 'neverOpen',
  env: { KAFKAJS: fileURLToPath(import.meta.resolve('kafkajs')) },
};
const files = {
  'billing.cjs': consumerSource,
  '.vscode/launch.json': JSON.stringify({ version: '0.2.0', configurations: [launch] }),
  '.eddy/cluster.json': JSON.stringify({ terminalVariables: true }),
};

describe('a consumer in the debugger', function () {
  this.timeout(300_000);
  this.bail(true);
  const clean = cleanUp();
  let workbench: Workbench;
  let kafka: Kafka;
  const row = (name: RegExp) => workbench.page.getByRole('treeitem', { name }).last();

  before(async () => {
    const port = await findFreePortRange(3);
    const settings = { 'eddy.cluster.port': port, 'debug.openDebug': 'neverOpen' };
    workbench = await openWorkbench(settings, 'billing.cjs', { files, hasDebugger: true });
    await openEddy(workbench.page);
    await runCommand(workbench.page, 'Eddy: Start Cluster');
    await workbench.page.locator('.statusbar-item', { hasText: 'Kafka: 3 brokers' }).waitFor();
    kafka = new Kafka({ brokers: [`127.0.0.1:${port}`], logLevel: logLevel.NOTHING });
  });

  after(() => workbench?.close());

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  async function publish(...values: readonly string[]): Promise<void> {
    const producer = kafka.producer();
    await producer.connect();
    await producer.send({ topic, messages: values.map((value) => ({ value, partition: 0 })) });
    await producer.disconnect();
  }

  async function waitForEviction(groupId: string): Promise<void> {
    const admin = kafka.admin();
    const findEmptyGroup = async () =>
      (await admin.describeGroups([groupId])).groups.find(({ members }) => members.length === 0);
    await admin.connect();
    await eventually('the eviction', findEmptyGroup, 60_000).finally(() => admin.disconnect());
  }

  it('stays in its group for longer than its session timeout, and shows no stall', async () => {
    const { page } = workbench;
    await publish('first', 'stop', 'last');
    await page.keyboard.press('F5');
    await row(/^group billing.*paused in debugger/).waitFor();
    await runCommand(page, 'View: Close All Editors');
    await runCommand(page, 'Eddy: Open Dashboard');
    await dashboardFrame(page).getByRole('tab', { name: 'Groups' }).click();
    await dashboardFrame(page)
      .getByText(/Kafka would have/)
      .first()
      .waitFor();
  });

  it('then handles each message once', async () => {
    await workbench.page.locator('.debug-toolbar .codicon-debug-continue').click();
    await row(/^group billing.*lag 0/).waitFor();
    assert.equal(readFileSync(join(workbench.workspace, 'handled.txt'), 'utf8'), 'joined first stop last ');
  });

  it('evicts and reports a slow handler after a paused session has ended', async () => {
    await publish('stop');
    await row(/^group billing.*paused in debugger/).waitFor();
    await workbench.page.locator('.debug-toolbar .codicon-debug-stop').click();
    await workbench.page.locator('.debug-toolbar').waitFor({ state: 'hidden' });

    const consumer = kafka.consumer({ groupId: 'slow', ...timeouts });
    clean.defer(() => consumer.disconnect());
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({ eachMessage: () => waitForEviction('slow') });
    await row(/processing takes too long/).waitFor();
  });

  it('is evicted during a pause after the user turns the setting off', async () => {
    await workbench.page.keyboard.press('F5');
    await row(/^group billing.*paused in debugger/).waitFor();
    const settings = JSON.stringify({ 'eddy.cluster.holdPausedClients': false });
    writeFileSync(join(workbench.workspace, '.vscode', 'settings.json'), settings);
    await waitForEviction('billing');
  });
});
