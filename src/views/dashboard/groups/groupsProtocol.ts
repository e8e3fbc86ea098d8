/** The messages that the host sends to the Groups view. The view's requests are in `groupsRequests.ts`. */
import type { GroupKind } from '../../../client/groups/groupKinds.ts';
import type { PartitionOffset, StreamsTasks, Subtopology } from '../../../client/model.ts';
import type {
  GroupHold,
  ProgressFact,
  ProgressStatus,
} from '../../../cluster/diagnosis/progress/groupProgress.ts';
import type { ClusterEvent, NodeRequest, RebalanceReason } from '../../../cluster/server/control.ts';
import type { DisplayedFinding } from '../../../services/clusters/live/displayedFinding.ts';
import type { PracticeProtocol } from './groupsRequests.ts';

/** A message from the host to the Groups view. */
export type GroupsUpdate =
  /** `rejected` means that the requested practice consumers will not be started. */
  | { readonly type: 'practice'; readonly practice: PracticeStatus; readonly rejected?: true }
  | ({ readonly type: 'findings' } & GroupFindings)
  /** The total lag of each group that has been measured, for the picker. */
  | { readonly type: 'groupLags'; readonly lags: readonly GroupLagCount[] }
  | { readonly type: 'groupDeadLetters'; readonly notes: readonly DeadLetterNote[] }
  | { readonly type: 'newProtocol'; readonly support: ProtocolSupport }
  /**
   * `group` is null if the group reads no topic that can be shown, and absent if it has not been described
   * yet.
   */
  | { readonly type: 'group'; readonly group?: GroupTopicSnapshot | null; readonly failure?: GroupFailure };

/**
 * The cluster's support for the consumer protocol. `served` means that the protocol is enabled, `off` that it
 * is disabled, and `absent` that the brokers do not implement it.
 */
export type ProtocolSupport = 'served' | 'off' | 'absent';

export interface GroupFindings {
  readonly group: string;
  readonly findings: readonly FindingRow[];
  /** True while a fault or a broker failure pauses the diagnosis. */
  readonly isPaused: boolean;
}

export interface DeadLetterNote {
  readonly group: string;
  /** Contains untrusted text from a header. */
  readonly text: string;
  /** Absent if no dead letter is known to belong to the group. */
  readonly latest?: PartitionOffset;
}

export type FindingRow = DisplayedFinding;

/** The error that prevents a group from being described. */
export interface GroupFailure {
  /** Kafka's error name. */
  readonly name: string;
  readonly message: string;
}

export interface PracticeStatus {
  readonly group: string;
  readonly topic: string;
  readonly protocol: PracticeProtocol;
  readonly consumers: readonly PracticeRow[];
}

export interface PracticeRow {
  /** The client ID, such as `practice-1`. */
  readonly name: string;
  readonly phase: 'joining' | 'consuming' | 'idle' | 'closed' | 'killed' | 'failed';
  readonly partitions: readonly number[];
  readonly messagesPerSecond: number;
  /** `name` is Kafka's error name, or a client error such as NETWORK. */
  readonly error: { readonly name: string; readonly message: string } | null;
}

/**
 * The state of a group on one topic or on all its topics, with the chart points that the webview does not
 * have yet.
 */
