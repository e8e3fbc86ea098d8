/**
 * A cluster in memory outlives its window. When the window closes, the cluster is written to a file; VS Code
 * does not say whether it will be open again in a moment. A window that comes back soon goes on by itself, a
 * later one when the cluster is started, and after a week nobody is expected any more. It knows no VS Code.
 */
import { readdir, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { ServerOptions } from '../../server/control.ts';
import { isHeld } from './handOver.ts';

/** A reload, an update of VS Code, a restart of the machine. */
const soonMs = 10 * 60_000;
const longestMs = 7 * 24 * 60 * 60_000;
const key = 'eddy.cluster.inMemory';

/** What a workspace remembers. */
interface Memory {
  get<Value>(key: string): Value | undefined;
  update(key: string, value: unknown): PromiseLike<void>;
}

type Left =
  /** The window was open a moment ago, or the host of before still has the cluster. */
  | { readonly kind: 'fresh'; readonly options: ServerOptions }
  /** Its process ended before it was written. */
  | { readonly kind: 'lost' }
  | { readonly kind: 'none' };

export class MemoryCluster {
  readonly #file: string;
  readonly #memory: Memory;

  constructor(file: string, memory: Memory) {
    this.#file = file;
    this.#memory = memory;
  }

  /**
   * It runs: from now on it would be missed. The naming and the security are those of the next start;
   * passwords are not kept here.
   */
  async runs({ naming: _, security: __, ...options }: ServerOptions): Promise<void> {
    await this.#memory.update(key, options);
  }

  /** Nobody misses it: another one runs, or it was stopped by hand. */
  async ended(): Promise<void> {
    if (this.#memory.get(key) !== undefined) await this.#memory.update(key, undefined);
  }

  /** What is left of the cluster that ran when the window closed. */
  async left(): Promise<Left> {
    const options = this.#memory.get<ServerOptions>(key);
    if (options === undefined) return { kind: 'none' };
    if (await isHeld(dirname(this.#file))) return { kind: 'fresh', options };
    const age = await ageOf(this.#file);
    if (age !== undefined && age < soonMs) return { kind: 'fresh', options };
    await this.ended();
    // A browser may forget that the cluster was stopped a moment ago; the lock of a process that has died
    // does not lie.
    const lock = join(dirname(this.#file), '.lock');
    return { kind: age === undefined && (await ageOf(lock)) !== undefined ? 'lost' : 'none' };
  }
}

/**
 * Removes what nobody has come back for, of all workspaces: some are never opened again, and must not fill
 * the disk.
 * @param file of one of them
 */
export async function removeForgotten(file: string): Promise<void> {
  const [name, storage] = [basename(dirname(file)), dirname(dirname(file))];
  const workspaces = dirname(dirname(storage));
  const all = await readdir(workspaces).catch(() => []);
  await Promise.all(
    all.map(async (workspace) => {
      const other = join(workspaces, workspace, basename(storage), name, basename(file));
      // The second is one that was not written to its end.
      for (const path of [other, `${other}.tmp`])
        if (((await ageOf(path)) ?? 0) > longestMs) await rm(path, { force: true });
    }),
  );
}

/** In milliseconds; undefined when there is no such file. */
async function ageOf(file: string): Promise<number | undefined> {
  return await stat(file).then(
    ({ mtimeMs }) => Date.now() - mtimeMs,
    () => undefined,
  );
}
