/**
 * The configuration of the local cluster: reads the settings and the cluster file for each start, and gives
 * a new cluster the file's content. A cluster that has data continues with the file that it has last applied.
 */

import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import { listMemoryFiles } from '../../base/memoryFilePaths.ts';
import type { ServerOptions } from '../../cluster/server/control.ts';
import type { ClusterStatus } from '../../services/clusters/embedded/clusterStatus.ts';
import type { ClusterDataPaths } from '../../services/clusters/embedded/dataPaths.ts';
import type { EmbeddedSecurity } from '../../services/clusters/embedded/embeddedSecurity.ts';
import { isLockedByOtherProcess } from '../../services/clusters/embedded/handOver.ts';
import type { PlanRequest } from '../../services/clusters/embedded/lifecycleHost.ts';
import type { PendingChanges } from '../../services/clusters/embedded/pendingChanges.ts';
import { planPortMoves } from '../../services/clusters/embedded/planPortMoves.ts';
import { type DataPlace, getPlaceDirectory } from '../../services/clusters/embedded/savedDataStore.ts';
import { avoidDeniedRegistryPort } from '../../services/clusters/embedded/serverOptions.ts';
import {
  findRestartReason,
  listMovableBrokerPorts,
  planStart,
  type RestartReason,
  type StartPlan,
  type StartSources,
  usesDefaultRegistryPort,
} from '../../services/clusters/embedded/startPlan.ts';
import { type AppliedFile, readAppliedFile, writeAppliedFile } from '../../services/project/appliedFile.ts';
import type { LoadedClusterFile } from '../../services/project/loadClusterFile.ts';
import { runCommand } from '../commands/runCommand.ts';
import { showNotice } from '../common/showNotice.ts';
import type { ClusterConnection } from './clusterAccess.ts';
import { notifyRegistryMoved, notifySeedInterrupted, notifyStartFailed } from './clusterNotifications.ts';
import { resolveDeniedRegistryPort } from './portConflict.ts';
import { findProjectFile, listWorkspaceRoots, loadProjectFile, notifyFileError } from './projectFile.ts';
import { type FileSelection, selectStartFile } from './selectStartFile.ts';
import { listExplicitSettings, readClusterSettings } from './settings.ts';

