/**
 * Measures a cluster on disk whose messages exceed its memory: writing with a crash, starting, reading and
 * compacting. With `--kafka`, one broker of Apache Kafka serves the same reads from the same disk. Linux only.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { readFreeBytes } from '../../src/base/storedData/readFreeBytes.ts';
import { startApacheKafka } from '../interop/apacheKafka.ts';
import { compactTopic } from './compactTopic.ts';
import { LatencyGroup } from './latencyGroup.ts';
import { measureInTurns } from './measureInTurns.ts';
import { ConnectionClosedError, NumberedTopic } from './numberedTopic.ts';
import { options, rejectOptions } from './options.ts';
import {
  cpuSeconds,
  createDataFolder,
  measureWork,
  peakResidentBytes,
  type ServerProcess,
  startEddy,
  type WorkTimes,
} from './processes.ts';
import {
  mebibyte,
  mebibytes,
  median,
  milliseconds,
  printComparisonRow,
  printHeading,
  printRow,
} from './resultTable.ts';

interface FilledCluster {
  readonly server: Pick<ServerProcess, 'ready' | 'processIds' | 'end'>;
  readonly topic: NumberedTopic;
}

const { megabytes = 1_000, partitions = 3, replicas = 3, rounds = 3, compactionSeconds = 600 } = options;
const sizeBytes = megabytes * 1e6;
const crashAtBytes = 0.9 * sizeBytes;
/** Eddy warns when less than 5 GiB of the disk is free. */
const reservedBytes = 6 * 1024 * mebibyte;
const folder = createDataFolder();

requireFreeSpace();
printHeading(`on disk: ${megabytes} MB, ${partitions} partitions, replication factor ${replicas}`);
const written = await writeWithCrash();
await compareStarts();
const peers = options.kafka ? [await fillAndRestartKafka()] : [];
const restarted = { server: await start('full'), topic: written };
await written.connect(restarted.server.ready);
await compareReads([restarted, ...peers]);
for (const { server } of peers) await server.end();
await restarted.server.stop();
await measureCompaction(written);

function requireFreeSpace(): void {
  const copies = options.kafka ? replicas + 1 : replicas;
  const neededBytes = 1.1 * copies * sizeBytes + reservedBytes;
  if (readFreeBytes(folder) < neededBytes)
    rejectOptions(
      `${folder} needs ${mebibytes(neededBytes)} of free space. Lower --megabytes or --replicas.`,
    );
}

function start(directory: 'full' | 'empty'): Promise<ServerProcess> {
  return startEddy([
    ...['--brokers', String(replicas), '--data-dir', join(folder, directory)],
    // With a small cache, the peak memory shows what the storage itself needs.
    ...['--memory-limit', '80'],
    ...['--disk-limit', String(megabytes + 10_240), '--set', 'log.cleaner.backoff.ms=1000'],
  ]);
}

async function writeWithCrash(): Promise<NumberedTopic> {
  const first = await start('full');
  const topic = await NumberedTopic.create(first.ready, partitions);
  let killed: Promise<void> | undefined;
  const killWhenDue = (): void => {
    if (killed !== undefined || topic.sizeBytes < crashAtBytes) return;
    printPeakMemory('peak memory to write 90 %, until kill -9', first);
    killed = first.end();
  };
  await assert.rejects(topic.fillTo(sizeBytes, killWhenDue), ConnectionClosedError);
  assert.ok(killed !== undefined, 'the cluster closed a connection before it was killed');
  await killed;

  const startMs = performance.now();
  const second = await start('full');
  printRow('start after kill -9', milliseconds(performance.now() - startMs));
  printRow('  CPU time', milliseconds(cpuSeconds(second.processIds) * 1_000));
  printPeakMemory('  peak memory', second);
  await topic.connect(second.ready);
  topic.forgetLastAcknowledgements();
  await topic.fillTo(sizeBytes);
  printPeakMemory('  peak memory, after writing the rest', second);
  const stopMs = performance.now();
  await second.stop();
  printRow('clean stop', milliseconds(performance.now() - stopMs));
  return topic;
}

