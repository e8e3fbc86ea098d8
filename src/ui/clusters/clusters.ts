/**
 * The cluster that this window works with: the embedded one, one of another window, or one that the user has added. It starts,
 * stops, attaches and connects, and gives every view the same connection.
 */
import { dirname } from 'node:path';
import * as vscode from 'vscode';
import { type AttachedCluster, Attachment } from '../../clusters/embedded/attachment.ts';
import type { ClusterStatus } from '../../clusters/embedded/clusterStatus.ts';
import type { Places } from '../../clusters/embedded/dataPlaces.ts';
import { EmbeddedCluster } from '../../clusters/embedded/embeddedCluster.ts';
import { askForCluster } from '../../clusters/embedded/handOver.ts';
import { areMajority } from '../../clusters/embedded/majority.ts';
import { MemoryCluster, removeForgotten } from '../../clusters/embedded/memoryCluster.ts';
import type { OwnCluster } from '../../clusters/embedded/ownCluster.ts';
import { findRegistry } from '../../clusters/embedded/probe.ts';
import { type EmbeddedSecurity, noSecurity } from '../../clusters/embedded/securityOf.ts';
import { onOtherPorts } from '../../clusters/embedded/serverOptions.ts';
import type { SavedCluster } from '../../connection/savedCluster.ts';
import { openWorker } from '../../host/controlChannel.ts';
import type { NamingPolicy } from '../../naming/policy.ts';
import type { NodeRequest, ServerOptions } from '../../server/control.ts';
import type { BorrowedService, ClusterAccess, ClusterConnection } from './clusterAccess.ts';
import { offerRestart, sayNotStarted, sayRestored } from './clusterFailures.ts';
import { connectionTo } from './connectionTo.ts';
import { localProfile } from './localProfile.ts';
import { OpenRemote } from './openRemote.ts';
import { resolvePortConflict } from './portConflict.ts';
import type { RemoteClusters } from './remoteClusters.ts';
import { readServerOptions } from './settings.ts';
import { StoredLosses } from './storedLosses.ts';

const selectedKey = 'eddy.cluster.selected';
const embedded = 'embedded';

/** The window's memory, the clusters that were added, and how the embedded one is secured. */
export interface Choices {
  readonly remotes: RemoteClusters;
  readonly memory: vscode.Memento;
  /** As the settings are now. @throws {Error} when it cannot be set up */
  security(): Promise<EmbeddedSecurity>;
}

export class Clusters implements ClusterAccess, vscode.Disposable {
  readonly places: Places;
  readonly #log: vscode.LogOutputChannel;
  readonly #choices: Choices;
  readonly #embedded: EmbeddedCluster;
  readonly #losses: StoredLosses;
  readonly #inMemory: MemoryCluster;
  readonly #connectionChanged = new vscode.EventEmitter<ClusterConnection | undefined>();
  readonly #statusChanged = new vscode.EventEmitter<ClusterStatus>();
  /** What the embedded cluster was started with last. */
  #options: ServerOptions | undefined;
  #naming: NamingPolicy | undefined;
  /** Of the last start; whoever attaches gets in the same way. */
  #security = noSecurity;
  #attachment: Attachment | undefined;
  #connection: { readonly key: string; readonly value: ClusterConnection } | undefined;
  /** The added cluster that is worked with; none while it is the embedded one. */
  readonly #remotes: OpenRemote;
  #starting: Promise<void> | undefined;
  #lastKind: ClusterStatus['kind'] | undefined;

  readonly onDidChange = this.#connectionChanged.event;
  readonly onDidChangeStatus = this.#statusChanged.event;

