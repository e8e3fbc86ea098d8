/**
 * The host's side of the Cluster view: brokers as they stand, drills, and what the embedded cluster tells of
 * itself.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { AdminService, QuorumInfo } from '../../client/adminService.ts';
import type { ClusterEvents } from '../../clusters/embedded/clusterEvents.ts';
import type { OwnCluster } from '../../clusters/embedded/ownCluster.ts';
import type { LiveCluster } from '../../clusters/live/liveCluster.ts';
import type { KnownTransactions } from '../../clusters/live/transactionReading.ts';
import type { Fault } from '../../server/control.ts';
import type { PanelView } from '../panelProtocol.ts';
import type { DashboardFrame, ViewSession } from '../viewSession.ts';
import type { TransactionList } from './clusterProtocol.ts';
import type { ClusterRequest } from './clusterRequests.ts';
import { clusterRequest } from './clusterRequests.ts';
import { buildClusterView } from './clusterView.ts';
import { RequestRates } from './requestRates.ts';

export interface ClusterDependencies {
  readonly live: Pick<LiveCluster, 'reading' | 'refreshTopics'>;
  embedded(): OwnCluster | undefined;
  /** Asks the user for a fault, and injects it. */
  chooseFault(broker: number): Promise<void>;
  /** Asks the user whether to abort it, and does. */
  abortTransaction(transactionalId: string): Promise<unknown>;
  /** Shows data as a document of the editor. */
  openJson(data: unknown): Promise<void>;
  formatFault(fault: Fault): string;
}

/** Milliseconds: somebody waits to see who leads. */
const maxMetadataAgeMs = 2_000;
const quorumTimeoutMs = 1_000;

export class ClusterSession implements ViewSession {
  readonly #frame: DashboardFrame;
  readonly #deps: ClusterDependencies;
  readonly #rates = new RequestRates();
  /** As it was told last. */
  #quorum: QuorumInfo | undefined;
  #quorumRequest: Promise<QuorumInfo | undefined> | undefined;
  #tracing = false;
  /** How much of the store the webview has. */
  #postedCounts: { events: number; requests: number } | undefined;

  constructor(frame: DashboardFrame, dependencies: ClusterDependencies) {
    this.#frame = frame;
    this.#deps = dependencies;
  }

  receive(message: unknown): Promise<void> | undefined {
    const request = clusterRequest.safeParse(message).data;
    return request && this.#handle(request);
  }

  sendInitialState(): void {
    this.#postedCounts = undefined;
  }

  /** What the view showed when it was left may be long out of date. */
  setActiveView(view: PanelView | null): void {
    if (view === 'cluster') void this.glance();
  }

  reconnect(): void {
    this.#postedCounts = undefined;
    this.#tracing = false;
    this.#rates.clear();
    this.#quorum = undefined;
    this.#quorumRequest = undefined;
  }

  async poll(): Promise<void> {
    const { connection, view } = this.#frame;
    if (connection === undefined || view !== 'cluster') return;
    await this.#deps.live.refreshTopics(maxMetadataAgeMs);
    await this.#refreshQuorum(connection.service.admin);
    await this.glance();
  }

  /** What the embedded cluster tells of itself comes at once, whoever leads it. */
  async glance(): Promise<void> {
    const { cluster, view } = this.#frame;
    if (cluster === undefined || view !== 'cluster') return;
    const counts = await this.#deps.embedded()?.refreshNodes();
    if (counts !== undefined) this.#rates.add(this.#frame.now(), counts);
    const embedded = this.#deps.embedded();
    const embeddedInfo = embedded && {
      nodes: embedded.nodes,
      requestsPerSecond: (index: number) => this.#rates.getRate(index),
      faultWords: this.#deps.formatFault,
    };
    this.#frame.postIfChanged({
      type: 'clusterView',
      view: buildClusterView(cluster, this.#quorum, embeddedInfo, this.#deps.live.reading?.moves),
    });
    this.#frame.postIfChanged({
      type: 'transactions',
      transactions: toTransactionList(this.#deps.live.reading?.transactions, this.#frame.now()),
    });
    this.#postEvents(embedded?.events);
  }

  async close(): Promise<void> {
    if (this.#tracing) await this.#setTracing(false);
  }

  /** Without a leader nobody can say: the rest of the view is true all the same, and does not wait for it. */
  async #refreshQuorum(admin: Pick<AdminService, 'describeQuorum'>): Promise<void> {
    this.#quorumRequest ??= admin
      .describeQuorum()
      .catch(() => undefined)
      .finally(() => {
        this.#quorumRequest = undefined;
      });
    this.#quorum = await Promise.race([
      this.#quorumRequest,
      sleep(quorumTimeoutMs, undefined, { ref: false }),
    ]);
  }

  async #handle(request: ClusterRequest): Promise<void> {
    switch (request.type) {
      case 'traceRequests':
        return await this.#setTracing(request.on);
      case 'exportEvents':
        return await this.#export(request.what);
      case 'chooseFault':
        await this.#deps.chooseFault(request.broker);
        break;
      case 'abortTransaction':
        await this.#deps.abortTransaction(request.transactionalId);
        break;
      case 'drill':
        await this.#deps.embedded()?.changeNode(request.request);
        break;
    }
    this.#frame.clearActionError();
    await this.#frame.refreshMetadata();
  }

  async #export(what: 'timeline' | 'requests'): Promise<void> {
    const store = this.#deps.embedded()?.events;
    const entries = what === 'timeline' ? store?.events : store?.requests;
    const withTime = (entries ?? []).map(({ at, ...rest }) => ({ at: new Date(at).toISOString(), ...rest }));
    await this.#deps.openJson(withTime);
  }

  async #setTracing(on: boolean): Promise<void> {
    this.#tracing = on;
    await this.#deps.embedded()?.traceRequests(on);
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
  }
}

/** The view lists the oldest open transactions, up to this number. */
const maxTransactionRows = 100;

/** @param nowMs milliseconds since the epoch */
function toTransactionList(transactions: KnownTransactions | undefined, nowMs: number): TransactionList {
  const rows = (transactions?.open ?? []).slice(0, maxTransactionRows).map(({ startedAt, ...row }) => ({
    ...row,
    seconds: Math.max(0, Math.round((nowMs - startedAt) / 1_000)),
  }));
  return { rows, unavailableReason: transactions?.refusal ?? null };
}
