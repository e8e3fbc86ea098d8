/** The messages that the host sends to the Groups view. The view's requests are in `groupsRequests.ts`. */
import type { GroupKind } from '../../client/groups/groupKinds.ts';
import type { StreamsTasks, Subtopology } from '../../client/model.ts';
import type { NodeRequest, RebalanceReason } from '../../server/control.ts';
import type { PracticeProtocol } from './groupsRequests.ts';

/** To the webview. */
export type GroupsUpdate =
  /** `rejected`: those that were asked for will not come. */
  | { readonly type: 'practice'; readonly practice: PracticeStatus; readonly rejected?: true }
  | { readonly type: 'newProtocol'; readonly support: ProtocolSupport }
  /** `group` null: it reads no topic that can be shown; left out: nothing is known of it yet. */
  | { readonly type: 'group'; readonly group?: GroupSnapshot | null; readonly failure?: GroupFailure };

/**
 * Of the cluster, for groups of the new protocol; `off` can be switched on, `absent` are brokers that do not
 * know it.
 */
export type ProtocolSupport = 'served' | 'off' | 'absent';

/** Why a group cannot be described. */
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
  /** The client id, e.g. `practice-1`. */
  readonly name: string;
  readonly phase: 'joining' | 'consuming' | 'idle' | 'closed' | 'killed' | 'failed';
  readonly partitions: readonly number[];
  readonly messagesPerSecond: number;
  /** Kafka's error name, or NETWORK and the like. */
  readonly error: { readonly name: string; readonly message: string } | null;
}

/** One group on one topic, as of one poll, with the sampled points the webview does not have yet. */
export interface GroupSnapshot {
  readonly group: string;
  readonly topic: string;
  readonly kind: GroupKind;
  /** Topics the group has an assignment or a commit on. */
  readonly topics: readonly string[];
  /** Kafka's state name, e.g. `Stable`. */
  readonly state: string;
  readonly coordinator: number;
  /** Minutes that its offsets outlive its last member; null = not known. */
  readonly retentionMinutes: number | null;
  readonly assignor: string;
  /** Of a classic group; null = nobody tells: only the embedded cluster does. */
  readonly generation: number | null;
  /** Of the newer kinds. */
  readonly epoch: number | null;
  /** Whether one of its members can be removed from outside. */
  readonly canRemove: boolean;
  /** Of an application of Kafka Streams; empty of others, and while it cannot be told. */
  readonly topology: readonly SubtopologyRow[];
  /** Since when the group hands out its partitions anew; null = it does not. */
  readonly rebalancingSince: number | null;
  readonly at: number;
  readonly partitions: readonly PartitionRow[];
  readonly consumers: readonly ConsumerRow[];
  readonly lag: number | null;
  readonly trend: LagTrend;
  readonly diagnosis: GroupDiagnosis;
  /** True when `points` replace what the webview has. */
  readonly reset: boolean;
  readonly points: readonly LagPoint[];
  readonly events: readonly GroupEvent[];
}

export interface SubtopologyRow extends Subtopology {
  /** Source topics that do not exist. */
  readonly missing: readonly string[];
}

export interface PartitionRow {
  readonly partition: number;
  readonly leader: number;
  /** null when the partition cannot say, e.g. without a leader. */
  readonly end: number | null;
  /** null = the group has committed nothing here. */
  readonly committed: number | null;
  /** Of a share group, which commits nothing; null = it has not read anything here. */
  readonly startOffset: number | null;
  /** null without a commit or an end, and when the commit is beyond the end. */
  readonly lag: number | null;
  /** What was removed before the group had read it. */
  readonly removed: number;
  /** Age of the oldest message that waits, from the sampled end offsets. */
  readonly timeLag: { readonly milliseconds: number; readonly atLeast: boolean } | null;
  readonly trend: LagTrend;
  /** `name` of the consumer that owns it; the consumers of a share group that read it, with commas. */
  readonly consumer: string | null;
}

