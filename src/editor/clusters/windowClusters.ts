/**
 * Selects the cluster that all views of this window use. It is either the local cluster or a saved cluster
 * that the user has added. The local cluster runs in this window (embedded) or in another process (attached).
 */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import { errorMessage } from '../../base/errors.ts';
import { AsyncSelection } from '../../services/clusters/asyncSelection.ts';
import type { ClusterControl } from '../../services/clusters/embedded/clusterControl.ts';
import type { EmbeddedClusterControl } from '../../services/clusters/embedded/embeddedClusterControl.ts';
import type { RemoteClusters } from '../../services/savedClusters/remoteClusters.ts';
import type { SavedCluster } from '../../services/savedClusters/savedCluster.ts';
import { formatSavedElsewhere } from '../../services/savedClusters/savedLocation.ts';
import {
  type BorrowedService,
  type ClusterConnection,
  closedReason,
  embeddedId,
} from '../commands/clusterConnection.ts';
import {
  type CommandCluster,
  type CommandConnection,
  ConnectionEndedError,
} from '../commands/commandCluster.ts';
import { showNotice } from '../common/showNotice.ts';
import type { ClusterAccess } from './clusterAccess.ts';
import { createConnection } from './createConnection.ts';
import type { LocalCluster } from './localCluster.ts';
import { offerStart } from './offerStart.ts';
import { readClusterSettings } from './settings.ts';

const selectedKey = 'eddy.cluster.selected';

interface RemoteConnection {
  readonly saved: SavedCluster;
  readonly connection: ClusterConnection;
  close(): Promise<void>;
}

export class WindowClusters implements ClusterAccess, vscode.Disposable {
  readonly local: LocalCluster;
  readonly #remotes: RemoteClusters;
  readonly #workspaceState: vscode.Memento;
  readonly #log: vscode.LogOutputChannel;
  /** Empty while the local cluster is selected. */
  readonly #selection = new AsyncSelection<RemoteConnection>();
  /** The latest attempt to select a cluster. */
  #attempt: { readonly id: string; readonly done: Promise<unknown> } | undefined;
  /** Set once a command has received the current connection. */
  #commandUse: { readonly connection: ClusterConnection; readonly ended: AbortController } | undefined;
  readonly #connectionChanged = new vscode.EventEmitter<ClusterConnection | undefined>();
  readonly #statusChanged = new vscode.EventEmitter<void>();
  readonly #disposables = new DisposableStore();

  readonly onDidChange = this.#connectionChanged.event;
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
        if (this.remote === undefined) this.#fireConnectionChange('closed');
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

  get remote(): SavedCluster | undefined {
    return this.#selection.current?.saved;
  }

  get embedded(): EmbeddedClusterControl | undefined {
    return this.remote === undefined ? this.local.embedded : undefined;
  }

  get control(): ClusterControl | undefined {
    return this.remote === undefined ? this.local.control : undefined;
  }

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

  /** Returns the selected cluster for a command that begins now. */
  pin(): CommandCluster {
    const key = this.#clusterKey;
    const { selected: id, all } = this.choices;
    const name = all.find((choice) => choice.id === id)?.name ?? id;
    const checkSelected = (): boolean => {
      if (key !== this.#clusterKey) void showNotice('warning', describeSwitch(name));
      return key === this.#clusterKey;
    };
    return {
      id,
      all,
      connection: this.#getCommandConnection(),
      connect: async () => {
        if (this.isConnecting) await this.#attempt?.done;
        if (this.current === undefined) await this.local.pendingStart;
        if (!checkSelected()) return undefined;
        if (this.current !== undefined) return this.#getCommandConnection();
        return (await offerStart(this.local)) && checkSelected() ? this.#getCommandConnection() : undefined;
      },
      borrow: (otherId) => this.borrow(otherId),
      runCommand: async (command, ...args) =>
        checkSelected() ? await vscode.commands.executeCommand(command, ...args) : undefined,
    };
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

  /** Selects a cluster by ID: `embedded`, or the ID of a saved cluster. */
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

  /** Closes all connections on deactivation. Resolves when the embedded cluster's worker has ended. */
  async close(): Promise<void> {
    await this.local.close();
    await this.#selection.close();
  }

  dispose(): void {
    this.#disposables.dispose();
  }

  /** A restart does not change the key. An edit can point a saved cluster's ID at another cluster. */
  get #clusterKey(): string {
    const saved = this.remote ?? this.#remotes.get(this.choices.selected);
    return saved === undefined ? embeddedId : JSON.stringify([saved.id, saved.name, saved.bootstrapServers]);
  }

  #getCommandConnection(): CommandConnection | undefined {
    const { current: connection, topicDefaults, autoCreatesTopics } = this;
    if (connection === undefined) return undefined;
    this.#commandUse ??= { connection, ended: new AbortController() };
    const { signal } = this.#commandUse.ended;
    const getControl = () => (signal.aborted ? undefined : this.control);
    return { ...connection, signal, topicDefaults, autoCreatesTopics, getControl };
  }

  #fireConnectionChange(cause: 'closed' | 'switched'): void {
    const use = this.#commandUse;
    this.#commandUse = undefined;
    if (use !== undefined) {
      const { profile } = use.connection.service;
      const reason = cause === 'closed' ? closedReason(profile) : describeSwitch(profile.name);
      use.ended.abort(new ConnectionEndedError(reason));
    }
    this.#connectionChanged.fire(this.current);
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
    this.#fireConnectionChange('switched');
    this.#statusChanged.fire();
    return true;
  }

  async #open(saved: SavedCluster): Promise<RemoteConnection> {
    const profile = await this.#remotes.loadProfile(saved, {}, vscode.l10n);
    const listOtherClusters = () => this.choices.all.filter(({ id }) => id !== saved.id);
    const connection = createConnection({ ...profile, isRemote: true, listOtherClusters });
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

function describeSwitch(name: string): string {
  return vscode.l10n.t(
    'The command stopped, because you switched, edited, or removed its cluster ({0}). Check which cluster is selected, and try again.',
    name,
  );
}
