/**
 * The interface between the dashboard session and the part of each view that runs in the extension host.
 * `dashboardSession.ts` owns the connection, the metadata and the errors. A view handles its own requests and
 * receives lifecycle calls.
 */

import type { ClusterService } from '../../client/clusterService.ts';
import type { StartPracticeConsumer } from '../../client/consume/practiceConsumer.ts';
import type { ClusterInfo } from '../../client/model.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import type { Demand } from '../../services/clusters/live/demand.ts';
import type { DashboardUpdate, DashboardViewId } from './dashboardProtocol.ts';

export interface SessionConnection {
  readonly service: ClusterService;
  readonly startPracticeConsumer: StartPracticeConsumer;
  readonly registry?: RegistryService | undefined;
}

/** The services that the dashboard session provides to a view. */
export interface DashboardFrame {
  /** undefined while no cluster is running. */
  readonly connection: SessionConnection | undefined;
  /** The metadata from the last poll, or undefined before the first. */
  readonly cluster: ClusterInfo | undefined;
  /**
   * True on a shared cluster, where the scheduler limits the requests. A view then declares its demand and
   * reads the snapshot, instead of sending requests on each poll.
   */
  readonly isScheduled?: boolean;
  /** The selected view. */
  readonly view: DashboardViewId;
  /** Returns true if `cluster` omits the name for lack of permission, and undefined until that is known. */
  isTopicDenied(name: string): boolean | undefined;
  post(message: DashboardUpdate): void;
  /** Posts a message unless it equals the last message of its type. */
  postIfChanged(message: DashboardUpdate): void;
  /** Clears the error of an earlier action. Called after an action succeeds. */
  clearActionError(): void;
  /** Polls all views immediately. */
  poll(): Promise<void>;
  /** Notifies the explorer that messages were sent or consumers were started, so that it can refresh. */
  notifyActivity(): void;
  /** Reloads the topics and groups after a change, then polls. */
  refreshMetadata(): Promise<void>;
  now(): number;
}

export interface ViewSession {
  /**
   * Handles a message from the webview. Returns undefined if the message is invalid or belongs to another
   * view. If the returned promise rejects, the dashboard shows the error as a failed action.
   */
  receive(message: unknown): Promise<void> | undefined;
  /**
   * Called with the active view, or with null while the dashboard is hidden. An inactive view should pause
   * work that is needed only to update its display.
   */
  setActiveView?(view: DashboardViewId | null): void;
  /** Declares the data that the view shows. Called while a dashboard on a shared cluster is visible. */
  getDemand?(): Demand;
  /** Posts the view's complete state to a newly loaded page. */
  sendInitialState?(): void;
  /** Called when the connection has changed or closed. */
  reconnect?(): Promise<void> | void;
  /** Called with each message that any view sends with `post`. */
  onPost?(message: DashboardUpdate): void;
  /** Called after the topics and groups were fetched. */
  onMetadataUpdate?(): void;
  /** Called once a second while the dashboard is visible and connected. */
  poll?(): Promise<void>;
  /**
   * Called once a second while the dashboard is visible, even if the cluster is slow to respond. It must not
   * send Kafka requests.
   */
  pollLocal?(): Promise<void>;
  /**
   * Called when the extension shuts down. It is not called when the user closes the dashboard, which is
   * treated like hiding it.
   */
  close?(): Promise<void>;
}
