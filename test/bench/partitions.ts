/**
 * What partitions cost while nothing happens in them, for a number of them and for ten times as many, so that
 * a square shows: memory, a record at acks=all beside them, topics made with KafkaJS, and the processor at
 * rest. Each figure comes out of a process of its own.
 */
import { spawnSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import kafkajs from 'kafkajs';
import { zeroUuid } from '../../src/protocol/bytes.ts';
import { metadataApi } from '../../src/protocol/messages/metadata.ts';
import { produceApi } from '../../src/protocol/messages/produce.ts';
import { encodeBatch } from '../../src/protocol/records.ts';
import { askerOf } from './ask.ts';
import { mebibyte, say } from './say.ts';
import { startForBench } from './startForBench.ts';

type Figures = Readonly<Record<string, number>>;

const sizes = [1_000, 10_000] as const;
/**
 * As large a part of the heap for new objects as the extension gives its cluster: 48 MiB, which V8 divides by
 * three.
 */
const nodeFlags = ['--max-semi-space-size=16'];
const rows: readonly (readonly [part: string, what: string, figure: string, unit: string])[] = [
  ['partitions', 'partitions on 3 replicas: live memory above the empty cluster', 'live', 'MiB'],
  ['partitions', '  resident memory above the empty cluster', 'resident', 'MiB'],
  ['partitions', '  median produce latency with acks=all', 'latency', 'ms'],
  ['topics', 'topics created by one KafkaJS request', 'seconds', 's'],
  ['topics', '  CPU time of client and cluster', 'processor', 's'],
  ['topics', '  idle load of one core', 'idle', '%'],
];

const [part, size] = process.argv.slice(2);
if (part === 'partitions') tell(await measurePartitions(Number(size)));
else if (part === 'topics') tell(await measureTopics(Number(size)));
else {
  const figures = new Map(
    ['partitions', 'topics'].map((each) => [each, sizes.map((count) => measure(each, count))]),
  );
  say('', sizes.map((count) => count.toLocaleString('en').padStart(10)).join(''));
  for (const [each, what, name, unit] of rows) {
    const found = figures.get(each)?.map((figure) => figure[name]?.toFixed(1).padStart(10)) ?? [];
    say(what, `${found.join('')} ${unit}`);
  }
}

function measure(each: string, count: number): Figures {
  const { stdout } = spawnSync(process.execPath, [...nodeFlags, import.meta.filename, each, String(count)], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  return JSON.parse(String(stdout)) as Figures;
}

function tell(figures: Figures): never {
  process.stdout.write(JSON.stringify(figures));
  process.exit();
}

async function measurePartitions(count: number): Promise<Figures> {
  setFlagsFromString('--expose_gc');
  const collectGarbage = runInNewContext('gc') as () => void;
  const server = await startForBench([{ name: 'probe', partitions: 1 }]);
  /** Live: what the collector keeps, buffers included. */
  const settled = (): { readonly live: number; readonly resident: number } => {
    // The first time lets go of buffers, the second waits until they are gone.
    collectGarbage();
    collectGarbage();
    const { heapUsed, arrayBuffers, rss } = process.memoryUsage();
    return { live: (heapUsed + arrayBuffers) / mebibyte, resident: rss / mebibyte };
  };
  const before = settled();
  for (let topic = 0; topic < 10; topic += 1) {
    await server.createTopics([{ name: `wide-${topic}`, partitions: count / 10 }]);
  }
  const after = settled();
  const addresses = server.listening.map(({ host, port }) => `${host}:${port}`);
  const latency = await recordLatency(addresses);
  return { live: after.live - before.live, resident: after.resident - before.resident, latency };
}

/** Milliseconds, the median of some hundred records sent one after the other. */
async function recordLatency(addresses: readonly string[]): Promise<number> {
  const any = askerOf(addresses[0] ?? '');
  const metadata = await any.ask(metadataApi, 12, { topics: [{ name: 'probe', topicId: zeroUuid }] });
  any.close();
  const leader = askerOf(addresses[(metadata?.topics[0]?.partitions[0]?.leaderId ?? 1) - 1] ?? '');
  const records = encodeBatch({ records: [{ key: null, value: Buffer.from('x'), timestamp: Date.now() }] });
  const topicData = [{ name: 'probe', topicId: zeroUuid, partitionData: [{ index: 0, records }] }];
  const times: number[] = [];
  for (let record = 0; record < 500; record += 1) {
    const began = performance.now();
    await leader.ask(produceApi, 9, { transactionalId: null, acks: -1, timeoutMs: 30_000, topicData });
    times.push(performance.now() - began);
  }
  leader.close();
  return times.toSorted((a, b) => a - b)[times.length / 2] ?? 0;
}

async function measureTopics(count: number): Promise<Figures> {
  const server = await startForBench();
  const brokers = server.listening.map(({ host, port }) => `${host}:${port}`);
  const kafka = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING, requestTimeout: 600_000 });
  const admin = kafka.admin();
  await admin.connect();
  const topics = Array.from({ length: count }, (_, index) => ({ topic: `topic-${index}`, numPartitions: 1 }));
  const began = performance.now();
  const usedBefore = process.cpuUsage();
  await admin.createTopics({ topics, timeout: 600_000 });
  const seconds = (performance.now() - began) / 1_000;
  const processor = processorSeconds(usedBefore);
  await admin.disconnect();
  await sleep(1_000);
  const restsSince = performance.now();
  const usedAtRest = process.cpuUsage();
  await sleep(6_000);
  const idle = (100 * processorSeconds(usedAtRest)) / ((performance.now() - restsSince) / 1_000);
  return { seconds, processor, idle };
}

function processorSeconds(since: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(since);
  return (user + system) / 1_000_000;
}