const registryMovedKey = 'eddy.cluster.registryMoved';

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
  #file: LoadedClusterFile | undefined;
  /** The sources of the last start. */
  #sources: StartSources | undefined;
  /** The applied file that the last start found with the data, and the topics that it did not create. */
  #stored: { readonly applied: AppliedFile; readonly topics: ServerOptions['topics'] } | undefined;
  /** The directory of the cluster's data, which also has the copy of the applied file. */
  #directory = '';
  #confirmed: FileSelection | undefined;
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
    return this.#sources && findRestartReason(this.#sources, file);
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
    await writeAppliedFile(this.#directory, file ?? { content: {} }).catch((error: unknown) =>
      this.#dependencies.log.warn(`could not store the applied cluster file: ${errorMessage(error)}`),
    );
  }

  /** Returns undefined if the user cancels, or after notifying the user that the configuration is invalid. */
  async readStartPlan({ place, previous, brokerCount }: PlanRequest): Promise<StartPlan | undefined> {
    this.#preparation = new AbortController();
    const { log, readSecurity, storagePaths } = this.#dependencies;
    const security = await readSecurity().catch((error) => void notifyStartFailed(errorMessage(error), log));
    if (security === undefined) return undefined;
    const path = findProjectFile(log);
    try {
      const persistence = place === 'disk' ? 'workspace' : 'memory';
      const configured = readClusterSettings();
      const settings = { ...configured, persistence, brokers: brokerCount ?? configured.brokers } as const;
      const explicitSettings = new Set(listExplicitSettings());
      if (brokerCount !== undefined) explicitSettings.add('brokers');
      const applied = await this.#readApplied(place);
      const base = { settings, explicitSettings, security, dataDirectory: storagePaths.dataDirectory };
      const selection =
        this.#confirmed ??
        (await selectFile(path, applied && { ...base, file: toLoadedFile(applied) }, previous !== undefined));
      if (selection === undefined) return undefined;
      const sources = { ...base, ...selection };
      const plan = planStart(sources, previous);
      if (sources.file !== undefined) log.info(`using ${sources.file.path}`);
      this.#sources = sources;
      this.#file = sources.file;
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
    if (this.#sources === undefined) return undefined;
    const configured = { settings: readClusterSettings(), explicitSettings: listExplicitSettings() };
    const path = findProjectFile(this.#dependencies.log);
    try {
      const selection = this.#confirmed ?? (await selectFile(path, undefined, false));
      return planStart({ ...this.#sources, ...configured, ...selection }).options.ports.length;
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
   * A cluster that has data gets no changes. They are pending until the user applies them.
   * @param isRestored whether an in-memory cluster has its saved data
   */
  async prepare(
    options: ServerOptions,
    connection: ClusterConnection | undefined,
    isRestored: boolean,
  ): Promise<void> {
    if (connection === undefined) return;
    const { file } = this;
    const { log } = this.#dependencies;
    const { signal } = this.#preparation;
    const applied = isRestored || options.storage !== undefined ? this.#stored?.applied : undefined;
    await this.markApplied(file && applied ? withTopics(file, applied) : file);
    if (file === undefined) return;
    const { bootstrapServers, security = {}, schemaRegistry } = connection.service.profile;
    const cluster = {
      options: { ...options, topics: this.#stored?.topics ?? options.topics },
      security,
      bootstrapServers,
      registryUrl: schemaRegistry?.url,
      signal,
      log: (message: string) => log.warn(message),
    };
    const content = isRestored ? { ...file.content, seed: [] } : file.content;
    if (
      options.schemaRegistryPort !== undefined &&
      schemaRegistry === undefined &&
      content.schemas !== undefined
    ) {
      const message = vscode.l10n.t(
        'The schemas of the cluster file were not registered, because port {0} is not available. Set another port for the schema registry.',
        String(options.schemaRegistryPort),
      );
      void showNotice('warning', message);
    }
    const run = async (): Promise<void> => {
      signal.throwIfAborted();
      if (applied !== undefined) {
        const { planForRunningCluster } = await import(
          '../../services/clusters/embedded/planForRunningCluster.ts'
        );
        const plan = await planForRunningCluster(file, connection, applied.content, options.ports.length);
        // The seed files of a cluster on disk wait too, because they need the topics and schemas.
        if (plan.changes.length > 0) return log.info(`${file.path} has pending changes`);
      }
      const { prepareCluster } = await import('../../services/project/prepareCluster.ts');
      const onSkipped = (change: string): void =>
        log.warn(`pending, because it can delete messages: ${change}`);
      await prepareCluster({ ...file, content }, cluster, { allowsDeletion: false, onSkipped });
    };
    const preparation = run().catch((error: unknown) => {
      if (signal.aborted) return;
      void notifyFileError(error, file.path, log, (reason) =>
        vscode.l10n.t('The cluster is running, but some of its data is missing: {0}', reason),
      );
    });
    await Promise.race([preparation, once(signal, 'abort')]);
    // The side bar has read the ACLs and schemas before they were created.
    if (!signal.aborted) void runCommand('eddy.refresh');
    // Only a cluster on disk runs unfinished seed files again.
    if (signal.reason === 'save' && options.storage === undefined && content.seed?.length)
      notifySeedInterrupted();
  }

  /**
   * Call this before the cluster stops. Otherwise the stop would wait for the seed files.
   * @param reason `save` if the incomplete data remains
   */
  cancel(reason?: 'save'): void {
    this.#preparation.abort(reason);
  }

  /** Returns undefined if the cluster has no data, or if its applied file is unknown. */
  async #readApplied(place: DataPlace): Promise<AppliedFile | undefined> {
    const { storagePaths } = this.#dependencies;
    this.#directory = getPlaceDirectory(storagePaths, place);
    const hasData =
      place === 'disk' ||
      // The lock is checked first, because its holder saves the file before it releases the lock.
      (await isLockedByOtherProcess(this.#directory)) ||
      listMemoryFiles(storagePaths.memoryFile).some((path) => existsSync(path));
    return hasData && vscode.workspace.isTrusted ? await readAppliedFile(this.#directory) : undefined;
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

/** @param continuesRun true for Reload Window and for restarts with data, which ignore the file on disk */
async function selectFile(
  path: string | undefined,
  applied: StartSources | undefined,
  continuesRun: boolean,
): Promise<FileSelection | undefined> {
  if (applied !== undefined && continuesRun) return { file: applied.file };
  const file = path === undefined ? undefined : await loadProjectFile(path);
  return applied === undefined ? { file } : await selectStartFile(applied, file);
}

function toLoadedFile({ path, content }: AppliedFile): LoadedClusterFile | undefined {
  return path === undefined ? undefined : { path, root: dirname(dirname(path)), content };
}

/** A start applies no topics, so the configs that were removed from them must remain known. */
function withTopics(file: LoadedClusterFile, { content: { topics = {} } }: AppliedFile): LoadedClusterFile {
  return { ...file, content: { ...file.content, topics } };
}
