/**
 * Measures the CPU time and the memory of a cluster that records the history of messages and of lag. To
 * compare it with a build without the history, pass that build's `dist/cli.cjs` as an argument.
 */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { encodeBatch } from '../../src/formats/protocol/records.ts';
import { eventually } from '../conformance/support.ts';
import { measureDeliveryPeak, measureLagPeak } from './historyPeaks.ts';
import { options } from './options.ts';
import { type ServerProcess, startProcess, threadCpuSeconds } from './processes.ts';
import { connectMember, type RawMember } from './rawMember.ts';
import { topic } from './requests.ts';
import { mebibyte, microseconds, printHeading, printRow } from './resultTable.ts';

const builds = [join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs'), ...options.positionals.slice(0, 1)];
const columns = builds.length > 1 ? ['this build', 'other build', 'cost'] : ['this build'];
const turns = options.rounds ?? 100;
const warmUpTurns = 50;
const batchesPerTurn = 60;
const groupCount = 1_000;
const folder = mkdtempSync(join(tmpdir(), 'eddy-bench-'));
process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
/** Runs in the cluster's process. The messages themselves are outside the heap. */
const heapProbe = `import { writeFileSync } from 'node:fs';
process.on('SIGUSR2', () => {
  gc();
  writeFileSync(${JSON.stringify(folder)} + '/' + process.pid, String(process.memoryUsage().heapUsed));
});`;

await measureThroughput();
printHeading('Growth of the heap, including connections and groups', ...columns);
await measureHeap('ten million messages', 1, async ([member = assert.fail()]) => {
  const batch = createBatch(1_000, 1);
  for (let index = 0; index < 10_000; index++) await deliver(member, batch, 1_000);
});
await measureHeap(`${groupCount} groups that receive 10 messages twice`, groupCount, (members) =>
  repeat(members, 10, 2),
);
await measureHeap('one message that fails 30,000 times', 1, (members) => repeat(members, 1, 30_000));
await measureHeap('10,000 messages that fail once', 1, (members) => repeat(members, 10_000, 2));
printHeading(`Peak heap of ${groupCount} groups, with a simulated clock`, 'this build');
printRow('lag that changes every second', formatBytes(measureLagPeak(groupCount)));
printRow('deliveries, if every message fails once', formatBytes(measureDeliveryPeak(groupCount)));

function startCluster(cli: string, brokerCount: number): Promise<ServerProcess> {
  const probe = ['--expose-gc', '--import', `data:text/javascript,${encodeURIComponent(heapProbe)}`];
  const args = ['broker', '--no-file', '--port', '0', '--topic', `${topic}:1`, '--brokers', `${brokerCount}`];
  return startProcess(...probe, cli, ...args, '--set', 'group.initial.rebalance.delay.ms=0');
}

function createBatch(length: number, valueBytes: number): Buffer {
  const record = { key: null, value: Buffer.alloc(valueBytes, 'x'), timestamp: Date.now() };
  return encodeBatch({ records: Array.from({ length }, () => record) });
}

async function deliver(member: RawMember, batch: Buffer, length: number): Promise<void> {
  const offset = await member.produce(batch);
  await member.fetch(offset);
  await member.commit(offset + length);
}

async function repeat(
  members: readonly RawMember[],
  messageCount: number,
  deliveries: number,
): Promise<void> {
  const batch = createBatch(1, 100);
  for (let offset = 0; offset < messageCount; offset++) {
    await members[0]?.produce(batch);
    await Promise.all(
      members.map(async (member) => {
        for (let delivery = 0; delivery < deliveries; delivery++) await member.fetch(offset);
        await member.commit(offset + 1);
      }),
    );
  }
}

/** The builds take short turns, so that other load on the machine affects both. */
async function measureThroughput(): Promise<void> {
  printHeading("History: CPU time of the brokers' thread, 3 replicas", ...columns);
  const batch = createBatch(16, 1_000);
  const peers = [];
  for (const cli of builds) {
    const cluster = await startCluster(cli, 3);
    const readSeconds = (): number => threadCpuSeconds(cluster.processIds[0] ?? 0);
    peers.push({
      cluster,
      member: await connectMember(cluster.ready, 'bench'),
      readSeconds,
      startSeconds: 0,
    });
  }
  for (let turn = -warmUpTurns; turn < turns; turn++) {
    if (turn === 0) for (const peer of peers) peer.startSeconds = peer.readSeconds();
    for (const { member } of turn % 2 === 0 ? peers : peers.toReversed())
      for (let index = 0; index < batchesPerTurn; index++) await deliver(member, batch, 16);
  }
  const seconds = peers.map((peer) => (peer.readSeconds() - peer.startSeconds) / (turns * batchesPerTurn));
  const [own = 0, ...others] = seconds;
  const costs = others.map((other) => `${((own / other - 1) * 100).toFixed(1)} %`);
  printRow('produce, fetch and commit a batch of 16 KB', ...seconds.map(microseconds), ...costs);
  for (const { cluster } of peers) await cluster.end();
}

async function measureHeap(
  label: string,
  memberCount: number,
  load: (members: readonly RawMember[]) => Promise<void>,
): Promise<void> {
  const measure = async (cli: string): Promise<number> => {
    const cluster = await startCluster(cli, 1);
    const before = await readHeapBytes(cluster);
    const members: RawMember[] = [];
    for (let index = 0; index < memberCount; index++)
      members.push(await connectMember(cluster.ready, `group-${index}`));
    await load(members);
    const after = await readHeapBytes(cluster);
    await cluster.end();
    return after - before;
  };
  const [own = 0, ...others] = await Promise.all(builds.map(measure));
  printRow(label, ...[own, ...others, ...others.map((other) => own - other)].map(formatBytes));
}

function readHeapBytes({ processIds: [processId = assert.fail()] }: ServerProcess): Promise<number> {
  const file = join(folder, String(processId));
  rmSync(file, { force: true });
  process.kill(processId, 'SIGUSR2');
  return eventually('the size of the heap', () => Number(readFileSync(file, 'utf8')) || undefined);
}

function formatBytes(bytes: number): string {
  return `${(bytes / mebibyte).toFixed(1)} MiB`;
}