async function compareStarts(): Promise<void> {
  const empty = await start('empty');
  await NumberedTopic.create(empty.ready, partitions);
  await empty.stop();
  const medianOf = await measureInTurns(['full', 'empty'] as const, rounds, async (directory) => {
    const startMs = performance.now();
    const server = await start(directory);
    const times = { wallMs: performance.now() - startMs, cpuMs: cpuSeconds(server.processIds) * 1_000 };
    await server.stop();
    return times;
  });
  printHeading('start after a clean stop', 'full', 'empty', 'ratio');
  printComparisonRow('time', [medianOf('full', 'wallMs'), medianOf('empty', 'wallMs')]);
  printComparisonRow('CPU time', [medianOf('full', 'cpuMs'), medianOf('empty', 'cpuMs')]);
}

/** One broker is enough, because consumers read only from leaders. */
async function fillAndRestartKafka(): Promise<FilledCluster> {
  const kafka = await startApacheKafka({
    brokers: 1,
    javaFlags: ['-Xms1g', '-Xmx1g', '-XX:+UseG1GC'],
    settings: {
      'log.dirs': join(folder, 'kafka'),
      'num.network.threads': '3',
      'num.io.threads': '8',
      'group.initial.rebalance.delay.ms': '0',
      'offsets.topic.num.partitions': '1',
    },
  });
  const topic = await NumberedTopic.create(kafka.bootstrapServers, partitions);
  await topic.fillTo(sizeBytes);
  await kafka.stopBroker(1);
  await kafka.startBroker(1);
  await topic.connect(kafka.bootstrapServers);
  return { server: { ready: kafka.bootstrapServers, processIds: kafka.processIds, end: kafka.stop }, topic };
}

/** There is no warm-up, because the first read after the restart is a result. */
async function compareReads(clusters: readonly FilledCluster[]): Promise<void> {
  const readers = await Promise.all(
    clusters.map(async (cluster) => {
      const reads: WorkTimes[] = [];
      return { ...cluster, reads, group: await LatencyGroup.join(cluster.server.ready) };
    }),
  );
  for (let round = 0; round < rounds; round++) {
    for (const { server, topic, group, reads } of readers)
      reads.push(await group.publishDuring(() => measureWork(server.processIds, () => topic.readAll())));
  }
  const reports = await Promise.all(readers.map(({ group }) => group.end()));

  const columns = options.kafka ? ['Eddy', 'Apache Kafka', 'ratio'] : ['Eddy'];
  printHeading('reading everything after a restart', ...columns);
  printRow(
    'messages verified: complete, in order, not duplicated',
    ...readers.map(({ topic }) => `${Math.round(topic.sizeBytes / 1e6)} MB`),
  );
  printComparisonRow(
    'time of the first read',
    readers.map(({ reads }) => reads[0]?.wallMs ?? Number.NaN),
  );
  printComparisonRow(
    'median time',
    readers.map(({ reads }) => median(reads.map(({ wallMs }) => wallMs))),
  );
  printComparisonRow(
    'median CPU time',
    readers.map(({ reads }) => median(reads.map(({ cpuMs }) => cpuMs))),
  );
  printComparisonRow(
    'peak memory',
    readers.map(({ server }) => peakResidentBytes(server.processIds)),
    mebibytes,
  );
  printComparisonRow(
    'another group: p99 latency',
    reports.map(({ latenciesMs }) => computeP99(latenciesMs)),
  );
  printRow('  messages', ...reports.map(({ latenciesMs }) => String(latenciesMs.length)));
  printRow('  rebalances', ...reports.map(({ rebalances }) => String(rebalances)));
}

async function measureCompaction(topic: NumberedTopic): Promise<void> {
  const server = await start('full');
  await topic.connect(server.ready);
  printHeading(`compaction, for at most ${compactionSeconds} s`);
  const { wallMs, cpuMs } = await measureWork(server.processIds, async () => {
    const removedShare = await compactTopic(server.ready, topic, compactionSeconds * 1_000);
    printRow('removed bytes, of at most 50 %', `${(removedShare * 100).toFixed(0)} %`);
  });
  printRow('time', milliseconds(wallMs));
  printRow('CPU time', milliseconds(cpuMs));
  printPeakMemory('peak memory', server);
  await server.end();
}

function printPeakMemory(label: string, { processIds }: ServerProcess): void {
  printRow(label, mebibytes(peakResidentBytes(processIds)));
}

function computeP99(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length * 0.99)] ?? Number.NaN;
}
