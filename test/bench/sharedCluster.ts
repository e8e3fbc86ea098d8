/**
 * Measures the load that an untouched dashboard or tree puts on a company's Apache Kafka, and how soon it shows
 * data and stuck groups. All variants run at the same time, each behind its own proxy. A round takes six
 * minutes, and the exit code is 1 if it misses a target. Linux only.
 *
 * To reuse two running `CompanyKafka` clusters, set `EDDY_SHARED_CLUSTERS` to the JSON of `SharedClusters`.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import { openBrowser } from '../e2e/browser.ts';
import type { ApacheKafka } from '../interop/apacheKafka.ts';
import { joinCommittingMember } from '../interop/sharedCluster/committingMember.ts';
import { CompanyKafka } from '../interop/sharedCluster/companyKafka.ts';
import { countTraffic, describeTrafficByApi, type Exchange } from '../interop/sharedCluster/countingProxy.ts';
import {
  hasData,
  listStuckGroups,
  openObservedView,
  roundTripMs,
  type ViewVariant,
} from '../interop/sharedCluster/observedView.ts';
import {
  listTeams,
  minuteGroup,
  stuckGroup,
  teamTopic,
  topicsPerTeam,
} from '../interop/sharedCluster/teams.ts';
import { connectClient } from './idleGroups.ts';
import { options } from './options.ts';
import { peakResidentBytes } from './processes.ts';
import { connectRaw } from './rawConnection.ts';
import { printHeading, printRow } from './resultTable.ts';

type SharedClusters = Readonly<
  Record<'large' | 'small', Pick<ApacheKafka, 'bootstrapServers' | 'loginServers'>>
>;

interface Observation {
  readonly startedAtMs: number;
  /** When each stuck group and each of the `screens` first appeared. */
  readonly shownAtMs: ReadonlyMap<string, number>;
  /** The time from the start until `minuteGroup` was last shown as stuck, or 0 if it never was. */
  readonly learningMs: number;
  readonly initial: readonly Exchange[];
  readonly steady: readonly Exchange[];
  readonly peakBytes: number;
}

const initialMs = 180_000;
/** Includes one reload of the large cluster's topic list. */
const steadyMinutes = 2;
/** The starts of the variants must not compete for the CPU. */
const staggerMs = 8_000;
const stallAfterMs = 120_000;
const megabyte = 1e6;
const views = ['dashboard', 'tree'] as const;
const columns = [
  { title: 'empty folder', size: 'large', hasWorkspace: false },
  { title: 'workspace', size: 'large', hasWorkspace: true },
  { title: 'empty, 150', size: 'small', hasWorkspace: false },
  { title: 'workspace, 150', size: 'small', hasWorkspace: true },
] as const;
const screens = {
  data: hasData,
  outage: (lines: readonly string[]) =>
    lines.some((line) => /no cluster is running|cluster is not running|not responding/i.test(line)),
};
/** Another team's group, which stalls during the round. The suffix separates runs that share a cluster. */
const lateGroup = `dept01-late-${process.pid}`;

const ownClusters: CompanyKafka[] = [];
const clusters = await openClusters();
const chromium = await openBrowser();
try {
  for (let round = 0; round < (options.rounds ?? 1); round += 1) await runRound(chromium);
} finally {
  await chromium.close();
  await Promise.all(ownClusters.map((cluster) => cluster.stop()));
}

async function openClusters(): Promise<SharedClusters> {
  if (process.env.EDDY_SHARED_CLUSTERS) return JSON.parse(process.env.EDDY_SHARED_CLUSTERS);
  const start = async (topicCount: number): Promise<ApacheKafka> => {
    const cluster = await CompanyKafka.start(listTeams(topicCount / topicsPerTeam));
    ownClusters.push(cluster);
    return cluster.kafka;
  };
  return { large: await start(1_500), small: await start(150) };
}

async function runRound(browser: Browser): Promise<void> {
  const observing = Promise.all(
    views
      .flatMap((view) => columns.map((column) => ({ view, ...column })))
      .map(async (variant, index) => {
        await sleep((index + 1) * staggerMs);
        const { loginServers } = clusters[variant.size];
        return { ...variant, ...(await observe({ ...variant, loginServers, user: 'wide' }, browser)) };
      }),
  );
  const [observations, large, small] = await Promise.all([
    observing,
    runLateGroup(clusters.large.bootstrapServers, observing),
    runLateGroup(clusters.small.bootstrapServers, observing),
  ]);
  const results = observations.map((result) => ({ ...result, stalledAtMs: { large, small }[result.size] }));
  for (const view of views)
    printTable(
      view,
      results.filter((result) => result.view === view),
    );
  printHeading('Requests by API');
  for (const result of results) {
    printRow(`${result.view}, ${result.title}`);
    printRow(`  first three minutes: ${describeTrafficByApi(result.initial)}`);
    printRow(`  next ${steadyMinutes} minutes: ${describeTrafficByApi(result.steady)}`);
    const alarms = listFalseAlarms(result);
    if (alarms.length > 0) printRow(`  false alarms: ${alarms.join(', ')}`);
  }
}

