/**
 * Measures producing and consuming, in memory and on disk. The arguments are other built checkouts, which run
 * in alternating rounds. Each round starts a new cluster. `--kafka` also compares consuming from disk with
 * Apache Kafka, using the messages of `compareWithKafka.ts`. Linux only.
 */
import { rmSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { measureInTurns } from './measureInTurns.ts';
import { NumberedTopic } from './numberedTopic.ts';
import { options } from './options.ts';
import { PerformanceTools, payloads } from './performanceTools.ts';
import {
  cli,
  cpuSeconds,
  createDataFolder,
  measureWork,
  peakResidentBytes,
  startEddy,
  startProcess,
} from './processes.ts';
import { mebibytes, microseconds, perSecond, printComparisonRow, printHeading } from './resultTable.ts';
import { startMeasuredKafka } from './startMeasuredKafka.ts';
import { createTopic } from './withTopic.ts';

const { megabytes = 300, partitions = 3, replicas = 3, rounds = 3, positionals: checkouts } = options;
const programs = [cli, ...checkouts.map((checkout) => resolve(checkout, 'dist', 'cli.cjs'))];
const columns = ['this checkout', ...checkouts.map((checkout) => basename(checkout))];
if (columns.length === 2) columns.push('ratio');
const directory = join(createDataFolder(), 'data');

await compare('in memory', []);
await compare('on disk', ['--data-dir', directory]);
if (options.kafka) await compareDiskWithKafka();

async function compare(title: string, flags: readonly string[]): Promise<void> {
  const medianOf = await measureInTurns(programs, rounds, (program) => measure(program, flags));
  printHeading(
    `${title}: ${megabytes} MB, ${partitions} partitions, replication factor ${replicas}`,
    ...columns,
  );
  for (const figure of ['produce', 'produce, CPU time', 'consume', 'consume, CPU time'] as const)
    printComparisonRow(
      figure,
      programs.map((program) => medianOf(program, figure)),
    );
  printComparisonRow(
    'peak memory',
    programs.map((program) => medianOf(program, 'peakBytes')),
    mebibytes,
  );
}

async function compareDiskWithKafka(): Promise<void> {
  const tools = await PerformanceTools.start();
  const kafka = await startMeasuredKafka();
  const eddy = await startEddy(['--data-dir', directory]);
  const clusters = [eddy, { ready: kafka.bootstrapServers, processIds: kafka.processIds }];
  printHeading('Kafka’s Java consumer, 3 replicas', 'Eddy on disk', 'Kafka 4.4', 'ratio');
  for (const payload of payloads) {
    const { label, bytes } = payload;
    const messages = Math.min(payload.messages, (megabytes * 1e6) / bytes);
    const topic = `rates-${bytes}`;
    // All rounds read the same topic, because Kafka needs up to 20 s to fill one.
    for (const { ready } of clusters) {
      await createTopic(ready, topic);
      await tools.produce(ready, { topic, messages, bytes });
    }
    const medianOf = await measureInTurns(clusters, rounds, async ({ ready, processIds }) => {
      const startSeconds = cpuSeconds(processIds);
      const consumed = await tools.consume(ready, topic, messages);
      const cpu = (cpuSeconds(processIds) - startSeconds) / consumed.messages;
      return { rate: consumed.messagesPerSecond, cpu };
    });
    const medians = (figure: 'rate' | 'cpu'): number[] =>
      clusters.map((cluster) => medianOf(cluster, figure));
    printComparisonRow(`consume ${label}`, medians('rate'), perSecond);
    printComparisonRow(`consume ${label}, CPU time`, medians('cpu'), microseconds);
  }
  printComparisonRow(
    'peak memory',
    clusters.map(({ processIds }) => peakResidentBytes(processIds)),
    mebibytes,
  );
  await eddy.end();
  await kafka.stop();
  tools.end();
}

async function measure(program: string, flags: readonly string[]) {
  const limitFlag = flags.includes('--data-dir') ? '--disk-limit' : '--memory-limit';
  const sizeFlags = ['--brokers', String(replicas), limitFlag, String(2 * megabytes + 1_024)];
  const server = await startProcess(program, 'broker', '--port', '0', ...sizeFlags, ...flags);
  const topic = await NumberedTopic.create(server.ready, partitions);
  const produce = await measureWork(server.processIds, () => topic.fillTo(megabytes * 1e6));
  const consume = await measureWork(server.processIds, () => topic.readAll());
  const peakBytes = peakResidentBytes(server.processIds);
  await server.end();
  rmSync(directory, { recursive: true, force: true });
  return {
    produce: produce.wallMs,
    'produce, CPU time': produce.cpuMs,
    consume: consume.wallMs,
    'consume, CPU time': consume.cpuMs,
    peakBytes,
  };
}
