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
import type { PanelFrame, ViewSession } from '../viewSession.ts';
import type { TransactionList } from './clusterProtocol.ts';
import type { ClusterRequest } from './clusterRequests.ts';
import { clusterRequest } from './clusterRequests.ts';
import { clusterView } from './clusterView.ts';
import { RequestRates } from './requestRates.ts';

export interface ClusterDependencies {
  readonly live: Pick<LiveCluster, 'reading' | 'refreshTopics'>;
  own(): OwnCluster | undefined;
  /** Asks the user for a fault, and injects it. */
  chooseFault(broker: number): Promise<void>;
  /** Asks the user whether to abort it, and does. */
  abortTransaction(transactionalId: string): Promise<unknown>;
  /** Shows data as a document of the editor. */
  openJson(data: unknown): Promise<void>;
  faultWords(fault: Fault): string;
}

/** Milliseconds: somebody waits to see who leads. */
const oldestBrokers = 2_000;
const quorumPatience = 1_000;

export class ClusterSession implements ViewSession {
  readonly #frame: PanelFrame;
  readonly #to: ClusterDependencies;
  readonly #rates = new RequestRates();
  /** As it was told last. */
  #quorum: QuorumInfo | undefined;
  #asking: Promise<QuorumInfo | undefined> | undefined;
  #tracing = false;
  /** How much of the store the webview has. */
  #told: { events: number; requests: number } | undefined;

  constructor(frame: PanelFrame, dependencies: ClusterDependencies) {
    this.#frame = frame;
    this.#to = dependencies;
  }

  receive(arrived: unknown): Promise<void> | undefined {
    const request = clusterRequest.safeParse(arrived).data;
    return request && this.#handle(request);
  }

  greet(): void {
    this.#told = undefined;
  }

  /** What the view showed when it was left may be long out of date. */
  attend(view: PanelView | null): void {
    if (view === 'cluster') void this.glance();
  }

  reconnect(): void {
    this.#told = undefined;
    this.#tracing = false;
    this.#rates.forget();
    this.#quorum = undefined;
    this.#asking = undefined;
  }

  async poll(): Promise<void> {
    const { connection, view } = this.#frame;
    if (connection === undefined || view !== 'cluster') return;
    await this.#to.live.refreshTopics(oldestBrokers);
    await this.#askQuorum(connection.service.admin);
    await this.glance();
  }

  /** What the embedded cluster tells of itself comes at once, whoever leads it. */
  async glance(): Promise<void> {
    const { cluster, view } = this.#frame;
    if (cluster === undefined || view !== 'cluster') return;
    const counts = await this.#to.own()?.refreshNodes();
    if (counts !== undefined) this.#rates.add(this.#frame.now(), counts);
    const own = this.#to.own();
    const facts = own && {
      nodes: own.nodes,
      requestsPerSecond: (index: number) => this.#rates.of(index),
      faultWords: this.#to.faultWords,
    };
    this.#frame.postChanges({
      type: 'clusterView',
      view: clusterView(cluster, this.#quorum, facts, this.#to.live.reading?.moves),
    });
    this.#frame.postChanges({
      type: 'transactions',
      transactions: transactionList(this.#to.live.reading?.transactions, this.#frame.now()),
    });
    this.#postEvents(own?.events);
  }

  async close(): Promise<void> {
    if (this.#tracing) await this.#trace(false);
  }

  /** Without a leader nobody can say: the rest of the view is true all the same, and does not wait for it. */
  async #askQuorum(admin: Pick<AdminService, 'describeQuorum'>): Promise<void> {
    this.#asking ??= admin
      .describeQuorum()
      .catch(() => undefined)
      .finally(() => {
        this.#asking = undefined;
      });
    this.#quorum = await Promise.race([this.#asking, sleep(quorumPatience, undefined, { ref: false })]);
  }

  async #handle(request: ClusterRequest): Promise<void> {
    switch (request.type) {
      case 'traceRequests':
        return await this.#trace(request.on);
      case 'exportEvents':
        return await this.#export(request.what);
      case 'chooseFault':
        await this.#to.chooseFault(request.broker);
        break;
      case 'abortTransaction':
        await this.#to.abortTransaction(request.transactionalId);
        break;
      case 'drill':
        await this.#to.own()?.changeNode(request.request);
        break;
    }
    this.#frame.forgetTrouble();
    await this.#frame.changed();
  }

  async #export(what: 'timeline' | 'requests'): Promise<void> {
    const store = this.#to.own()?.events;
    const kept = what === 'timeline' ? store?.events : store?.requests;
    const withTime = (kept ?? []).map(({ at, ...rest }) => ({ at: new Date(at).toISOString(), ...rest }));
    await this.#to.openJson(withTime);
  }

  async #trace(on: boolean): Promise<void> {
    this.#tracing = on;
    await this.#to.own()?.traceRequests(on);
  }

  #postEvents(store: ClusterEvents | undefined): void {
    const counts = store?.counts ?? { events: 0, requests: 0 };
    const reset = this.#told === undefined;
    const told = this.#told ?? { events: 0, requests: 0 };
    const fresh = <Item>(items: readonly Item[], more: number): readonly Item[] =>
      more <= 0 ? [] : items.slice(-more);
    const events = fresh(store?.events ?? [], reset ? counts.events : counts.events - told.events);
    const requests = fresh(store?.requests ?? [], reset ? counts.requests : counts.requests - told.requests);
    if (reset || events.length > 0) this.#frame.post({ type: 'clusterEvents', events, reset });
    if (reset || requests.length > 0) this.#frame.post({ type: 'requests', requests, reset });
    this.#told = { ...counts };
  }
}

/** The view lists the oldest open transactions, up to this number. */
const maxTransactionRows = 100;

/** @param now milliseconds since the epoch */
function transactionList(known: KnownTransactions | undefined, now: number): TransactionList {
  const rows = (known?.open ?? []).slice(0, maxTransactionRows).map(({ startedAt, ...row }) => ({
    ...row,
    seconds: Math.max(0, Math.round((now - startedAt) / 1_000)),
  }));
  return { rows, refusal: known?.refusal ?? null };
}
