/**
 * The lifecycle of this window's local cluster. It starts and stops the embedded cluster, or attaches to a
 * cluster that another window or process runs, and prompts the user when a start fails.
 */
import { dirname } from 'node:path';
import * as vscode from 'vscode';
import type { ClusterProfile, ClusterSecurity } from '../../client/model.ts';
import {
  type AttachedCluster,
  AttachedClusterMonitor,
} from '../../clusters/embedded/attachedClusterMonitor.ts';
import type { ClusterStatus } from '../../clusters/embedded/clusterStatus.ts';
import type { ClusterDataPaths } from '../../clusters/embedded/dataPaths.ts';
import { EmbeddedCluster } from '../../clusters/embedded/embeddedCluster.ts';
import type { EmbeddedClusterControl } from '../../clusters/embedded/embeddedClusterControl.ts';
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
import type { NodeRequest, ServerOptions } from '../../server/control.ts';
import type { ClusterConnection } from './clusterAccess.ts';
import { notifyRestored, notifyStartFailed, offerRestart } from './clusterNotifications.ts';
import { createConnection } from './createConnection.ts';
import { resolvePortConflict } from './portConflict.ts';
import { readServerOptions } from './settings.ts';
import { StorageWarnings } from './storageWarnings.ts';

export interface LocalClusterDependencies {
  /** The bundle that runs the brokers. */
  readonly workerFile: string;
  readonly storagePaths: ClusterDataPaths;
  readonly workspaceState: vscode.Memento;
  readonly log: vscode.LogOutputChannel;
  /**
   * Builds the security configuration from the current settings.
   * @throws {Error} If the keys cannot be created or read.
   */
  readSecurity(): Promise<EmbeddedSecurity>;
}

export class LocalCluster implements vscode.Disposable {
  readonly storagePaths: ClusterDataPaths;
  readonly #log: vscode.LogOutputChannel;
  readonly #readSecurity: () => Promise<EmbeddedSecurity>;
  readonly #embedded: EmbeddedCluster;
  readonly #storageWarnings: StorageWarnings;
  readonly #memoryTracker: MemoryClusterTracker;
  readonly #connectionChanged = new vscode.EventEmitter<void>();
  readonly #statusChanged = new vscode.EventEmitter<void>();
  /** The options of the last start. */
  #options: ServerOptions | undefined;
  #naming: NamingPolicy | undefined;
  #security = noSecurity;
  #attachment: AttachedClusterMonitor | undefined;
  #connection: { readonly key: string; readonly value: ClusterConnection } | undefined;
  #pendingStart: Promise<void> | undefined;
  #lastStatusKind: ClusterStatus['kind'] | undefined;

  readonly onDidChangeConnection = this.#connectionChanged.event;
  readonly onDidChangeStatus = this.#statusChanged.event;

  constructor({ workerFile, storagePaths, workspaceState, log, readSecurity }: LocalClusterDependencies) {
    this.storagePaths = storagePaths;
    this.#log = log;
    this.#readSecurity = readSecurity;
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
      return isAlive ? { kind: 'attached', ...cluster } : { kind: 'gone', owner: cluster.owner };
    }
    return state.kind === 'running' ? { ...state, bootstrapServers: this.#embedded.bootstrapServers } : state;
  }

  /** The nodes and events of the embedded cluster. Undefined unless it runs in this window. */
  get embedded(): EmbeddedClusterControl | undefined {
    const { state, events, clients } = this.#embedded;
    if (state.kind !== 'running') return undefined;
    return {
      nodes: state.nodes,
      events,
      clients,
      changeNode: (request) => this.changeNode(request),
      traceRequests: (on) => this.#embedded.traceRequests(on),
      findPublishers: (positions) => this.#embedded.findPublishers(positions),
      refreshNodes: () => this.#embedded.refreshNodes(),
    };
  }

