/**
 * The host side of the Cluster view. Reports brokers and clients, injects faults, and forwards the embedded
 * cluster's events.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { toMonotonic } from '../../../base/time/clock.ts';
import type { AdminService, QuorumInfo } from '../../../client/adminService.ts';
import type { Fault } from '../../../cluster/server/control.ts';
import { ClientWatcher } from '../../../services/clusters/embedded/clientWatcher.ts';
import type { ClusterEvents } from '../../../services/clusters/embedded/clusterEvents.ts';
import type { EmbeddedClusterControl } from '../../../services/clusters/embedded/embeddedClusterControl.ts';
import type { Demand } from '../../../services/clusters/live/demand.ts';
import type { LiveCluster } from '../../../services/clusters/live/liveCluster.ts';
import type { OpenTransactions } from '../../../services/clusters/live/openTransactions.ts';
import type { DashboardViewId } from '../dashboardProtocol.ts';
import { listGroupRestarts } from '../groups/listGroupRestarts.ts';
import type { DashboardFrame, ViewSession } from '../viewSession.ts';
import type { BrokerSummary, TransactionList } from './clusterProtocol.ts';
import type { ClusterRequest } from './clusterRequests.ts';
import { clusterRequest } from './clusterRequests.ts';
import { buildClusterView } from './clusterView.ts';
import { type PictureDependencies, PictureSession } from './pictureSession.ts';
import { RequestRates } from './requestRates.ts';

export interface ClusterDependencies extends PictureDependencies {
  readonly live: Pick<LiveCluster, 'snapshot' | 'pollCount' | 'refreshTopics'>;
  embedded(): EmbeddedClusterControl | undefined;
  /** Runs the Create Topic wizard, and creates the topic. */
  promptForTopic(): Promise<void>;
  /** Prompts for a fault and injects it. */
  chooseFault(broker: number): Promise<void>;
  /** Prompts for confirmation, then aborts the transaction. */
  abortTransaction(transactionalId: string): Promise<unknown>;
  /** Opens the data as a JSON document in the editor. */
  openJson(data: unknown): Promise<void>;
  formatFault(fault: Fault): string;
}

/**
 * The interval between metadata refreshes. It is short, because the user may be waiting to see a new leader.
 */
const maxMetadataAgeMs = 2_000;
const quorumTimeoutMs = 1_000;
const sharedQuorumIntervalMs = 30_000;

export class ClusterSession implements ViewSession {
  readonly #frame: DashboardFrame;
  readonly #monotonicNow = toMonotonic(() => this.#frame.now());
  readonly #deps: ClusterDependencies;
  readonly #rates = new RequestRates();
  readonly #clients = new ClientWatcher();
  readonly #picture: PictureSession;
  #isReadingPicture = false;
  #isActive = false;
  #watchesClients = false;
  /** The last DescribeQuorum result. */
  #quorum: QuorumInfo | undefined;
  #quorumRequest: Promise<QuorumInfo | undefined> | undefined;
  /** The time until which `#quorumRequest` is reused. */
  #quorumExpiresAt = 0;
  /** A restart can change without a new event, because its process is identified later. */
  #postedMemberRevision: number | undefined;
  #tracing = false;
  /** The numbers of events and requests that the webview has already received. */
  #postedCounts: { events: number; requests: number } | undefined;

  constructor(frame: DashboardFrame, dependencies: ClusterDependencies) {
    this.#frame = frame;
    this.#deps = dependencies;
    this.#picture = new PictureSession(frame, dependencies);
  }

  receive(message: unknown): Promise<void> | undefined {
    const request = clusterRequest.safeParse(message).data;
    return request && this.#handle(request);
  }

  sendInitialState(): void {
    this.#postedCounts = undefined;
  }

