/**
 * Eddy beside Apache Kafka 4.4 on the same machine: three brokers each, topics of three partitions on three
 * replicas, acks=all, and Kafka's own performance tools as the client of both in turn. Kafka runs with the
 * memory and the collector of its start script, its logs in memory where the system offers that. Each figure
 * is a median; the first round only warms up.
 */
import { createTopicsApi } from '../../src/protocol/messages/createTopics.ts';
import { deleteTopicsApi } from '../../src/protocol/messages/deleteTopics.ts';
import { startApacheKafka } from '../interop/apacheKafka.ts';
import { ask } from './ask.ts';
import { PerformanceTools } from './performanceTools.ts';
import { cpuSeconds, mostResidentBytes, startEddy } from './processes.ts';
import { heading, mebibytes, median, milliseconds, say } from './say.ts';

interface Side {
  /** `host:port,…` */
  readonly servers: string;
  readonly processIds: readonly number[];
  /** Figures by row. */
  readonly figures: Map<string, number[]>;
  end(): Promise<void>;
}

const rounds = 5;
const starts = 3;
const payloads = [
  { label: '100 B', bytes: 100, messages: 1_000_000 },
  { label: '1 KB', bytes: 1_000, messages: 200_000 },
  { label: '10 KB', bytes: 10_000, messages: 20_000 },
];
/** Each message goes out at once: the client's usual 5 ms of waiting for more would hide the brokers. */
const pace = { pace: 500, messages: 3_000, warmUp: 500, bytes: 1_000, linger: 0 };
/** Of `kafka-server-start.sh`. */
const javaFlags = [
  ...['-Xms1g', '-Xmx1g', '-XX:+UseG1GC', '-XX:MaxGCPauseMillis=20'],
  ...['-XX:InitiatingHeapOccupancyPercent=35', '-XX:+ExplicitGCInvokesConcurrent'],
];
/**
 * The defaults, where the conformance tests ask for less; what is deleted shall not fill the memory for a
 * minute.
 */
const settings = { 'num.network.threads': '3', 'num.io.threads': '8', 'file.delete.delay.ms': '1000' };

const tools = await PerformanceTools.start();
const sides = await start();
for (let round = 0; round <= rounds; round += 1) {
  for (const payload of payloads) {
    for (const side of inTurn(round)) await measure(side, payload);
  }
  for (const side of inTurn(round)) await measureLatency(side);
  if (round === 0) for (const side of sides) forgetWarmUp(side);
}
for (const side of sides) note(side, 'memory', mostResidentBytes(side.processIds));
print();
for (const side of sides) await side.end();
tools.end();

/** Starts both some times, one after the other, and keeps the last. */
async function start(): Promise<readonly [Side, Side]> {
  const figures = [new Map<string, number[]>(), new Map<string, number[]>()] as const;
  for (let left = starts; ; left -= 1) {
    const began = performance.now();
    const { ready: servers, processIds, end } = await startEddy();
    const eddy = { servers, processIds, end, figures: figures[0] };
    note(eddy, 'start', performance.now() - began);
    const apache = await startApacheKafka({ javaFlags, settings });
    const kafka = {
      servers: apache.bootstrapServers,
      processIds: apache.processIds,
      end: apache.stop,
      figures: figures[1],
    };
    note(kafka, 'start', apache.startedInMs);
    if (left === 1) return [eddy, kafka];
    await eddy.end();
    await kafka.end();
  }
}

function inTurn(round: number): readonly Side[] {
  return round % 2 === 0 ? sides : sides.toReversed();
}

async function measure(side: Side, { label, bytes, messages }: (typeof payloads)[number]): Promise<void> {
  const topic = await createTopic(side);
  const idle = cpuSeconds(side.processIds);
  const { messagesPerSecond } = await tools.produce(side.servers, { topic, messages, bytes });
  const produced = cpuSeconds(side.processIds);
  note(side, `produce ${label}`, messagesPerSecond);
  note(side, `cpu of produce ${label}`, (produced - idle) / messages);
  note(side, `consume ${label}`, await tools.consume(side.servers, topic, messages));
  note(side, `cpu of consume ${label}`, (cpuSeconds(side.processIds) - produced) / messages);
  await deleteTopic(side, topic);
}

async function measureLatency(side: Side): Promise<void> {
  const topic = await createTopic(side);
  const { latency } = await tools.produce(side.servers, { topic, ...pace });
  note(side, 'latency', latency.average);
  note(side, 'p99', latency.p99);
  await deleteTopic(side, topic);
}

async function createTopic({ servers }: Side): Promise<string> {
  const name = `bench-${performance.now().toFixed(0)}`;
  const topics = [{ name, numPartitions: 3, replicationFactor: 3 }];
  await ask(servers.split(',')[0] ?? '', createTopicsApi, 7, { topics });
  return name;
}

async function deleteTopic({ servers }: Side, name: string): Promise<void> {
  await ask(servers.split(',')[0] ?? '', deleteTopicsApi, 5, { topicNames: [name], timeoutMs: 10_000 });
}

function note({ figures }: Pick<Side, 'figures'>, row: string, figure: number): void {
  figures.set(row, [...(figures.get(row) ?? []), figure]);
}

function forgetWarmUp({ figures }: Side): void {
  for (const row of figures.keys()) if (row !== 'start') figures.delete(row);
}

function print(): void {
  heading('Kafka’s performance tools, acks=all, 3 replicas', 'Eddy', 'Apache Kafka 4.4', 'Eddy is better');
  const rate = (value: number): string => `${Math.round(value).toLocaleString('en')}/s`;
  const microseconds = (seconds: number): string => `${(seconds * 1e6).toFixed(1)} µs`;
  for (const { label } of payloads) printRow(`messages of ${label} produced`, `produce ${label}`, rate, 1);
  for (const { label } of payloads) printRow(`messages of ${label} consumed`, `consume ${label}`, rate, 1);
  for (const kind of ['produce', 'consume'])
    for (const { label } of payloads)
      printRow(`CPU time to ${kind} a message of ${label}`, `cpu of ${kind} ${label}`, microseconds, -1);
  printRow('latency at 500 messages per second, average', 'latency', milliseconds, -1);
  printRow('latency at 500 messages per second, 99th percentile', 'p99', milliseconds, -1);
  printRow('peak memory', 'memory', mebibytes, -1);
  printRow('startup until all brokers are ready', 'start', milliseconds, -1);
}

/** @param better 1 where more is better, -1 where less is */
function printRow(label: string, row: string, unit: (value: number) => string, better: 1 | -1): void {
  const [eddy, kafka] = sides.map(({ figures }) => median(figures.get(row) ?? [])) as [number, number];
  say(label, unit(eddy), unit(kafka), `${((eddy / kafka) ** better).toFixed(1)} times`);
}
