/**
 * The types of all messages between the dashboard's host and its webview. The webview imports only this file
 * from `src/dashboard`, and only as types, so the request schemas stay out of its bundle.
 */
import type { ClusterNews } from './cluster/clusterProtocol.ts';
import type { ClusterRequest } from './cluster/clusterRequests.ts';
import type { ComparisonNews, ComparisonRequest } from './comparison/comparisonProtocol.ts';
import type { ExampleNews, ExampleRequest } from './example/exampleProtocol.ts';
import type { FrameRequest, PanelView } from './frameRequests.ts';
import type { GroupsNews } from './groups/groupsProtocol.ts';
import type { GroupsRequest } from './groups/groupsRequests.ts';
import type { FiltersNews, FiltersRequest } from './messages/filtersProtocol.ts';
import type { RecordsNews } from './messages/recordsProtocol.ts';
import type { RecordsRequest } from './messages/recordsRequests.ts';
import type { PublishNews } from './publish/publishProtocol.ts';
import type { PublishRequest } from './publish/publishRequests.ts';
import type { PanelStrings } from './strings.ts';

export type * from './cluster/clusterProtocol.ts';
export type * from './cluster/clusterRequests.ts';
export type * from './comparison/comparisonProtocol.ts';
export type * from './example/exampleProtocol.ts';
export type { PanelView } from './frameRequests.ts';
export type * from './groups/groupsProtocol.ts';
export type * from './groups/groupsRequests.ts';
export type * from './messages/filtersProtocol.ts';
export type * from './messages/recordsProtocol.ts';
export type * from './messages/recordsRequests.ts';
export type * from './publish/publishProtocol.ts';
export type * from './publish/publishRequests.ts';
export type { PanelStrings } from './strings.ts';

/** From the webview. The host validates every field. */
export type PanelRequest =
  | FrameRequest
  | RecordsRequest
  | FiltersRequest
  | PublishRequest
  | GroupsRequest
  | ClusterRequest
  | ComparisonRequest
  | ExampleRequest;

/** To the webview. */
export type PanelNews =
  | FrameNews
  | RecordsNews
  | FiltersNews
  | PublishNews
  | GroupsNews
  | ClusterNews
  | ComparisonNews
  | ExampleNews;

export type FrameNews =
  | { readonly type: 'init'; readonly strings: PanelStrings; readonly language: string }
  /** Times are shown in UTC, or in local time. */
  | { readonly type: 'timeZone'; readonly utc: boolean }
  /** Go to a view, e.g. because a command said so; the fields that are absent stay as they are. */
  | {
      readonly type: 'show';
      readonly view: PanelView;
      readonly topic?: string;
      readonly group?: string;
      readonly start?: MessagesStart;
    }
  | { readonly type: 'cluster'; readonly cluster: ClusterSummary }
  | { readonly type: 'clusters'; readonly clusters: ClusterChoices }
  | { readonly type: 'trouble'; readonly trouble: Trouble | null };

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
  readonly silentGroups: readonly string[];
}

/** A failure outside: the last data stay in view beside it. */
export interface Trouble {
  /** `poll`: the cluster does not answer, and is asked again. `action`: one wish of the user failed. */
  readonly of: 'poll' | 'action';
  /** Kafka's error name, or NETWORK and the like. */
  readonly name: string;
  readonly message: string;
  readonly since: number;
}
