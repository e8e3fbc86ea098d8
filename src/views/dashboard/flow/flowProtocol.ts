/** The messages from the host to the Flow view. */
import type { FlowGraph } from '../../../services/flow/flowGraph.ts';

export type * from '../../../services/flow/flowGraph.ts';

export type FlowUpdate =
  /** The file counts of the first scan. `total` is undefined while the files are being listed. */
  | { readonly type: 'flowScanProgress'; readonly finished: number; readonly total?: number }
  | {
      readonly type: 'flow';
      readonly graph: FlowGraph;
      /** The time of the data, in milliseconds since the epoch. */
      readonly at: number;
      /** True while the cluster does not respond. The graph then shows its last known state, as of `at`. */
      readonly isStale?: boolean;
      /** The groups to fold. The cluster summary has them too, but it arrives separately. */
      readonly temporaryGroups?: readonly string[];
      /** The group IDs that the code names. */
      readonly codeGroups?: readonly string[];
      /** `reading` during the first scan. `unavailable` without a folder, or if it cannot be scanned. */
      readonly code: 'read' | 'reading' | 'unavailable';
      /** False while the cluster is stopped or read-only. */
      readonly canCreateTopics: boolean;
      /** The first problems of `.eddy/services.json`. */
      readonly assignmentProblems?: readonly string[];
      /** The number of results that the user has hidden as incorrect. */
      readonly denialCount?: number;
      /** The first reason why connectors or their states may be missing. It is localized. */
      readonly connectGap?: string | undefined;
      /** Names the files whose publishers and listeners may be missing. */
      readonly scanGap?: string | undefined;
      /** Undefined on a local cluster, which is shown completely. */
      readonly focus?: FlowFocus | undefined;
    }
  | { readonly type: 'flowPath'; readonly path: FlowPath | null };

/** The existing topics and groups in the focus, and the number of the others. */
export interface FlowFocus {
  /** False if the whole cluster is shown, because it is small or the focus is empty. */
  readonly isNarrowed: boolean;
  readonly topics: readonly string[];
  readonly groups: readonly string[];
  readonly outsideTopicCount: number;
  readonly outsideGroupCount: number;
}

/** The part of the graph that the last published or traced message has passed. */
export interface FlowPath {
  readonly source: 'publish' | 'trace';
  /** The topic of the published message, or the traced value. */
  readonly label: string;
  readonly nodeIds: readonly string[];
  readonly edgeIds: readonly string[];
}
