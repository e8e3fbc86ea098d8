/**
 * This window's local cluster. It connects the lifecycle of the embedded cluster to VS Code, or attaches to a
 * cluster that another window or process runs.
 */

import * as vscode from 'vscode';
import type { ClusterProfile, ClusterSecurity } from '../../client/model.ts';
import type { DataRequest, ServerOptions } from '../../cluster/server/control.ts';
import type { NamingPolicy } from '../../formats/naming/policy.ts';
import {
  type AttachedCluster,
  AttachedClusterMonitor,
} from '../../services/clusters/embedded/attachedClusterMonitor.ts';
import { AttachedControl } from '../../services/clusters/embedded/attachedControl.ts';
import type { ClusterControl } from '../../services/clusters/embedded/clusterControl.ts';
import { ClusterLifecycle, type LaunchOptions } from '../../services/clusters/embedded/clusterLifecycle.ts';
import type { ClusterStatus, PortConflict } from '../../services/clusters/embedded/clusterStatus.ts';
import type { ClusterDataPaths } from '../../services/clusters/embedded/dataPaths.ts';
import { EmbeddedCluster, type StartResult } from '../../services/clusters/embedded/embeddedCluster.ts';
import { type EmbeddedSecurity, noSecurity } from '../../services/clusters/embedded/embeddedSecurity.ts';
import type {
  DataPlace,
  LifecycleHost,
  PlanRequest,
  UnavailablePort,
} from '../../services/clusters/embedded/lifecycleHost.ts';
import type { LifecycleCommand } from '../../services/clusters/embedded/lifecycleTable.ts';
import { hasRunningMajority } from '../../services/clusters/embedded/majority.ts';
import { findRegistry } from '../../services/clusters/embedded/probe.ts';
import { RunTracker } from '../../services/clusters/embedded/runTracker.ts';
import { readAutoCreateTopics } from '../../services/clusters/embedded/serverOptions.ts';
import type { LoadedClusterFile } from '../../services/project/loadClusterFile.ts';
import { withStartupMarker } from '../../services/project/startupMarker.ts';
import { createClusterWorker } from '../../services/threads/controlChannel.ts';
import type { ClusterConnection } from '../commands/clusterConnection.ts';
import { notifyLifecycle, notifyRestored } from './clusterNotifications.ts';
import { ClusterProject, type ClusterProjectDependencies } from './clusterProject.ts';
import { createConnection, getConnectionKey, localProfile } from './createConnection.ts';
import { chooseBrokerCount, confirmDiscard } from './lifecyclePrompts.ts';
import { inspectPortConflict, notifyPortConflict } from './portConflict.ts';
import { hasSelectedDisk, onDidChangeConfiguredPlace, readConfiguredPlace } from './settings.ts';
import { StorageWarnings } from './storageWarnings.ts';

export interface LocalClusterDependencies extends ClusterProjectDependencies {
  /** The bundle that runs the brokers. */
  readonly workerFile: string;
  readonly listSavedClusters: NonNullable<ClusterProfile['listOtherClusters']>;
}

