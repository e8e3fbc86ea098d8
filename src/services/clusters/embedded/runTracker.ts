/**
 * Tracks the running cluster across window reloads. The cluster is saved whenever its window closes, because
 * VS Code does not distinguish a reload from closing.
 *
 * If the window reopens soon, the cluster starts automatically. Otherwise the user starts it.
 */

import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { lockFileName } from '../../../base/storedData/lockHolder.ts';
import { listMemoryFiles } from '../../../base/storedData/memoryFilePaths.ts';
import { readSaveSummary } from '../../../base/storedData/saveSummary.ts';
import type { StateStorage } from '../../../base/storedData/stateStorage.ts';
import type { ServerOptions } from '../../../cluster/server/control.ts';
import type { ClusterDataPaths } from './dataPaths.ts';
import { isLockedByOtherProcess } from './handOver.ts';
import { getDataPlace, getPlaceDirectory } from './savedDataStore.ts';

/**
 * The cluster is restored automatically if it was saved within this time. It is long enough for a reload, a
 * VS Code update or a reboot.
 */
const autoRestoreMs = 10 * 60_000;
/** Earlier versions stored only in-memory clusters under this key. */
const storageKey = 'eddy.cluster.inMemory';
const configuredPortsKey = 'eddy.cluster.configuredPorts';
const crashesKey = 'eddy.cluster.crashes';

interface CrashRecord {
  /** It never decreases, because a snapshot can contain the IDs of any earlier run. */
  readonly count: number;
  /** `recovered` lasts until a new cluster starts, because a save may not contain a raised ID yet. */
  readonly phase: 'crashed' | 'recovered' | 'none';
}

type PreviousCluster =
  /** The window closed recently, or the previous extension host is still running the cluster. */
  | { readonly kind: 'fresh'; readonly options: ServerOptions }
  /** The process exited before the cluster was saved. */
  | { readonly kind: 'lost' }
  | { readonly kind: 'none' };

export class RunTracker {
  readonly #paths: ClusterDataPaths;
  readonly #workspaceState: StateStorage;

  constructor(paths: ClusterDataPaths, workspaceState: StateStorage) {
    this.#paths = paths;
    this.#workspaceState = workspaceState;
  }

  /** The ports that the settings selected for the last start. Other ports may have replaced them. */
  get configuredPorts(): readonly number[] | undefined {
    return this.#workspaceState.get(configuredPortsKey);
  }

  async storeConfiguredPorts(ports: readonly number[]): Promise<void> {
    await this.#workspaceState.update(configuredPortsKey, ports);
  }

  /**
   * Stores the options of the running cluster. Naming and security are omitted, so that no passwords are
   * stored and the next start uses the current settings.
   */
  async markRunning({ naming: _, security: __, ...options }: ServerOptions): Promise<void> {
    await this.#workspaceState.update(storageKey, options);
  }

  /** Clears the stored options, after the cluster has stopped or failed. */
  async markEnded(): Promise<void> {
    if (this.isMarkedRunning) await this.#workspaceState.update(storageKey, undefined);
  }

  get isMarkedRunning(): boolean {
    return this.#workspaceState.get(storageKey) !== undefined;
  }

  get #crashes(): CrashRecord {
    return this.#workspaceState.get<CrashRecord>(crashesKey) ?? { count: 0, phase: 'none' };
  }

  /** Call this when a cluster in memory has lost its changes. */
  async markCrashed(): Promise<void> {
    await this.#workspaceState.update(crashesKey, { count: this.#crashes.count + 1, phase: 'crashed' });
  }

  /** Returns the option for a start from saved data, or undefined if that cluster has never crashed. */
  planRecovery(): ServerOptions['crashRecovery'] {
    const { count, phase } = this.#crashes;
    if (phase === 'none') return undefined;
    return { crashCount: count, restoredAtMs: phase === 'crashed' ? Date.now() : undefined };
  }

  /** @param hasSavedData false if a new cluster has started */
  async markRecovered(hasSavedData: boolean): Promise<void> {
    const { count, phase } = this.#crashes;
    if (phase !== 'none')
      await this.#workspaceState.update(crashesKey, { count, phase: hasSavedData ? 'recovered' : 'none' });
  }

  /** Returns the state of the cluster that was running when the window closed. */
  async findPrevious(): Promise<PreviousCluster> {
    const options = this.#workspaceState.get<ServerOptions>(storageKey);
    if (options === undefined) return { kind: 'none' };
    const kind = await this.#findOutcome(options);
    if (kind === 'fresh') return { kind, options };
    if (kind === 'lost') await this.markCrashed();
    await this.markEnded();
    return { kind };
  }

  /**
   * The files decide, because the workspace state may not record a recent stop when VS Code runs in a
   * browser.
   */
  async #findOutcome(options: ServerOptions): Promise<PreviousCluster['kind']> {
    const directory = getPlaceDirectory(this.#paths, getDataPlace(options));
    if (await isLockedByOtherProcess(directory)) return 'fresh';
    const lockedAtMs = await readModifiedMs(join(directory, lockFileName));
    const summary = await readSaveSummary(directory);
    let savedAtMs = summary?.savedAtMs;
    if (options.storage === undefined) {
      const times = await Promise.all(listMemoryFiles(this.#paths.memoryFile).map(readModifiedMs));
      savedAtMs = times.find((time) => time !== undefined);
      if (summary?.cause === 'deletion') return lockedAtMs === undefined ? 'none' : 'lost';
      // An interrupted save leaves a new file, but the summary of the earlier stop.
      if (summary?.cause === 'stop') savedAtMs = summary.savedAtMs;
      // A save that is older than the leftover lock is from an earlier run.
      if (lockedAtMs !== undefined && (savedAtMs ?? 0) <= lockedAtMs) return 'lost';
    } else if (summary === undefined && lockedAtMs !== undefined) {
      // The process has crashed, which a cluster on disk survives.
      return 'fresh';
    }
    if (savedAtMs === undefined || summary?.cause === 'stop') return 'none';
    return Date.now() - savedAtMs < autoRestoreMs ? 'fresh' : 'none';
  }
}

/** Returns undefined if the file does not exist. */
async function readModifiedMs(file: string): Promise<number | undefined> {
  return await stat(file).then(
    ({ mtimeMs }) => mtimeMs,
    () => undefined,
  );
}
