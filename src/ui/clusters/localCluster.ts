/**
 * The lifecycle of this window's local cluster. It starts and stops the embedded cluster, or attaches to a
 * cluster that another window or process runs, and prompts the user when a start fails.
 */
import { dirname } from 'node:path';
import * as vscode from 'vscode';
import type { ClusterSecurity } from '../../client/model.ts';
import {
  type AttachedCluster,
  AttachedClusterMonitor,
} from '../../clusters/embedded/attachedClusterMonitor.ts';
import { AttachedControl } from '../../clusters/embedded/attachedControl.ts';
import type { ClusterControl } from '../../clusters/embedded/clusterControl.ts';
import type { ClusterStatus } from '../../clusters/embedded/clusterStatus.ts';
import type { ClusterDataPaths } from '../../clusters/embedded/dataPaths.ts';
import { EmbeddedCluster } from '../../clusters/embedded/embeddedCluster.ts';
import type { EmbeddedClusterControl, HoldControl } from '../../clusters/embedded/embeddedClusterControl.ts';
import { type EmbeddedSecurity, noSecurity } from '../../clusters/embedded/embeddedSecurity.ts';
import { requestHandOver } from '../../clusters/embedded/handOver.ts';
import { hasRunningMajority } from '../../clusters/embedded/majority.ts';
import {
  MemoryClusterTracker,
  removeExpiredMemoryFiles,
} from '../../clusters/embedded/memoryClusterTracker.ts';
import { findRegistry } from '../../clusters/embedded/probe.ts';
import { withFallbackPorts } from '../../clusters/embedded/serverOptions.ts';
import { createClusterWorker } from '../../host/controlChannel.ts';
import type { NamingPolicy } from '../../naming/policy.ts';
import type { LoadedClusterFile } from '../../project/loadClusterFile.ts';
import { withStartupMarker } from '../../project/startupMarker.ts';
import type { ServerOptions } from '../../server/control.ts';
import type { ClusterConnection } from './clusterAccess.ts';
import { notifyRestored, notifyStartFailed, offerRestart } from './clusterNotifications.ts';
import { ClusterProject, type ClusterProjectDependencies } from './clusterProject.ts';
import { createConnection, localProfile } from './createConnection.ts';
import { type PortConflictResolution, resolvePortConflict } from './portConflict.ts';
import { StorageWarnings } from './storageWarnings.ts';

export interface LocalClusterDependencies extends ClusterProjectDependencies {
  /** The bundle that runs the brokers. */
  readonly workerFile: string;
}

