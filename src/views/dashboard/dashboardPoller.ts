/** Polls a dashboard session while its page is visible. */
import type { Disposable } from '../../base/async/disposable.ts';
import type { DashboardClusterAccess } from './dashboardInputs.ts';
import type { DashboardSession } from './dashboardSession.ts';

type PolledSession = Pick<DashboardSession, 'poll' | 'pollLocal' | 'setVisible'>;

const pollIntervalMs = 1_000;

/** It starts hidden. */
export class DashboardPoller implements Disposable {
  readonly #session: PolledSession;
  readonly #subscription: Disposable;
  readonly #localTimer: NodeJS.Timeout;
  #timer: NodeJS.Timeout | undefined;
  #isVisible = false;

  constructor(session: PolledSession, clusters: Pick<DashboardClusterAccess, 'onDidChange'>) {
    this.#session = session;
    this.#subscription = clusters.onDidChange(() => this.#schedule(0));
    this.#localTimer = setInterval(() => {
      if (this.#isVisible) void session.pollLocal();
    }, pollIntervalMs);
  }

  /** Also notifies the session. A visible page is polled immediately. */
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    this.#session.setVisible(isVisible);
    this.#schedule(0);
  }

  /** Stops polling and hides the session, but does not close it. */
  dispose(): void {
    this.#subscription.dispose();
    clearInterval(this.#localTimer);
    this.setVisible(false);
  }

  /** The next poll starts one interval after the previous one ends, so polls never overlap. */
  #schedule(delayMs: number): void {
    clearTimeout(this.#timer);
    if (!this.#isVisible) return;
    this.#timer = setTimeout(() => {
      void this.#session.poll().finally(() => this.#schedule(pollIntervalMs));
    }, delayMs);
  }
}
