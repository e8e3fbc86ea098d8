/**
 * Runs Apache Kafka on 127.0.0.1, by default three nodes of 4.4. Each node is a Java process, and keeps its
 * logs in memory if the system supports that. Its responses are the reference for the conformance tests. As a
 * script, it accepts the same control commands on standard input as `eddy broker`.
 */
import { rmSync } from 'node:fs';
import { access, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import kafkajs from 'kafkajs';
import { nanoid } from 'nanoid';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { type KafkaRelease, planNodes } from './kafkaNodes.ts';
import { KafkaProcess } from './kafkaProcess.ts';
import { resolveJars } from './mavenJars.ts';

/** For each release, the folder whose pom.xml lists its jars. */
const folders: Readonly<Record<KafkaRelease, string>> = {
  '4.4': 'apache-kafka',
  '3.9': 'apache-kafka-3.9',
  '2.8': 'apache-kafka-2.8',
};
/** The timeout is long, because three starting JVMs may share the machine with a whole test run. */
const startTimeoutMs = 300_000;
/** Favours fast startup and low memory use over throughput, because three JVMs share a small machine. */
const javaFlags = [
  '-Xms64m',
  '-Xmx384m',
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-Xshare:auto',
  '-XX:+UnlockDiagnosticVMOptions',
  '-XX:-BytecodeVerificationRemote',
];

export interface ApacheKafkaOptions {
  /** Defaults to `4.4`. */
  readonly release?: KafkaRelease;
  /** Defaults to 3. */
  readonly brokers?: number;
  /** Added to the server.properties of every node. Overrides the default properties. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Whether each broker has a second listener that requires authentication (SASL_PLAINTEXT). */
  readonly logins?: boolean;
  /** Replaces the default JVM flags, which are tuned for a small machine. */
  readonly javaFlags?: readonly string[];
}

export interface ApacheKafka {
  /** `127.0.0.1:p1,127.0.0.1:p2,127.0.0.1:p3`, ordered by node ID. */
  readonly bootstrapServers: string;
  /** The addresses of the SASL listeners. Empty without `logins`. */
  readonly loginServers: string;
  /** The time from starting the formatted nodes until all brokers are ready. */
  readonly startedInMs: number;
  /** The process IDs of the running nodes. */
  readonly processIds: readonly number[];
  /** Returns the log lines of all nodes: warnings, errors, denials and failed logins. */
  readLog(): Promise<readonly string[]>;
  /** Kills every node and deletes its data. */
  stop(): Promise<void>;
  /** Simulates a crash with SIGKILL. */
  killBroker(nodeId: number): Promise<void>;
  /** Performs a controlled shutdown. */
  stopBroker(nodeId: number): Promise<void>;
  /** Restarts a stopped or killed node with its previous port and data. */
  startBroker(nodeId: number): Promise<void>;
}

/**
 * Starts a cluster, and resolves when all brokers are registered and ready. Requires Java 25, and Maven on
 * the first run.
 */
export async function startApacheKafka(options: ApacheKafkaOptions = {}): Promise<ApacheKafka> {
  const { release = '4.4', brokers = 3, settings = {}, logins = false } = options;
  const classPath = await resolveJars(join(import.meta.dirname, folders[release], 'pom.xml'));
  const data = await mkdtemp(join(await findMemoryFolder(), 'eddy-apache-kafka-'));
  const ports = (await findFreePorts(3 * brokers + 1)).values();
  const plans = planNodes({ release, brokers, settings, logins }, () => ports.next().value ?? 0);
  const java = [...(options.javaFlags ?? javaFlags), '-cp', classPath];
  const nodes = plans.map((plan) => new KafkaProcess(plan, join(data, `node-${plan.id}`), java));
  let startedInMs = 0;
  const bootstrapServers = formatServers(plans.map(({ port }) => port));
  const killAndCleanUp = (): void => {
    for (const node of nodes) node.killWithoutWaiting();
    rmSync(data, { recursive: true, force: true });
  };
  process.once('exit', killAndCleanUp);
  const stop = async (): Promise<void> => {
    await Promise.all(nodes.map((node) => node.end('SIGKILL')));
    await rm(data, { recursive: true, force: true });
    process.off('exit', killAndCleanUp);
  };
  const findNode = (nodeId: number): KafkaProcess => {
    const node = nodes.find(({ plan }) => plan.id === nodeId);
    if (node === undefined) {
      throw new Error(`no node ${nodeId}`);
    }
    return node;
  };
  try {
    const clusterId = Buffer.from(nanoid(16).slice(0, 16)).toString('base64url');
    await Promise.all(nodes.map((node) => node.prepare(clusterId)));
    const startMs = performance.now();
    await Promise.all(nodes.map((node) => node.start()));
    await waitUntilReady(nodes, bootstrapServers);
    startedInMs = performance.now() - startMs;
  } catch (error) {
    const output = await Promise.all(nodes.map((node) => node.lastOutput()));
    await stop();
    throw new Error(`Apache Kafka ${release} did not start: ${String(error)}\n${output.join('\n')}`);
  }
  return {
    bootstrapServers,
    loginServers: formatServers(plans.map(({ loginPort }) => loginPort)),
    startedInMs,
    get processIds() {
      return nodes.flatMap((node) => node.processId ?? []);
    },
    readLog: async () => (await Promise.all(nodes.map((node) => node.readOutput()))).join('\n').split('\n'),
    stop,
    killBroker: (nodeId) => findNode(nodeId).end('SIGKILL'),
    stopBroker: (nodeId) => findNode(nodeId).end('SIGTERM'),
    startBroker: async (nodeId) => {
      await findNode(nodeId).start();
      await waitUntilReady(nodes, bootstrapServers);
    },
  };
}

function formatServers(ports: readonly (number | undefined)[]): string {
  return ports.flatMap((port) => (port === undefined ? [] : [`127.0.0.1:${port}`])).join(',');
}

/** Waits until the Metadata response lists every running broker. */
async function waitUntilReady(nodes: readonly KafkaProcess[], bootstrapServers: string): Promise<void> {
  const deadline = Date.now() + startTimeoutMs;
  const running = (): readonly KafkaProcess[] => nodes.filter((node) => node.processId !== undefined);
  const initialCount = running().length;
  const client = new kafkajs.Kafka({
    brokers: bootstrapServers.split(','),
    logLevel: kafkajs.logLevel.NOTHING,
    retry: { retries: 0 },
  });
  for (;;) {
    const runningNodes = running();
    if (runningNodes.length < initialCount) {
      throw new Error('a node ended while starting');
    }
    const expected = runningNodes.filter(({ plan }) => plan.port !== undefined).length;
    const admin = client.admin();
    const alive = await admin
      .connect()
      .then(() => admin.describeCluster())
      .then((cluster) => cluster.brokers.length)
      .catch(() => 0);
    await admin.disconnect().catch(() => undefined);
    if (alive === expected) {
      return;
    }
    if (Date.now() > deadline) {
      throw new Error(`${alive} of ${expected} brokers after ${startTimeoutMs} ms`);
    }
    await sleep(200);
  }
}

/** A JVM binds its ports only after seconds. Until then, any other test could receive an ephemeral port. */
export async function findFreePorts(count: number): Promise<readonly number[]> {
  const first = await findFreePortRange(count);
  return Array.from({ length: count }, (_, index) => first + index);
}

async function findMemoryFolder(): Promise<string> {
  return access('/dev/shm').then(
    () => '/dev/shm',
    () => tmpdir(),
  );
}

/**
 * Takes a release and `name=value` settings as arguments. Reads the commands `kill 1`, `stop 1` and
 * `start 1`, and prints `done` after each. Stops the cluster at the end of the input.
 */
async function main(): Promise<void> {
  process.once('SIGTERM', () => process.exit(0));
  process.once('SIGINT', () => process.exit(0));
  const [release = '', ...pairs] = process.argv.slice(2);
  if (!(release in folders)) {
    throw new Error(`The first argument is a release: ${Object.keys(folders).join(', ')}`);
  }
  const settings = Object.fromEntries(pairs.map((pair) => splitSetting(pair)));
  const kafka = await startApacheKafka({ release: release as KafkaRelease, settings });
  console.log(`ready ${kafka.bootstrapServers}`);
  const actions = { kill: kafka.killBroker, stop: kafka.stopBroker, start: kafka.startBroker };
  // Commands for one node run in order. Commands for different nodes run concurrently, because electing a
  // controller may need two nodes to start.
  const pendingByNode = new Map<string, Promise<void>>();
  for await (const line of createInterface({ input: process.stdin })) {
    const [command, nodeId = ''] = line.trim().split(/\s+/);
    if (command === 'kill' || command === 'stop' || command === 'start') {
      const pending = (pendingByNode.get(nodeId) ?? Promise.resolve())
        .then(() => actions[command](Number(nodeId)))
        .then(() => 'done')
        .catch((error: unknown) => `failed ${String(error)}`)
        .then(console.log);
      pendingByNode.set(nodeId, pending);
    }
  }
  await kafka.stop();
}

function splitSetting(pair: string): readonly [string, string] {
  const at = pair.indexOf('=');
  return [pair.slice(0, at), pair.slice(at + 1)];
}

if (import.meta.main) {
  await main();
}
