/** Compares the CPU time of Cluster and Groups under traffic, with `eddy broker --ui`. Linux only. */
import { setTimeout as sleep } from 'node:timers/promises';
import { openView, selectTopic } from '../browser/controls.ts';
import { startEddy } from '../browser/eddyProcess.ts';
import { SceneClients } from '../browser/sceneClients.ts';
import { eventually } from '../conformance/support.ts';
import { openBrowser } from '../e2e/browser.ts';
import { NumberedTraffic } from './numberedTraffic.ts';
import { options } from './options.ts';
import { cli, createDataFolder, listDescendants, measureWork } from './processes.ts';
import { median, printComparisonRow, printHeading, printRow } from './resultTable.ts';

const messagesPerSecond = 200;
const maxShownPartitions = 6;
const joinTimeoutMs = 60_000;
const windowMs = (options.seconds ?? 2) * 1_000;
const warmUpMs = 1_000;

const browser = await openBrowser();
const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale: 'en-US' });
const args = ['broker', '--port', '0', '--brokers', '3', '--ui', '--ui-port', '0'];
const eddy = await startEddy(args, { cli, cwd: createDataFolder(), stateDir: createDataFolder() });
const clients = new SceneClients(eddy.printed('ready').split(','));
try {
  await page.goto(eddy.printed('ui'));
  await openView(page, 'Cluster');
  await measureTopic('small', 3, 5);
  await measureTopic('large', 1_000, 100);
} finally {
  await Promise.all([browser.close(), clients.disconnect().finally(eddy.stop)]);
}

async function measureTopic(topic: string, partitionCount: number, consumerCount: number): Promise<void> {
  const topics = [{ topic, numPartitions: partitionCount, replicationFactor: 3 }];
  await clients.createAdmin('admin').createTopics({ topics });
  await startGroup(topic, consumerCount);
  const producer = await clients.startProducer('publisher');
  const traffic = new NumberedTraffic(producer, topic, Math.min(partitionCount, maxShownPartitions));
  printHeading(`${partitionCount} partitions, ${consumerCount} consumers`, 'Cluster', 'Groups', 'ratio');
  await traffic.publishDuring(messagesPerSecond, () => compareViews(topic));
  await clients.disconnect();
}

async function startGroup(topic: string, count: number): Promise<void> {
  const groupId = `${topic}-readers`;
  const config = { groupId, maxWaitTimeInMs: 2_000, heartbeatInterval: 1_000 };
  const clientIds = Array.from({ length: count }, (_, index) => `${topic}-${index + 1}`);
  await Promise.all(clientIds.map((clientId) => clients.startConsumer({ ...config, clientId }, [topic])));
  const admin = clients.createAdmin('admin');
  const isStable = async (): Promise<boolean> => {
    const [group] = (await admin.describeGroups([groupId])).groups;
    return group?.state === 'Stable' && group.members.length === count;
  };
  await eventually('a stable group', isStable, joinTimeoutMs);
}

async function compareViews(topic: string): Promise<void> {
  const samples: Record<'hidden' | 'cluster' | 'groups', number[]> = { hidden: [], cluster: [], groups: [] };
  const consumer = page.locator(`.consumer[aria-label^="${topic}-"]`).first();
  await selectTopic(page, topic);
  await consumer.waitFor();
  for (let round = 0; round < (options.rounds ?? 3); round++) {
    await setHidden(true);
    samples.hidden.push(await measureCpuPercent());
    await setHidden(false);
    // The consumer opens the same topic and group in Groups.
    await consumer.click();
    await page.locator('.plots').waitFor();
    samples.groups.push(await measureCpuPercent());
    await openView(page, 'Cluster');
    await consumer.waitFor();
    samples.cluster.push(await measureCpuPercent());
  }
  const format = (percent: number): string => `${percent.toFixed(1)} %`;
  const hidden = median(samples.hidden);
  const totals = [samples.cluster, samples.groups].map(median);
  const added = totals.map((total) => total - hidden);
  printRow('CPU of one core, hidden', format(hidden));
  printComparisonRow('CPU of one core, open', totals, format);
  printComparisonRow('added by the open view', added, format);
}

/** Covers the browser and the host with its brokers, but not the clients. */
async function measureCpuPercent(): Promise<number> {
  await sleep(warmUpMs);
  const { cpuMs, wallMs } = await measureWork(listDescendants(process.pid), () => sleep(windowMs));
  return (100 * cpuMs) / wallMs;
}

/** A headless browser never hides a tab, so the event is simulated. */
async function setHidden(isHidden: boolean): Promise<void> {
  await page.evaluate((value) => {
    Object.defineProperty(document, 'hidden', { value, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
  }, isHidden);
}