export interface GroupTopicSnapshot extends LagFields {
  readonly group: string;
  /** Empty if several topics are shown. */
  readonly topic: string;
  /** True if the group reads topics that are not shown. */
  readonly isFiltered: boolean;
  /** The lag of the whole group, as in the side bar. */
  readonly total: LagFields;
  /** All topics of the group, the worst first. */
  readonly topicRows: readonly TopicLagRow[];
  readonly kind: GroupKind;
  /** The topics on which the group has an assignment or a committed offset. */
  readonly topics: readonly string[];
  /** Kafka's state name, such as `Stable`. */
  readonly state: string;
  readonly coordinator: number;
  /** The time for which offsets are retained after the last member leaves, or null if unknown. */
  readonly retentionMinutes: number | null;
  readonly assignor: string;
  /** The generation of a classic group. null if unknown, because only the embedded cluster reports it. */
  readonly generation: number | null;
  /** The group epoch. Classic groups have none. */
  readonly epoch: number | null;
  /** True if at least one member can be removed with an admin request. */
  readonly canRemove: boolean;
  /** The topology of a Kafka Streams application. Empty for other groups, and while it is unavailable. */
  readonly topology: readonly SubtopologyRow[];
  /** The start time of the rebalance in progress, or null if there is none. */
  readonly rebalancingSince: number | null;
  readonly at: number;
  readonly partitions: readonly PartitionRow[];
  readonly consumers: readonly ConsumerRow[];
  readonly trend: LagTrend;
  readonly publishedPerSecond: number | null;
  readonly processedPerSecond: number | null;
  /** The part of `lag` that consumers have received. null if it is unknown, as on a remote cluster. */
  readonly received: number | null;
  /** A localized sentence on how to commit more often, while a long batch hides the progress. */
  readonly commitHint: string | null;
  /** Localized sentences on the last two backlogs, while the lag is 0. */
  readonly backlogs?: string | undefined;
  /** The progress of the whole group, in all its topics. null if it is unknown. */
  readonly progress: StatusText | null;
  readonly hold?: GroupHold | undefined;
  /** The message to inspect if the group is not fine. It can be in another topic. */
  readonly message: PartitionOffset | null;
  readonly canSkipMessage?: boolean;
  /** Names the messages that can have failed, if none is singled out for a skip. */
  readonly suspectsNote?: string | undefined;
  readonly pace: GroupPace | null;
  /** The time after which a killed practice consumer loses its partitions. */
  readonly sessionTimeoutMs: number;
  /** True if the cluster records the lag. Otherwise, it is known only while the dashboard is open. */
  readonly isLagRecorded: boolean;
  /** True if `points` replace the points that the webview has. */
  readonly reset: boolean;
  readonly points: readonly LagPoint[];
  readonly events: readonly GroupEvent[];
}

/** The messages that wait for a group in one partition or topic. */
export interface LagFields {
  /** Their number, or null if it is unknown. */
  readonly lag: number | null;
  readonly isApproximate: boolean;
  /** The age of the oldest one, or null if it is unknown. */
  readonly timeLagMs: number | null;
}

/** The status of a group or a partition, with localized texts. */
export interface StatusText {
  readonly status: ProgressStatus;
  readonly label: string;
  /** Empty if there is no note. */
  readonly note: string;
  /** The estimate in `note`. It remains visible if a finding replaces the note. */
  readonly outlook?: string;
  /** The change that would help a slow group. */
  readonly advice?: string;
  /** The fact that a group's note describes, with its topic if the note names one. */
  readonly fact?: { readonly type: ProgressFact['type']; readonly topic: string | undefined } | undefined;
  readonly isFine: boolean;
  readonly isWarning: boolean;
}

export interface SubtopologyRow extends Subtopology {
  /** Source topics that do not exist. */
  readonly missing: readonly string[];
}

export interface GroupLagCount extends Pick<LagFields, 'lag' | 'isApproximate'> {
  readonly group: string;
}

export interface TopicLagRow extends LagFields {
  readonly topic: string;
  /** True if the group has offsets in the topic, but no longer reads it. */
  readonly isOld: boolean;
  /** The localized status, if it needs attention. */
  readonly warning: string | null;
  /** The localized status, unless the group is simply reading or caught up. */
  readonly notableStatus?: string | undefined;
  /** The partition that `warning` is about. Undefined if it is about the whole topic. */
  readonly problemPartition?: number | undefined;
  /** The number of the topic's subscribers that have no partition. */
  readonly idleCount: number;
}

export interface PartitionRow extends LagFields {
  readonly topic: string;
  readonly partition: number;
  readonly leader: number;
  /** null if unavailable, for example because the partition has no leader. */
  readonly end: number | null;
  /** null if the group has no committed offset for this partition. Show it with `formatOffset`. */
  readonly committed: number | null;
  /**
   * The start offset of a share group, which does not commit offsets. null if it has not read this partition.
   */
  readonly startOffset: number | null;
  /** The offset after the fetched messages. Only an Eddy cluster reports it. */
  readonly position: number | null;
  /** The lag as Kafka's tools compute it from the offsets. */
  readonly offsetLag: number | null;
  /** The number of messages that were deleted before the group read them. */
  readonly removed: number;
  readonly progress: StatusText | null;
  readonly trend: LagTrend;
  /** The names of the assigned consumers. Only a share group has several. */
  readonly owners: readonly string[];
}

