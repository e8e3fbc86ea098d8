/**
 * A cluster in memory outlives its window. When the window closes, the cluster is written to a file; VS Code
 * does not say whether it will be open again in a moment. A window that comes back soon goes on by itself, a
 * later one when the cluster is started, and after a week nobody is expected any more. It knows no VS Code.
 */
import { readdir, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { ServerOptions } from '../../server/control.ts';
import { isLockedByOtherProcess } from './handOver.ts';

/** A reload, an update of VS Code, a restart of the machine. */
const autoRestoreMs = 10 * 60_000;
const maxFileAgeMs = 7 * 24 * 60 * 60_000;
const storageKey = 'eddy.cluster.inMemory';

/** What a workspace remembers. */
interface WorkspaceState {
  get<Value>(storageKey: string): Value | undefined;
  update(storageKey: string, value: unknown): PromiseLike<void>;
}

type PreviousCluster =
  /** The window was open a moment ago, or the host of before still has the cluster. */
  | { readonly kind: 'fresh'; readonly options: ServerOptions }
  /** Its process ended before it was written. */
  | { readonly kind: 'lost' }
  | { readonly kind: 'none' };

export class MemoryClusterTracker {
  readonly #file: string;
  readonly #workspaceState: WorkspaceState;

  constructor(file: string, workspaceState: WorkspaceState) {
    this.#file = file;
    this.#workspaceState = workspaceState;
  }

  /**
   * It runs: from now on it would be missed. The naming and the security are those of the next start;
   * passwords are not kept here.
   */
  async markRunning({ naming: _, security: __, ...options }: ServerOptions): Promise<void> {
    await this.#workspaceState.update(storageKey, options);
  }

  /** Nobody misses it: another one runs, or it was stopped by hand. */
  async markEnded(): Promise<void> {
    if (this.#workspaceState.get(storageKey) !== undefined)
      await this.#workspaceState.update(storageKey, undefined);
  }

  /** What is left of the cluster that ran when the window closed. */
  async findPrevious(): Promise<PreviousCluster> {
    const options = this.#workspaceState.get<ServerOptions>(storageKey);
    if (options === undefined) return { kind: 'none' };
    if (await isLockedByOtherProcess(dirname(this.#file))) return { kind: 'fresh', options };
    const ageMs = await readAgeMs(this.#file);
    if (ageMs !== undefined && ageMs < autoRestoreMs) return { kind: 'fresh', options };
    await this.markEnded();
    // A browser may forget that the cluster was stopped a moment ago; the lock of a process that has died
    // does not lie.
    const lock = join(dirname(this.#file), '.lock');
    return { kind: ageMs === undefined && (await readAgeMs(lock)) !== undefined ? 'lost' : 'none' };
  }
}

/**
 * Removes what nobody has come back for, of all workspaces: some are never opened again, and must not fill
 * the disk.
 * @param file of one of them
 */
export async function removeExpiredMemoryFiles(file: string): Promise<void> {
  const [name, storage] = [basename(dirname(file)), dirname(dirname(file))];
  const workspaces = dirname(dirname(storage));
  const workspaceNames = await readdir(workspaces).catch(() => []);
  await Promise.all(
    workspaceNames.map(async (workspace) => {
      const memoryFile = join(workspaces, workspace, basename(storage), name, basename(file));
      // The second is one that was not written to its end.
      for (const path of [memoryFile, `${memoryFile}.tmp`])
        if (((await readAgeMs(path)) ?? 0) > maxFileAgeMs) await rm(path, { force: true });
    }),
  );
}

/** In milliseconds; undefined when there is no such file. */
async function readAgeMs(file: string): Promise<number | undefined> {
  return await stat(file).then(
    ({ mtimeMs }) => Date.now() - mtimeMs,
    () => undefined,
  );
}
