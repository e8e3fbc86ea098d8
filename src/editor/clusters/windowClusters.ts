/**
 * Selects the cluster that all views of this window use. It is either the local cluster or a saved cluster
 * that the user has added. The local cluster runs in this window (embedded) or in another process (attached).
 */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/disposable.ts';
import { errorMessage } from '../../base/errors.ts';
import { AsyncSelection } from '../../services/clusters/asyncSelection.ts';
import type { ClusterControl } from '../../services/clusters/embedded/clusterControl.ts';
import type { EmbeddedClusterControl } from '../../services/clusters/embedded/embeddedClusterControl.ts';
import type { RemoteClusters } from '../../services/savedClusters/remoteClusters.ts';
import type { SavedCluster } from '../../services/savedClusters/savedCluster.ts';
import { formatSavedElsewhere } from '../../services/savedClusters/savedLocation.ts';
import { checkSameCluster, getClusterKey } from '../commands/checkSameCluster.ts';
import { showNotice } from '../common/showNotice.ts';
import {
  type BorrowedService,
  type ClusterAccess,
  type ClusterConnection,
  embeddedId,
} from './clusterAccess.ts';
import { createConnection } from './createConnection.ts';
import type { LocalCluster } from './localCluster.ts';
import { readClusterSettings } from './settings.ts';

const selectedKey = 'eddy.cluster.selected';

interface RemoteConnection {
  readonly saved: SavedCluster;
  readonly connection: ClusterConnection;
  close(): Promise<void>;
}

export class WindowClusters implements ClusterAccess, vscode.Disposable {
  /** The embedded or attached cluster. It keeps running while a saved cluster is selected. */
  readonly local: LocalCluster;
  readonly #remotes: RemoteClusters;
  readonly #workspaceState: vscode.Memento;
  readonly #log: vscode.LogOutputChannel;
  /** Empty while the local cluster is selected. */
  readonly #selection = new AsyncSelection<RemoteConnection>();
  /** The latest attempt to select a cluster. */
  #attempt: { readonly id: string; readonly done: Promise<unknown> } | undefined;
  readonly #connectionChanged = new vscode.EventEmitter<ClusterConnection | undefined>();
  readonly #statusChanged = new vscode.EventEmitter<void>();
  readonly #disposables = new DisposableStore();

  readonly onDidChange = this.#connectionChanged.event;
  /** Fires when the status of the local cluster or the selection changes. */
  readonly onDidChangeStatus = this.#statusChanged.event;

  constructor(
    local: LocalCluster,
    remotes: RemoteClusters,
    workspaceState: vscode.Memento,
    log: vscode.LogOutputChannel,
  ) {
    this.local = local;
    this.#remotes = remotes;
    this.#workspaceState = workspaceState;
    this.#log = log;
    this.#disposables.addAll(
      this.#connectionChanged,
      this.#statusChanged,
      local.onDidChangeConnection(() => {
        if (this.remote === undefined) this.#connectionChanged.fire(local.connection);
      }),
      local.onDidChangeStatus(() => this.#statusChanged.fire()),
    );
    void this.select(workspaceState.get(selectedKey, embeddedId));
  }

