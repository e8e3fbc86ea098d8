/**
 * An Eddy process with a data directory. It is separate from the shared cluster, so a test can kill it at any
 * time.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { ClusterLog, endProcess, hasExited, waitForProcess } from '../deadline.ts';
import type { CleanUp } from '../support.ts';
import { cli } from './terminal.ts';

const root = join(import.meta.dirname, '../../..');
const firstPort = 21_000;
const portSpan = 9_000;

export class PersistentCluster {
  readonly directory: string;
  readonly #arguments: readonly string[];
  readonly #log = new ClusterLog('the persistent cluster');
  #port = 0;
  /** Undefined after a failed start and after `stop`. */
  #child: ChildProcess | undefined;
  /** `host:port` of every broker. The addresses stay the same across restarts. */
  servers: readonly string[] = [];
  /** The standard error output since the last start. */
  stderr = '';
  /** Additional variables for the next start. */
  environment: Readonly<Record<string, string>> = {};

  private constructor(directory: string, args: readonly string[]) {
    this.directory = directory;
    this.#arguments = args;
  }

  /** Starts a cluster in a temporary directory that is deleted when the test ends. */
  static async start(clean: CleanUp, ...args: readonly string[]): Promise<PersistentCluster> {
    const directory = await mkdtemp(join(tmpdir(), 'eddy-kept-'));
    clean.defer(() => rm(directory, { recursive: true, force: true }));
    const cluster = new PersistentCluster(directory, args);
    clean.defer(async () => cluster.#log.close());
    clean.defer(() => cluster.stop('SIGKILL'));
    await cluster.start();
    return cluster;
  }

  /** Resolves when the cluster accepts requests. Ports are chosen on the first start only. */
  async start(): Promise<void> {
    if (this.#port !== 0) {
      await this.#spawn(this.#port);
      return;
    }
    for (let attempt = 0; this.#port === 0; attempt++) {
      const port = firstPort + Math.floor(Math.random() * portSpan);
      try {
        await this.#spawn(port);
        this.#port = port;
      } catch (error) {
        // Another process may be using one of the ports.
        if (attempt === 5 || !/^eddy: Port \d+ /m.test(this.stderr)) throw error;
      }
    }
  }

  /**
   * Stops the process. SIGKILL simulates a crash, in which nothing more is written.
   * @throws if the process has already exited, because a restart would hide that failure
   */
  async stop(signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    if (child === undefined) return;
    if (hasExited(child)) throw this.#createExitError(child);
    await endProcess('the persistent cluster', child, signal);
  }

  #createExitError({ exitCode, signalCode }: ChildProcess): Error {
    return new Error(`the cluster ended with ${signalCode ?? exitCode}: ${this.stderr}`);
  }

  async #spawn(port: number): Promise<void> {
    const command = [cli, 'broker', '--port', String(port), '--data-dir', this.directory];
    const child = spawn(process.execPath, [...command, ...this.#arguments], {
      cwd: root,
      env: { ...process.env, ...this.environment },
      stdio: ['pipe', 'pipe', 'pipe'],
    });
    this.#child = child;
    this.stderr = '';
    child.stderr.on('data', (chunk: Buffer) => {
      this.stderr += chunk;
    });
    this.#log.append(`started process ${child.pid} on port ${port}`);
    createInterface(child.stderr).on('line', (line) => this.#log.append(line));
    child.once('exit', (code, signal) => this.#log.append(`exited with ${signal ?? code}`));
    const ready = new Promise<readonly string[]>((resolve, reject) => {
      child.once('error', reject);
      // Unlike `exit`, this event follows the last output.
      child.once('close', () => reject(this.#createExitError(child)));
      createInterface(child.stdout).on('line', (line) => {
        this.#log.append(line);
        const [word, list] = line.split(' ');
        if (word === 'ready' && list !== undefined) resolve(list.split(','));
      });
    });
    try {
      this.servers = await waitForProcess('the ready line of the persistent cluster', child, ready);
    } catch (error) {
      this.#child = undefined;
      throw error;
    }
  }
}
