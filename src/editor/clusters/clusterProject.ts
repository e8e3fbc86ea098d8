/**
 * The configuration of the local cluster: reads the settings and the cluster file for each start, and gives
 * a new cluster the file's content. A cluster that has data continues with the file that it has last applied.
 */

import { once } from 'node:events';
import * as vscode from 'vscode';
import { TaskQueue } from '../../base/async/taskQueue.ts';
import { errorMessage } from '../../base/errors.ts';
import type { ClusterProfile } from '../../client/model.ts';
import type { ServerOptions } from '../../cluster/server/control.ts';
import type { ClusterStatus } from '../../services/clusters/embedded/clusterStatus.ts';
import type { ClusterDataPaths } from '../../services/clusters/embedded/dataPaths.ts';
import type { EmbeddedSecurity } from '../../services/clusters/embedded/embeddedSecurity.ts';
import type { PlanRequest } from '../../services/clusters/embedded/lifecycleHost.ts';
import type { PendingChanges } from '../../services/clusters/embedded/pendingChanges.ts';
import { planPortMoves } from '../../services/clusters/embedded/planPortMoves.ts';
import {
  executePreparation,
  planPreparation,
  type StoredStart,
} from '../../services/clusters/embedded/preparation.ts';
import { type FileSelection, selectStartFile } from '../../services/clusters/embedded/selectStartFile.ts';
import { avoidDeniedRegistryPort } from '../../services/clusters/embedded/serverOptions.ts';
import {
  countBrokers,
  findRestartReason,
  listMovableBrokerPorts,
  planStart,
  type RestartReason,
  type StartPlan,
  type StartSources,
  startsRegistry,
  usesDefaultRegistryPort,
  withBrokerCount,
} from '../../services/clusters/embedded/startPlan.ts';
import { readAppliedFile, writeAppliedFile } from '../../services/project/appliedFile.ts';
import { type Baseline, listFileEntries } from '../../services/project/baseline.ts';
import type { ClusterFile } from '../../services/project/clusterFile.ts';
import type { LoadedClusterFile } from '../../services/project/loadClusterFile.ts';
import { readSeedState, type SeedState, writeSeedState } from '../../services/project/seedMarker.ts';
import type { ClusterConnection } from '../commands/clusterConnection.ts';
import { runCommand } from '../commands/runCommand.ts';
import { showNotice } from '../common/showNotice.ts';
import { notifyRegistryMoved, notifySeedUnfinished, notifyStartFailed } from './clusterNotifications.ts';
import { confirmFileChanges } from './lifecyclePrompts.ts';
import { resolveDeniedRegistryPort } from './portConflict.ts';
import { findProjectFile, listWorkspaceRoots, loadProjectFile, notifyFileError } from './projectFile.ts';
import { listExplicitSettings, readClusterSettings, readSettingSources } from './settings.ts';

const registryMovedKey = 'eddy.cluster.registryMoved';
const baselineKeyPrefix = 'eddy.project.baseline.';

interface StoredBaseline {
  /** The user can change the address of a saved cluster. */
  readonly address: string;
  readonly baseline: Baseline;
}

export interface ClusterProjectDependencies {
  readonly storagePaths: ClusterDataPaths;
  readonly workspaceState: vscode.Memento;
  readonly log: vscode.LogOutputChannel;
  /**
   * Builds the security configuration from the current settings.
   * @throws {Error} If the keys cannot be created or read.
   */
  readSecurity(): Promise<EmbeddedSecurity>;
}

export class ClusterProject {
  readonly #dependencies: ClusterProjectDependencies;
  readonly #pendingChanged = new vscode.EventEmitter<void>();
  readonly #onDidChangeFile: () => void;
  /** The ports that the system has denied and the user has chosen to replace, until the window closes. */
  readonly #deniedRegistryPorts = new Set<number>();
  readonly #writes = new TaskQueue();
  #file: LoadedClusterFile | undefined;
  #baseline: Baseline = {};
  /** The sources of the last start. */
  #sources: StartSources | undefined;
  /** The number of brokers of the last start, which the stored data can dictate. */
  #brokerCount: number | undefined;
  #stored: StoredStart | undefined;
  /** The directory of the cluster's data, with the copy of the applied file. A temporary cluster has none. */
  #directory: string | undefined;
  #confirmed: FileSelection | undefined;
  #unavailableRegistryPort: number | undefined;
  #pending: PendingChanges | undefined;
  #preparation = new AbortController();

