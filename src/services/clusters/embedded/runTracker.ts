/**
 * Tracks the running stored cluster across window reloads. The cluster stops whenever its window closes,
 * because VS Code does not distinguish a reload from closing.
 *
 * If the window reopens soon, the cluster starts automatically. Otherwise the user starts it.
 */

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { lockFileName } from '../../../base/storedData/lockHolder.ts';
import { readSaveSummary } from '../../../base/storedData/saveSummary.ts';
import type { StateStorage } from '../../../base/storedData/stateStorage.ts';
import type { ServerOptions } from '../../../cluster/server/control.ts';
import type { ClusterDataPaths } from './dataPaths.ts';
import { isLockedByOtherProcess } from './handOver.ts';

/**
 * The cluster starts automatically if its window has closed within this time. It is long enough for a
 * reload, a VS Code update or a reboot.
 */
const autoRestoreMs = 10 * 60_000;
/** Earlier versions stored only in-memory clusters under this key. */
const storageKey = 'eddy.cluster.inMemory';
const configuredPortsKey = 'eddy.cluster.configuredPorts';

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
    if (this.#workspaceState.get(storageKey) !== undefined)
      await this.#workspaceState.update(storageKey, undefined);
  }

  /** Returns the options of the previous window's cluster, if that cluster must start again. */
  async findPrevious(): Promise<ServerOptions | undefined> {
    const options = this.#workspaceState.get<ServerOptions>(storageKey);
    if (options === undefined || (await this.#resumes(options))) return options;
    await this.markEnded();
    return undefined;
  }

  /**
   * The files decide, because the workspace state may not record a recent stop when VS Code runs in a
   * browser.
   */
  async #resumes({ storage }: ServerOptions): Promise<boolean> {
    const { dataDirectory, oldSaveFile } = this.#paths;
    // Only version 0.15 and earlier have tracked a cluster in memory.
    const directory = storage === undefined ? dirname(oldSaveFile) : dataDirectory;
    if (await isLockedByOtherProcess(directory)) return true;
    const summary = await readSaveSummary(directory);
    // A lock without a summary is left by a crash.
    if (summary === undefined) return existsSync(join(dataDirectory, lockFileName));
    return summary.cause === 'close' && Date.now() - summary.savedAtMs < autoRestoreMs;
  }
}
