/**
 * Compares the command line with kcat for reading, publishing and copying 100,000 messages on the same
 * cluster. kcat is written in C and publishes lines unchanged, while Eddy parses each line as a message with
 * headers and a timestamp.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measureInTurns } from './measureInTurns.ts';
import { options } from './options.ts';
import { startEddy } from './processes.ts';
import { milliseconds, printHeading, printRow } from './resultTable.ts';

const count = 100_000;
const rounds = options.rounds ?? 5;
const cli = `"${process.execPath}" "${join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs')}"`;

if (spawnSync('kcat', ['-V']).status !== 0) {
  printRow('messages in the terminal, compared with kcat', 'skipped: kcat is not installed');
} else {
  const folder = mkdtempSync(join(tmpdir(), 'eddy-bench-terminal-'));
  const cluster = await startEddy(['--memory-limit', '8192']);
  try {
    await measure(cluster.ready, join(folder, 'messages'));
  } finally {
    await cluster.end();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measure(servers: string, file: string): Promise<void> {
  const lines = Array.from({ length: count }, (_, id) => {
    const value = JSON.stringify({
      id,
      customer: `c${id % 977}`,
      amount: id / 7,
      items: [{ sku: 'A1', n: 2 }],
    });
    return JSON.stringify({
      timestamp: 1_790_000_000_000 + id,
      key: `order-${id % 5_000}`,
      value,
      headers: [['a', 'b']],
    });
  });
  writeFileSync(file, `${lines.join('\n')}\n`);
  const eddy = (command: string): string => `${cli} ${command} --bootstrap-servers ${servers}`;
  measureMs(eddy(`publish orders "${file}"`));
  printHeading(`${count.toLocaleString('en')} messages in the terminal`, 'Eddy', 'kcat', 'ratio');
  await compare(
    'read as JSON',
    eddy('read orders --format json'),
    `kcat -b ${servers} -C -e -q -J -t orders`,
  );
  await compare('publish', `${eddy('publish a')} < "${file}"`, `kcat -b ${servers} -P -t b -l "${file}"`);
  await compare(
    'copy from topic to topic',
    `${eddy('read orders --format json')} | ${eddy('publish c')}`,
    `kcat -b ${servers} -C -e -q -K: -t orders | kcat -b ${servers} -P -K: -t d`,
  );
}

async function compare(label: string, eddy: string, kcat: string): Promise<void> {
  const medianOf = await measureInTurns([eddy, kcat], rounds, (command) => ({ timeMs: measureMs(command) }));
  const [eddyMs, kcatMs] = [medianOf(eddy, 'timeMs'), medianOf(kcat, 'timeMs')];
  printRow(label, milliseconds(eddyMs), milliseconds(kcatMs), (eddyMs / kcatMs).toFixed(1));
}

function measureMs(command: string): number {
  const startMs = performance.now();
  const { status, stderr } = spawnSync(`${command} > /dev/null`, { shell: true, encoding: 'utf8' });
  if (status !== 0) throw new Error(`${command}: ${stderr}`);
  return performance.now() - startMs;
}