export class LocalCluster implements vscode.Disposable {
  readonly storagePaths: ClusterDataPaths;
  readonly project: ClusterProject;
  readonly #log: vscode.LogOutputChannel;
  readonly #embedded: EmbeddedCluster;
  readonly #storageWarnings: StorageWarnings;
  readonly #listSavedClusters: LocalClusterDependencies['listSavedClusters'];
  readonly #lifecycle: ClusterLifecycle;
  readonly #connectionChanged = new vscode.EventEmitter<void>();
  readonly #statusChanged = new vscode.EventEmitter<void>();
  readonly #placeListener = onDidChangeConfiguredPlace(() => this.#statusChanged.fire());
  readonly #focusListener = vscode.window.onDidChangeWindowState(({ focused }) => {
    if (focused && this.status.kind === 'stopped') void this.#lifecycle.refreshSavedData();
  });
  #conflict: PortConflict | undefined;
  #afterConflict: (() => unknown) | undefined;
  #naming: NamingPolicy | undefined;
  #security = noSecurity;
  /** The credentials for a cluster that another window or process runs. */
  #attachClient: ClusterSecurity = {};
  #attachment: AttachedClusterMonitor | undefined;
  #attachedControl: AttachedControl | undefined;
  #connection: { readonly key: string; readonly value: ClusterConnection } | undefined;
  #pendingStart: Promise<void> | undefined;
  #lastStatusKind: ClusterStatus['kind'] | undefined;

  readonly onDidChangeConnection = this.#connectionChanged.event;
  readonly onDidChangeStatus = this.#statusChanged.event;

  constructor(dependencies: LocalClusterDependencies) {
    const { workerFile, storagePaths, workspaceState, log } = dependencies;
    this.storagePaths = storagePaths;
    this.#log = log;
    this.#listSavedClusters = dependencies.listSavedClusters;
    this.project = new ClusterProject(dependencies, () => this.#statusChanged.fire());
    const runTracker = new RunTracker(storagePaths, workspaceState);
    this.#storageWarnings = new StorageWarnings(log, () =>
      this.#restartPrevious({ place: 'disk', restoresStrays: true }),
    );
    this.#embedded = new EmbeddedCluster(
      () => createClusterWorker(workerFile),
      () => this.#update(),
      (line, loss) => this.#storageWarnings.log(line, loss),
    );
    this.#lifecycle = new ClusterLifecycle(this.#embedded, storagePaths, runTracker, this.#createHost());
    this.#update();
    void this.#trackStart(this.#lifecycle.open());
  }

  /** Undefined unless a cluster runs here or is attached. */
  get connection(): ClusterConnection | undefined {
    return this.#connection?.value;
  }

  get status(): ClusterStatus {
    const { state, bootstrapServers } = this.#embedded;
    const { savedData } = this.#lifecycle;
    if (this.#attachment !== undefined) {
      const { cluster, isAlive } = this.#attachment;
      if (!isAlive) return { kind: 'gone', owner: cluster.owner };
      return { kind: 'attached', ...cluster, services: this.#attachedControl, savedData };
    }
    if (state.kind === 'stopped') {
      // Its rows promise that the next start restores the saved data.
      return { ...state, ...(readConfiguredPlace() === 'disk' && { savedData }), conflict: this.#conflict };
    }
    return state.kind === 'running' ? { ...state, bootstrapServers, isTemporary: !this.isPersistent } : state;
  }

  /** The nodes and events of the embedded cluster. Undefined unless it runs in this window. */
  get embedded(): EmbeddedCluster['control'] {
    return this.#embedded.control;
  }

  /** The nodes and clients. Undefined unless an Eddy cluster runs in this window or is attached. */
  get control(): ClusterControl | undefined {
    return (
      this.#embedded.control ?? (this.#attachedControl?.nodes.length ? this.#attachedControl : undefined)
    );
  }

  /** The broker configs from the cluster file. Undefined unless the cluster runs in this window. */
  get brokerConfigs(): ServerOptions['configs'] {
    return this.status.kind === 'running' ? this.#lifecycle.options?.configs : undefined;
  }

  /** Kafka's `auto.create.topics.enable`. Undefined unless the cluster runs in this window. */
  get autoCreatesTopics(): boolean | undefined {
    return this.status.kind === 'running' ? readAutoCreateTopics(this.#lifecycle.options) : undefined;
  }

  /** The workspace's cluster file. Undefined unless a cluster runs here or is attached. */
  get projectFile(): LoadedClusterFile | undefined {
    return this.connection && this.project.file;
  }

  /** Resolves when the current start has ended. Undefined if there is none. */
  get pendingStart(): Promise<void> | undefined {
    return this.#pendingStart;
  }

  /** Whether the embedded cluster last started on disk. */
  get isPersistent(): boolean {
    return this.#lifecycle.options?.storage !== undefined;
  }

  /** The data directory of the embedded cluster, while it runs on disk. */
  get directory(): string | undefined {
    return this.#lifecycle.state === 'onDisk' ? this.storagePaths.dataDirectory : undefined;
  }

  /** The security configuration of the last start. */
  get security(): EmbeddedSecurity {
    return this.#security;
  }

  /** Resolves when the cluster file's content is there, or the start has failed. Never rejects. */
  start(options?: LaunchOptions): Promise<void> {
    return this.#runStart('start', options);
  }

  /** Stops the embedded cluster, or detaches from the attached one. */
  async stop(): Promise<void> {
    if (this.#lifecycle.state === 'temporary' && !(await confirmDiscard('stop', false))) return;
    this.#detach();
    this.project.cancel();
    await this.#lifecycle.run('stop');
  }

  /** Restarts with the stored data and the current settings. */
  async restart(place = readConfiguredPlace()): Promise<void> {
    if (this.#lifecycle.state === 'temporary' && !(await confirmDiscard('restart', false))) return;
    if (this.status.kind === 'running') this.project.cancel();
    await this.#runStart('restart', { place });
  }

  /** Restarts with the data, and applies only the settings for security and the registry. */
  async restartOnSamePorts(place: DataPlace = this.isPersistent ? 'disk' : 'none'): Promise<void> {
    if (this.status.kind === 'running') await this.#restartPrevious({ place });
  }

  discardAndStop(): Promise<void> {
    this.project.cancel();
    return this.#lifecycle.run('discardAndStop');
  }

  discardAndRestart(): Promise<void> {
    this.project.cancel();
    return this.#runStart('discardAndRestart');
  }

  deleteSavedData(): Promise<void> {
    return this.#lifecycle.run('deleteSaved');
  }

  /** Attaches to the cluster that has caused the current port conflict, if there is one. */
  attachToPortOwner(): void {
    const cluster = this.#conflict?.cluster;
    if (cluster === undefined) return;
    this.#attachClient = cluster.security;
    this.#attach(cluster);
  }

  /** If there is a port conflict, runs the action when the embedded cluster has started after all. */
  continueAfterConflict(action: () => unknown): void {
    this.#afterConflict = this.#conflict && action;
  }

  /** Removes the messages, and runs the seed files again. Returns the retained topics of Kafka Connect. */
  async reset(): Promise<readonly string[]> {
    return await this.project.reseed(await this.#requireEmbedded(), () => this.#embedded.resetMessages());
  }

  /** Saves or restores a snapshot. A restore replaces the connection, which caches metadata and schemas. */
  async manageData(request: DataRequest): ReturnType<EmbeddedCluster['manageData']> {
    await this.#requireEmbedded();
    const response = await this.#embedded.manageData(request);
    if (request.type === 'saveSnapshot' || response.expiringTopics !== undefined) return response;
    await this.project.setSeedState(undefined);
    this.#update({ reconnects: true });
    return response;
  }

  /** Stops the embedded cluster, so that another window can start it with the same data. */
  handOver(): Promise<void> {
    return this.#lifecycle.run('close');
  }

  /** Sets the naming convention that the cluster enforces, now and after each start. Never rejects. */
  async enforceNaming(policy: NamingPolicy | undefined): Promise<void> {
    this.#naming = policy;
    try {
      await this.#embedded.enforceNaming(policy);
    } catch (error) {
      this.#log.error(`could not send the naming convention to the cluster: ${error}`);
    }
  }

  /** Stops the cluster on deactivation. Resolves when the worker has ended. */
  async close(): Promise<void> {
    this.#detach();
    await this.#lifecycle.run('close');
    await this.connection?.service.close();
  }

  dispose(): void {
    this.#placeListener.dispose();
    this.#focusListener.dispose();
    this.#connectionChanged.dispose();
    this.#statusChanged.dispose();
  }

  async #restartPrevious(options: LaunchOptions): Promise<void> {
    if (this.#lifecycle.state === 'temporary' && !(await confirmDiscard('restart', false))) return;
    await this.#runStart('restart', { ...options, previous: this.#lifecycle.options });
  }

  /** Runs a command that ends with a start. An attached cluster stays as it is. */
  async #runStart(command: LifecycleCommand, options?: LaunchOptions): Promise<void> {
    if (this.#attachment?.isAlive === true) return await this.#pendingStart;
    this.#detach();
    await this.#trackStart(this.#lifecycle.run(command, options));
  }

  async #trackStart(command: Promise<void>): Promise<void> {
    const start = command.finally(() => {
      if (this.#pendingStart === start) this.#pendingStart = undefined;
    });
    this.#pendingStart = start;
    await start;
  }

  #createHost(): LifecycleHost {
    return {
      chooseBrokerCount,
      readConfiguredPlace,
      hasSelectedDisk,
      readConfiguredBrokerCount: () => this.project.readBrokerCount(),
      checkClusterFile: () => this.project.checkFile(),
      plan: (request) => this.#plan(request),
      launch: (options, start) => {
        const startup = { file: this.project.file, options, log: (line: string) => this.#log.warn(line) };
        return withStartupMarker(startup, () => this.#launch(options, start));
      },
      attach: async (bootstrapServers) => {
        if ((await this.#plan({ place: 'disk' })) === undefined) return;
        const owner = vscode.l10n.t('another window or process running Eddy');
        const schemaRegistry = await findRegistry(bootstrapServers, this.#attachClient);
        this.#attach({ bootstrapServers, owner, schemaRegistry, sharesData: true });
      },
      showPortConflict: (port, options) => this.#showPortConflict(port, options),
      notify: (notice) => void notifyLifecycle(notice, this.isPersistent, this.#log),
      onDidChangeSavedData: () => this.#statusChanged.fire(),
    };
  }

  async #plan(request: PlanRequest): Promise<ServerOptions | undefined> {
    this.#conflict = undefined;
    const plan = await this.project.readStartPlan(request);
    if (plan === undefined) return undefined;
    this.#security = plan.security;
    this.#attachClient = plan.attachClient;
    return { ...plan.options, ...(this.#naming && { naming: this.#naming }) };
  }

  async #launch(options: ServerOptions, start: () => Promise<StartResult>): Promise<StartResult> {
    const startMs = performance.now();
    this.#detach();
    const result = await start();
    if (result.kind !== 'running') return result;
    const elapsedMs = Math.round(performance.now() - startMs);
    this.#log.info(`cluster started in ${elapsedMs} ms at ${this.#embedded.bootstrapServers.join(',')}`);
    void this.#storageWarnings.notify();
    if (this.isPersistent && this.#lifecycle.savedData !== undefined) notifyRestored();
    await this.project.prepare(options, this.connection);
    void this.#offerOtherRegistryPort();
    void this.#afterConflict?.();
    this.#afterConflict = undefined;
    return result;
  }

  async #showPortConflict(port: UnavailablePort, options: ServerOptions): Promise<void> {
    this.#log.warn(`port ${port.port} is ${port.denial ?? 'in use'}`);
    this.#conflict = await inspectPortConflict(port, options, this.#attachClient);
    if (this.#conflict.isLocalEddy) this.attachToPortOwner();
    else void notifyPortConflict(this.#conflict);
  }

  /** Waits for the seed files of a pending start. */
  async #requireEmbedded(): Promise<ClusterConnection> {
    if (this.status.kind === 'running') await this.#pendingStart;
    if (this.status.kind === 'running' && this.connection !== undefined) return this.connection;
    throw new Error(vscode.l10n.t('The embedded cluster is not running in this window. Start it first.'));
  }

  async #offerOtherRegistryPort(): Promise<void> {
    const { options } = this.#lifecycle;
    const isReplaced = await this.project.replaceDeniedRegistryPort(this.status);
    if (isReplaced && this.#lifecycle.options === options) await this.restartOnSamePorts();
  }

  #attach({ bootstrapServers, owner, schemaRegistry, sharesData }: AttachedCluster): void {
    this.#detach();
    const cluster = { bootstrapServers, owner, schemaRegistry, sharesData };
    const attachment = new AttachedClusterMonitor(cluster, () => {
      this.#log.info(`the cluster of ${owner} is ${attachment.isAlive ? 'reachable again' : 'unreachable'}`);
      this.#update();
    });
    this.#attachment = attachment;
    this.#conflict = undefined;
    this.#afterConflict = undefined;
    this.#log.info(`attached to the cluster of ${owner}`);
    this.#update();
  }

  #detach(): void {
    if (this.#attachment === undefined) return;
    this.#attachment.close();
    this.#attachment = undefined;
    this.#update();
  }

  /** Opens or closes the connection to match the status, and notifies the listeners. */
  #update({ reconnects = false } = {}): void {
    const { status } = this;
    const security = status.kind === 'running' ? this.#security.internalClient : this.#attachClient;
    const profile = localProfile(status, security, this.#listSavedClusters);
    const key = getConnectionKey(profile);
    if (status.kind !== 'running' && this.#lastStatusKind === 'running') this.project.cancel();
    if (reconnects || key !== (this.#connection?.key ?? '')) {
      void this.connection?.service.close();
      this.#attachedControl?.dispose();
      const hasMajority = () => this.embedded === undefined || hasRunningMajority(this.embedded.nodes);
      const value = profile && createConnection(profile, this.project, hasMajority);
      this.#connection = value && { key, value };
      this.#attachedControl = value && status.kind === 'attached' ? this.#controlAttached(value) : undefined;
      this.#connectionChanged.fire();
    }
    if (status.kind !== this.#lastStatusKind) {
      void vscode.commands.executeCommand('setContext', 'eddy.cluster.state', status.kind);
      if (status.kind === 'failed' && this.#lastStatusKind === 'running') this.#lifecycle.reportCrash(status);
      this.#lastStatusKind = status.kind;
    }
    this.#statusChanged.fire();
  }

  #controlAttached({ service }: ClusterConnection): AttachedControl {
    return new AttachedControl(service, {
      onChange: () => this.#statusChanged.fire(),
      onRegistry: (url) => void this.#attachment?.updateRegistry(url, this.#attachClient),
      onError: (reason) => this.#log.warn(`could not read the attached cluster's nodes: ${reason}`),
    });
  }
}
