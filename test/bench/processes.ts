/**
 * Runs servers as separate processes, so that their CPU time and memory can be measured apart from the
 * client's.
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

export const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
/** The unit of the CPU times in Linux's `/proc`. */
const ticksPerSecond = 100;

export interface ServerProcess {
  readonly processIds: readonly number[];
  /** The text after `ready` in the server's ready line. */
  readonly ready: string;
  /** All other lines of standard output. */
  readonly printed: readonly string[];
  /** Kills the process. */
  end(): Promise<void>;
  /** Sends SIGTERM, and waits until the process exits. */
  stop(): Promise<void>;
  /**
   * Closes standard input, and waits until the process exits. The program must stop at the end of its input.
   */
  closeInput(): Promise<void>;
}

// Runs the exit handlers, which kill the servers, when a measurement is interrupted.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1));

/** Starts a script with the current Node.js executable, and waits until it prints `ready …`. */
export function startProcess(...args: readonly string[]): Promise<ServerProcess> {
  return startServer(process.execPath, args);
}

/** Starts a program, and waits until it prints `ready …`. */
export async function startServer(
  program: string,
  args: readonly string[],
  env = process.env,
): Promise<ServerProcess> {
  const child = spawn(program, args, { env, stdio: ['pipe', 'pipe', 'ignore'] });
  const kill = (): boolean => child.kill('SIGKILL');
  // The server must end before another exit handler deletes its data.
  process.prependOnceListener('exit', kill);
  const printed: string[] = [];
  const ready = await new Promise<string>((resolve, reject) => {
    child.once('exit', () =>
      reject(new Error(`${[program, ...args].join(' ')} ended: ${printed.join('\n')}`)),
    );
    createInterface({ input: child.stdout }).on('line', (line) => {
      if (line.startsWith('ready ')) resolve(line.slice('ready '.length));
      else printed.push(line);
    });
  });
  const stop = async (requestExit: () => unknown): Promise<void> => {
    const ended = once(child, 'exit');
    requestExit();
    await ended;
    process.off('exit', kill);
  };
  return {
    processIds: child.pid === undefined ? [] : [child.pid],
    ready,
    printed,
    end: () => stop(kill),
    stop: () => stop(() => child.kill('SIGTERM')),
    closeInput: () => stop(() => child.stdin.end()),
  };
}

/** Starts the built command line with three brokers on free ports. `ready` contains their addresses. */
export function startEddy(
  options: readonly string[] = [],
  nodeFlags: readonly string[] = [],
  env = process.env,
) {
  return startServer(process.execPath, [...nodeFlags, cli, 'broker', '--port', '0', ...options], env);
}

/** Starts three brokers with a new data directory, which `end` deletes. */
export async function startEddyOnDisk(): Promise<ServerProcess> {
  const directory = mkdtempSync(join(tmpdir(), 'eddy-bench-'));
  const eddy = await startEddy(['--data-dir', directory]);
  return {
    ...eddy,
    end: async () => {
      await eddy.end();
      rmSync(directory, { recursive: true, force: true });
    },
  };
}

/** Creates a temporary folder, which is deleted when the benchmark exits, even after a failure. */
export function createDataFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'eddy-bench-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  return folder;
}

export interface WorkTimes {
  readonly wallMs: number;
  readonly cpuMs: number;
}

/** Returns the duration of the work, and the CPU time of the processes during it. Linux only. */
export async function measureWork(
  processIds: readonly number[],
  work: () => Promise<void>,
): Promise<WorkTimes> {
  const startCpuSeconds = cpuSeconds(processIds);
  const startMs = performance.now();
  await work();
  return { wallMs: performance.now() - startMs, cpuMs: (cpuSeconds(processIds) - startCpuSeconds) * 1_000 };
}

/** Returns the total CPU time of the processes in seconds, in steps of 10 ms. Linux only. */
export function cpuSeconds(processIds: readonly number[]): number {
  return sum(processIds, (processId) => {
    // The process name in parentheses may contain spaces. User and system time are the 12th and 13th fields
    // after it.
    const fields = readFileSync(`/proc/${processId}/stat`, 'utf8')
      .replace(/^.*\) /, '')
      .split(' ');
    return (Number(fields[11]) + Number(fields[12])) / ticksPerSecond;
  });
}

/**
 * Returns the total CPU time of the processes in seconds, precisely enough for short measurements. It omits
 * threads that have ended, so it does not suit a JVM. Linux only.
 */
export function preciseCpuSeconds(processIds: readonly number[]): number {
  return sum(processIds, (processId) =>
    sum(readdirSync(`/proc/${processId}/task`).map(Number), (threadId) =>
      threadCpuSeconds(processId, threadId),
    ),
  );
}

/** Returns the CPU time of one thread, by default the main thread. Linux only. */
export function threadCpuSeconds(processId: number, threadId = processId): number {
  const [nanoseconds] = readFileSync(`/proc/${processId}/task/${threadId}/schedstat`, 'utf8').split(' ');
  return Number(nanoseconds) / 1e9;
}

/** Returns the sum of the peak resident memory of each process. Linux only. */
export function peakResidentBytes(processIds: readonly number[]): number {
  return sum(processIds, (processId) => {
    const status = readFileSync(`/proc/${processId}/status`, 'utf8');
    return Number(/VmHWM:\s+(\d+) kB/.exec(status)?.[1]) * 1024;
  });
}

function sum(ids: readonly number[], measure: (id: number) => number): number {
  return ids.reduce((total, id) => total + measure(id), 0);
}

/** Returns the IDs of the processes that a process has started, directly or indirectly. Linux only. */
export function listDescendants(processId: number): readonly number[] {
  const table = execFileSync('ps', ['-eo', 'pid=,ppid=,comm='], { encoding: 'utf8' });
  const rows = table.split('\n').map((line) => line.trim().split(/\s+/));
  const descendants = [processId];
  for (const parent of descendants) {
    const children = rows.filter(([, parentId, name]) => Number(parentId) === parent && name !== 'ps');
    descendants.push(...children.map(([id]) => Number(id)));
  }
  return descendants.slice(1);
}