export interface ConsumerRow {
  /** The program or client ID, plus a number if several members share it. */
  readonly name: string;
  readonly clientId?: string;
  readonly practice: boolean;
  readonly host: string;
  readonly partitions: readonly number[];
  /** Committed messages per second, averaged over the last few seconds. */
  readonly perSecond: number | null;
  /** The partitions that this consumer must release so that another one can take them. */
  readonly revoking: readonly number[];
  /** The regular expression that the consumer subscribes to. */
  readonly pattern: string | null;
  /** True for a classic-protocol member of a consumer-protocol group. */
  readonly isClassic: boolean;
  /** The tasks of a Kafka Streams member. */
  readonly tasks: StreamsTasks | null;
  /** The endpoint at which a Kafka Streams member serves interactive queries. */
  readonly endpoint: string | null;
  /** The number of assigned partitions of other topics. A consumer without any partition is idle. */
  readonly otherTopicPartitions: number;
  /** False if the consumer subscribes only to topics that are not shown. */
  readonly isSubscribed?: boolean;
  /** The rate limit of a practice consumer that runs in this window. null for other consumers. */
  readonly messagesPerSecond: number | null;
  /** True if the consumer was killed. It remains a group member until its session times out. */
  readonly killed: boolean;
}

/** The direction of the lag across whole cycles of commits and publishing. */
export interface LagTrend {
  readonly kind: 'unknown' | 'steady' | 'rising' | 'falling';
}

/**
 * One second of history. `lags` is indexed by partition number. Values that were unknown at that time are
 * null. For several topics, `lags` is empty and `ages` has only the highest age.
 */
export interface LagPoint {
  readonly at: number;
  /** True if the lines continue from the previous point, however old it is. */
  readonly isConnected?: boolean | undefined;
  readonly lags: readonly (number | null)[];
  /**
   * The age in milliseconds of the oldest message that the group has not committed yet, indexed by partition
   * number.
   */
  readonly ages: readonly (number | null)[];
  readonly total: number | null;
  /** The part of `total` that consumers have received. */
  readonly received: number | null;
  readonly produced: number | null;
  readonly consumed: number | null;
}

/** An application's consumers left a group and joined it again. */
export interface GroupRestart {
  /** `rejoined` means that there is no evidence of a restart. */
  readonly kind: 'restarted' | 'rejoined';
  /** The time at which the first consumer returned. */
  readonly at: number;
  /** The restart replaces the group's membership events between these times, inclusive. */
  readonly from: number;
  readonly to: number;
  /** The distinct programs or client IDs of the new consumers. */
  readonly names: readonly string[];
  readonly consumerCount: number;
  readonly hasTimedOut: boolean;
  /** The duration of its longest rebalance, or 0 on a cluster that reports no events. */
  readonly rebalanceMs: number;
  /** The wait that fast rejoin has saved, or 0. */
  readonly savedMs: number;
}

export type GroupEvent =
  | GroupRestart
  /** Detected by comparing the members between polls. */
  | { readonly at: number; readonly kind: 'joined' | 'left'; readonly names: readonly string[] }
  /** Reported by the embedded cluster. */
  | {
      readonly at: number;
      readonly kind: 'rebalance';
      readonly from: number;
      /** null while the coordinator is waiting for members to join. */
      readonly to: number | null;
      readonly reason: RebalanceReason;
      /**
       * `joined` and `left` contain the client IDs of the members that joined or left between the two
       * generations.
       */
      readonly joined: readonly string[];
      readonly left: readonly string[];
    }
  /** Fast rejoin removed a member. Kafka would have waited `savedMs` longer for it. */
  | { readonly at: number; readonly kind: 'fastRejoin'; readonly name: string; readonly savedMs: number }
  | {
      readonly at: number;
      readonly kind: 'held';
      readonly name: string;
      readonly deadline: Extract<ClusterEvent, { readonly type: 'clientHeld' }>['deadline'];
    }
  | { readonly at: number; readonly kind: 'fault'; readonly request: NodeRequest };

/** A comparison of the rates at which messages arrive and are committed. */
export type GroupPace =
  | { readonly kind: 'fallingBehind'; readonly topic: string; readonly partition: number }
  | { readonly kind: 'catchingUp'; readonly seconds: number }
  | { readonly kind: 'keepingUp' };
