/**
 * The host's side of the comparison with ZooKeeper: plays the fault that the user chooses, while that is in
 * view.
 */
import type { ClusterDependencies } from '../cluster/clusterSession.ts';
import type { PanelView } from '../panelProtocol.ts';
import type { ShownInPanel } from '../shownInPanel.ts';
import type { PanelFrame, ViewSession } from '../viewSession.ts';
import { compare } from './comparison.ts';
import { type ComparisonWish, comparisonRequest } from './comparisonProtocol.ts';

export interface ComparisonDependencies extends Pick<ClusterDependencies, 'own'> {
  readonly shown: ShownInPanel;
}

const sessionTimeout = 'broker.session.timeout.ms';

export class ComparisonSession implements ViewSession {
  readonly #frame: PanelFrame;
  readonly #to: ComparisonDependencies;
  /** null while the comparison is not what the Cluster view shows. */
  #wish: ComparisonWish | null = null;
  #isInFront = false;
  /** Of the cluster's brokers; undefined until one has told it. */
  #sessionMs: number | undefined;

  constructor(frame: PanelFrame, dependencies: ComparisonDependencies) {
    this.#frame = frame;
    this.#to = dependencies;
  }

  receive(arrived: unknown): Promise<void> | undefined {
    const request = comparisonRequest.safeParse(arrived).data;
    return request && this.#choose(request.wish);
  }

  attend(view: PanelView | null): void {
    this.#isInFront = view === 'cluster';
    this.#tellOthers();
  }

  greet(): void {
    void this.#choose(null);
  }

  reconnect(): void {
    this.#sessionMs = undefined;
    this.#tellOthers();
  }

  async poll(): Promise<void> {
    if (this.#wish === null || this.#to.own() === undefined) return;
    this.#sessionMs ??= await this.#askSessionTimeout();
    await this.glance();
  }

  async glance(): Promise<void> {
    const { cluster } = this.#frame;
    const own = this.#to.own();
    const [wish, sessionMs] = [this.#wish, this.#sessionMs];
    if (wish === null || !this.#isInFront || !cluster || !own || sessionMs === undefined) return;
    const known = { cluster, sessionMs, events: own.events.events, brokers: own.nodes.length };
    const comparison = compare(wish, { ...known, now: this.#frame.now() });
    this.#frame.postChanges({ type: 'comparison', comparison });
  }

  async close(): Promise<void> {
    this.#to.shown.comparedPartitions = undefined;
  }

  async #choose(wish: ComparisonWish | null): Promise<void> {
    this.#wish = wish;
    this.#tellOthers();
    await this.poll();
  }

  #tellOthers(): void {
    const isInView = this.#isInFront && this.#to.own() !== undefined;
    this.#to.shown.comparedPartitions = isInView ? this.#wish?.partitions : undefined;
  }

  async #askSessionTimeout(): Promise<number | undefined> {
    const [broker] = this.#frame.cluster?.brokers ?? [];
    const admin = this.#frame.connection?.service.admin;
    if (broker === undefined || admin === undefined) return undefined;
    const { values } = await admin.describeBrokerConfigs([broker.id], { names: [sessionTimeout] });
    const value = Number(values.get(broker.id)?.find(({ name }) => name === sessionTimeout)?.value);
    return value > 0 ? value : undefined;
  }
}
