/**
 * Measures the time from starting a process until it prints `ready`, for Eddy, franz-go's kfake and an empty
 * Node.js program. Also measures the first and the second `startCluster()` of the npm package in one process.
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { buildKfake } from './buildKfake.ts';
import { type Figures, measureInTurns } from './measureInTurns.ts';
import { options } from './options.ts';
import { type ServerProcess, startEddy, startProcess, startServer } from './processes.ts';
import { milliseconds, printHeading, printRow } from './resultTable.ts';

const rounds = options.rounds ?? 7;

await measureProcesses();
await measurePackage();

async function measureProcesses(): Promise<void> {
  const kfake = await buildKfake();
  const node = () => startProcess('--eval', 'console.log("ready now"); process.stdin.resume()');
  const eddy =
    (brokers: number, env = process.env) =>
    () =>
      startEddy(['--brokers', String(brokers), '--stop-with-stdin'], [], env);
  const oneBroker = eddy(1);
  const rows = new Map<string, () => Promise<ServerProcess>>([
    ['bare Node.js', node],
    ...(kfake === undefined ? [] : [['kfake', () => startServer(kfake, [])] as const]),
    ['Eddy, 1 broker', oneBroker],
    ['Eddy, 3 brokers', eddy(3)],
    ['Eddy, 1 broker, without cached code', eddy(1, { ...process.env, NODE_DISABLE_COMPILE_CACHE: '1' })],
  ]);
  const medianOf = await measureInTurns([...rows.values()], rounds, async (start) => {
    const startMs = performance.now();
    const server = await start();
    const elapsedMs = performance.now() - startMs;
    // Eddy caches its compiled code after it prints `ready`. Killing it would make every start a first start.
    await server.closeInput();
    return { elapsedMs };
  });
  printHeading('Start of the process until it is ready', 'time', 'ratio to Node.js', 'ratio to 1 broker');
  for (const [label, start] of rows) {
    const elapsedMs = medianOf(start, 'elapsedMs');
    const ratios = [node, oneBroker].map((base) => (elapsedMs / medianOf(base, 'elapsedMs')).toFixed(2));
    printRow(label, milliseconds(elapsedMs), ...ratios);
  }
}

async function measurePackage(): Promise<void> {
  const script = join(import.meta.dirname, 'startClusterTwice.ts');
  const brokerCounts = [1, 3];
  const medianOf = await measureInTurns(brokerCounts, rounds, (brokers) => {
    const output = execFileSync(process.execPath, [script, String(brokers)], { encoding: 'utf8' });
    return JSON.parse(output) as Figures<'firstMs' | 'secondMs'>;
  });
  printHeading('startCluster() in one process', 'first', 'second');
  for (const brokers of brokerCounts) {
    printRow(
      brokers === 1 ? '1 broker' : `${brokers} brokers`,
      milliseconds(medianOf(brokers, 'firstMs')),
      milliseconds(medianOf(brokers, 'secondMs')),
    );
  }
}
