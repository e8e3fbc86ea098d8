/**
 * Measures producing and consuming, in memory and on disk. The arguments are other built checkouts, which run
 * in alternating rounds. Each round starts a new cluster. Linux only.
 */
import { rmSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { measureInTurns } from './measureInTurns.ts';
import { NumberedTopic } from './numberedTopic.ts';
import { options } from './options.ts';
import { cli, createDataFolder, measureWork, startProcess } from './processes.ts';
import { printComparisonRow, printHeading } from './resultTable.ts';

const { megabytes = 300, partitions = 3, replicas = 3, rounds = 3, positionals: checkouts } = options;
const programs = [cli, ...checkouts.map((checkout) => resolve(checkout, 'dist', 'cli.cjs'))];
const columns = ['this checkout', ...checkouts.map((checkout) => basename(checkout))];
if (columns.length === 2) columns.push('ratio');
const directory = join(createDataFolder(), 'data');

await compare('in memory', []);
await compare('on disk', ['--data-dir', directory]);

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
}

async function measure(program: string, flags: readonly string[]) {
  // Older checkouts have no disk limit. The memory limit applies in its place.
  const sizeFlags = ['--brokers', String(replicas), '--memory-limit', String(2 * megabytes + 1_024)];
  const server = await startProcess(program, 'broker', '--port', '0', ...sizeFlags, ...flags);
  const topic = await NumberedTopic.create(server.ready, partitions);
  const produce = await measureWork(server.processIds, () => topic.fillTo(megabytes * 1e6));
  const consume = await measureWork(server.processIds, () => topic.readAll());
  await server.end();
  rmSync(directory, { recursive: true, force: true });
  return {
    produce: produce.wallMs,
    'produce, CPU time': produce.cpuMs,
    consume: consume.wallMs,
    'consume, CPU time': consume.cpuMs,
  };
}