async function observe(variant: ViewVariant, browser: Browser): Promise<Observation> {
  const { startedAtMs, processId, proxy, readLines, close } = await openObservedView(variant, browser);
  const steadyFromMs = startedAtMs + initialMs;
  const untilMs = steadyFromMs + steadyMinutes * 60_000;
  const shownAtMs = new Map<string, number>();
  let learningMs = 0;
  try {
    while (performance.now() < untilMs) {
      const lines = await readLines();
      const shown = Object.entries(screens)
        .filter(([, isShown]) => isShown(lines))
        .map(([name]) => name);
      const stuckGroups = listStuckGroups(lines);
      if (stuckGroups.includes(minuteGroup)) learningMs = performance.now() - startedAtMs;
      for (const name of [...shown, ...stuckGroups])
        if (!shownAtMs.has(name)) shownAtMs.set(name, performance.now());
      await sleep(shownAtMs.has('data') ? 1_000 : 50);
    }
    return {
      startedAtMs,
      shownAtMs,
      learningMs,
      initial: proxy.listExchanges(0, steadyFromMs),
      steady: proxy.listExchanges(steadyFromMs, untilMs),
      peakBytes: processId === undefined ? Number.NaN : peakResidentBytes([processId]),
    };
  } finally {
    await close();
  }
}

/** Commits every 5 s until the round ends. Returns the time of the first commit that did not advance. */
async function runLateGroup(servers: string, round: Promise<unknown>): Promise<number> {
  const topic = teamTopic('dept01', 0);
  const client = connectClient(servers);
  const brokers = servers.split(',').map((address) => connectRaw(address, 'service'));
  const member = await joinCommittingMember(brokers, lateGroup, topic);
  const plannedAtMs = performance.now() + stallAfterMs;
  const ended = Promise.allSettled([round]);
  let stalledAtMs: number | undefined;
  const offsets: number[] = [];
  do {
    if (performance.now() >= plannedAtMs) stalledAtMs ??= performance.now();
    else for (const { partition, high } of await client.offsets([topic])) offsets[partition] = high;
    await member.commit(offsets);
  } while ((await Promise.race([ended, sleep(5_000)])) === undefined);
  await client.admin.removeMembers(lateGroup, [{ memberId: member.memberId }]);
  await client.admin.deleteGroups([lateGroup]);
  for (const broker of brokers) broker.close();
  await client.close();
  return stalledAtMs ?? Number.NaN;
}

type RoundResult = Observation & { readonly stalledAtMs: number };

function listFalseAlarms({ shownAtMs, startedAtMs, stalledAtMs }: RoundResult): readonly string[] {
  const isExpected = (name: string, atMs: number): boolean => {
    if (name === lateGroup) return atMs > stalledAtMs;
    return ['data', stuckGroup, minuteGroup].includes(name) || name.includes('-late-');
  };
  return [...shownAtMs]
    .filter(([name, atMs]) => !isExpected(name, atMs))
    .map(([name, atMs]) => `${name} after ${Math.round((atMs - startedAtMs) / 1_000)} s`);
}

function printTable(view: ViewVariant['view'], results: readonly RoundResult[]): void {
  const printMeasure = (label: string, target: number, measure: (result: RoundResult) => number): void =>
    printRow(label, ...results.map((result) => checkTarget(measure(result), target)), `${target}`);
  const secondsUntil = (name: string, since: 'startedAtMs' | 'stalledAtMs') => (result: RoundResult) =>
    ((result.shownAtMs.get(name) ?? Number.POSITIVE_INFINITY) - result[since]) / 1_000;
  printHeading(
    `The ${view}: 1,500 topics, 303 groups, ${roundTripMs} ms round trip`,
    ...columns.map(({ title }) => title),
    'target',
  );
  printMeasure('first three minutes, MB', 10, ({ initial }) => countTraffic(initial).bytes / megabyte);
  printMeasure('afterwards, requests per minute', 150, ({ steady }) => steady.length / steadyMinutes);
  printMeasure(
    'afterwards, MB per minute',
    2,
    ({ steady }) => countTraffic(steady).bytes / megabyte / steadyMinutes,
  );
  printMeasure('first useful screen, s', 3, secondsUntil('data', 'startedAtMs'));
  printMeasure('a group that was already stuck is shown, s', 30, secondsUntil(stuckGroup, 'startedAtMs'));
  printMeasure(
    "another team's group is shown after it stalls, s",
    30,
    secondsUntil(lateGroup, 'stalledAtMs'),
  );
  printMeasure(
    'a group that commits once a minute looks stuck until, s',
    0,
    ({ learningMs }) => learningMs / 1_000,
  );
  printMeasure('other false alarms of a stall or an outage', 0, (result) => listFalseAlarms(result).length);
  if (view === 'dashboard')
    printMeasure('peak memory of eddy ui, MB', 200, ({ peakBytes }) => peakBytes / megabyte);
  for (const unit of ['requests', 'bytes'] as const) {
    const counts = results.map(({ steady }) => countTraffic(steady)[unit]);
    const cells = counts
      .slice(0, 2)
      .map((large, index) => checkTarget(large / (counts[index + 2] ?? Number.NaN), 2));
    printRow(`growth of the steady ${unit} from 150 to 1,500 topics`, ...cells, '', '', '2');
  }
}

/** Returns the text of a cell, and fails the run if the value exceeds the target. */
function checkTarget(value: number, target: number): string {
  const text =
    value === Number.POSITIVE_INFINITY
      ? 'never'
      : value.toLocaleString('en', { maximumSignificantDigits: 3 });
  if (value <= target) return text;
  process.exitCode = 1;
  return `MISSED ${text}`;
}
