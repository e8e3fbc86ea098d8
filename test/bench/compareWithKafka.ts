/**
 * Compares Eddy with Apache Kafka 4.4 and with franz-go's kfake on the same machine. Each has three brokers,
 * and topics with three partitions and three replicas, but kfake does not replicate. All three serve Kafka's
 * Java clients, and the producer uses acks=all. Kafka runs with the heap and garbage collector of its start
 * script, and keeps its logs in memory if the system supports that. Eddy runs twice: in memory, and with a
 * data directory on the disk of the temporary folder. The rates and their CPU times are medians.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { buildKfake } from './buildKfake.ts';
import { type Figures, measureInTurns } from './measureInTurns.ts';
import { options } from './options.ts';
import { PerformanceTools, type ProduceMeasurement, payloads } from './performanceTools.ts';
import {
  cpuSeconds,
  peakResidentBytes,
  type ServerProcess,
  startEddy,
  startEddyOnDisk,
  startServer,
} from './processes.ts';
import {
  mebibytes,
  median,
  microseconds,
  milliseconds,
  percent,
  perSecond,
  printHeading,
  printRow,
} from './resultTable.ts';
import { startMeasuredKafka } from './startMeasuredKafka.ts';
import { withTopic } from './withTopic.ts';

interface MeasuredCluster {
  readonly name: string;
  /** `host:port,…` */
  readonly servers: string;
  readonly processIds: readonly number[];
  readonly startedInMs: number;
  end(): Promise<void>;
}

type Latency = ProduceMeasurement['latency'];

const rounds = options.rounds ?? 5;
const startCount = Math.min(rounds, 3);
const idleSeconds = 15;
/** The time for a cluster to delete the files of the last topic, and to create those of the next. */
const settleMs = 5_000;
/** Sets `linger.ms` to 0, because the default of 5 ms would hide the latency of the brokers. */
const latencyOptions = {
  messagesPerSecond: 500,
  messages: 3_000,
  warmUpMessages: 500,
  bytes: 1_000,
  lingerMs: 0,
};

const kfake = await buildKfake();
const tools = await PerformanceTools.start();
const starts: MeasuredCluster[] = [];
let clusters: readonly MeasuredCluster[] = [];
// The clusters start several times to measure their startup. The last ones stay running.
for (let count = 0; count < startCount; count += 1) {
  for (const cluster of clusters) await cluster.end();
  clusters = await startClusters();
  starts.push(...clusters);
}
const medianOf = await measureInTurns(clusters, rounds, measure);
const latencyOf = await measureInTurns(clusters, 1, measureLatency);
const idleShares = await Promise.all(clusters.map(measureIdleShare));
print();
for (const cluster of clusters) await cluster.end();
tools.end();

/** Starts the clusters one after the other, Eddy first. */
async function startClusters(): Promise<readonly MeasuredCluster[]> {
  const eddy = await timeStart('Eddy', startEddy);
  const eddyOnDisk = await timeStart('Eddy on disk', startEddyOnDisk);
  const { bootstrapServers, processIds, startedInMs, stop } = await startMeasuredKafka();
  const kafka = { name: 'Kafka 4.4', servers: bootstrapServers, processIds, startedInMs, end: stop };
  if (kfake === undefined) return [eddy, eddyOnDisk, kafka];
  return [eddy, eddyOnDisk, kafka, await timeStart('kfake', () => startServer(kfake, []))];
}

async function timeStart(name: string, start: () => Promise<ServerProcess>): Promise<MeasuredCluster> {
  const startMs = performance.now();
  const { ready, processIds, end } = await start();
  return { name, servers: ready, processIds, startedInMs: performance.now() - startMs, end };
}

async function measure({ servers, processIds }: MeasuredCluster): Promise<Figures> {
  const figures: Record<string, number> = {};
  for (const { label, bytes, messages } of payloads) {
    await withTopic(servers, async (topic) => {
      const idle = cpuSeconds(processIds);
      const { messagesPerSecond } = await tools.produce(servers, { topic, messages, bytes });
      const produced = cpuSeconds(processIds);
      figures[`produce ${label}`] = messagesPerSecond;
      figures[`cpu of produce ${label}`] = (produced - idle) / messages;
      const consumed = await tools.consume(servers, topic, messages);
      figures[`consume ${label}`] = consumed.messagesPerSecond;
      figures[`cpu of consume ${label}`] = (cpuSeconds(processIds) - produced) / consumed.messages;
    });
  }
  return figures;
}

async function measureLatency({ servers }: MeasuredCluster): Promise<Latency> {
  const { latency } = await withTopic(servers, (topic) =>
    tools.produce(servers, { topic, ...latencyOptions }),
  );
  return latency;
}

/** Returns the share of a core that a cluster uses with one topic and no client. */
function measureIdleShare({ servers, processIds }: MeasuredCluster): Promise<number> {
  return withTopic(servers, async () => {
    await sleep(settleMs);
    const startSeconds = cpuSeconds(processIds);
    await sleep(idleSeconds * 1_000);
    return (cpuSeconds(processIds) - startSeconds) / idleSeconds;
  });
}

function print(): void {
  const names = clusters.map(({ name }) => name);
  const advantages = names.slice(1).map((name) => `vs. ${name}`);
  printHeading('Kafka’s Java clients, acks=all, 3 replicas', ...names, ...advantages);
  const latencies = (figure: keyof Latency): number[] =>
    clusters.map((cluster) => latencyOf(cluster, figure));
  const medians = (figure: string): number[] => clusters.map((cluster) => medianOf(cluster, figure));
  for (const kind of ['produce', 'consume'])
    for (const { label } of payloads)
      printComparison(`messages of ${label} ${kind}d`, medians(`${kind} ${label}`), perSecond, 1);
  for (const kind of ['produce', 'consume'])
    for (const { label } of payloads)
      printComparison(
        `CPU time to ${kind} a message of ${label}`,
        medians(`cpu of ${kind} ${label}`),
        microseconds,
        -1,
      );
  printComparison('latency at 500 messages per second, average', latencies('average'), milliseconds, -1);
  printComparison('latency at 500 messages per second, 99th percentile', latencies('p99'), milliseconds, -1);
  printRow('CPU time while idle, as a share of one core', ...idleShares.map(percent));
  const peakBytes = clusters.map(({ processIds }) => peakResidentBytes(processIds));
  printComparison('peak memory', peakBytes, mebibytes, -1);
  const startupMs = names.map((name) =>
    median(starts.filter((cluster) => cluster.name === name).map(({ startedInMs }) => startedInMs)),
  );
  printComparison('startup until all brokers are ready', startupMs, milliseconds, -1);
}

/**
 * Prints the value of each cluster, and then Eddy's advantage over each other cluster.
 * @param direction 1 if a higher value is better, -1 if a lower value is better
 */
function printComparison(
  label: string,
  values: readonly number[],
  unit: (value: number) => string,
  direction: 1 | -1,
): void {
  const [eddy = Number.NaN, ...peers] = values;
  const advantages = peers.map((peer) => `${((eddy / peer) ** direction).toFixed(2)} times`);
  printRow(label, ...values.map(unit), ...advantages);
}
