/**
 * Measures the CPU time and the delay of the live views, with the VSIX in the browser workbench. Each
 * argument is another built checkout, which is measured in the same run. Linux only.
 */
import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { dashboardFrame, openEddy, openWorkbench, runCommand } from '../e2e/workbench.ts';
import { installCheckout, listCheckouts } from './checkouts.ts';
import { NumberedTraffic, trafficTopic } from './numberedTraffic.ts';
import { options } from './options.ts';
import { cpuSeconds, listDescendants } from './processes.ts';
import { medianAndSpread, milliseconds, printHeading, printRow } from './resultTable.ts';

const views = ['publish', 'groups', 'flow', 'cluster', 'messages'] as const;
type View = (typeof views)[number] | 'tree';

const warmUpMs = 2_000;
const cpuWindowMs = 10_000;
const delayWindowMs = 3_000;
const throttledWindowMs = 60_000;
const sampleIntervalMs = 170;

/** The text that contains the number of messages. Publish and Cluster show no such number. */
const counters: Partial<Record<View, { readonly selector: string; readonly pattern: RegExp }>> = {
  // The lag of the stopped group. The topic's row rounds its count.
  tree: { selector: '.sidebar', pattern: /lag ([\d,]+)/ },
  messages: { selector: '#record-0', pattern: /"number": ?(\d+)/ },
  groups: { selector: '#view', pattern: /lag\s+([\d,]+)/i },
  // The lag in the table. The picture rounds large numbers.
  flow: { selector: '#view', pattern: /\.v1\n([\d,]+)\n/ },
};

const checkouts = listCheckouts();
for (let round = 0; round < (options.rounds ?? 1); round++) {
  for (const checkout of checkouts) await measureCheckout(checkout);
}

async function measureCheckout(checkout: string): Promise<void> {
  await installCheckout(checkout);
  const port = await findFreePortRange(3);
  const { page, close } = await openWorkbench({ 'eddy.cluster.port': port }, 'orders.kafka');
  let traffic: NumberedTraffic | undefined;
  try {
    await runCommand(page, 'View: Close All Editors');
    await openEddy(page);
    await runCommand(page, 'Eddy: Start Cluster');
    await page.getByRole('treeitem', { name: /^Topics/ }).waitFor();
    traffic = await NumberedTraffic.connect(port);
    await page.getByRole('treeitem', { name: trafficTopic }).first().waitFor();
    await measureViews(page, traffic, basename(checkout));
  } finally {
    await traffic?.close();
    await close();
  }
}

async function measureViews(page: Page, traffic: NumberedTraffic, name: string): Promise<void> {
  await traffic.send(500);
  await toggleSideBar(page);
  await openDashboard(page);
  printHeading(`Live views of ${name}`);
  printRow('a single message in Messages', medianAndSpread(await measureSingleMessages(page, traffic)));
  for (const rate of [20, 2_000]) {
    printHeading(`${name}, ${rate} messages/s`, 'CPU of one core', 'added', 'longest delay');
    await traffic.publishDuring(rate, async () => {
      await measureEachView(page, traffic);
      if (rate === 20) await measureThrottled(page, traffic);
    });
  }
}

/** Shows one view at a time. It starts and ends with the side bar closed. */
async function measureEachView(page: Page, traffic: NumberedTraffic): Promise<void> {
  const results: { readonly view: View; readonly percent: number; readonly delay: string }[] = [];
  const measure = async (view: View): Promise<void> => {
    results.push({
      view,
      percent: await measureCpuPercent(),
      delay: await measureDelay(page, traffic, view),
    });
  };
  for (const view of views) {
    await dashboardFrame(page).locator(`#tab-${view}`).click();
    await measure(view);
  }
  await page.locator('.tabs-container .tab', { hasText: 'Eddy: Kafka' }).click({ button: 'middle' });
  await toggleSideBar(page);
  await measure('tree');
  await toggleSideBar(page);
  await sleep(cpuWindowMs); // The browser first collects the garbage of the closed views.
  const hidden = await measureCpuPercent();
  printRow('Eddy hidden', `${hidden.toFixed(1)} %`);
  for (const { view, percent, delay } of results)
    printRow(view, `${percent.toFixed(1)} %`, `${(percent - hidden).toFixed(1)} %`, delay);
  await openDashboard(page);
}

