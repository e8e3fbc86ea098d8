/**
 * One view's half of the panel's conversation, on the host's side. The session (`session.ts`) owns the
 * connection, the lists and the failures; a view answers the messages that are its own, and is told what
 * happens.
 */
import type { ClusterService } from '../client/clusterService.ts';
import type { StartPracticeConsumer } from '../client/consume/practiceConsumer.ts';
import type { ClusterInfo } from '../client/model.ts';
import type { RegistryService } from '../client/schemas/registryService.ts';
import type { DashboardUpdate, PanelView } from './panelProtocol.ts';

export interface SessionConnection {
  readonly service: Pick<
    ClusterService,
    | 'profile'
    | 'metadata'
    | 'offsets'
    | 'read'
    | 'produce'
    | 'groups'
    | 'describeGroup'
    | 'createTopic'
    | 'admin'
  >;
  readonly startPracticeConsumer: StartPracticeConsumer;
  readonly registry?: RegistryService | undefined;
}

/** What a view may know and do outside itself. */
export interface DashboardFrame {
  /** undefined while no cluster runs. */
  readonly connection: SessionConnection | undefined;
  /** As of the last look; undefined before the first. */
  readonly cluster: ClusterInfo | undefined;
  /** The view that is in front of the user. */
  readonly view: PanelView;
  post(message: DashboardUpdate): void;
  /** Posts unless the last message of its type said the same. */
  postIfChanged(message: DashboardUpdate): void;
  /** An action has worked: what failed before is out of date. */
  clearActionError(): void;
  /** Polls every view at once. */
  poll(): Promise<void>;
  /** Something was sent or begun: the tree may look again. */
  notifyActivity(): void;
  /** The lists of topics and groups are other ones: reads them anew, and polls. */
  refreshMetadata(): Promise<void>;
  now(): number;
}

export interface ViewSession {
  /**
   * Takes a message of the webview: undefined when it is not one of this view's, or not what it should be.
   * What it rejects with is shown as the failure of an action.
   */
  receive(message: unknown): Promise<void> | undefined;
  /**
   * Which view is in front of the user; null while the panel is hidden. What only somebody who looks needs
   * rests meanwhile.
   */
  setActiveView?(view: PanelView | null): void;
  /** The page is new: posts all there is. */
  sendInitialState?(): void;
  /** The connection is another one, or there is none. */
  reconnect?(): Promise<void> | void;
  /** The lists of topics and groups were read. */
  listed?(): void;
  /** Once a second while the panel is visible and there is a connection. */
  poll?(): Promise<void>;
  /** Once a second while the panel is visible, however long the cluster takes to answer: asks no broker. */
  glance?(): Promise<void>;
  /** The extension ends; a panel that is closed is hidden. */
  close?(): Promise<void>;
}
