/**
 * The current content of the dashboard, for features that guide the user, such as lessons. The views keep it
 * up to date.
 */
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
}
