/**
 * The types of all messages between the extension host ("the host") and the dashboard's webview. This is the
 * only file of this folder that the webview imports. The webview imports only types, so its bundle does
 * not contain the request schemas.
 */

import type { ListCompleteness } from '../../base/kafka/completeness.ts';
import type { ClusterUpdate } from './cluster/clusterProtocol.ts';
import type { ClusterRequest } from './cluster/clusterRequests.ts';
import type { ComparisonRequest, ComparisonUpdate } from './comparison/comparisonProtocol.ts';
import type { ExampleRequest, ExampleUpdate } from './example/exampleProtocol.ts';
import type { FlowUpdate } from './flow/flowProtocol.ts';
import type { FlowRequest } from './flow/flowRequests.ts';
import type { DashboardViewId, FrameRequest } from './frameRequests.ts';
import type { GroupsUpdate } from './groups/groupsProtocol.ts';
import type { GroupsRequest, WatchTarget } from './groups/groupsRequests.ts';
import type { HeaderNotice } from './headerSession.ts';
import type { HostCapability } from './host/dashboardHost.ts';
import type { DeliveriesUpdate } from './messages/deliveries/deliveriesProtocol.ts';
import type { FiltersRequest, FiltersUpdate } from './messages/filtersProtocol.ts';
import type { MessagesUpdate } from './messages/messagesProtocol.ts';
import type { MessagesRequest } from './messages/messagesRequests.ts';
import type { TraceUpdate } from './messages/trace/traceProtocol.ts';
import type { ProgressRequest, ProgressUpdate } from './progress/progressProtocol.ts';
import type { PublishUpdate } from './publish/publishProtocol.ts';
import type { ListenerLocation, PublishRequest } from './publish/publishRequests.ts';

export type * from './cluster/clusterProtocol.ts';
export type * from './cluster/clusterRequests.ts';
export type * from './cluster/pictureProtocol.ts';
export type * from './comparison/comparisonProtocol.ts';
export type * from './example/exampleProtocol.ts';
export type * from './flow/flowProtocol.ts';
export type * from './flow/flowRequests.ts';
export type { DashboardViewId } from './frameRequests.ts';
export type * from './groups/groupsProtocol.ts';
export type * from './groups/groupsRequests.ts';
export type { FaultNotice, HeaderNotice } from './headerSession.ts';
export type { HostCapability } from './host/dashboardHost.ts';
export type * from './messages/deliveries/deliveriesProtocol.ts';
export type * from './messages/filtersProtocol.ts';
export type * from './messages/messagesProtocol.ts';
export type * from './messages/messagesRequests.ts';
export type * from './messages/trace/traceProtocol.ts';
export type * from './progress/progressProtocol.ts';
export type * from './publish/publishProtocol.ts';
export type * from './publish/publishRequests.ts';

/** A request from the webview to the host. The host validates every field. */
export type DashboardRequest =
  | FrameRequest
  | FlowRequest
  | MessagesRequest
  | FiltersRequest
  | PublishRequest
  | ProgressRequest
  | GroupsRequest
  | ClusterRequest
  | ComparisonRequest
  | ExampleRequest;

/** A message from the host to the webview. */
export type DashboardUpdate =
  | FrameUpdate
  | FlowUpdate
  | MessagesUpdate
  | TraceUpdate
  | DeliveriesUpdate
  | FiltersUpdate
  | PublishUpdate
  | ProgressUpdate
  | GroupsUpdate
  | ClusterUpdate
  | ComparisonUpdate
  | ExampleUpdate;

/** The envelope of the updates in VS Code. The page acknowledges each batch after it has applied it. */
export interface UpdateBatch {
  readonly type: 'batch';
  readonly updates: readonly DashboardUpdate[];
}

/** Checks that a silent host is still running. The host responds with `pong`, without using the session. */
export interface Ping {
  readonly type: 'ping';
}

export interface BatchAcknowledgement {
  readonly type: 'batchApplied';
}

/** A page in VS Code sends this once, when it has rendered a view with the cluster's state. */
export interface RenderReport {
  readonly type: 'rendered';
}

/** The language's bundle, which maps English texts to translated texts. It is empty for English. */
export type Translations = Readonly<Record<string, string>>;

export type FrameUpdate =
  | {
      readonly type: 'init';
      readonly translations: Translations;
      readonly language: string;
      readonly capabilities: readonly HostCapability[];
    }
  /** Selects UTC or local time for all displayed times. */
  | { readonly type: 'timeZone'; readonly utc: boolean }
  /** Opens a view, for example from a command. Absent fields keep their current values. */
  | {
      readonly type: 'show';
      readonly view: DashboardViewId;
      readonly topic?: string;
      readonly group?: string;
      readonly start?: MessagesStart;
      /** The listener for which the Publish form is filled. */
      readonly listener?: ListenerLocation;
      /** True to scroll to the newest entry of the publish history. */
      readonly revealsHistory?: boolean;
    }
  /** Reports the row that is selected in the tree. The open view does not change. */
  | { readonly type: 'treeSelection'; readonly row: { readonly topic?: string; readonly group?: string } }
  | { readonly type: 'cluster'; readonly cluster: ClusterSummary }
  | { readonly type: 'clusters'; readonly clusters: ClusterChoices }
  | {
      readonly type: 'headerNotices';
      readonly notices: readonly HeaderNotice[];
    }
  | { readonly type: 'error'; readonly error: DashboardError | null };

/** The position at which the Messages view starts to read a topic. */
export type MessagesStart =
  { readonly partition: number; readonly offset: number } | { readonly time: number };

/** The clusters that the user can select. */
export interface ClusterChoices {
  readonly selected: string;
  readonly all: readonly { readonly id: string; readonly name: string; readonly readOnly: boolean }[];
}

export interface ClusterSummary {
  readonly status: 'stopped' | 'loading' | 'running';
  readonly name: string;
  readonly brokers: number;
  /**
   * The number of brokers that are registered or have a replica. It exceeds `brokers` while a broker is down.
   */
  readonly expectedBrokers: number;
  /**
   * True if the cluster has lost its quorum majority, so that no quorum leader or partition leader can be
   * elected.
   */
  readonly withoutMajority: boolean;
  /** A topic that is deleted and created again has another ID. */
  readonly topics: readonly { readonly name: string; readonly id?: string; readonly partitions: number }[];
  readonly groups: readonly string[];
  /** The stopped temporary groups among `groups`, which the views fold. Omitted if there is none. */
  readonly temporaryGroups?: readonly string[];
  readonly completeness: ListCompleteness;
  /**
   * The group that opens without a selection. On a shared cluster, it is in the focus, because opening a
   * group can read its messages.
   */
  readonly defaultGroup?: string | undefined;
  /**
   * The topics of each group, with the preferred groups first. Omitted on a shared cluster, where Groups does
   * not follow the topic.
   */
  readonly readers?: readonly WatchTarget[];
  /** The groups whose coordinator is not responding. Their data is the last known state. */
  readonly staleGroups: readonly string[];
  /** Set on a shared cluster, whose data is not refreshed every second. */
  readonly shared?: {
    /** The time of the complete topic list. */
    readonly topicsAt: number;
  };
}

/** An error from the cluster. It is shown next to the last known data. */
export interface DashboardError {
  /**
   * `poll` means that the cluster is not responding and is being retried. `action` means that a user action
   * failed.
   */
  readonly source: 'poll' | 'action';
  readonly isLoginFailure?: true;
  /** Kafka's error name, or a client error such as NETWORK. */
  readonly name: string;
  readonly message: string;
  readonly since: number;
}
