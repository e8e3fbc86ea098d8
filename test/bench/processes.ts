/**
 * Servers as processes of their own, and what they cost: in the client's process nobody could tell whose time
 * it was.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
/** In which Linux counts a process's time for others to read. */
const ticksPerSecond = 100;

export interface ServerProcess {
  readonly processIds: readonly number[];
  /** What follows `ready` in the line that says so. */
  readonly ready: string;
  /** All that it has printed otherwise. */
  readonly printed: readonly string[];
  end(): Promise<void>;
}

// Whoever interrupts a measurement does not want to keep its servers.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1));

/** Runs a script with the Node of this process, until it prints `ready …`. */
export function startProcess(...args: readonly string[]): Promise<ServerProcess> {
  return startServer(process.execPath, args);
}

/** Runs a program until it prints `ready …`. */
export async function startServer(program: string, args: readonly string[]): Promise<ServerProcess> {
  const child = spawn(program, args, { stdio: ['pipe', 'pipe', 'ignore'] });
  const kill = (): boolean => child.kill('SIGKILL');
  process.once('exit', kill);
  const printed: string[] = [];
  const ready = await new Promise<string>((resolve, reject) => {
    child.once('exit', () => reject(new Error(`${args.join(' ')} ended: ${printed.join('\n')}`)));
    createInterface({ input: child.stdout }).on('line', (line) => {
      if (line.startsWith('ready ')) resolve(line.slice('ready '.length));
      else printed.push(line);
    });
  });
  const end = async (): Promise<void> => {
    const ended = once(child, 'exit');
    child.kill('SIGKILL');
    await ended;
    process.off('exit', kill);
  };
  return { processIds: child.pid === undefined ? [] : [child.pid], ready, printed, end };
}

/**
 * Eddy's command line as `npm run build` left it: three brokers on free ports, whose addresses follow
 * `ready`.
 */
export function startEddy(options: readonly string[] = [], nodeFlags: readonly string[] = []) {
  return startProcess(...nodeFlags, cli, 'broker', '--port', '0', ...options);
}

/** Processor time that the processes have taken so far, in seconds. Linux only. */
export function cpuSeconds(processIds: readonly number[]): number {
  return sum(processIds, (processId) => {
    // The name, in brackets, may hold spaces. Time in user and system mode are the twelfth and thirteenth
    // field after it.
    const fields = readFileSync(`/proc/${processId}/stat`, 'utf8')
      .replace(/^.*\) /, '')
      .split(' ');
    return (Number(fields[11]) + Number(fields[12])) / ticksPerSecond;
  });
}

/** The most memory that the processes have ever had, each for itself. Linux only. */
export function peakResidentBytes(processIds: readonly number[]): number {
  return sum(processIds, (processId) => {
    const status = readFileSync(`/proc/${processId}/status`, 'utf8');
    return Number(/VmHWM:\s+(\d+) kB/.exec(status)?.[1]) * 1024;
  });
}

function sum(processIds: readonly number[], measure: (processId: number) => number): number {
  return processIds.reduce((total, processId) => total + measure(processId), 0);
}