  /** `workerFile` is the bundle that holds the cluster. */
  constructor(workerFile: string, places: Places, log: vscode.LogOutputChannel, choices: Choices) {
    this.places = places;
    this.#log = log;
    this.#choices = choices;
    this.#remotes = new OpenRemote(choices.remotes, log);
    this.#inMemory = new MemoryCluster(places.memoryFile, choices.memory);
    this.#losses = new StoredLosses(log, () => this.#restoreStrays());
    this.#embedded = new EmbeddedCluster(
      () => openWorker(workerFile),
      () => this.#update(),
      (line, loss) => this.#losses.logged(line, loss),
    );
    this.#update();
    void this.select(choices.memory.get(selectedKey, embedded));
    void this.#resume();
  }

  get current(): ClusterConnection | undefined {
    const remote = this.#remotes.current;
    return remote === undefined ? this.#connection?.value : remote.value;
  }

  /** `embedded`, or the id of an added cluster. */
  get selected(): string {
    return this.remote?.id ?? embedded;
  }

  /** The added cluster that is worked with; undefined while it is the embedded one. */
  get remote(): SavedCluster | undefined {
    return this.#remotes.current?.saved;
  }

  get choices(): ClusterAccess['choices'] {
    const own = { id: embedded, name: vscode.l10n.t('Embedded cluster'), readOnly: false };
    const added = this.#choices.remotes.list.map(({ id, name, readOnly }) => ({ id, name, readOnly }));
    return { selected: this.selected, all: [own, ...added] };
  }

  /** The embedded cluster as its own views see it; undefined while another one is worked with, or while it does not run. */
  get own(): OwnCluster | undefined {
    const { state, events } = this.#embedded;
    if (this.remote !== undefined || state.kind !== 'running') return undefined;
    return {
      nodes: state.nodes,
      events,
      clients: this.#embedded.clients,
      changeNode: (request) => this.changeNode(request),
      traceRequests: (on) => this.#embedded.traceRequests(on),
      refreshNodes: () => this.#embedded.refreshNodes(),
    };
  }

  async borrow(id: string): Promise<BorrowedService | undefined> {
    const saved = this.#choices.remotes.get(id);
    if (saved !== undefined) {
      const { value, close } = await this.#remotes.open(saved);
      return { service: value.service, close };
    }
    const service = this.#connection?.value.service;
    // It is everybody's, and stays.
    return service && { service, close: () => Promise.resolve() };
  }

  /** Works with another cluster. The embedded one goes on as it is. */
  async select(id: string): Promise<void> {
    if (id === this.selected && !this.#remotes.isOpening) return;
    if (await this.#connectTo(id)) await this.#choices.memory.update(selectedKey, this.selected);
  }

  /** What is known of an added cluster has changed. */
  async reconnect(id: string): Promise<void> {
    if (id === this.selected) await this.#connectTo(id);
  }

  get status(): ClusterStatus {
    const state = this.#embedded.state;
    if (this.#attachment !== undefined) {
      const { cluster, isThere } = this.#attachment;
      return isThere ? { kind: 'attached', ...cluster } : { kind: 'gone', owner: cluster.owner };
    }
    return state.kind === 'running' ? { ...state, bootstrapServers: this.#embedded.bootstrapServers } : state;
  }

  /** Kafka's `auto.create.topics.enable`; undefined for a cluster of somebody else. */
  get autoCreatesTopics(): boolean | undefined {
    const isOwn = this.remote === undefined && this.status.kind === 'running';
    return isOwn ? this.#options?.autoCreateTopics : undefined;
  }

  /** Whether what the embedded cluster holds is still there when it has been stopped. */
  get isKept(): boolean {
    return this.#options?.storage !== undefined;
  }

  /** The directory of the cluster that runs here; undefined while none does. */
  get place(): string | undefined {
    if (this.#embedded.state.kind !== 'running') return undefined;
    return this.isKept ? this.places.kept : dirname(this.places.memoryFile);
  }

  async ensure(): Promise<ClusterConnection | undefined> {
    if (this.current === undefined) {
      const start = vscode.l10n.t('Start Cluster');
      const missing = vscode.l10n.t('No Kafka cluster is running.');
      if ((await vscode.window.showInformationMessage(missing, start)) === start) {
        await this.start();
      }
    }
    return this.current;
  }

  /** Goes on with a cluster that was in memory when the window closed a moment ago. Never rejects. */
  async #resume(): Promise<void> {
    const left = await this.#inMemory.left();
    if (left.kind === 'fresh') return await this.start(left.options);
    if (left.kind === 'none') return;
    const reason = vscode.l10n.t('VS Code ended before the cluster was saved');
    await offerRestart({ reason, isKept: false }, this.#log, () => this.start());
  }

  /**
   * Starts the embedded cluster, or asks what to do when it cannot have its ports. Never rejects.
   * @param before what it ran with, when it goes on; by the settings when left out
   */
  start(before?: ServerOptions): Promise<void> {
    if (this.#attachment?.isThere === true || this.#embedded.state.kind === 'running') {
      return Promise.resolve();
    }
    this.#letGo();
    const naming = this.#naming === undefined ? {} : { naming: this.#naming };
    const now = readServerOptions(this.places.kept);
    const options = { ...(before ?? now), ...naming, schemaRegistryPort: now.schemaRegistryPort };
    this.#starting ??= this.#startOrJoin(options).finally(() => {
      this.#starting = undefined;
    });
    return this.#starting;
  }

  /** Stops the embedded cluster, or lets go of somebody else's. */
  async stop(): Promise<void> {
    if (this.#attachment === undefined) await this.#inMemory.ended();
    this.#letGo();
    await this.#embedded.stop();
    this.#update();
  }

  /** By which the embedded cluster was started, or attached. */
  get security(): EmbeddedSecurity {
    return this.#security;
  }

  /** Starts the embedded cluster again as the settings of security and schema registry are now, with everything that it holds. */
  async restartWithData(): Promise<void> {
    const { state } = this.#embedded;
    if (state.kind !== 'running' || this.#options === undefined) return;
    const options = { ...this.#options, ports: state.nodes.map(({ port }) => port) };
    await this.#embedded.stop(true);
    await this.start(options);
  }

  /** Another window goes on with the embedded cluster. */
  handOver(): Promise<void> {
    return this.#embedded.stop(true);
  }

  /** Kills, stops, starts a broker of the embedded cluster, or begins or ends a drill. */
  async changeNode(request: NodeRequest): Promise<void> {
    this.#log.info(JSON.stringify(request));
    await this.#embedded.changeNode(request);
  }

  /** The convention that the embedded cluster enforces from now on, and after each start. Never rejects. */
  async enforceNaming(policy: NamingPolicy | undefined): Promise<void> {
    this.#naming = policy;
    try {
      await this.#embedded.enforceNaming(policy);
    } catch (error) {
      this.#log.error(`the naming convention did not reach the cluster: ${error}`);
    }
  }

  /** For the end of the session: resolves when the worker is gone. */
  async close(): Promise<void> {
    this.#letGo();
    await this.#embedded.stop(true);
    await Promise.all([this.#connection?.value.service.close(), this.#remotes.close()]);
  }

  dispose(): void {
    this.#connectionChanged.dispose();
    this.#statusChanged.dispose();
  }

  /** A workspace's cluster is kept once: another window that works with it is joined. */
  async #startOrJoin(wanted: ServerOptions): Promise<void> {
    const { memoryFile } = this.places;
    const refuse = ({ message }: Error): void => void sayNotStarted(message, this.#log);
    const security = await this.#choices.security().catch(refuse);
    if (security === undefined) return;
    this.#security = security;
    const secured = { ...wanted, security: security.listener };
    const options = wanted.storage === undefined ? { ...secured, memoryFile } : secured;
    const ask = async () => {
      await removeForgotten(memoryFile);
      return await askForCluster(options.storage?.directory ?? dirname(memoryFile));
    };
    const bootstrapServers = await vscode.window.withProgress({ location: { viewId: 'eddy.explorer' } }, ask);
    if (bootstrapServers.length === 0) return await this.#startOn(options);
    const owner = vscode.l10n.t('another window or process running Eddy');
    const schemaRegistry = await findRegistry(bootstrapServers, security.own);
    this.#attach({ bootstrapServers, owner, schemaRegistry });
  }

  async #startOn(options: ServerOptions, otherwise: readonly ServerOptions[] = []): Promise<void> {
    const started = performance.now();
    this.#options = options;
    const outcome = await this.#embedded.start(options);
    switch (outcome.kind) {
      case 'running':
        this.#log.info(
          `cluster started in ${Math.round(performance.now() - started)} ms at ${this.#embedded.bootstrapServers.join(',')}`,
        );
        void this.#losses.tell();
        await this.#remember(options, outcome.isRestored === true);
        return;
      case 'failed':
        this.#log.error(`cluster did not start: ${outcome.reason}`);
        if (this.#embedded.state.kind === 'failed') void sayNotStarted(outcome.reason, this.#log);
        return;
      case 'portInUse': {
        this.#log.warn(`port ${outcome.port} is in use`);
        const [next, ...rest] = otherwise;
        return next === undefined
          ? await this.#resolve(outcome.port, options)
          : await this.#startOn(next, rest);
      }
    }
  }

  /** What is in memory only would be missed after a reload. */
  async #remember(options: ServerOptions, isRestored: boolean): Promise<void> {
    const { state } = this.#embedded;
    if (options.storage !== undefined || state.kind !== 'running') return await this.#inMemory.ended();
    await this.#inMemory.runs({ ...options, ports: state.nodes.map(({ port }) => port) });
    if (isRestored) sayRestored(this.#log);
  }

  async #restoreStrays(): Promise<void> {
    const options = this.#options;
    if (options?.storage === undefined) return;
    await this.stop();
    await this.#startOn({ ...options, storage: { ...options.storage, restoresStrays: true } });
  }

  async #resolve(port: number, options: ServerOptions): Promise<void> {
    const resolution = await resolvePortConflict(port, this.#security.own);
    switch (resolution.kind) {
      case 'attach':
        this.#attach(resolution);
        return;
      case 'otherPorts': {
        const [first, ...rest] = onOtherPorts(options);
        return first === undefined ? undefined : await this.#startOn(first, rest);
      }
      case 'nothing':
        return;
    }
  }

  #attach({ bootstrapServers, owner, schemaRegistry }: AttachedCluster): void {
    this.#letGo();
    const attachment = new Attachment({ bootstrapServers, owner, schemaRegistry }, () => {
      this.#log.info(`the cluster of ${owner} is ${attachment.isThere ? 'back' : 'gone'}`);
      this.#update();
    });
    this.#attachment = attachment;
    this.#log.info(`attached to the cluster of ${owner}`);
    this.#update();
  }

  #letGo(): void {
    this.#attachment?.close();
    this.#attachment = undefined;
  }

  /** Makes the connection fit the state, and tells everybody. */
  #update(): void {
    const status = this.status;
    const profile = localProfile(status, this.#security.own);
    const key = profile === undefined ? '' : `${profile.id} ${profile.bootstrapServers.join(',')}`;
    if (key !== (this.#connection?.key ?? '')) {
      void this.#connection?.value.service.close();
      const hasMajority = status.kind === 'running' ? () => this.#hasMajority : undefined;
      this.#connection = profile && { key, value: connectionTo(profile, hasMajority) };
      if (this.remote === undefined) this.#connectionChanged.fire(this.#connection?.value);
    }
    if (status.kind !== this.#lastKind) {
      void vscode.commands.executeCommand('setContext', 'eddy.cluster.state', status.kind);
      if (status.kind === 'failed' && this.#lastKind === 'running') {
        void this.#inMemory.ended();
        void offerRestart({ reason: status.reason, isKept: this.isKept }, this.#log, () => this.start());
      }
      this.#lastKind = status.kind;
    }
    this.#statusChanged.fire(status);
  }

  get #hasMajority(): boolean {
    const { state } = this.#embedded;
    return state.kind !== 'running' || areMajority(state.nodes);
  }

  /** False when it failed, or when something else was selected meanwhile. */
  async #connectTo(id: string): Promise<boolean> {
    const saved = this.#choices.remotes.get(id);
    const wasRemote = this.remote !== undefined;
    if (!(await this.#remotes.select(saved))) return false;
    if (!wasRemote && saved === undefined) return true;
    this.#log.info(saved === undefined ? 'the embedded cluster is selected' : `${saved.name} is selected`);
    void vscode.commands.executeCommand('setContext', 'eddy.cluster.remote', saved !== undefined);
    this.#connectionChanged.fire(this.current);
    this.#statusChanged.fire(this.status);
    return true;
  }
}
