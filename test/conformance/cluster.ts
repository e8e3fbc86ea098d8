/**
 * The cluster that all conformance tests share. `EDDY_BOOTSTRAP` selects a running cluster. Otherwise this
 * module starts the one that `EDDY_CLUSTER` names, by default Eddy. It must not depend on the cluster's
 * internals, so it uses only the standard streams of the process and the ports of the brokers.
 */
import { type ChildProcess, type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import kafkajs from 'kafkajs';
import { parseFault } from '../../src/formats/faults/faultSyntax.ts';
import { smallCacheEnvironment } from '../smallCache.ts';
import { fetchBrokerViews } from './brokerViews.ts';
import { ClusterLog, endProcess, withDeadline } from './deadline.ts';
import { type CleanUp, eventually } from './support.ts';

const root = join(import.meta.dirname, '../..');
const startTimeoutMs = 300_000;
/** Less than the timeout of the hook, so that the error contains the log. */
const readyTimeoutMs = startTimeoutMs - 10_000;
/**
 * Kafka fences a crashed broker after 9 seconds (`broker.session.timeout.ms`). All other changes are faster.
 */
const changeTimeoutMs = 60_000;
/** Several times the sum of Eddy's election timeout and broker session timeout. */
const registrationTimeoutMs = 5_000;

/**
 * The valid values of `EDDY_CLUSTER`. Each process accepts `kill 1`, `stop 1` and `start 1` on standard
 * input.
 */
const commands = {
  eddy: ['src/cli/cli.ts', 'broker', '--port', '0', '--brokers', '3'],
  /** A cluster on disk that reads most batches from its files. */
  'small-cache': ['src/cli/cli.ts', 'broker', '--port', '0', '--brokers', '3'],
  dist: ['dist/cli.cjs', 'broker', '--port', '0', '--brokers', '3'],
  'apache-kafka': apacheKafkaCommand('4.4'),
  'apache-kafka-3.9': apacheKafkaCommand('3.9'),
  'apache-kafka-2.8': apacheKafkaCommand('2.8'),
} as const;

/**
 * Matches Eddy's log lines about leader changes, ISR changes and faults, which the tests cause on purpose.
 */
const expectedLogLine = /^eddy: (broker \d+ is|\S+-\d+.*: |broker \d+ closed .*: a fault )/;

type ClusterName = keyof typeof commands;

function apacheKafkaCommand(release: string): readonly string[] {
  const shortDelays = ['group.initial.rebalance.delay.ms=0', 'log.cleaner.backoff.ms=200'];
  return ['test/interop/apacheKafka.ts', release, ...shortDelays];
}

let addresses: readonly string[] | undefined;
let child: ChildProcess | undefined;
/** The Eddy brokers that `crashBrokers` has killed and that have not been unfenced since. */
const crashed = new Set<number>();
const findingLines: string[] = [];
let capture: { readonly pattern: RegExp; readonly lines: string[] } | undefined;

before(async function startCluster() {
  this.timeout(startTimeoutMs);
  const configured = process.env.EDDY_BOOTSTRAP;
  addresses = configured === undefined || configured === '' ? await start() : configured.split(',');
  await waitForCoordinators();
});

after(async function stopCluster() {
  // `endProcess` has its own deadline.
  this.timeout(0);
  if (child === undefined) return;
  child.stdin?.end();
  await endProcess('the shared cluster', child, 'SIGTERM', changeTimeoutMs);
});

/** Returns `host:port` of every broker. Can only be called inside hooks and tests. */
export function bootstrapServers(): readonly string[] {
  if (addresses === undefined) {
    throw new Error('the cluster has not been started yet');
  }
  return addresses;
}

/**
 * Returns true if this run started an Eddy cluster. Apache Kafka lacks some of Eddy's limits, or is slow to
 * reach them.
 */
export function isEddy(): boolean {
  return child !== undefined && !clusterName().startsWith('apache-kafka');
}

/**
 * Returns true if the cluster is Apache Kafka of the given release (such as `3.9`) or later. Eddy counts as
 * the latest release.
 */
export function isKafkaAtLeast(release: number): boolean {
  const [, older] = /^apache-kafka-(.*)$/.exec(clusterName()) ?? [];
  return older === undefined || Number(older) >= release;
}

/** Returns the node IDs of the controller quorum's voters. A ZooKeeper cluster has none. */
export function quorumVoters(): readonly number[] {
  if (!isKafkaAtLeast(3)) return [];
  return isKafkaAtLeast(4) ? [1, 2, 3] : [100];
}

/** Returns the resident memory of the cluster process. Works only on Linux. */
export function residentBytes(): number {
  const status = readFileSync(`/proc/${child?.pid}/status`, 'utf8');
  return Number(/^VmRSS:\s+(\d+) kB$/m.exec(status)?.[1] ?? 0) * 1024;
}

/** Collects the matching lines of the cluster's log until the test ends, instead of printing them. */
export function captureLog(clean: CleanUp, pattern: RegExp): readonly string[] {
  capture = { pattern, lines: [] };
  clean.defer(async () => {
    capture = undefined;
  });
  return capture.lines;
}

/** Returns the findings that Eddy has logged since the cluster started. */
export function listLoggedFindings(): readonly string[] {
  return findingLines;
}

/** Returns true if this run started the cluster, and can therefore stop and start brokers. */
export function canStopBrokers(): boolean {
  return child !== undefined;
}

/** Crashes a broker. Resolves when no broker lists it in its metadata. */
export async function killBroker(nodeId: number): Promise<void> {
  await sendCommand(`kill ${nodeId}`, (views) => views.every((view) => !view.includes(nodeId)));
}

/**
 * Crashes brokers, and resolves when none of them responds. Also works for a majority, which leaves no
 * controller to fence them.
 */
export async function crashBrokers(...nodeIds: readonly number[]): Promise<void> {
  for (const nodeId of nodeIds) write(`kill ${nodeId}`);
  const addresses = nodeIds.map((nodeId) => bootstrapServers()[nodeId - 1] ?? '');
  const areDown = async () => ((await fetchBrokerViews(addresses)).length === 0 ? true : undefined);
  await eventually(`brokers ${nodeIds} to stop responding`, areDown, changeTimeoutMs);
  if (isEddy()) for (const nodeId of nodeIds) crashed.add(nodeId);
}

/**
 * Resolves when the crashed brokers have registered again. Metadata cannot show this: after the crash of a
 * majority it still lists their old registrations, and the next controller fences those only after the
 * brokers have restarted.
 */
export async function waitForCrashedBrokers(): Promise<void> {
  // The log has no line for a broker that is fenced and unfenced in one step, so the deadline is not a
  // failure.
  const deadline = Date.now() + registrationTimeoutMs;
  await eventually('new registrations', () => crashed.size === 0 || Date.now() > deadline || undefined);
  crashed.clear();
}

/** Performs a controlled shutdown. Resolves when no broker lists the stopped one in its metadata. */
export async function stopBroker(nodeId: number): Promise<void> {
  await sendCommand(`stop ${nodeId}`, (views) => views.every((view) => !view.includes(nodeId)));
}

/** Restarts a broker. Resolves when every broker lists it in its metadata. */
export async function startBroker(nodeId: number): Promise<void> {
  await startBrokers(nodeId);
}

/** Restarts several brokers at the same time, which may be necessary to regain a majority. */
export async function startBrokers(...nodeIds: readonly number[]): Promise<void> {
  for (const nodeId of nodeIds) write(`start ${nodeId}`);
  const started = nodeIds.map((nodeId) => bootstrapServers()[nodeId - 1] ?? '');
  const isComplete = (view: readonly number[]): boolean => nodeIds.every((nodeId) => view.includes(nodeId));
  const check = async (): Promise<true | undefined> => {
    // The others still list a broker that was never fenced, so the restarted brokers must also respond.
    const responding = (await fetchBrokerViews(started)).length;
    const views = await fetchBrokerViews(bootstrapServers());
    return responding === started.length && views.every(isComplete) ? true : undefined;
  };
  await eventually(`a start of ${nodeIds}`, check, nodeIds.length * changeTimeoutMs);
}

/**
 * Isolates an Eddy broker from the others. Resolves when no other broker lists it. Its own metadata still
 * lists all brokers.
 */
export async function isolateBroker(nodeId: number): Promise<void> {
  const notListed = (view: readonly number[]): boolean => !view.includes(nodeId);
  await sendCommand(`isolate ${nodeId}`, (views) => views.filter(notListed).length === views.length - 1);
}

/** Ends the isolation of a broker. Resolves when every broker lists it in its metadata. */
export async function healBroker(nodeId: number): Promise<void> {
  await sendCommand(`heal ${nodeId}`, (views) => views.every((view) => view.includes(nodeId)));
}

/**
 * Makes client requests to a broker fail. Does not wait for the fault to take effect.
 * @param fault for example `Produce NOT_ENOUGH_REPLICAS 1`
 */
export async function injectFault(nodeId: number, fault: string): Promise<void> {
  parseFault(fault.split(' '));
  await sendCommand(`fault ${nodeId} ${fault}`, () => true);
}

/** Removes all faults. Does not wait for the effect. */
export async function healAll(): Promise<void> {
  await sendCommand('heal', () => true);
}

/**
 * Waits until the group coordinators have loaded. The first group makes the cluster create
 * `__consumer_offsets`, whose partitions then load one by one. KafkaJS does not retry an OffsetFetch that
 * reaches a coordinator too early.
 */
export async function waitForCoordinators(): Promise<void> {
  const admin = quietClient().admin();
  await withDeadline('an admin connection', admin.connect(), changeTimeoutMs);
  try {
    for (let group = 0; group < 40; group += 1) {
      await eventually(
        'a coordinator',
        async () => {
          await admin.fetchOffsets({ groupId: `conformance.warm-up.${group}`, topics: [] });
          return true;
        },
        changeTimeoutMs,
      );
    }
  } finally {
    await withDeadline('the end of an admin connection', admin.disconnect(), changeTimeoutMs);
  }
}

/** Returns the IDs of the brokers that all responding brokers consider alive. */
export async function aliveBrokers(): Promise<readonly number[]> {
  const [first = [], ...others] = await fetchBrokerViews(bootstrapServers());
  return first.filter((nodeId) => others.every((view) => view.includes(nodeId)));
}

function quietClient(): kafkajs.Kafka {
  return new kafkajs.Kafka({
    brokers: [...bootstrapServers()],
    logLevel: kafkajs.logLevel.NOTHING,
    connectionTimeout: 1000,
    retry: { retries: 3, initialRetryTime: 50 },
  });
}

/** Sends a control command, and resolves when the metadata of the responding brokers satisfies `reached`. */
async function sendCommand(
  line: string,
  reached: (views: readonly (readonly number[])[]) => boolean,
): Promise<void> {
  write(line);
  const check = async (): Promise<true | undefined> => {
    const views = await fetchBrokerViews(bootstrapServers());
    return views.length > 0 && reached(views) ? true : undefined;
  };
  await eventually(`the metadata update after ${line}`, check, changeTimeoutMs);
}

function write(line: string): void {
  if (child?.stdin === undefined || child.stdin === null) {
    throw new Error(`this test run did not start the cluster, so it cannot send: ${line}`);
  }
  child.stdin.write(`${line}\n`);
}

function clusterName(): ClusterName {
  const name = process.env.EDDY_CLUSTER ?? 'eddy';
  if (!(name in commands)) {
    throw new Error(`EDDY_CLUSTER is one of ${Object.keys(commands).join(', ')}`);
  }
  return name as ClusterName;
}

function spawnCluster(): ChildProcessWithoutNullStreams {
  const command = commands[clusterName()];
  if (clusterName() !== 'small-cache') return spawn(process.execPath, command, { cwd: root });
  const directory = mkdtempSync(join(tmpdir(), 'eddy-small-cache-'));
  const env = { ...process.env, ...smallCacheEnvironment };
  const started = spawn(process.execPath, [...command, '--data-dir', directory], { cwd: root, env });
  return started.once('exit', () => rmSync(directory, { recursive: true, force: true }));
}

/**
 * Starts the cluster process, which prints `ready host:port,host:port,host:port` when all brokers accept
 * requests.
 */
async function start(): Promise<readonly string[]> {
  const started = spawnCluster();
  child = started;
  const log = new ClusterLog('the shared cluster');
  started.once('exit', (code, signal) => log.append(`exited with ${signal ?? code}`));
  createInterface(started.stderr).on('line', (line) => {
    log.append(line);
    const unfenced = /^eddy: broker (\d+) is unfenced/.exec(line);
    if (unfenced !== null) crashed.delete(Number(unfenced[1]));
    if (line.startsWith('eddy: finding ')) findingLines.push(line);
    if (capture?.pattern.test(line)) capture.lines.push(line);
    else if (!expectedLogLine.test(line)) process.stderr.write(`${line}\n`);
  });
  process.once('exit', () => started.kill());
  process.once('SIGTERM', () => process.exit(143));
  const lines = createInterface({ input: started.stdout });
  const ready = new Promise<readonly string[]>((resolve, reject) => {
    started.once('error', reject);
    started.once('exit', (code) => reject(new Error(`the cluster ended with ${code} before it was ready`)));
    lines.on('line', (line) => {
      const [word, list] = line.split(' ');
      if (word === 'ready' && list !== undefined) {
        resolve(list.split(','));
      }
    });
  });
  return await withDeadline('the ready line of the shared cluster', ready, readyTimeoutMs);
}
