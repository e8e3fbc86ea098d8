/**
 * The part of the dashboard that runs outside the page. Holds the connection, routes each request of the page
 * to its view, and polls the views. The session and its background activities, such as practice consumers,
 * continue after the editor's panel is closed. `createDashboardSession.ts` provides its dependencies.
 */

import type { Disposable } from '../../base/async/disposable.ts';
import { inBackground } from '../../client/connection/inBackground.ts';
import { isLoginFailure, toKafkaError } from '../../client/errors.ts';
import type { ClusterInfo } from '../../client/model.ts';
import { type Demand, mergeDemands } from '../../services/clusters/live/demand.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import { withSlowWarning } from '../../services/clusters/live/withSlowWarning.ts';
import { ActionGuard } from './actionGuard.ts';
import { type ClusterDependencies, ClusterSession } from './cluster/clusterSession.ts';
import { summarizeCluster, summarizeConnecting } from './clusterSummary.ts';
import { type ComparisonDependencies, ComparisonSession } from './comparison/comparisonSession.ts';
import type {
  ClusterChoices,
  DashboardError,
  DashboardUpdate,
  DashboardViewId,
  HostCapability,
  Translations,
} from './dashboardProtocol.ts';
import { ExampleSession, type ExampleSessionDependencies } from './example/exampleSession.ts';
import { type FlowDependencies, FlowSession } from './flow/flowSession.ts';
import { type FrameRequest, frameRequest } from './frameRequests.ts';
import { type GroupsDependencies, GroupsSession } from './groups/groupsSession.ts';
import { HeaderSession } from './headerSession.ts';
import { type FiltersDependencies, FiltersSession } from './messages/filtersSession.ts';
import { type MessagesDependencies, MessagesSession } from './messages/messagesSession.ts';
import { type ProgressDependencies, ProgressSession } from './progress/progressSession.ts';
import type { PublishDependencies } from './publish/publishDependencies.ts';
import { PublishSession } from './publish/publishSession.ts';
import type { DashboardFrame, SessionConnection, ViewSession } from './viewSession.ts';

export interface SessionDependencies
  extends Omit<PublishDependencies, 'flowCode'>,
    FlowDependencies,
    Omit<MessagesDependencies, 'live'>,
    FiltersDependencies,
    Omit<GroupsDependencies, 'flowCode'>,
    Pick<ProgressDependencies, 'confirmSkip' | 'sendFollower' | 'showSendWarning'>,
    Omit<ClusterDependencies, 'practice'>,
    ComparisonDependencies,
    ExampleSessionDependencies {
  readonly translations: Translations;
  /** The BCP 47 tag for number formatting. */
  readonly language: string;
  readonly capabilities: readonly HostCapability[];
  setPageZone(name: string): void;
  readonly showIgnoredSend?: () => void;
  /** The cached state of the cluster that `connection` returns. */
  readonly live: LiveCluster;
  /** Returns undefined while no cluster is running. */
  connection(): SessionConnection | undefined;
  /** Returns true while it is not known yet whether a cluster is running. */
  isConnecting?(): boolean;
  post(message: DashboardUpdate): void;
  savePageState(page: unknown): Promise<void>;
  clusters(): ClusterChoices;
  selectCluster(id: string): Promise<unknown>;
  startCluster(): Promise<unknown>;
  /** Refreshes the topics and groups in the explorer. */
  refreshExplorer(): void;
  now(): number;
}

export class DashboardSession implements DashboardFrame {
  readonly #deps: SessionDependencies;
  readonly #views: readonly ViewSession[];
  readonly #actionGuard = new ActionGuard();
  readonly #subscription: Disposable;
  /** Keeps the cluster state refreshing while the dashboard is visible. */
  #liveWatch: Disposable | undefined;
  #connection: SessionConnection | undefined;
  #selectedCluster: string | undefined;
  #view: DashboardViewId = 'publish';
  #visible = true;
  #lastPosted = new Map<string, string>();
  #errors: { poll?: DashboardError; action?: DashboardError } = {};
  #polling: Promise<void> | undefined;
  #pollAgain = false;
  #demandJson = '';

