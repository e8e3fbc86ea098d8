/** What the panel shows, for whoever leads a person there, such as a lesson. Its views keep it up to date. */
import type { PanelView } from './panelProtocol.ts';

export class DashboardViewState {
  /** undefined while the panel is closed or hidden. */
  view: PanelView | undefined;
  /** Of the Messages view. */
  topic: string | undefined;
  /**
   * The size of the large cluster that is chosen in the comparison with ZooKeeper; undefined while that is
   * not in view.
   */
  comparedPartitions: number | undefined;
}
