/**
 * Finds one message among millions on Apache Kafka, with `eddy read` and with `kcat | grep`. The figures
 * include the start of each process. Requires kcat, Bash, and 4 GB of memory for the topics.
 */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { startApacheKafka } from '../interop/apacheKafka.ts';
import { CountingProxy } from '../interop/sharedCluster/countingProxy.ts';
import { options } from './options.ts';
import { cli } from './processes.ts';
import { median, printComparisonRow, printHeading } from './resultTable.ts';
import {
  avroSchema,
  avroTopic,
  fillSearchTopic,
  largeTopics,
  type SearchTopic,
  smallTopic,
  wantedId,
} from './searchTopics.ts';

interface Times {
  readonly wallMs: number;
  readonly cpuMs: number;
}

const rounds = options.rounds ?? 1;
const commandTimeoutMs = 300_000;
const fieldFilter = ['--where', `value.orderId == "${wantedId}"`];

const kafka = await startApacheKafka({
  brokers: 1,
  javaFlags: ['-Xms512m', '-Xmx512m', '-XX:+UseSerialGC'],
});
const proxy = await CountingProxy.start(kafka.bootstrapServers, { roundTripMs: 80 });
const folder = mkdtempSync(join(tmpdir(), 'eddy-search-'));
const schemaPath = join(folder, 'order.avsc');
try {
  writeFileSync(schemaPath, avroSchema);
  for (const topic of [...largeTopics, smallTopic]) await fillSearchTopic(kafka.bootstrapServers, topic);
  for (const topic of largeTopics) {
    printHeading(`one message in 3 million, ${topic.name}`, 'Eddy', 'kcat | grep', 'ratio');
    await compareLocally(topic, kafka.bootstrapServers);
    // A search for a key does not depend on the format of the values.
    if (topic !== avroTopic) await compareRemotely(topic, proxy.bootstrapServers);
  }
  printHeading('one small message in a million, half in lz4 batches', 'Eddy', 'kcat | grep', 'ratio');
  await compareSmallMessages(kafka.bootstrapServers);
} finally {
  proxy.close();
  rmSync(folder, { recursive: true });
  await kafka.stop();
}

async function compareLocally(topic: SearchTopic, servers: string): Promise<void> {
  const kcat = await measureKcat(topic, servers);
  const text = await measureEddy(topic, servers, ['--search', wantedId]);
  printComparisonRow('--search, CPU time', [text.cpuMs, kcat.cpuMs]);
  const field = await measureEddy(topic, servers, fieldFilter);
  printComparisonRow('--where on a field, CPU time', [field.cpuMs, kcat.cpuMs]);
}

async function compareRemotely(topic: SearchTopic, servers: string): Promise<void> {
  const kcat = await measureKcat(topic, servers);
  const all = await measureEddy(topic, servers, ['--where', `key == "${wantedId}"`]);
  printComparisonRow('--where on the key, 80 ms round trip, wall time', [all.wallMs, kcat.wallMs]);
  const first = await measureEddy(topic, servers, ['--key', wantedId, '--max', '1']);
  printComparisonRow('--key with --max 1, 80 ms round trip, wall time', [first.wallMs, kcat.wallMs]);
}

async function compareSmallMessages(servers: string): Promise<void> {
  const kcat = await measureKcat(smallTopic, servers);
  const field = await measureEddy(smallTopic, servers, fieldFilter);
  printComparisonRow('--where on a field, CPU time', [field.cpuMs, kcat.cpuMs]);
}

/** kcat does not decode Avro here, so grep searches the encoded bytes. */
function measureKcat({ name }: SearchTopic, servers: string): Promise<Times> {
  return measure('kcat -C -e -q -b "$1" -t "$2" | grep -aF "$3"', [servers, name, wantedId]);
}

function measureEddy(topic: SearchTopic, servers: string, filter: readonly string[]): Promise<Times> {
  const command = [process.execPath, cli, 'read', topic.name, '--bootstrap-servers', servers, ...filter];
  if (topic === avroTopic) command.push('--value-schema', schemaPath);
  return measure('"$@"', [...command, '--format', 'json']);
}

/** Returns the median times of a Bash pipeline, which must print only the wanted message. */
async function measure(pipeline: string, args: readonly string[]): Promise<Times> {
  const env = { ...process.env, LC_ALL: 'C', TIMEFORMAT: '%R %U %S' };
  const command = ['-o', 'pipefail', '-c', `time ${pipeline}`, 'bash', ...args];
  const [wallTimes, cpuTimes]: [number[], number[]] = [[], []];
  for (let round = 0; round < rounds; round++) {
    const { stdout, stderr } = await promisify(execFile)('bash', command, { env, timeout: commandTimeoutMs });
    assert.match(stdout, new RegExp(`^[^\n]*${wantedId}[^\n]*\n$`));
    const [wall, user, system] = stderr.trim().split(/\s/).slice(-3);
    wallTimes.push(Number(wall) * 1_000);
    cpuTimes.push((Number(user) + Number(system)) * 1_000);
  }
  return { wallMs: median(wallTimes), cpuMs: median(cpuTimes) };
}