  /** Kafka's `auto.create.topics.enable`. Undefined unless the cluster runs in this window. */
  get autoCreatesTopics(): boolean | undefined {
    return this.status.kind === 'running' ? this.#options?.autoCreateTopics : undefined;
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

  /**
   * The security configuration of the last start. Connections to an attached cluster use the same
   * credentials.
   */
  get security(): EmbeddedSecurity {
    return this.#security;
  }

  /**
   * Starts the embedded cluster, and prompts the user if a port is in use. Never rejects.
   * @param previousOptions The options of an earlier run to reuse. By default, the options come from the
   * settings.
   */
  start(previousOptions?: ServerOptions): Promise<void> {
    if (this.#attachment?.isAlive === true || this.#embedded.state.kind === 'running') {
      return Promise.resolve();
    }
    this.#detach();
    const naming = this.#naming === undefined ? {} : { naming: this.#naming };
    const configuredOptions = readServerOptions(this.storagePaths.dataDirectory);
    const { schemaRegistryPort } = configuredOptions;
    const options = { ...(previousOptions ?? configuredOptions), ...naming, schemaRegistryPort };
    this.#pendingStart ??= this.#startOrAttach(options).finally(() => {
      this.#pendingStart = undefined;
    });
    return this.#pendingStart;
  }

  /** Stops the embedded cluster, or detaches from the attached one. */
  async stop(): Promise<void> {
    if (this.#attachment === undefined) await this.#memoryTracker.markEnded();
    this.#detach();
    await this.#embedded.stop();
    this.#update();
  }

  /**
   * Restarts with the current settings for security and the schema registry. The data and the broker ports do
   * not change.
   */
  async restartWithData(): Promise<void> {
    const { state } = this.#embedded;
    if (state.kind !== 'running' || this.#options === undefined) return;
    const options = { ...this.#options, ports: state.nodes.map(({ port }) => port) };
    await this.#embedded.stop(true);
    await this.start(options);
  }

  /** Saves and stops the embedded cluster, so that another window can start it with the same data. */
  handOver(): Promise<void> {
    return this.#embedded.stop(true);
  }

  /** Kills, stops or starts a broker, or injects or clears a fault. */
  async changeNode(request: NodeRequest): Promise<void> {
    this.#log.info(JSON.stringify(request));
    await this.#embedded.changeNode(request);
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
  async #startOrAttach(requestedOptions: ServerOptions): Promise<void> {
    const { memoryFile } = this.storagePaths;
    const reportFailure = ({ message }: Error): void => void notifyStartFailed(message, this.#log);
    const security = await this.#readSecurity().catch(reportFailure);
    if (security === undefined) return;
    this.#security = security;
    const securedOptions = { ...requestedOptions, security: security.listener };
    const options =
      requestedOptions.storage === undefined ? { ...securedOptions, memoryFile } : securedOptions;
    const progressOptions = { location: { viewId: 'eddy.explorer' } };
    const bootstrapServers = await vscode.window.withProgress(progressOptions, async () => {
      await removeExpiredMemoryFiles(memoryFile);
      return await requestHandOver(options.storage?.directory ?? dirname(memoryFile));
    });
    if (bootstrapServers.length === 0) return await this.#startWith(options);
    const owner = vscode.l10n.t('another window or process running Eddy');
    const schemaRegistry = await findRegistry(bootstrapServers, security.internalClient);
    this.#attach({ bootstrapServers, owner, schemaRegistry });
  }

  /** @param fallbacks Options to try in order if a port is in use, before the user is prompted. */
  async #startWith(options: ServerOptions, fallbacks: readonly ServerOptions[] = []): Promise<void> {
    const startMs = performance.now();
    this.#options = options;
    const result = await this.#embedded.start(options);
    switch (result.kind) {
      case 'running': {
        const elapsedMs = Math.round(performance.now() - startMs);
        this.#log.info(`cluster started in ${elapsedMs} ms at ${this.#embedded.bootstrapServers.join(',')}`);
        void this.#storageWarnings.notify();
        return await this.#rememberRun(options, result.isRestored === true);
      }
      case 'failed':
        this.#log.error(`cluster did not start: ${result.reason}`);
        if (this.#embedded.state.kind === 'failed') void notifyStartFailed(result.reason, this.#log);
        return;
      case 'portInUse': {
        this.#log.warn(`port ${result.port} is in use`);
        const [next, ...rest] = fallbacks;
        return next === undefined
          ? await this.#resolvePortConflict(result.port, options)
          : await this.#startWith(next, rest);
      }
    }
  }

  /** Stores the options of an in-memory cluster, so that it resumes after Reload Window. */
  async #rememberRun(options: ServerOptions, isRestored: boolean): Promise<void> {
    const { state } = this.#embedded;
    if (options.storage !== undefined || state.kind !== 'running')
      return await this.#memoryTracker.markEnded();
    await this.#memoryTracker.markRunning({ ...options, ports: state.nodes.map(({ port }) => port) });
    if (isRestored) notifyRestored(this.#log);
  }

  async #restoreStrayLogs(): Promise<void> {
    const options = this.#options;
    if (options?.storage === undefined) return;
    await this.stop();
    await this.#startWith({ ...options, storage: { ...options.storage, restoresStrays: true } });
  }

  async #resolvePortConflict(port: number, options: ServerOptions): Promise<void> {
    const resolution = await resolvePortConflict(port, this.#security.internalClient);
    switch (resolution.kind) {
      case 'attach':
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
  }

  /** Opens or closes the connection to match the status, and notifies the listeners. */
  #update(): void {
    const status = this.status;
    const profile = localProfile(status, this.#security.internalClient);
    const key = profile === undefined ? '' : `${profile.id} ${profile.bootstrapServers.join(',')}`;
    if (key !== (this.#connection?.key ?? '')) {
      void this.connection?.service.close();
      const hasMajority = status.kind === 'running' ? () => this.#hasMajority : undefined;
      this.#connection = profile && { key, value: createConnection(profile, hasMajority) };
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

  get #hasMajority(): boolean {
    const { state } = this.#embedded;
    return state.kind !== 'running' || hasRunningMajority(state.nodes);
  }
}

function localProfile(status: ClusterStatus, security: ClusterSecurity): ClusterProfile | undefined {
  if (status.kind !== 'running' && status.kind !== 'attached') return undefined;
  const isEmbedded = status.kind === 'running';
  const url = status.schemaRegistry?.url;
  return {
    id: isEmbedded ? 'embedded' : 'attached',
    name: isEmbedded ? vscode.l10n.t('Embedded cluster') : vscode.l10n.t('Attached cluster'),
    bootstrapServers: status.bootstrapServers,
    security,
    ...(url !== undefined && { schemaRegistry: { url } }),
  };
}
