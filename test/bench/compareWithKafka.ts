/**
 * Compares Eddy with Apache Kafka 4.4 on the same machine. Each has three brokers, and topics with three
 * partitions and three replicas. Kafka's performance tools are the client of both, with acks=all. Kafka runs
 * with the heap and garbage collector of its start script, and keeps its logs in memory if the system
 * supports that. Each result is a median. The first round is a warm-up.
 */
import { createTopicsApi } from '../../src/protocol/messages/createTopics.ts';
import { deleteTopicsApi } from '../../src/protocol/messages/deleteTopics.ts';
import { startApacheKafka } from '../interop/apacheKafka.ts';
import { PerformanceTools } from './performanceTools.ts';
import { cpuSeconds, peakResidentBytes, startEddy } from './processes.ts';
import { requestOnce } from './rawConnection.ts';
import { mebibytes, median, milliseconds, printHeading, printRow } from './resultTable.ts';

interface MeasuredCluster {
  /** `host:port,…` */
  readonly servers: string;
  readonly processIds: readonly number[];
  /** The measured values, by table row. */
  readonly samples: Map<string, number[]>;
  end(): Promise<void>;
}

const rounds = 5;
const startCount = 3;
const payloads = [
  { label: '100 B', bytes: 100, messages: 1_000_000 },
  { label: '1 KB', bytes: 1_000, messages: 200_000 },
  { label: '10 KB', bytes: 10_000, messages: 20_000 },
];
/** Sets `linger.ms` to 0, because the default of 5 ms would hide the latency of the brokers. */
const latencyOptions = {
  messagesPerSecond: 500,
  messages: 3_000,
  warmUpMessages: 500,
  bytes: 1_000,
  lingerMs: 0,
};
/** The JVM flags of `kafka-server-start.sh`. */
const javaFlags = [
  ...['-Xms1g', '-Xmx1g', '-XX:+UseG1GC', '-XX:MaxGCPauseMillis=20'],
  ...['-XX:InitiatingHeapOccupancyPercent=35', '-XX:+ExplicitGCInvokesConcurrent'],
];
/**
 * Restores Kafka's default thread counts, which the conformance tests lower. The short delete delay keeps
 * deleted logs from filling the memory for a minute.
 */
const settings = { 'num.network.threads': '3', 'num.io.threads': '8', 'file.delete.delay.ms': '1000' };

const tools = await PerformanceTools.start();
const clusters = await start();
for (let round = 0; round <= rounds; round += 1) {
  for (const payload of payloads) {
    for (const cluster of alternateOrder(round)) await measure(cluster, payload);
  }
  for (const cluster of alternateOrder(round)) await measureLatency(cluster);
  if (round === 0) for (const cluster of clusters) discardWarmUp(cluster);
}
for (const cluster of clusters) addSample(cluster, 'memory', peakResidentBytes(cluster.processIds));
print();
for (const cluster of clusters) await cluster.end();
tools.end();

/** Starts both clusters several times to measure their startup, and leaves the last pair running. */
async function start(): Promise<readonly [MeasuredCluster, MeasuredCluster]> {
  const samples = [new Map<string, number[]>(), new Map<string, number[]>()] as const;
  for (let remaining = startCount; ; remaining -= 1) {
    const startMs = performance.now();
    const { ready: servers, processIds, end } = await startEddy();
    const eddy = { servers, processIds, end, samples: samples[0] };
    addSample(eddy, 'start', performance.now() - startMs);
    const apache = await startApacheKafka({ javaFlags, settings });
    const kafka = {
      servers: apache.bootstrapServers,
      processIds: apache.processIds,
      end: apache.stop,
      samples: samples[1],
    };
    addSample(kafka, 'start', apache.startedInMs);
    if (remaining === 1) return [eddy, kafka];
    await eddy.end();
    await kafka.end();
  }
}

function alternateOrder(round: number): readonly MeasuredCluster[] {
  return round % 2 === 0 ? clusters : clusters.toReversed();
}

async function measure(
  cluster: MeasuredCluster,
  { label, bytes, messages }: (typeof payloads)[number],
): Promise<void> {
  const topic = await createTopic(cluster);
  const idle = cpuSeconds(cluster.processIds);
  const { messagesPerSecond } = await tools.produce(cluster.servers, { topic, messages, bytes });
  const produced = cpuSeconds(cluster.processIds);
  addSample(cluster, `produce ${label}`, messagesPerSecond);
  addSample(cluster, `cpu of produce ${label}`, (produced - idle) / messages);
  addSample(cluster, `consume ${label}`, await tools.consume(cluster.servers, topic, messages));
  addSample(cluster, `cpu of consume ${label}`, (cpuSeconds(cluster.processIds) - produced) / messages);
  await deleteTopic(cluster, topic);
}

async function measureLatency(cluster: MeasuredCluster): Promise<void> {
  const topic = await createTopic(cluster);
  const { latency } = await tools.produce(cluster.servers, { topic, ...latencyOptions });
  addSample(cluster, 'latency', latency.average);
  addSample(cluster, 'p99', latency.p99);
  await deleteTopic(cluster, topic);
}

async function createTopic({ servers }: MeasuredCluster): Promise<string> {
  const name = `bench-${performance.now().toFixed(0)}`;
  const topics = [{ name, numPartitions: 3, replicationFactor: 3 }];
  await requestOnce(servers.split(',')[0] ?? '', createTopicsApi, 7, { topics });
  return name;
}

async function deleteTopic({ servers }: MeasuredCluster, name: string): Promise<void> {
  await requestOnce(servers.split(',')[0] ?? '', deleteTopicsApi, 5, {
    topicNames: [name],
    timeoutMs: 10_000,
  });
}

function addSample({ samples }: Pick<MeasuredCluster, 'samples'>, row: string, value: number): void {
  samples.set(row, [...(samples.get(row) ?? []), value]);
}

function discardWarmUp({ samples }: MeasuredCluster): void {
  for (const row of samples.keys()) if (row !== 'start') samples.delete(row);
}

function print(): void {
  printHeading(
    'Kafka’s performance tools, acks=all, 3 replicas',
    'Eddy',
    'Apache Kafka 4.4',
    'Eddy is better',
  );
  const rate = (value: number): string => `${Math.round(value).toLocaleString('en')}/s`;
  const microseconds = (seconds: number): string => `${(seconds * 1e6).toFixed(1)} µs`;
  for (const { label } of payloads)
    printComparison(`messages of ${label} produced`, `produce ${label}`, rate, 1);
  for (const { label } of payloads)
    printComparison(`messages of ${label} consumed`, `consume ${label}`, rate, 1);
  for (const kind of ['produce', 'consume'])
    for (const { label } of payloads)
      printComparison(
        `CPU time to ${kind} a message of ${label}`,
        `cpu of ${kind} ${label}`,
        microseconds,
        -1,
      );
  printComparison('latency at 500 messages per second, average', 'latency', milliseconds, -1);
  printComparison('latency at 500 messages per second, 99th percentile', 'p99', milliseconds, -1);
  printComparison('peak memory', 'memory', mebibytes, -1);
  printComparison('startup until all brokers are ready', 'start', milliseconds, -1);
}

/** @param direction 1 if a higher value is better, -1 if a lower value is better */
function printComparison(
  label: string,
  row: string,
  unit: (value: number) => string,
  direction: 1 | -1,
): void {
  const [eddy, kafka] = clusters.map(({ samples }) => median(samples.get(row) ?? [])) as [number, number];
  printRow(label, unit(eddy), unit(kafka), `${((eddy / kafka) ** direction).toFixed(1)} times`);
}