/** The dashboard has the workbench's origin, so it runs on the same throttled thread. */
async function measureThrottled(page: Page, traffic: NumberedTraffic): Promise<void> {
  await dashboardFrame(page).locator('#tab-messages').click();
  await toggleSideBar(page);
  await sleep(warmUpMs);
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 6 });
  // Sampling loads the throttled thread, so it starts only after a backlog has had time to grow.
  await sleep(throttledWindowMs);
  for (const view of ['tree', 'messages'] as const) {
    const delay = await measureDelay(page, traffic, view);
    printRow(`${view}, CPU throttled 6 times`, '', '', delay);
  }
  await session.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  await toggleSideBar(page);
}

async function measureSingleMessages(page: Page, traffic: NumberedTraffic): Promise<readonly number[]> {
  const delaysMs: number[] = [];
  while (delaysMs.length < 5) {
    await sleep(1_100);
    const count = await readCount(page, 'messages');
    await traffic.send(1);
    while ((await readCount(page, 'messages')) === count) {
      if (traffic.getDelayMs(count) > cpuWindowMs) throw new Error('Messages does not show a new message.');
    }
    delaysMs.push(traffic.getDelayMs(count));
  }
  return delaysMs;
}

/** Covers the browser, the server and the extension host with its brokers, but not the producer. */
async function measureCpuPercent(): Promise<number> {
  await sleep(warmUpMs);
  const before = readCpuSecondsByProcess();
  const startMs = performance.now();
  await sleep(cpuWindowMs);
  let seconds = 0;
  for (const [id, total] of readCpuSecondsByProcess()) seconds += total - (before.get(id) ?? 0);
  return (100 * seconds) / ((performance.now() - startMs) / 1_000);
}

function readCpuSecondsByProcess(): ReadonlyMap<number, number> {
  const secondsById = new Map<number, number>();
  for (const id of listDescendants(process.pid)) {
    try {
      secondsById.set(id, cpuSeconds([id]));
    } catch (error) {
      // A short-lived process can end after it was listed.
      if (existsSync(`/proc/${id}`)) throw error;
    }
  }
  return secondsById;
}

async function measureDelay(page: Page, traffic: NumberedTraffic, view: View): Promise<string> {
  if (counters[view] === undefined) return 'no counter';
  const endMs = performance.now() + delayWindowMs;
  let longestMs = 0;
  while (performance.now() < endMs) {
    longestMs = Math.max(longestMs, traffic.getDelayMs(await readCount(page, view)));
    await sleep(sampleIntervalMs);
  }
  return milliseconds(longestMs);
}

/** Reads through the frames in one call, because a locator needs several round trips for each frame. */
async function readCount(page: Page, view: View): Promise<number> {
  const counter = counters[view];
  if (counter === undefined) throw new Error(`The view ${view} has no counter.`);
  const text = await page.evaluate((selector) => {
    const search = (root: Document | null): string => {
      const frames = [...(root?.querySelectorAll('iframe') ?? [])];
      const element = root?.querySelector<HTMLElement>(selector);
      return element?.innerText ?? frames.map((frame) => search(frame.contentDocument)).join('');
    };
    return search(document);
  }, counter.selector);
  const digits = counter.pattern.exec(text)?.[1];
  if (digits === undefined) throw new Error(`The view ${view} shows no count: ${text}`);
  return Number(digits.replaceAll(',', ''));
}

async function openDashboard(page: Page): Promise<void> {
  await runCommand(page, 'Eddy: Open Dashboard');
  await dashboardFrame(page).locator('#tab-messages').click();
  await dashboardFrame(page).locator('#record-0').waitFor();
}

/** A click on Eddy's icon opens or closes the side bar. */
async function toggleSideBar(page: Page): Promise<void> {
  await page.locator('.activitybar .action-item:has(.action-label[aria-label^="Eddy"])').click();
}
