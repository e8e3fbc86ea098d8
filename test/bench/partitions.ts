/**
 * Measures the cost of 1,000 and of 10,000 idle partitions, to reveal quadratic growth: memory, produce
 * latency with acks=all, topic creation with KafkaJS, and idle CPU load. Each measurement runs in its own
 * process.
 */
import { spawnSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import kafkajs from 'kafkajs';
import { zeroUuid } from '../../src/formats/protocol/bytes.ts';
import { metadataApi } from '../../src/formats/protocol/messages/metadata.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { encodeBatch } from '../../src/formats/protocol/records.ts';
import { options } from './options.ts';
import { connectRaw } from './rawConnection.ts';
import { mebibyte, median, printRow } from './resultTable.ts';
import { startInProcessCluster } from './startInProcessCluster.ts';

type Measurements = Readonly<Record<string, number>>;

const idleRounds = options.rounds ?? 3;
/** A round is long enough to include the brokers' periodic tasks. */
const idleRoundMs = 6_000;
const sizes = [1_000, 10_000] as const;
/** The young generation size that the extension gives its cluster: 48 MiB, which V8 divides by three. */
const nodeFlags = ['--max-semi-space-size=16'];
const rows: readonly (readonly [part: string, what: string, figure: string, unit: string])[] = [
  ['partitions', 'partitions on 3 replicas: live memory above the empty cluster', 'live', 'MiB'],
  ['partitions', '  resident memory above the empty cluster', 'resident', 'MiB'],
  ['partitions', '  median produce latency with acks=all', 'latency', 'ms'],
  ['topics', 'topics created by one KafkaJS request', 'seconds', 's'],
  ['topics', '  CPU time of client and cluster', 'processor', 's'],
  ['topics', '  idle load of one core', 'idle', '%'],
];

const [part, size] = options.positionals;
if (part === 'partitions') printAndExit(await measurePartitions(Number(size)));
else if (part === 'topics') printAndExit(await measureTopics(Number(size)));
else {
  const results = new Map(
    ['partitions', 'topics'].map((scenario) => [scenario, sizes.map((count) => measure(scenario, count))]),
  );
  printRow('', sizes.map((count) => count.toLocaleString('en').padStart(10)).join(''));
  for (const [scenario, label, name, unit] of rows) {
    const cells = results.get(scenario)?.map((figure) => figure[name]?.toFixed(1).padStart(10)) ?? [];
    printRow(label, `${cells.join('')} ${unit}`);
  }
}

function measure(scenario: string, count: number): Measurements {
  const { stdout } = spawnSync(
    process.execPath,
    [
      ...process.execArgv,
      ...nodeFlags,
      import.meta.filename,
      scenario,
      String(count),
      '--rounds',
      String(idleRounds),
    ],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  return JSON.parse(String(stdout)) as Measurements;
}

function printAndExit(results: Measurements): never {
  process.stdout.write(JSON.stringify(results));
  process.exit();
}

async function measurePartitions(count: number): Promise<Measurements> {
  setFlagsFromString('--expose_gc');
  const collectGarbage = runInNewContext('gc') as () => void;
  const server = await startInProcessCluster([{ name: 'probe', partitions: 1 }]);
  /** Live memory is what survives garbage collection, including buffers. */
  const measureMemory = (): { readonly live: number; readonly resident: number } => {
    // The first collection releases buffers, and the second waits until they are freed.
    collectGarbage();
    collectGarbage();
    const { heapUsed, arrayBuffers, rss } = process.memoryUsage();
    return { live: (heapUsed + arrayBuffers) / mebibyte, resident: rss / mebibyte };
  };
  const before = measureMemory();
  for (let topic = 0; topic < 10; topic += 1) {
    await server.createTopics([{ name: `wide-${topic}`, partitions: count / 10 }]);
  }
  const after = measureMemory();
  const addresses = server.listening.map(({ host, port }) => `${host}:${port}`);
  const latency = await measureProduceLatency(addresses);
  return { live: after.live - before.live, resident: after.resident - before.resident, latency };
}

/** Returns the median latency in milliseconds of 500 records that are sent one at a time. */
async function measureProduceLatency(addresses: readonly string[]): Promise<number> {
  const bootstrap = connectRaw(addresses[0] ?? '');
  const metadata = await bootstrap.request(metadataApi, 12, {
    topics: [{ name: 'probe', topicId: zeroUuid }],
  });
  bootstrap.close();
  const leader = connectRaw(addresses[(metadata?.topics[0]?.partitions[0]?.leaderId ?? 1) - 1] ?? '');
  const records = encodeBatch({ records: [{ key: null, value: Buffer.from('x'), timestamp: Date.now() }] });
  const topicData = [{ name: 'probe', topicId: zeroUuid, partitionData: [{ index: 0, records }] }];
  const times: number[] = [];
  for (let record = 0; record < 500; record += 1) {
    const startMs = performance.now();
    await leader.request(produceApi, 9, { transactionalId: null, acks: -1, timeoutMs: 30_000, topicData });
    times.push(performance.now() - startMs);
  }
  leader.close();
  return median(times);
}

async function measureTopics(count: number): Promise<Measurements> {
  const server = await startInProcessCluster();
  const brokers = server.listening.map(({ host, port }) => `${host}:${port}`);
  const kafka = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING, requestTimeout: 600_000 });
  const admin = kafka.admin();
  await admin.connect();
  const topics = Array.from({ length: count }, (_, index) => ({ topic: `topic-${index}`, numPartitions: 1 }));
  const startMs = performance.now();
  const usedBefore = process.cpuUsage();
  await admin.createTopics({ topics, timeout: 600_000 });
  const seconds = (performance.now() - startMs) / 1_000;
  const processor = cpuSecondsSince(usedBefore);
  await admin.disconnect();
  await sleep(1_000);
  const idleLoads: number[] = [];
  for (let round = 0; round < idleRounds; round += 1) idleLoads.push(await measureIdlePercent());
  return { seconds, processor, idle: median(idleLoads) };
}

async function measureIdlePercent(): Promise<number> {
  const startMs = performance.now();
  const usedBefore = process.cpuUsage();
  await sleep(idleRoundMs);
  return (100 * cpuSecondsSince(usedBefore)) / ((performance.now() - startMs) / 1_000);
}

function cpuSecondsSince(since: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(since);
  return (user + system) / 1_000_000;
}
