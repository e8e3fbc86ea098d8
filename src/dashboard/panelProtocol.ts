/**
 * The types of all messages between the dashboard's host and its webview. The webview imports only this file
 * from `src/dashboard`, and only as types, so the request schemas stay out of its bundle.
 */
import type { ClusterUpdate } from './cluster/clusterProtocol.ts';
import type { ClusterRequest } from './cluster/clusterRequests.ts';
import type { ComparisonRequest, ComparisonUpdate } from './comparison/comparisonProtocol.ts';
import type { ExampleRequest, ExampleUpdate } from './example/exampleProtocol.ts';
import type { DashboardViewId, FrameRequest } from './frameRequests.ts';
import type { GroupsUpdate } from './groups/groupsProtocol.ts';
import type { GroupsRequest } from './groups/groupsRequests.ts';
import type { FiltersRequest, FiltersUpdate } from './messages/filtersProtocol.ts';
import type { MessagesUpdate } from './messages/recordsProtocol.ts';
import type { MessagesRequest } from './messages/recordsRequests.ts';
import type { PublishUpdate } from './publish/publishProtocol.ts';
import type { PublishRequest } from './publish/publishRequests.ts';
import type { DashboardStrings } from './strings.ts';

export type * from './cluster/clusterProtocol.ts';
export type * from './cluster/clusterRequests.ts';
export type * from './comparison/comparisonProtocol.ts';
export type * from './example/exampleProtocol.ts';
export type { DashboardViewId as PanelView } from './frameRequests.ts';
export type * from './groups/groupsProtocol.ts';
export type * from './groups/groupsRequests.ts';
export type * from './messages/filtersProtocol.ts';
export type * from './messages/recordsProtocol.ts';
export type * from './messages/recordsRequests.ts';
export type * from './publish/publishProtocol.ts';
export type * from './publish/publishRequests.ts';
export type { DashboardStrings as PanelStrings } from './strings.ts';

/** From the webview. The host validates every field. */
export type DashboardRequest =
  | FrameRequest
  | MessagesRequest
  | FiltersRequest
  | PublishRequest
  | GroupsRequest
  | ClusterRequest
  | ComparisonRequest
  | ExampleRequest;

/** To the webview. */
export type DashboardUpdate =
  | FrameUpdate
  | MessagesUpdate
  | FiltersUpdate
  | PublishUpdate
  | GroupsUpdate
  | ClusterUpdate
  | ComparisonUpdate
  | ExampleUpdate;

export type FrameUpdate =
  | { readonly type: 'init'; readonly strings: DashboardStrings; readonly language: string }
  /** Times are shown in UTC, or in local time. */
  | { readonly type: 'timeZone'; readonly utc: boolean }
  /** Go to a view, e.g. because a command said so; the fields that are absent stay as they are. */
  | {
      readonly type: 'show';
      readonly view: DashboardViewId;
      readonly topic?: string;
      readonly group?: string;
      readonly start?: MessagesStart;
    }
  | { readonly type: 'cluster'; readonly cluster: ClusterSummary }
  | { readonly type: 'clusters'; readonly clusters: ClusterChoices }
  | { readonly type: 'trouble'; readonly trouble: DashboardError | null };

/** Where Messages begins to read a topic. */
export type MessagesStart =
  | { readonly partition: number; readonly offset: number }
  | { readonly time: number };

/** The clusters there are to work with. */
export interface ClusterChoices {
  readonly selected: string;
  readonly all: readonly { readonly id: string; readonly name: string; readonly readOnly: boolean }[];
}

export interface ClusterSummary {
  readonly status: 'stopped' | 'loading' | 'running';
  readonly name: string;
  readonly brokers: number;
  /** Brokers some partition has a replica on; more than `brokers` when one is down. */
  readonly expectedBrokers: number;
  /** No leader can be elected, neither of the quorum nor of any partition. */
  readonly withoutMajority: boolean;
  readonly topics: readonly { readonly name: string; readonly partitions: number }[];
  readonly groups: readonly string[];
  /** Those whose coordinator does not answer: what is known of them is from earlier. */
  readonly staleGroups: readonly string[];
}

/** A failure outside: the last data stay in view beside it. */
export interface DashboardError {
  /** `poll`: the cluster does not answer, and is asked again. `action`: one wish of the user failed. */
  readonly source: 'poll' | 'action';
  /** Kafka's error name, or NETWORK and the like. */
  readonly name: string;
  readonly message: string;
  readonly since: number;
}
