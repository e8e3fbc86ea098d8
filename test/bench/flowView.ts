/**
 * Measures the Flow view in a workbench with 500 topics and 200 groups, each of which has offsets in 5
 * topics. Every topic receives messages, so every update changes all 1,000 rows.
 */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import kafkajs from 'kafkajs';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { dashboardFrame, openWorkbench, runCommand, screenshotDir } from '../e2e/workbench.ts';
import { connectClient } from './idleGroups.ts';
import { medianAndSpread, printHeading, printRow } from './resultTable.ts';

const topics = Array.from({ length: 500 }, (_, index) => `topic-${index}`);
const groupCount = 200;
const topicsPerGroup = 5;
const rounds = 3;
const updateCount = 10;

const port = await findFreePortRange(3);
const workbench = await openWorkbench({ 'eddy.cluster.port': port }, 'orders.kafka');
const { page } = workbench;
const view = dashboardFrame(page);
const kafka = new kafkajs.Kafka({ brokers: [`127.0.0.1:${port}`], logLevel: kafkajs.logLevel.NOTHING });
const producer = kafka.producer();
try {
  await runCommand(page, 'View: Close All Editors');
  await runCommand(page, 'Eddy: Start Cluster');
  await page.locator('.statusbar-item', { hasText: 'Kafka: 3 brokers' }).waitFor();
  await createTopicsAndGroups();
  await producer.connect();
  await publish();
  printHeading('The Flow view with 500 topics and 200 groups');
  const openings = [];
  for (let round = 0; round < rounds; round += 1) openings.push(await measureOpening());
  printRow('from the click on the tab to the table', medianAndSpread(openings.map(({ tableMs }) => tableMs)));
  printRow(
    'from the click on the tab to the picture',
    medianAndSpread(openings.map(({ pictureMs }) => pictureMs)),
  );
  printRow('one update, with layout', medianAndSpread(await measureUpdates()));
  await page.screenshot({ path: join(screenshotDir, 'flow-large.png') });
} finally {
  await producer.disconnect();
  await workbench.close();
}

async function createTopicsAndGroups(): Promise<void> {
  const admin = kafka.admin();
  await admin.createTopics({
    topics: topics.map((topic) => ({ topic, numPartitions: 1, replicationFactor: 1 })),
  });
  await admin.disconnect();
  const client = connectClient(`127.0.0.1:${port}`);
  for (let group = 0; group < groupCount; group += 1) {
    const first = (group * 7) % (topics.length - topicsPerGroup);
    const offsets = topics
      .slice(first, first + topicsPerGroup)
      .map((topic) => ({ topic, partition: 0, offset: 0 }));
    await client.admin.alterGroupOffsets(`group-${group}`, offsets);
  }
  await client.close();
}

async function publish(): Promise<void> {
  await producer.sendBatch({ topicMessages: topics.map((topic) => ({ topic, messages: [{ value: 'x' }] })) });
}

/** Loads a new page on another tab, so that no graph and no layout is cached. */
async function measureOpening(): Promise<{ readonly tableMs: number; readonly pictureMs: number }> {
  await runCommand(page, 'Eddy: Open Dashboard');
  await view.getByRole('tab', { name: 'Publish' }).click();
  await view.getByRole('tab', { name: 'Publish', selected: true }).waitFor();
  const body = await view.locator('body').elementHandle();
  await runCommand(page, 'Developer: Reload Webviews');
  while (await body?.isVisible().catch(() => false)) await sleep(100);
  return await view.getByRole('tab', { name: 'Flow' }).evaluate(async (tab: HTMLElement) => {
    if (tab.ariaSelected === 'true') throw new Error('Flow is already open, so its time would be too short.');
    const start = performance.now();
    const waitFor = async (selector: string): Promise<number> => {
      while (document.querySelector(selector) === null) await new Promise(requestAnimationFrame);
      return performance.now() - start;
    };
    tab.click();
    return { tableMs: await waitFor('.of-groups'), pictureMs: await waitFor('.flow-arrow') };
  });
}

/** Returns an upper bound of the time for which each update blocks the page. */
async function measureUpdates(): Promise<readonly number[]> {
  const durations = view.locator('body').evaluate(
    (body, count) =>
      new Promise<number[]>((resolve) => {
        const durationsMs: number[] = [];
        // This listener runs after the page's own. The event's time stamp precedes both.
        window.addEventListener('message', ({ data, timeStamp }) => {
          const hasFlow = data?.updates?.some(({ type }: { readonly type: string }) => type === 'flow');
          if (!hasFlow || durationsMs.length === count) return;
          body.getBoundingClientRect();
          if (durationsMs.push(performance.now() - timeStamp) === count) resolve(durationsMs);
        });
      }),
    updateCount,
  );
  for (;;) {
    await publish();
    const result = await Promise.race([durations, sleep(1_000)]);
    if (result !== undefined) return result;
  }
}
