/**
 * Measures the cost of replication and of a data directory: Eddy with one broker, with three replicas and on
 * disk, compared with franz-go's kfake, which does not replicate. The client is Kafka's producer performance
 * tool, with acks=all. Requires Java 25 and Maven, but does not start Apache Kafka.
 *
 * A client sends separate requests to each leader. Three brokers with one replica show that cost alone.
 */
import { buildKfake } from './buildKfake.ts';
import { measureInTurns } from './measureInTurns.ts';
import { options } from './options.ts';
import { PerformanceTools, payloads } from './performanceTools.ts';
import { cpuSeconds, type ServerProcess, startEddy, startEddyOnDisk, startServer } from './processes.ts';
import { microseconds, perSecond, printHeading, printRow } from './resultTable.ts';
import { withTopic } from './withTopic.ts';

const rounds = options.rounds ?? 5;

const kfakeProgram = await buildKfake();
const tools = await PerformanceTools.start();
const kfake = kfakeProgram === undefined ? undefined : await startServer(kfakeProgram, []);
const single = await startEddy(['--brokers', '1']);
const unreplicated = await startEddy();
const replicated = await startEddy();
const onDisk = await startEddyOnDisk();
const columns = new Map<string, ServerProcess>([
  ...(kfake === undefined ? [] : [['kfake', kfake] as const]),
  ['Eddy, 1 broker', single],
  ['3 unreplicated', unreplicated],
  ['Eddy, 3 replicas', replicated],
  ['3 on disk', onDisk],
]);
const clusters = [...columns.values()];

const medianOf = await measureInTurns(clusters, rounds, async (cluster) => {
  const figures: Record<string, number> = {};
  for (const { label, bytes, messages } of payloads) {
    const { rate, cpu } = await produce(cluster, bytes, messages);
    figures[`rate ${label}`] = rate;
    figures[`cpu ${label}`] = cpu;
  }
  return figures;
});

const ratios = [
  { name: 'replicas/1 broker', measured: replicated, baseline: single },
  { name: 'disk/memory', measured: onDisk, baseline: replicated },
];
if (kfake !== undefined) ratios.unshift({ name: 'replicas/kfake', measured: replicated, baseline: kfake });
printHeading('Kafka’s producer tool, acks=all', ...columns.keys(), ...ratios.map(({ name }) => name));
for (const { label } of payloads) printFigure(`messages of ${label} produced`, `rate ${label}`, perSecond);
for (const { label } of payloads)
  printFigure(`CPU time to produce a message of ${label}`, `cpu ${label}`, microseconds);
for (const cluster of clusters) await cluster.end();
tools.end();

function printFigure(label: string, figure: string, format: (value: number) => string): void {
  const values = clusters.map((cluster) => format(medianOf(cluster, figure)));
  const quotients = ratios.map(({ measured, baseline }) =>
    (medianOf(measured, figure) / medianOf(baseline, figure)).toFixed(2),
  );
  printRow(label, ...values, ...quotients);
}

/** Returns the messages per second, and the cluster's CPU seconds per message. */
function produce(cluster: ServerProcess, bytes: number, messages: number) {
  const { ready: servers, processIds } = cluster;
  const measure = async (topic: string) => {
    const before = cpuSeconds(processIds);
    const { messagesPerSecond } = await tools.produce(servers, { topic, messages, bytes });
    return { rate: messagesPerSecond, cpu: (cpuSeconds(processIds) - before) / messages };
  };
  return withTopic(servers, measure, cluster === unreplicated ? 1 : undefined);
}