export interface ConsumerRow {
  /** The client id, with a number where several share one. */
  readonly name: string;
  readonly practice: boolean;
  readonly host: string;
  readonly partitions: readonly number[];
  /** Messages committed per second, over the last seconds. */
  readonly perSecond: number | null;
  /** Those of `partitions` that it has to give up, and another consumer waits for. */
  readonly revoking: readonly number[];
  /** The regular expression that it has subscribed to. */
  readonly pattern: string | null;
  /** It speaks the classic protocol in a group of the new one. */
  readonly isClassic: boolean;
  /** Of an application of Kafka Streams. */
  readonly tasks: StreamsTasks | null;
  /** Where an application of Kafka Streams answers queries. */
  readonly endpoint: string | null;
  /** Partitions of other topics it has; a consumer with none at all is idle. */
  readonly otherTopicPartitions: number;
  /** The limit of a practice consumer that this window runs; null of any other. */
  readonly messagesPerSecond: number | null;
  /** Stopped like a crash: the group counts it as a member until its session times out. */
  readonly killed: boolean;
}

/** Change of lag in messages per second. */
export type LagTrend =
  | { readonly kind: 'unknown' | 'steady' }
  | { readonly kind: 'rising' | 'falling'; readonly perSecond: number };

/** One second of history; `lags` by partition number. null = not known then. */
export interface LagPoint {
  readonly at: number;
  readonly lags: readonly (number | null)[];
  /** Age of the oldest message that is not committed (ms), by partition number. */
  readonly ages: readonly (number | null)[];
  readonly total: number | null;
  readonly produced: number | null;
  readonly consumed: number | null;
}

export type GroupEvent =
  /** Seen by asking who the members are. */
  | { readonly at: number; readonly kind: 'joined' | 'left'; readonly names: readonly string[] }
  /** Told by the embedded cluster. */
  | {
      readonly at: number;
      readonly kind: 'rebalance';
      readonly from: number;
      /** null while members are still waited for. */
      readonly to: number | null;
      readonly reason: RebalanceReason;
      /**
       * Client ids of members that the new generation has and the one before had not, and the other way
       * round.
       */
      readonly joined: readonly string[];
      readonly left: readonly string[];
    }
  | { readonly at: number; readonly kind: 'drill'; readonly request: NodeRequest };

/** What the numbers say, by rule; the webview makes the sentence. */
export type GroupDiagnosis =
  | { readonly kind: 'unknown' | 'rebalancing' | 'idle' | 'neverCommitted' }
  /** An application of Kafka Streams waits for its source topics. */
  | { readonly kind: 'missingTopics'; readonly topics: readonly string[] }
  /** A practice consumer was killed, and its partitions are its own until its session times out. */
  | { readonly kind: 'killed'; readonly consumer: string; readonly seconds: number }
  /** The log has become shorter than what was committed. */
  | {
      readonly kind: 'beyondEnd';
      readonly partition: number;
      readonly committed: number;
      readonly end: number;
    }
  /** `waiting` null = nobody can say. */
  | { readonly kind: 'nobodyReads'; readonly waiting: number | null }
  | {
      readonly kind: 'fallsBehind';
      readonly partition: number;
      /** null = no member owns it. */
      readonly consumer: string | null;
      readonly consumedPerSecond: number;
      readonly producedPerSecond: number;
      /** Partitions of this topic the same consumer has. */
      readonly ownedByConsumer: number;
      readonly idleConsumers: number;
    }
  | {
      readonly kind: 'standsStill';
      readonly partition: number;
      readonly consumer: string;
      readonly waiting: number;
    }
  /** It has read what is committed; the rest comes when the transaction ends. */
  | {
      readonly kind: 'waits';
      readonly partition: number;
      readonly transactionalId: string;
      /** Since it began. */
      readonly seconds: number;
    }
  | {
      readonly kind: 'catchesUp';
      readonly seconds: number;
      readonly consumedPerSecond: number;
      readonly producedPerSecond: number;
    }
  | { readonly kind: 'keepsUp'; readonly producedPerSecond: number };