  get current(): ClusterConnection | undefined {
    return (this.#selection.current ?? this.local).connection;
  }

  /** True while there is no connection, and the local cluster starts or a saved cluster loads its secrets. */
  get isConnecting(): boolean {
    return this.current === undefined && (this.#selection.isOpening || this.local.status.kind === 'starting');
  }

  /** `embedded`, or the ID of a saved cluster. */
  get selected(): string {
    return this.remote?.id ?? embeddedId;
  }

  /** The selected cluster, if it is a saved cluster. */
  get remote(): SavedCluster | undefined {
    return this.#selection.current?.saved;
  }

  get embedded(): EmbeddedClusterControl | undefined {
    return this.remote === undefined ? this.local.embedded : undefined;
  }

  get control(): ClusterControl | undefined {
    return this.remote === undefined ? this.local.control : undefined;
  }

  /** Kafka's `auto.create.topics.enable` of the selected cluster. Known only for the embedded one. */
  get autoCreatesTopics(): boolean | undefined {
    return this.remote === undefined ? this.local.autoCreatesTopics : undefined;
  }

  get topicDefaults(): ClusterAccess['topicDefaults'] {
    const { defaultPartitions, defaultReplicationFactor } = readClusterSettings();
    const configs = this.remote === undefined ? this.local.brokerConfigs : undefined;
    return {
      partitions: Number(configs?.['num.partitions'] ?? defaultPartitions),
      replicationFactor: Number(configs?.['default.replication.factor'] ?? defaultReplicationFactor),
    };
  }

  get choices(): ClusterAccess['choices'] {
    const embedded = { id: embeddedId, name: vscode.l10n.t('Embedded cluster'), readOnly: false };
    const savedClusters = this.#remotes.list.map(({ id, name, readOnly }) => ({ id, name, readOnly }));
    const connectingId = this.isConnecting && this.#selection.isOpening ? this.#attempt?.id : undefined;
    return { selected: connectingId ?? this.selected, all: [embedded, ...savedClusters] };
  }

  get clusterKey(): string {
    const saved = this.remote ?? this.#remotes.get(this.choices.selected);
    return getClusterKey(saved && { ...saved, isRemote: true });
  }

  /** Does not connect. Returns undefined for an unknown ID, and for a local cluster that is not running. */
  getBootstrapServers(id: string): readonly string[] | undefined {
    const cluster = id === embeddedId ? this.local.connection?.service.profile : this.#remotes.get(id);
    return cluster?.bootstrapServers;
  }

  async borrow(id: string): Promise<BorrowedService | undefined> {
    const saved = this.#remotes.get(id);
    if (saved !== undefined) {
      const { connection, close } = await this.#open(saved);
      return { ...connection, close };
    }
    const { connection } = this.local;
    // All views share the local connection, so it stays open.
    return connection && { ...connection, close: () => Promise.resolve() };
  }

  async select(id: string): Promise<void> {
    if (id === this.selected && !this.#selection.isOpening) return;
    const done = this.#connectTo(id);
    this.#attempt = { id, done };
    if (await done) await this.#workspaceState.update(selectedKey, this.selected);
  }

  /**
   * Starts the local cluster at the user's request. It is selected immediately, so that no message goes to a
   * remote cluster during the start, or after a failed one. An automatic start uses `local.start`.
   */
  async selectAndStartLocal(...options: Parameters<LocalCluster['start']>): Promise<void> {
    await Promise.all([this.select(embeddedId), this.local.start(...options)]);
  }

  /** Reconnects after a saved cluster was edited, if that cluster is selected. */
  async reconnect(id: string): Promise<void> {
    if (id === this.selected) await this.#connectTo(id);
  }

  async ensureConnection(): Promise<ClusterConnection | undefined> {
    if (this.isConnecting) await this.#attempt?.done;
    if (this.current === undefined) await this.local.pendingStart;
    if (this.current !== undefined) return this.current;
    const start = vscode.l10n.t('Start Cluster');
    const message = vscode.l10n.t('No Kafka cluster is running.');
    // A notification could hide, and the command would continue much later, possibly on another cluster.
    if ((await vscode.window.showInformationMessage(message, { modal: true }, start)) !== start)
      return undefined;
    await this.local.start();
    return checkSameCluster(getClusterKey(), this.clusterKey) ? this.current : undefined;
  }

  /** Closes all connections on deactivation. Resolves when the embedded cluster's worker has ended. */
  async close(): Promise<void> {
    await this.local.close();
    await this.#selection.close();
  }

  dispose(): void {
    this.#disposables.dispose();
  }

  /** @returns false if the connection failed, or if another cluster was selected in the meantime */
  async #connectTo(id: string): Promise<boolean> {
    const saved = this.#remotes.get(id);
    const wasRemote = this.remote !== undefined;
    try {
      if (!(await this.#selection.select(saved && (() => this.#open(saved))))) return false;
    } catch (error) {
      if (saved !== undefined) this.#reportFailure(saved, error);
      return false;
    }
    if (!wasRemote && saved === undefined) return true;
    this.#log.info(`${saved?.name ?? 'the embedded cluster'} is selected`);
    void vscode.commands.executeCommand('setContext', 'eddy.cluster.remote', saved !== undefined);
    this.#connectionChanged.fire(this.current);
    this.#statusChanged.fire();
    return true;
  }

  async #open(saved: SavedCluster): Promise<RemoteConnection> {
    const profile = await this.#remotes.loadProfile(saved, {}, vscode.l10n);
    const connection = createConnection({ ...profile, isRemote: true });
    return { saved, connection, close: () => connection.service.close() };
  }

  #reportFailure(saved: SavedCluster, error: unknown): void {
    const reason = errorMessage(error);
    this.#log.error(`${saved.name}: ${reason}`);
    const message = vscode.l10n.t('Cannot connect to {0}: {1}', saved.name, reason);
    const locationHint = formatSavedElsewhere(saved, this.#remotes.currentLocation, vscode.l10n);
    void showNotice('error', [message, locationHint ?? []].flat().join(' '));
  }
}
