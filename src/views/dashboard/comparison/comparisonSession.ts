/**
 * The host side of the ZooKeeper comparison. Updates the comparison for the selected fault while it is
 * visible.
 */
import type { ClusterDependencies } from '../cluster/clusterSession.ts';
import type { DashboardViewId } from '../dashboardProtocol.ts';
import type { DashboardViewState } from '../dashboardViewState.ts';
import type { DashboardFrame, ViewSession } from '../viewSession.ts';
import { buildComparison } from './comparison.ts';
import { type ComparisonSelection, comparisonRequest } from './comparisonProtocol.ts';

export interface ComparisonDependencies extends Pick<ClusterDependencies, 'embedded'> {
  readonly shown: DashboardViewState;
}

const sessionTimeoutConfig = 'broker.session.timeout.ms';

export class ComparisonSession implements ViewSession {
  readonly #frame: DashboardFrame;
  readonly #deps: ComparisonDependencies;
  /** null while the Cluster view does not show the comparison. */
  #selection: ComparisonSelection | null = null;
  #isActive = false;
  /** The brokers' session timeout, or undefined until it has been fetched. */
  #sessionTimeoutMs: number | undefined;

  constructor(frame: DashboardFrame, dependencies: ComparisonDependencies) {
    this.#frame = frame;
    this.#deps = dependencies;
  }

  receive(message: unknown): Promise<void> | undefined {
    const request = comparisonRequest.safeParse(message).data;
    return request && this.#select(request.selection);
  }

  setActiveView(view: DashboardViewId | null): void {
    this.#isActive = view === 'cluster';
    this.#updateViewState();
  }

  sendInitialState(): void {
    void this.#select(null);
  }

  reconnect(): void {
    this.#sessionTimeoutMs = undefined;
    this.#updateViewState();
  }

  async poll(): Promise<void> {
    if (this.#selection === null || this.#deps.embedded() === undefined) return;
    this.#sessionTimeoutMs ??= await this.#fetchSessionTimeout();
    await this.pollLocal();
  }

  async pollLocal(): Promise<void> {
    const { cluster } = this.#frame;
    const embedded = this.#deps.embedded();
    const [selection, sessionTimeoutMs] = [this.#selection, this.#sessionTimeoutMs];
    if (selection === null || !this.#isActive || !cluster || !embedded || sessionTimeoutMs === undefined)
      return;
    const state = {
      cluster,
      sessionTimeoutMs,
      events: embedded.events.events,
      brokers: embedded.nodes.length,
    };
    const comparison = buildComparison(selection, { ...state, now: this.#frame.now() });
    this.#frame.postIfChanged({ type: 'comparison', comparison });
  }

  async close(): Promise<void> {
    this.#deps.shown.comparedPartitions = undefined;
  }

  async #select(selection: ComparisonSelection | null): Promise<void> {
    this.#selection = selection;
    this.#updateViewState();
    await this.poll();
  }

  #updateViewState(): void {
    const isVisible = this.#isActive && this.#deps.embedded() !== undefined;
    this.#deps.shown.comparedPartitions = isVisible ? this.#selection?.partitions : undefined;
  }

  async #fetchSessionTimeout(): Promise<number | undefined> {
    const [broker] = this.#frame.cluster?.brokers ?? [];
    const admin = this.#frame.connection?.service.admin;
    if (broker === undefined || admin === undefined) return undefined;
    const { values } = await admin.describeBrokerConfigs([broker.id], { names: [sessionTimeoutConfig] });
    const value = Number(values.get(broker.id)?.find(({ name }) => name === sessionTimeoutConfig)?.value);
    return value > 0 ? value : undefined;
  }
}
