/**
 * An Eddy process with a data directory. It is separate from the shared cluster, so a test can kill it at any
 * time.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { CleanUp } from '../support.ts';
import { cli } from './terminal.ts';

const root = join(import.meta.dirname, '../../..');
const firstPort = 21_000;
const portSpan = 9_000;

export class PersistentCluster {
  readonly directory: string;
  readonly #arguments: readonly string[];
  #port = 0;
  #child: ChildProcess | undefined;
  /** `host:port` of every broker. The addresses stay the same across restarts. */
  servers: readonly string[] = [];
  /** The standard error output since the last start. */
  stderr = '';

  private constructor(directory: string, args: readonly string[]) {
    this.directory = directory;
    this.#arguments = args;
  }

  /** Starts a cluster in a temporary directory that is deleted when the test ends. */
  static async start(clean: CleanUp, ...args: readonly string[]): Promise<PersistentCluster> {
    const directory = await mkdtemp(join(tmpdir(), 'eddy-kept-'));
    clean.defer(() => rm(directory, { recursive: true, force: true }));
    const cluster = new PersistentCluster(directory, args);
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
        if (attempt === 5) throw error;
      }
    }
  }

  /** Stops the process. SIGKILL simulates a crash, in which nothing more is written. */
  async stop(signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    if (child === undefined || child.exitCode !== null) return;
    const exited = once(child, 'exit');
    child.kill(signal);
    await exited;
  }

  async #spawn(port: number): Promise<void> {
    const command = [cli, 'broker', '--port', String(port), '--data-dir', this.directory];
    const child = spawn(process.execPath, [...command, ...this.#arguments], {
      cwd: root,
      stdio: ['pipe', 'pipe', 'pipe'],
    });
    this.#child = child;
    this.stderr = '';
    child.stderr.on('data', (chunk: Buffer) => {
      this.stderr += chunk;
    });
    const lines = createInterface({ input: child.stdout });
    await new Promise<void>((resolve, reject) => {
      child.once('exit', (code) => reject(new Error(`the cluster ended with ${code}: ${this.stderr}`)));
      lines.on('line', (line) => {
        const [word, list] = line.split(' ');
        if (word !== 'ready' || list === undefined) return;
        this.servers = list.split(',');
        resolve();
      });
    });
  }
}