export class LocalCluster implements vscode.Disposable {
  readonly storagePaths: ClusterDataPaths;
  readonly project: ClusterProject;
  readonly #log: vscode.LogOutputChannel;
  readonly #embedded: EmbeddedCluster;
  readonly #storageWarnings: StorageWarnings;
  readonly #memoryTracker: MemoryClusterTracker;
  readonly #connectionChanged = new vscode.EventEmitter<void>();
  readonly #statusChanged = new vscode.EventEmitter<void>();
  /** The options of the last start. */
  #options: ServerOptions | undefined;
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
    this.project = new ClusterProject(dependencies, () => this.#statusChanged.fire());
    this.#memoryTracker = new MemoryClusterTracker(storagePaths.memoryFile, workspaceState);
    this.#storageWarnings = new StorageWarnings(log, () => this.#restoreStrayLogs());
    this.#embedded = new EmbeddedCluster(
      () => createClusterWorker(workerFile),
      () => this.#update(),
      (line, loss) => this.#storageWarnings.log(line, loss),
    );
    this.#update();
    void this.#resume();
  }

  /** Undefined unless a cluster runs here or is attached. */
  get connection(): ClusterConnection | undefined {
    return this.#connection?.value;
  }

  get status(): ClusterStatus {
    const state = this.#embedded.state;
    if (this.#attachment !== undefined) {
      const { cluster, isAlive } = this.#attachment;
      return isAlive
        ? { kind: 'attached', ...cluster, services: this.#attachedControl }
        : { kind: 'gone', owner: cluster.owner };
    }
    return state.kind === 'running' ? { ...state, bootstrapServers: this.#embedded.bootstrapServers } : state;
  }

  /** The nodes and events of the embedded cluster. Undefined unless it runs in this window. */
  get embedded(): (EmbeddedClusterControl & HoldControl) | undefined {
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
    return this.status.kind === 'running' ? this.#options?.configs : undefined;
  }

  /** Kafka's `auto.create.topics.enable`. Undefined unless the cluster runs in this window. */
  get autoCreatesTopics(): boolean | undefined {
    if (this.status.kind !== 'running') return undefined;
    const config = this.#options?.configs?.['auto.create.topics.enable'];
    return config === undefined ? this.#options?.autoCreateTopics : config.trim().toLowerCase() === 'true';
  }

  /** The workspace's cluster file. Undefined unless a cluster runs here or is attached. */
  get projectFile(): LoadedClusterFile | undefined {
    return this.connection && this.project.file;
  }

  /** Resolves when the current start has ended. Undefined if there is none. */
  get pendingStart(): Promise<void> | undefined {
    return this.#pendingStart;
  }

  /** Whether the data of the embedded cluster survives a stop. */
  get isPersistent(): boolean {
    return this.#options?.storage !== undefined;
  }

  /** The data directory of the embedded cluster, while it runs. */
  get directory(): string | undefined {
    if (this.#embedded.state.kind !== 'running') return undefined;
    return this.isPersistent ? this.storagePaths.dataDirectory : dirname(this.storagePaths.memoryFile);
  }

  /** The security configuration of the last start. */
  get security(): EmbeddedSecurity {
    return this.#security;
  }

  /**
   * Starts the embedded cluster with the settings and the cluster file, and prompts the user if a port is in
   * use. Resolves when the file's content is there. Never rejects.
   * @param previousOptions The options of an earlier run, whose brokers, ports and storage are reused.
   */
  start(previousOptions?: ServerOptions): Promise<void> {
    if (this.#attachment?.isAlive === true || this.#embedded.state.kind === 'running') {
      return this.#pendingStart ?? Promise.resolve();
    }
    this.#detach();
    this.#pendingStart ??= this.#startOrAttach(previousOptions).finally(() => {
      this.#pendingStart = undefined;
    });
    return this.#pendingStart;
  }

  /** Stops the embedded cluster, or detaches from the attached one. */
  async stop(): Promise<void> {
    if (this.#attachment === undefined) await this.#memoryTracker.markEnded();
    this.#detach();
    this.project.cancel();
    await this.#embedded.stop();
    this.#update();
  }

  /** Restarts with the applied cluster file, and the current settings for security and the registry. */
  async restartWithData({ keepsPorts = true } = {}): Promise<void> {
    const { state } = this.#embedded;
    if (state.kind !== 'running' || this.#options === undefined) return;
    const options = { ...this.#options, ports: state.nodes.map(({ port }) => port) };
    await this.#pendingStart;
    await this.#embedded.stop(true);
    await this.start(keepsPorts ? options : undefined);
  }

  /** Removes all messages, and runs the seed files again. Clients stay connected. */
  async reset(): Promise<void> {
    const connection = await this.#requireEmbedded();
    const { resetCluster } = await import('../../clusters/embedded/resetCluster.ts');
    await resetCluster(this.project.file, connection, () => this.#embedded.manageData({ type: 'reset' }));
  }

  async saveSnapshot(path: string): Promise<void> {
    await this.#requireEmbedded();
    await this.#embedded.manageData({ type: 'saveSnapshot', path });
  }

  /** Replaces the cluster's data. The connection is replaced too, because it caches metadata and schemas. */
  async restoreSnapshot(path: string): Promise<void> {
    await this.#requireEmbedded();
    await this.#embedded.manageData({ type: 'restoreSnapshot', path });
    this.#update({ reconnects: true });
  }

  /** Saves and stops the embedded cluster, so that another window can start it with the same data. */
  handOver(): Promise<void> {
    return this.#embedded.stop(true);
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

  /** Saves and stops the cluster on deactivation. Resolves when the worker has ended. */
  async close(): Promise<void> {
    this.#detach();
    await this.#embedded.stop(true);
    await this.connection?.service.close();
  }

  dispose(): void {
    this.#connectionChanged.dispose();
    this.#statusChanged.dispose();
  }

  /** Restores the in-memory cluster if it was saved recently, when the window closed. Never rejects. */
  async #resume(): Promise<void> {
    const previousCluster = await this.#memoryTracker.findPrevious();
    if (previousCluster.kind === 'fresh') return await this.start(previousCluster.options);
    if (previousCluster.kind === 'none') return;
    const reason = vscode.l10n.t('VS Code ended before the cluster was saved');
    await offerRestart({ reason, isPersistent: false }, this.#log, () => this.start());
  }

  /**
   * Starts the cluster. If another window already runs this workspace's cluster, attaches to it instead,
   * because a workspace has only one data directory.
   */
  async #startOrAttach(previousOptions: ServerOptions | undefined): Promise<void> {
    const { memoryFile } = this.storagePaths;
    const plan = await this.project.readStartPlan(previousOptions);
    if (plan === undefined) return;
    this.#security = plan.security;
    this.#attachClient = plan.attachClient;
    const options = {
      ...plan.options,
      ...(this.#naming && { naming: this.#naming }),
      ...(plan.options.storage === undefined && { memoryFile }),
    };
    const progressOptions = { location: { viewId: 'eddy.explorer' } };
    const bootstrapServers = await vscode.window.withProgress(progressOptions, async () => {
      await removeExpiredMemoryFiles(memoryFile);
      return await requestHandOver(options.storage?.directory ?? dirname(memoryFile));
    });
    if (bootstrapServers.length === 0) return await this.#startWith(options);
    const owner = vscode.l10n.t('another window or process running Eddy');
    const schemaRegistry = await findRegistry(bootstrapServers, plan.attachClient);
    this.#attach({ bootstrapServers, owner, schemaRegistry });
  }

  /** @param fallbacks Options to try in order if a port is unavailable, before the user is prompted. */
  async #startWith(options: ServerOptions, fallbacks: readonly ServerOptions[] = []): Promise<void> {
    const log = (message: string): void => this.#log.warn(message);
    const result = await withStartupMarker({ file: this.project.file, options, log }, () =>
      this.#launch(options),
    );
    switch (result.kind) {
      case 'running':
        return void this.#offerOtherRegistryPort(options);
      case 'failed':
        this.#log.error(`cluster did not start: ${result.reason}`);
        if (this.#embedded.state.kind === 'failed') void notifyStartFailed(result.reason, this.#log);
        return;
      case 'portUnavailable': {
        this.#log.warn(`port ${result.port} is ${result.denial ?? 'in use'}`);
        const [next, ...rest] = fallbacks;
        return next === undefined
          ? await this.#applyResolution(
              await resolvePortConflict(result, options, this.#attachClient),
              options,
            )
          : await this.#startWith(next, rest);
      }
    }
  }

  async #launch(options: ServerOptions): ReturnType<EmbeddedCluster['start']> {
    const startMs = performance.now();
    this.#options = options;
    const result = await this.#embedded.start(options);
    if (result.kind !== 'running') return result;
    const elapsedMs = Math.round(performance.now() - startMs);
    this.#log.info(`cluster started in ${elapsedMs} ms at ${this.#embedded.bootstrapServers.join(',')}`);
    void this.#storageWarnings.notify();
    await this.#rememberRun(options, result.isRestored === true);
    await this.project.prepare(options, this.connection, result.isRestored === true);
    return result;
  }

  /** Stores the options of an in-memory cluster, so that it resumes after Reload Window. */
  async #rememberRun(options: ServerOptions, isRestored: boolean): Promise<void> {
    const { state } = this.#embedded;
    if (options.storage !== undefined || state.kind !== 'running')
      return await this.#memoryTracker.markEnded();
    await this.#memoryTracker.markRunning({ ...options, ports: state.nodes.map(({ port }) => port) });
    if (isRestored) notifyRestored(this.#log);
  }

  /** Waits for the seed files of a pending start. */
  async #requireEmbedded(): Promise<ClusterConnection> {
    if (this.status.kind === 'running') await this.#pendingStart;
    if (this.status.kind === 'running' && this.connection !== undefined) return this.connection;
    throw new Error(vscode.l10n.t('The embedded cluster is not running in this window. Start it first.'));
  }

  async #restoreStrayLogs(): Promise<void> {
    const options = this.#options;
    if (options?.storage === undefined) return;
    await this.stop();
    await this.#startWith({ ...options, storage: { ...options.storage, restoresStrays: true } });
  }

  async #offerOtherRegistryPort(options: ServerOptions): Promise<void> {
    const isReplaced = await this.project.replaceDeniedRegistryPort(this.status);
    if (isReplaced && this.#options === options) await this.restartWithData();
  }

  async #applyResolution(resolution: PortConflictResolution, options: ServerOptions): Promise<void> {
    switch (resolution.kind) {
      case 'attach':
        this.#attachClient = resolution.security;
        return this.#attach(resolution);
      case 'otherPorts': {
        const [first, ...rest] = withFallbackPorts(options);
        return first === undefined ? undefined : await this.#startWith(first, rest);
      }
      case 'nothing':
        return;
    }
  }

  #attach({ bootstrapServers, owner, schemaRegistry }: AttachedCluster): void {
    this.#detach();
    const attachment = new AttachedClusterMonitor({ bootstrapServers, owner, schemaRegistry }, () => {
      this.#log.info(`the cluster of ${owner} is ${attachment.isAlive ? 'reachable again' : 'unreachable'}`);
      this.#update();
    });
    this.#attachment = attachment;
    this.#log.info(`attached to the cluster of ${owner}`);
    this.#update();
  }

  #detach(): void {
    this.#attachment?.close();
    this.#attachment = undefined;
    this.#attachedControl?.dispose();
  }

  /** Opens or closes the connection to match the status, and notifies the listeners. */
  #update({ reconnects = false } = {}): void {
    const status = this.status;
    const profile = localProfile(
      status,
      status.kind === 'running' ? this.#security.internalClient : this.#attachClient,
    );
    const key = profile === undefined ? '' : `${profile.id} ${profile.bootstrapServers.join(',')}`;
    if (status.kind !== 'running') this.project.cancel();
    if (reconnects || key !== (this.#connection?.key ?? '')) {
      void this.connection?.service.close();
      this.#attachedControl?.dispose();
      const hasMajority = () => this.embedded === undefined || hasRunningMajority(this.embedded.nodes);
      const value = profile && createConnection(profile, status.kind === 'running' ? hasMajority : undefined);
      this.#connection = value && { key, value };
      this.#attachedControl = value && status.kind === 'attached' ? this.#controlAttached(value) : undefined;
      this.#connectionChanged.fire();
    }
    if (status.kind !== this.#lastStatusKind) {
      void vscode.commands.executeCommand('setContext', 'eddy.cluster.state', status.kind);
      if (status.kind === 'failed' && this.#lastStatusKind === 'running') {
        void this.#memoryTracker.markEnded();
        void offerRestart({ reason: status.reason, isPersistent: this.isPersistent }, this.#log, () =>
          this.start(),
        );
      }
      this.#lastStatusKind = status.kind;
    }
    this.#statusChanged.fire();
  }

  #controlAttached({ service }: ClusterConnection): AttachedControl {
    return new AttachedControl(service, {
      onChange: () => this.#statusChanged.fire(),
      onError: (reason) => this.#log.warn(`could not read the attached cluster's nodes: ${reason}`),
    });
  }
}