  readonly onDidChangePending = this.#pendingChanged.event;

  constructor(dependencies: ClusterProjectDependencies, onDidChangeFile: () => void) {
    this.#dependencies = dependencies;
    this.#onDidChangeFile = onDidChangeFile;
  }

  /** The cluster file as it was last applied. The file on disk can be newer. */
  get file(): LoadedClusterFile | undefined {
    return this.#file;
  }

  /** Undefined if the cluster does not run, or the file has errors. */
  get pending(): PendingChanges | undefined {
    return this.#pending;
  }

  set pending(pending: PendingChanges | undefined) {
    this.#pending = pending;
    this.#pendingChanged.fire();
  }

  /** Returns the reason why the running cluster must restart to match the file, if it must. */
  findRestartReason(file: LoadedClusterFile | undefined): RestartReason | undefined {
    if (this.#sources === undefined) return undefined;
    const hasFile = (file ?? this.#sources.file) !== undefined;
    if (hasFile && this.countBrokers(file) !== this.#brokerCount) return 'brokers';
    return findRestartReason(withBrokerCount(this.#sources, this.#brokerCount), file);
  }

  /** Returns the number that the file and the current settings select. Undefined before the first start. */
  countBrokers(file: LoadedClusterFile | undefined): number | undefined {
    return this.#sources && countBrokers({ ...this.#sources, ...readSettingSources(), file });
  }

  /** Returns whether a start with this content and the current settings has a schema registry. */
  startsRegistry(content: ClusterFile): boolean {
    return startsRegistry(content, readSettingSources());
  }

  /** Returns why the running cluster has no registry. Undefined if applying this content starts one. */
  describeNoRegistry(content: ClusterFile): string | undefined {
    if (!this.startsRegistry(content))
      return vscode.l10n.t(
        'The setting {0} turns the schema registry off. Set a port there, and restart the cluster.',
        'eddy.cluster.schemaRegistry.port',
      );
    if (this.#unavailableRegistryPort === undefined) return undefined;
    return vscode.l10n.t(
      'Port {0} of the schema registry is not available. Free it or set another port, and restart the cluster.',
      String(this.#unavailableRegistryPort),
    );
  }

  /** Returns false after notifying the user that a start would reject the cluster file. */
  async checkFile(): Promise<boolean> {
    const { log } = this.#dependencies;
    const path = findProjectFile(log);
    try {
      if (path !== undefined && this.#confirmed === undefined) await loadProjectFile(path);
      return true;
    } catch (error) {
      void notifyFileError(error, path ?? '', log, (reason) =>
        vscode.l10n.t('The cluster was not restarted, because it could not start again: {0}', reason),
      );
      return false;
    }
  }

  /** Makes the starts within `restart` use this file, whose changes the user has confirmed. */
  async startWith(file: LoadedClusterFile | undefined, restart: () => Promise<void>): Promise<void> {
    this.#confirmed = { file };
    try {
      await restart();
    } finally {
      this.#confirmed = undefined;
    }
  }

  /** Stores the file for the next start. The cluster must run in this window. Never rejects. */
  async markApplied(file: LoadedClusterFile | undefined): Promise<void> {
    this.#file = file;
    this.#onDidChangeFile();
    await this.#storeApplied();
  }

  /** @param other a cluster other than this window's embedded one, whose baseline is stored with its data */
  getBaseline(other: ClusterProfile | undefined): Baseline {
    if (other === undefined) return this.#baseline;
    const stored = this.#dependencies.workspaceState.get<StoredBaseline>(baselineKeyPrefix + other.id);
    return stored?.address === other.bootstrapServers.join() ? stored.baseline : {};
  }

  async setBaseline(other: ClusterProfile | undefined, baseline: Baseline): Promise<void> {
    if (other !== undefined) {
      const stored: StoredBaseline = { address: other.bootstrapServers.join(), baseline };
      return await this.#dependencies.workspaceState.update(baselineKeyPrefix + other.id, stored);
    }
    this.#baseline = baseline;
    await this.#storeApplied();
  }

  /**
   * Returns undefined if the user cancels, or after notifying the user that the configuration is invalid.
   * @throws {Error} if the data directory cannot be read
   */
  async readStartPlan({ place, previous, brokerCount }: PlanRequest): Promise<StartPlan | undefined> {
    this.#preparation = new AbortController();
    const { log, readSecurity, storagePaths } = this.#dependencies;
    const security = await readSecurity().catch((error) => void notifyStartFailed(errorMessage(error), log));
    if (security === undefined) return undefined;
    const path = findProjectFile(log);
    const directory = place === 'disk' ? storagePaths.dataDirectory : undefined;
    this.#directory = directory;
    const applied =
      directory !== undefined && vscode.workspace.isTrusted ? await readAppliedFile(directory) : undefined;
    try {
      const persistence = place === 'disk' ? 'workspace' : 'none';
      const settings = { ...readClusterSettings(), persistence } as const;
      const explicitSettings = listExplicitSettings();
      const base = { settings, explicitSettings, security, dataDirectory: storagePaths.dataDirectory };
      // The user has selected the file in the attempt that has found the stored number of brokers.
      const repeated = brokerCount === undefined ? undefined : { file: this.#file, brokerCount };
      const selection =
        repeated ??
        this.#confirmed ??
        (await selectStartFile(base, {
          applied,
          continuesRun: previous !== undefined,
          l10n: vscode.l10n,
          loadFile: () => loadOptionalFile(path),
          reportInvalidFile: (error) =>
            void notifyFileError(error, path ?? '', log, (reason) =>
              vscode.l10n.t('The cluster starts with the file that was last applied: {0}', reason),
            ),
          confirmChanges: confirmFileChanges,
        }));
      if (selection === undefined) return undefined;
      const sources = withBrokerCount({ ...base, file: selection.file }, selection.brokerCount);
      const plan = planStart(sources, previous);
      if (sources.file !== undefined) log.info(`using ${sources.file.path}`);
      this.#sources = sources;
      this.#brokerCount = plan.options.ports.length;
      this.#file = sources.file;
      // A new cluster has the file's topics before a client can connect, and so before the first comparison.
      const appliedContent = applied?.content ?? { topics: sources.file?.content.topics ?? {} };
      this.#baseline = applied?.baseline ?? listFileEntries(appliedContent);
      this.#stored = applied && { applied, topics: plan.options.topics };
      const options = await this.#avoidServicePorts(sources, plan.options, previous !== undefined);
      const topics = applied === undefined ? options.topics : [];
      return { ...plan, options: avoidDeniedRegistryPort({ ...options, topics }, this.#deniedRegistryPorts) };
    } catch (error) {
      const describe = (reason: string) => vscode.l10n.t('Could not start the Kafka cluster: {0}', reason);
      if (path === undefined) void notifyStartFailed(errorMessage(error), log);
      else void notifyFileError(error, path, log, describe);
      return undefined;
    }
  }

  /** Returns the number of brokers that a restart would use, or undefined if it is unknown. */
  async readBrokerCount(): Promise<number | undefined> {
    const path = findProjectFile(this.#dependencies.log);
    try {
      const selection = this.#confirmed ?? { file: await loadOptionalFile(path) };
      return this.countBrokers(selection.file);
    } catch {
      // The start reports the invalid configuration.
      return undefined;
    }
  }

  /** Prompts if the system has denied the registry's port. Returns true if later starts use another one. */
  async replaceDeniedRegistryPort(status: ClusterStatus): Promise<boolean> {
    const port =
      status.kind === 'running' ? await resolveDeniedRegistryPort(status.schemaRegistry) : undefined;
    if (port !== undefined) this.#deniedRegistryPorts.add(port);
    return port !== undefined;
  }

  /**
   * Resolves when the file's topics, schemas, ACLs and seed messages are there, or after `cancel`. After a
   * failure, the user is notified and the cluster keeps running, so that it can be inspected.
   */
  async prepare(options: ServerOptions, connection: ClusterConnection | undefined): Promise<void> {
    if (connection === undefined) return;
    const { file } = this;
    const { log } = this.#dependencies;
    const { signal } = this.#preparation;
    this.#unavailableRegistryPort =
      connection.registry === undefined ? options.schemaRegistryPort : undefined;
    if (file === undefined) return await this.markApplied(undefined);
    const seedState = this.#stored && (await readSeedState(this.#dependencies.storagePaths.dataDirectory));
    const lacksSchemas = this.#unavailableRegistryPort !== undefined && file.content.schemas !== undefined;
    const isUnseeded = this.#stored === undefined || seedState === 'deferred';
    const defersSeeds = isUnseeded && lacksSchemas && Boolean(file.content.seed?.length);
    const plan = planPreparation(file, options, this.#stored, isUnseeded && !defersSeeds);
    if (seedState === 'unfinished') void notifySeedUnfinished();
    const finalState = defersSeeds ? 'deferred' : undefined;
    await this.setSeedState(plan.file.content.seed?.length ? 'unfinished' : finalState);
    await this.markApplied(plan.fileToStore);
    const registryAdvice = this.describeNoRegistry(file.content);
    if (lacksSchemas) {
      const skipped = defersSeeds
        ? vscode.l10n.t('The schemas were not registered, so the seed files wait for the next start.')
        : vscode.l10n.t('The schemas of the cluster file were not registered.');
      void showNotice('warning', `${skipped} ${registryAdvice}`);
    }
    const run = async (): Promise<void> => {
      const target = { ...connection, registryAdvice };
      const result = await executePreparation(plan, target, signal, (warning) => log.warn(warning));
      if (result === 'pending') log.info(`${file.path} has pending changes`);
      await this.setSeedState(finalState);
    };
    const preparation = run().catch((error: unknown) => {
      if (signal.aborted) return;
      void notifyFileError(error, file.path, log, (reason) =>
        vscode.l10n.t('The cluster is running, but some of its data is missing: {0}', reason),
      );
    });
    await Promise.race([preparation, once(signal, 'abort')]);
    if (signal.aborted) return;
    // The side bar has read the ACLs and schemas before they were created.
    void runCommand('eddy.refresh');
  }

  /** Removes the messages, and runs the seed files of the applied file again. */
  async reseed<Result>(
    { service, registry }: ClusterConnection,
    removeMessages: () => Promise<Result>,
  ): Promise<Result> {
    const { file } = this;
    const target = { service, registry, log: (warning: string) => this.#dependencies.log.warn(warning) };
    const { reseedCluster } = await import('../../services/project/seedCluster.ts');
    const result = await reseedCluster(file, target, async () => {
      await this.setSeedState(file?.content.seed?.length ? 'unfinished' : undefined);
      return await removeMessages();
    });
    await this.setSeedState(undefined);
    return result;
  }

  /** Call this before the cluster stops. Otherwise the stop would wait for the seed files. */
  cancel(): void {
    this.#preparation.abort();
  }

  async #storeApplied(): Promise<void> {
    const directory = this.#directory;
    if (directory === undefined) return;
    const applied = { content: {}, ...this.#file, baseline: this.#baseline };
    await this.#writes
      .run(() => writeAppliedFile(directory, applied))
      .catch((error: unknown) =>
        this.#dependencies.log.warn(`could not store the applied cluster file: ${errorMessage(error)}`),
      );
  }

  /** Never rejects, because a reset can replace the marker's effect. */
  async setSeedState(state: SeedState): Promise<void> {
    if (this.#directory !== undefined) await writeSeedState(this.#directory, state).catch(() => {});
  }

  /** @param continuesRun true if the brokers must keep the ports of the previous run */
  async #avoidServicePorts(
    sources: StartSources,
    options: ServerOptions,
    continuesRun: boolean,
  ): Promise<ServerOptions> {
    const { log, workspaceState } = this.#dependencies;
    const { ports, schemaRegistryPort } = options;
    const movable = continuesRun ? [] : [...listMovableBrokerPorts(sources, options)];
    if (schemaRegistryPort && usesDefaultRegistryPort(sources)) movable.push(schemaRegistryPort);
    const moves = await planPortMoves(listWorkspaceRoots(), movable);
    for (const [port, { newPort, path }] of moves) {
      const isRegistry = port === schemaRegistryPort;
      log.info(
        `${isRegistry ? 'the schema registry' : 'a broker'} uses port ${newPort}, because ${path} uses ${port}`,
      );
      if (!isRegistry || workspaceState.get(registryMovedKey) !== undefined) continue;
      await workspaceState.update(registryMovedKey, true);
      void notifyRegistryMoved(path, port, newPort);
    }
    const move = (port: number): number => moves.get(port)?.newPort ?? port;
    return {
      ...options,
      ports: ports.map(move),
      schemaRegistryPort: schemaRegistryPort && move(schemaRegistryPort),
    };
  }
}

async function loadOptionalFile(path: string | undefined): Promise<LoadedClusterFile | undefined> {
  return path === undefined ? undefined : await loadProjectFile(path);
}
