/**
 * The current content of the dashboard, for features that guide the user, such as lessons. The views keep it
 * up to date.
 */

import { Emitter } from '../../base/async/emitter.ts';
import type { DashboardViewId } from './dashboardProtocol.ts';

export class DashboardViewState {
  /** undefined while the dashboard is closed or hidden. */
  view: DashboardViewId | undefined;
  /** The topic of the Messages view. */
  topic: string | undefined;
  /**
   * The partition count of the large cluster in the ZooKeeper comparison, or undefined while the comparison
   * is hidden.
   */
  comparedPartitions: number | undefined;
  readonly #newestSendVisibility = new Emitter<boolean>();
  /** Reports whether the newest entry of the publish history is on the screen. */
  readonly onNewestSendVisibility = this.#newestSendVisibility.event;

  setNewestSendVisible(isVisible: boolean): void {
    this.#newestSendVisibility.fire(isVisible);
  }
}