  constructor(dependencies: SessionDependencies) {
    this.#deps = dependencies;
    this.#views = [
      new FlowSession(this, dependencies),
      new MessagesSession(this, dependencies),
      new FiltersSession(this, dependencies),
      new PublishSession(this, dependencies),
      new ProgressSession(this, dependencies),
      new GroupsSession(this, dependencies),
      new ClusterSession(this, dependencies),
      new ComparisonSession(this, dependencies),
      new ExampleSession(this, dependencies),
      new HeaderSession(this, dependencies),
    ];
    this.#subscription = dependencies.live.onDidChange(() => this.#postClusterSummary());
  }

  get connection(): SessionConnection | undefined {
    return this.#connection;
  }

  get cluster(): ClusterInfo | undefined {
    return this.#isConnectionCurrent ? this.#deps.live.cluster : undefined;
  }

  get isScheduled(): boolean {
    return this.#deps.live.snapshot?.offsetsAt !== undefined;
  }

  get view(): DashboardViewId {
    return this.#view;
  }

  isTopicDenied(name: string): boolean | undefined {
    return this.cluster !== undefined && this.#deps.live.deniedTopics.has(name);
  }

  now(): number {
    return this.#deps.now();
  }

  /** Handles a message from the webview. Unknown and invalid messages are ignored. */
  async receive(message: unknown): Promise<void> {
    try {
      await this.#actionGuard.run(message, () => this.#route(message), this.#deps.showIgnoredSend);
    } catch (error) {
      this.#setError('action', error);
    }
  }

  /**
   * Polls the cluster and posts the changes. Failures are shown in the dashboard, not thrown. If a poll is
   * already running, one more poll runs after it. Polls never overlap, so their samples stay in order.
   */
  poll(): Promise<void> {
    this.#pollAgain = this.#polling !== undefined;
    this.#polling ??= this.#pollWhileRequested().finally(() => {
      this.#polling = undefined;
    });
    return this.#polling;
  }

  /**
   * Posts the state that is available without a Kafka request. This keeps the views current during an
   * election, when Kafka requests can block for seconds.
   */
  async pollLocal(): Promise<void> {
    await Promise.all(this.#views.map((view) => view.pollLocal?.()));
  }

  /** Opens a view, for example from a command. */
  show(message: Extract<DashboardUpdate, { readonly type: 'show' }>): void {
    this.#selectView(message.view);
    this.#announceCluster();
    this.post(message);
  }

  /** Called when the dashboard is shown, hidden or closed. */
  setVisible(visible: boolean): void {
    this.#visible = visible;
    this.#updateActiveView();
  }

  /**
   * Switches to the selected cluster, and stops the background activities on the previous one, even if the
   * dashboard is closed.
   */
  async syncConnection(): Promise<void> {
    await this.#polling;
    await this.#reconnect();
  }

  /** Ends the session and stops everything that its views started. */
  async close(): Promise<void> {
    this.#subscription.dispose();
    this.#liveWatch?.dispose();
    this.#deps.shown.view = undefined;
    await Promise.all(this.#views.map((view) => view.close?.()));
  }

  post(message: DashboardUpdate): void {
    this.#lastPosted.delete(message.type);
    this.#deps.post(message);
    for (const view of this.#views) view.onPost?.(message);
  }

  postIfChanged(message: DashboardUpdate): void {
    const json = JSON.stringify(message);
    if (this.#lastPosted.get(message.type) !== json) {
      this.#deps.post(message);
      this.#lastPosted.set(message.type, json);
    }
  }

  clearActionError(): void {
    this.#setError('action', undefined);
  }

  notifyActivity(): void {
    // While the dashboard is hidden, the explorer relies on its own polling. On a shared cluster, a refresh
    // would reload the whole topic list after each message.
    if (this.#visible && !this.isScheduled) this.#deps.refreshExplorer();
  }

  async refreshMetadata(): Promise<void> {
    this.#deps.refreshExplorer();
    await this.#deps.live.refresh();
    await this.poll();
  }

  /** True if the connection that the views use still belongs to the selected cluster. */
  get #isConnectionCurrent(): boolean {
    return this.#connection !== undefined && this.#connection === this.#deps.connection();
  }

  async #pollWhileRequested(): Promise<void> {
    do {
      this.#pollAgain = false;
      await this.#pollOnce();
    } while (this.#pollAgain);
  }

  async #pollOnce(): Promise<void> {
    await this.#reconnect();
    const connection = this.#connection;
    this.#postTimeZone();
    this.#postConnectionStatus();
    if (connection === undefined) {
      this.#setError('poll', undefined);
      return;
    }
    try {
      await withSlowWarning(
        inBackground(() => this.#refreshViews()),
        (timeoutError) => this.#setError('poll', timeoutError),
        connection.service.profile,
      );
      this.#setError('poll', this.#deps.live.failure);
    } catch (error) {
      this.#setError('poll', error);
    }
  }

  async #refreshViews(): Promise<void> {
    const { live } = this.#deps;
    if (live.failure !== undefined) {
      // The error disappears as soon as a local cluster recovers. A shared one is retried with a backoff.
      if (!this.isScheduled && !this.#isAwaitingRemote) await live.refresh();
    } else if (live.snapshot === undefined) {
      await (this.#liveWatch === undefined ? live.refresh() : live.updateDemand());
    }
    this.#postClusterSummary();
    this.#updateDemand();
    await Promise.all(this.#views.map((view) => view.poll?.()));
  }

  /** True until a remote cluster has returned its first data. */
  get #isAwaitingRemote(): boolean {
    return this.#deps.live.snapshot === undefined && this.#deps.clusters().selected !== 'embedded';
  }

  #postConnectionStatus(): void {
    const isOpen = this.#connection !== undefined;
    const isConnecting = isOpen ? this.#isAwaitingRemote : this.#deps.isConnecting?.();
    if (isConnecting)
      this.postIfChanged({ type: 'cluster', cluster: summarizeConnecting(this.#deps.clusters()) });
    else if (!isOpen) this.postIfChanged({ type: 'cluster', cluster: summarizeCluster(undefined) });
  }

  #getDemand(): Demand {
    const demands = this.#views.flatMap((view) => view.getDemand?.() ?? []);
    // Messages needs the start offsets of its topics to detect deleted messages.
    if (!this.isScheduled) return { topics: demands.flatMap(({ openedTopics }) => openedTopics ?? []) };
    const merged = Object.entries(mergeDemands(demands));
    return Object.fromEntries(merged.map(([key, names]) => [key, [...names]]));
  }

  #updateDemand(): void {
    const previous = this.#demandJson;
    this.#demandJson = JSON.stringify(this.#getDemand());
    if (this.isScheduled && this.#demandJson !== previous) void this.#deps.live.updateDemand();
  }

  #route(message: unknown): Promise<void> | undefined {
    const request = frameRequest.safeParse(message).data;
    let handling = request && this.#handle(request);
    for (const view of this.#views) handling ??= view.receive(message);
    return handling;
  }

  async #handle(request: FrameRequest): Promise<void> {
    switch (request.type) {
      case 'ready':
        if (request.timeZone !== undefined) this.#deps.setPageZone(request.timeZone);
        return this.#sendInitialState(request.view);
      case 'openView':
        this.#selectView(request.view);
        return this.poll();
      case 'savePageState':
        return await this.#deps.savePageState(request.page);
      case 'selectCluster':
        await this.#deps.selectCluster(request.id);
        return this.poll();
      case 'startCluster':
        await this.#deps.startCluster();
        return this.poll();
      case 'retry':
        this.clearActionError();
        await this.#deps.live.retry();
        return this.poll();
      case 'dismissError':
        return this.clearActionError();
    }
  }

  /** Posts the complete state to a newly loaded webview. */
  #sendInitialState(view: DashboardViewId): Promise<void> {
    this.#lastPosted.clear();
    this.#selectView(view);
    const { translations, language, capabilities } = this.#deps;
    this.post({ type: 'init', translations, language, capabilities });
    this.#postTimeZone();
    this.#announceCluster();
    for (const session of this.#views) {
      session.sendInitialState?.();
    }
    return this.poll();
  }

  /** A page drops its state when it detects a switch, so it must receive the cluster before any new state. */
  #announceCluster(): void {
    this.#lastPosted.delete('clusters');
    this.postIfChanged({ type: 'clusters', clusters: this.#deps.clusters() });
  }

  #postTimeZone(): void {
    this.postIfChanged({ type: 'timeZone', utc: this.#deps.zones.getShownZone() === 'utc' });
  }

  #selectView(view: DashboardViewId): void {
    this.#view = view;
    this.#updateActiveView();
  }

  #updateActiveView(): void {
    if (!this.#visible) this.#liveWatch?.dispose();
    this.#liveWatch = this.#visible
      ? (this.#liveWatch ?? this.#deps.live.watch(() => this.#getDemand()))
      : undefined;
    this.#deps.shown.view = this.#visible ? this.#view : undefined;
    for (const view of this.#views) {
      view.setActiveView?.(this.#visible ? this.#view : null);
    }
  }

  async #reconnect(): Promise<void> {
    const connection = this.#deps.connection();
    const isSwitch = this.#postClusters();
    if (connection === this.#connection && !isSwitch) return;
    this.#connection = connection;
    await Promise.all(this.#views.map((view) => view.reconnect?.()));
  }

  /** Returns true if another cluster was selected. The page then drops its data, and needs it again. */
  #postClusters(): boolean {
    const clusters = this.#deps.clusters();
    const isSwitch = clusters.selected !== (this.#selectedCluster ?? clusters.selected);
    this.#selectedCluster = clusters.selected;
    if (isSwitch) {
      this.#lastPosted.clear();
      this.#errors = {};
    }
    this.postIfChanged({ type: 'clusters', clusters });
    return isSwitch;
  }

  #postClusterSummary(): void {
    const { snapshot, focus } = this.#deps.live;
    if (snapshot === undefined || this.#connection === undefined || !this.#isConnectionCurrent) return;
    const focusedGroups = focus.select(snapshot.cluster.topics, snapshot.groups)?.groups;
    const input = { name: this.#connection.service.profile.name, ...snapshot, focusedGroups };
    this.postIfChanged({ type: 'cluster', cluster: summarizeCluster(input) });
    for (const view of this.#views) {
      view.onMetadataUpdate?.();
    }
  }

  /**
   * Sets or clears an error. Poll and action errors are separate, so that a successful poll does not hide a
   * failed action.
   */
  #setError(source: 'poll' | 'action', error: unknown): void {
    if (error === undefined) {
      delete this.#errors[source];
    } else {
      const { name, message } = toKafkaError(error);
      const since = this.#errors[source]?.since ?? this.now();
      this.#errors[source] = {
        source,
        name,
        message,
        since,
        ...(isLoginFailure({ name }) && { isLoginFailure: true }),
      };
    }
    this.postIfChanged({ type: 'error', error: this.#errors.poll ?? this.#errors.action ?? null });
  }
}
