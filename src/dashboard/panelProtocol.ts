/**
 * What goes between the panel's host and its webview, as types: the frame's here, each view's in its own folder.
 * The webview may import from here and from nowhere else in `src`, so there is no code here: the validators are in
 * `arrival.ts` and beside each view's protocol.
 */
import type { ClusterNews, ClusterRequest } from './cluster/clusterProtocol.ts';
import type { ComparisonNews, ComparisonRequest } from './comparison/comparisonProtocol.ts';
import type { ExampleNews, ExampleRequest } from './example/exampleProtocol.ts';
import type { GroupsNews, GroupsRequest } from './groups/groupsProtocol.ts';
import type { FiltersNews, FiltersRequest } from './messages/filtersProtocol.ts';
import type { RecordsNews, RecordsRequest } from './messages/recordsProtocol.ts';
import type { PublishNews, PublishRequest } from './publish/publishProtocol.ts';
import type { PanelStrings } from './strings.ts';

export type * from './cluster/clusterProtocol.ts';
export type * from './comparison/comparisonProtocol.ts';
export type * from './example/exampleProtocol.ts';
export type * from './groups/groupsProtocol.ts';
export type * from './messages/filtersProtocol.ts';
export type * from './messages/recordsProtocol.ts';
export type * from './publish/publishProtocol.ts';
export type { PanelStrings } from './strings.ts';

export type PanelView = 'messages' | 'publish' | 'groups' | 'cluster';

/** From the webview. Every field is checked on arrival. */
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

export type FrameRequest =
  /** A new page: it knows nothing, and everything is told again. */
  | { readonly type: 'ready'; readonly view: PanelView }
  | { readonly type: 'openView'; readonly view: PanelView }
  /** What the next page begins with, if the panel is closed; only pages know what is in it. */
  | { readonly type: 'keepPage'; readonly page: Readonly<Record<string, unknown>> }
  /** Works with another cluster from now on: `embedded`, or the id of an added one. */
  | { readonly type: 'selectCluster'; readonly id: string }
  | { readonly type: 'startCluster' }
  | { readonly type: 'retry' };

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