  /** Refreshes the view when it becomes active, because its data may be stale. */
  setActiveView(view: DashboardViewId | null): void {
    this.#isActive = view === 'cluster';
    if (this.#isActive) void this.pollLocal();
    else this.#picture.hide();
  }

  getDemand(): Demand {
    return this.#picture.getDemand();
  }

  reconnect(): void {
    this.#postedCounts = undefined;
    this.#tracing = false;
    this.#rates.clear();
    this.#clients.clear();
    this.#picture.reconnect();
    this.#quorum = undefined;
    this.#quorumRequest = undefined;
  }

  async poll(): Promise<void> {
    const { connection, view } = this.#frame;
    if (connection === undefined || view !== 'cluster') return;
    if (this.#frame.cluster === undefined) return;
    if (!this.#frame.isScheduled) await this.#deps.live.refreshTopics(maxMetadataAgeMs);
    await this.#refreshQuorum(connection.service.admin);
    await this.pollLocal();
  }

  /**
   * Posts the current state. The embedded cluster reports its status immediately, even while it has no
   * leader.
   */
  async pollLocal(): Promise<void> {
    const { cluster, view } = this.#frame;
    if (cluster === undefined || view !== 'cluster') return;
    const counts = await this.#deps.control()?.refreshNodes();
    if (counts !== undefined) this.#rates.add(this.#monotonicNow(), counts);
    const embedded = this.#deps.embedded();
    const control = this.#deps.control();
    const embeddedInfo = control && {
      isAttached: embedded === undefined,
      nodes: control.nodes,
      isRegistryUnavailable: control.schemaRegistry?.isUnavailable,
      requestsPerSecond: (index: number) => this.#rates.getRate(index),
      formatFault: this.#deps.formatFault,
    };
    const clusterView = buildClusterView(
      cluster,
      this.#quorum,
      embeddedInfo,
      this.#deps.live.snapshot?.reassignments,
    );
    this.#frame.postIfChanged({ type: 'clusterView', view: clusterView });
    this.#frame.postIfChanged({
      type: 'transactions',
      transactions: toTransactionList(this.#deps.live.snapshot?.transactions, this.#frame.now()),
    });
    this.#postEvents(embedded?.events);
    await this.#postPicture(clusterView.brokers);
    // An attached cluster has no timeline, so its clients are always visible.
    if (this.#watchesClients || embedded === undefined)
      this.#frame.postIfChanged({ type: 'clients', list: this.#clients.list });
  }

  async close(): Promise<void> {
    if (this.#tracing) await this.#setTracing(false);
  }

  /** Readings never overlap, so that their offsets stay in order. */
  async #postPicture(brokers: readonly BrokerSummary[]): Promise<void> {
    if (this.#isReadingPicture) return;
    this.#isReadingPicture = true;
    const { connection } = this.#frame;
    const isCurrent = (): boolean => this.#isActive && connection === this.#frame.connection;
    try {
      await this.#clients.refresh(this.#deps.control());
      // A reading is repeated if the user has changed the selection in the meantime.
      while (isCurrent()) {
        const { target } = this.#picture;
        const picture = await this.#picture.read(brokers, this.#clients.list);
        if (isCurrent() && target === this.#picture.target)
          return this.#frame.postIfChanged({ type: 'topicPicture', picture });
      }
    } finally {
      this.#isReadingPicture = false;
    }
  }

  /**
   * Sends DescribeQuorum, and waits only briefly for the response. A quorum without a leader does not
   * respond, and that must not delay the rest of the view.
   */
  async #refreshQuorum(admin: Pick<AdminService, 'describeQuorum'>): Promise<void> {
    if (this.#quorumRequest === undefined || this.#monotonicNow() >= this.#quorumExpiresAt) {
      this.#quorumExpiresAt = Number.POSITIVE_INFINITY;
      this.#quorumRequest = admin
        .describeQuorum()
        .catch(() => undefined)
        .finally(() => {
          this.#quorumExpiresAt = this.#frame.isScheduled ? this.#monotonicNow() + sharedQuorumIntervalMs : 0;
        });
    }
    this.#quorum = await Promise.race([
      this.#quorumRequest,
      sleep(quorumTimeoutMs, undefined, { ref: false }),
    ]);
  }

  async #handle(request: ClusterRequest): Promise<void> {
    switch (request.type) {
      case 'selectPicture':
        this.#picture.target = request.target;
        return await this.pollLocal();
      case 'traceRequests':
        return await this.#setTracing(request.on);
      case 'watchClients':
        this.#watchesClients = request.on;
        return await this.pollLocal();
      case 'exportEvents':
        return await this.#export(request.what);
      case 'promptForTopic':
        await this.#deps.promptForTopic();
        break;
      case 'chooseFault':
        await this.#deps.chooseFault(request.broker);
        break;
      case 'abortTransaction':
        await this.#deps.abortTransaction(request.transactionalId);
        break;
      case 'brokerAction':
        await this.#deps.control()?.changeNode(request.request);
        break;
    }
    this.#frame.clearActionError();
    await this.#frame.refreshMetadata();
  }

  async #export(what: 'timeline' | 'requests'): Promise<void> {
    const store = this.#deps.embedded()?.events;
    const entries = what === 'timeline' ? store?.events : store?.requests;
    const entriesWithIsoTime = (entries ?? []).map(({ at, ...rest }) => ({
      at: new Date(at).toISOString(),
      ...rest,
    }));
    await this.#deps.openJson(entriesWithIsoTime);
  }

  async #setTracing(on: boolean): Promise<void> {
    this.#tracing = on;
    await this.#deps.embedded()?.traceRequests(on, this);
  }

  #postEvents(store: ClusterEvents | undefined): void {
    const counts = store?.counts ?? { events: 0, requests: 0 };
    const reset = this.#postedCounts === undefined;
    const posted = this.#postedCounts ?? { events: 0, requests: 0 };
    const takeLast = <Item>(items: readonly Item[], count: number): readonly Item[] =>
      count <= 0 ? [] : items.slice(-count);
    const events = takeLast(store?.events ?? [], reset ? counts.events : counts.events - posted.events);
    const requests = takeLast(
      store?.requests ?? [],
      reset ? counts.requests : counts.requests - posted.requests,
    );
    if (reset || events.length > 0) this.#frame.post({ type: 'clusterEvents', events, reset });
    if (reset || requests.length > 0) this.#frame.post({ type: 'requests', requests, reset });
    this.#postedCounts = { ...counts };
    const revision = this.#deps.programs?.memberRevision;
    if (!reset && events.length === 0 && revision === this.#postedMemberRevision) return;
    this.#postedMemberRevision = revision;
    const restarts = listGroupRestarts(store?.events ?? [], this.#deps.programs);
    this.#frame.postIfChanged({ type: 'restarts', restarts });
  }
}

/** The view lists the oldest open transactions, up to this number. */
const maxTransactionRows = 100;

/** @param nowMs The current time since the epoch. */
function toTransactionList(transactions: OpenTransactions | undefined, nowMs: number): TransactionList {
  const rows = (transactions?.open ?? []).slice(0, maxTransactionRows).map(({ startedAt, ...row }) => ({
    ...row,
    seconds: Math.max(0, Math.round((nowMs - startedAt) / 1_000)),
  }));
  return { rows, unavailableReason: transactions?.unavailableReason ?? null };
}
