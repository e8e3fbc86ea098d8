/** The progress of a consumer group, as JSON data. Every front end formats it, and none judges it again. */

import type { CloseReason } from '../../../base/kafka/closureIndex.ts';
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import type { ClientFamily } from '../clientFamily.ts';
import type { RepeatReason } from '../history/messageHistory.ts';
import type { Pace } from './pace.ts';

/** The statuses, from the one that needs the most attention to the one that needs none. */
export const progressStatuses = [
  'retrying',
  'not-committing',
  'stopped',
  'rebalancing',
  'unassigned',
  'waiting-for-transaction',
  'reading',
  'caught-up',
] as const;

export type ProgressStatus = (typeof progressStatuses)[number];

/** A message that a group has received several times. */
export interface Redelivery {
  readonly offset: number;
  readonly count: number;
  /** The time of the latest delivery. */
  readonly at: number;
  /** The reason for the latest delivery, if it is known. */
  readonly reason?: RepeatReason | undefined;
  /** True if a consumer has moved back to the message, which a restart does not do. */
  readonly hasSeek?: true | undefined;
  /** True if a later message of the same batch can be the failing one. */
  readonly isBatchRetry?: true | undefined;
  /** True if a message in another partition can be the failing one. */
  readonly isShared?: true | undefined;
  /** The coordinator whose failure explains the repeat. */
  readonly failedBroker?: number | undefined;
}

export function isTimeout(reason: RepeatReason | undefined): boolean {
  return reason === 'sessionTimeout' || reason === 'pollTimeout';
}

export interface Skip {
  readonly committed: number;
  /** The offset at which the consumer started. */
  readonly offset: number;
  readonly count: number;
  readonly at: number;
}

/** The start of a consumer in a partition without a valid commit, after `count` messages. */
export interface LateStart extends Omit<Skip, 'committed'>, SkipCause {
  /** The first skipped offset. Without it, the skip begins at the log start offset. */
  readonly firstOffset?: number | undefined;
  /** The partition's latest consumer. It remains after that consumer has closed. */
  readonly client?: { readonly clientId: string; readonly family: ClientFamily } | undefined;
}

/** At most one field is set. Without one, the partition was added. */
interface SkipCause {
  /** True if the commit was below the log start offset. */
  readonly isAfterRemoval?: true;
  /** True if the group had started in the partition before, and had not committed there. */
  readonly isAfterRestart?: true;
}

/** The details of a consumer that has closed its connections without leaving its group. */
export interface Disconnect {
  readonly closeReason?: CloseReason | undefined;
  /** True if this is how the client shuts down, and nothing shows that it has lost progress. */
  readonly isOrderly?: true;
}

/** The end of a membership. */
export interface DepartureFact extends Disconnect {
  readonly type: 'departed';
  /**
   * - `left-uncommitted`: it left just after it had received `offset`, and there is evidence of a failure.
   * - `disconnected`: it closed its connection without leaving. `closeReason` explains why.
   * - `session-timeout`: it stayed connected without heartbeats, as a frozen process does.
   * - `removed`: another client removed it.
   */
  readonly cause:
    | 'left'
    | 'left-uncommitted'
    | 'disconnected'
    | 'session-timeout'
    | 'poll-timeout'
    | 'rebalance-timeout'
    | 'removed';
  /** For `disconnected` and `session-timeout`, the time of the last heartbeat. */
  readonly at: number;
  /** The oldest message that the member had received and not committed. */
  readonly offset?: number | undefined;
  /** Set if the member had received several such messages, of which any can be the cause of a failure. */
  readonly count?: number | undefined;
  /** True if a former member of the group is still connected, so it counts as running. */
  readonly isConnected?: true;
  /** Set if the client left during a pause. See `PauseFact`. */
  readonly settings?: readonly string[];
}

/**
 * - `paused`: the member has been silent since `at`, and the brokers wait for it.
 * - `held`: the same, but no debugger is known to be paused.
 * - `possiblyPaused`: a debugger may be paused, and a member with heartbeats has not committed since `at`.
 * - `rejoinedAfterPause`: the client ended its membership at `at`, although the brokers waited.
 */
export interface PauseFact {
  readonly type: 'paused' | 'held' | 'possiblyPaused' | 'rejoinedAfterPause';
  readonly at: number;
  /** The timeouts that the client enforces itself, in the terms of its library. */
  readonly settings: readonly string[];
  /** Set for `held`. */
  readonly holdReason?: HoldReason;
}

/**
 * The reason why the brokers wait for a member, without a paused debug session in the editor.
 *
 * - `always`: the cluster runs with `--hold-paused-clients`.
 * - `process`: a debugger may be attached to the member's process.
 * - `user`: the user holds this consumer.
 */
export type HoldReason = 'always' | 'process' | 'user';

/** The commit is overdue, but the member can still be processing a batch of up to `count` messages. */
export interface BatchFact {
  readonly type: 'slowOrBlocked';
  readonly count: number;
  /** False if the messages wait, and it is unknown whether the member has received them. */
  readonly isReceived: boolean;
  /** True if even a batch should have ended. */
  readonly isOverdue: boolean;
  /** True if the member's other partitions are not affected. */
  readonly isOnePartition?: boolean;
  /** The time at which a previous owner exceeded its poll interval with these messages. */
  readonly timedOutAt?: number;
}

/** Two lists of client IDs, of which at least one is not empty. */
export interface GroupHold {
  /** The consumers that are silent or have timed out, and that the brokers do not wait for. */
  readonly candidates: readonly string[];
  /** The consumers that the user holds. */
  readonly held: readonly string[];
}

export const maxHoldCandidates = 100;

/**
 * One observation about a group. It names no cause. `describeFact` turns it into a sentence. `at` is in
 * milliseconds since the epoch.
 */
export type ProgressFact =
  | { readonly type: 'noOwner'; readonly mayBeNew?: boolean }
  | {
      readonly type: 'received';
      readonly offset: number;
      readonly at: number;
      readonly hasCommitted: boolean;
      /** True if the consumer is also `silent`. */
      readonly isSilent?: boolean;
    }
  /** The message has been waiting since `at`, and the consumer has not fetched it. */
  | { readonly type: 'notReceived'; readonly offset: number; readonly at: number }
  /**
   * The message has been waiting since `at` or longer. It is unknown whether the consumer has received it.
   */
  | { readonly type: 'notCommitted'; readonly offset: number; readonly at: number }
  /** The next message has an old timestamp, but the group has not been observed for long enough. */
  | { readonly type: 'oldMessage'; readonly offset: number; readonly ageMs: number }
  | BatchFact
  /** The commit is overdue, but the consumer's application has published at `at`. */
  | { readonly type: 'publishing'; readonly at: number }
  /** The consumer commits, but has been falling behind since `at` or longer. */
  | { readonly type: 'lagGrowing'; readonly at: number }
  /** `others` are further messages that the group has retried and then committed. */
  | ({
      readonly type: 'redelivered' | 'redeliveredAndCommitted';
      readonly others?: readonly (TopicPartition & Pick<Redelivery, 'offset' | 'isShared'>)[];
    } & Redelivery)
  /** The commit of the message was overdue, and came at `at` with a later message. */
  | { readonly type: 'passedOver'; readonly offset: number; readonly at: number }
  /** The consumer has received a message of a retry topic, where it normally waits until that is due. */
  | { readonly type: 'backoff'; readonly offset: number; readonly at: number }
  | { readonly type: 'transaction'; readonly transactionalId: string | undefined; readonly at: number }
  /** A consumer without a valid commit has started after `count` messages. A summary has the total. */
  | ({
      readonly type: 'startedLate';
      readonly offset: number;
      readonly count: number;
      /** True if the group already read the topic when the partition was added. */
      readonly isInAddedPartition?: true;
    } & SkipCause)
  /** A consumer has started after the commit, so the group has never received `count` messages. */
  | ({ readonly type: 'skippedAhead' } & Skip)
  | { readonly type: 'beyondEnd'; readonly committed: number; readonly end: number }
  /** Consumers of several groups have this client ID, and their fetches cannot be distinguished. */
  | { readonly type: 'sharedClientId'; readonly clientId: string }
  /** The consumer has closed its connections without leaving. `at` is its last heartbeat. */
  | ({
      readonly type: 'disconnected';
      readonly at: number;
      /** The time from `at` to the exit of its process, if that is known. */
      readonly exitDelayMs?: number | undefined;
    } & Disconnect)
  /** The member is connected, but sends neither heartbeats nor fetches. `at` is its last heartbeat. */
  | { readonly type: 'silent'; readonly at: number }
  | DepartureFact
  | PauseFact
  /** The group has an offset in this topic, but its members read only other topics. */
  | { readonly type: 'unsubscribed'; readonly topic: string }
  /** `at` is the time at which the last member left, if it was observed. */
  | { readonly type: 'noMembers'; readonly at: number | undefined }
  /** `member` names a member for which the rebalance waits. */
  | {
      readonly type: 'rebalancing';
      readonly at: number;
      readonly member?: string | undefined;
      readonly isDisconnected?: boolean;
    }
  /** An idle group has no subscription, like that of NestJS's `ClientKafka` in a service that only emits. */
  | { readonly type: 'noPartitions'; readonly topics: readonly string[]; readonly isIdle?: boolean }
  | { readonly type: 'idleMembers'; readonly count: number; readonly memberCount: number }
  /** Messages wait for a share group that has not been seen to advance. Its fetches are not observed. */
  | { readonly type: 'unknownActivity' }
  | { readonly type: PlainFactType };

/**
 * `notConnected`: the owner was restored from a stored cluster, and has sent no request since.
 * `notReconnected`: a broker has closed the owner's connection, and the owner has sent no request since.
 * `unknownStart`: the group has no commit, and the cluster does not report fetches.
 */
export type PlainFactType =
  'notConnected' | 'notReconnected' | 'noLeader' | 'notFetching' | 'unknownStart' | 'severalCommitters';

/** The progress in one partition, in one topic, or in all topics of a group. */
export interface Progress {
  readonly status: ProgressStatus;
  /** True if the group is known to be fine. */
  readonly isFine: boolean;
  /** True if the status is `caught-up` only because the topics have never had a message. */
  readonly hasNoMessages?: true | undefined;
  /**
   * The number of messages that the group has yet to commit. Transaction markers, aborted messages and
   * compacted offsets do not count. Without a commit, it counts from where the consumer started. Undefined if
   * it is unknown.
   */
  readonly waiting: number | undefined;
  /** True if `waiting` includes offsets that were not read, or omits partitions. */
  readonly isApproximate: boolean;
  /** The age of the oldest waiting message, according to its timestamp. */
  readonly oldestAgeMs: number | undefined;
  readonly fact: ProgressFact | undefined;
  /** Set while the consumers work through a backlog at a known rate. */
  readonly pace?: Pace | undefined;
}

export interface PartitionProgress extends Progress, TopicPartition {
  /** The offset after the messages that the consumer has fetched. Only an Eddy cluster reports it. */
  readonly position: number | undefined;
  /** The offset after the messages that any consumer of the group has received, if it is known. */
  readonly receivedUntil?: number | undefined;
  /** The number of waiting messages before `position`. Undefined if the consumer has stopped. */
  readonly received?: number | undefined;
  /** The client family of the partition's owner. */
  readonly family?: ClientFamily | undefined;
  /** The offset of the oldest waiting message, if it is known. */
  readonly next: number | undefined;
  /** The offset from which `waiting` counts: the commit, or the start of a consumer without one. */
  readonly from: number | undefined;
  /** The offsets at the time of `waiting`. Undefined without a leader. */
  readonly offsets?: { readonly end: number; readonly committed: number | undefined } | undefined;
  /** True if a member of the group has the partition. */
  readonly isOwned: boolean;
  /** The latest messages that the group has received several times, oldest first. */
  readonly redeliveries: readonly Redelivery[];
  /** Set if the group already read the topic, and has skipped messages of the partition. */
  readonly skipped?: LateStart;
}

export interface GroupProgress extends Progress {
  readonly groupId: string;
  /** The partition that `fact` describes. Undefined if it describes the whole group. */
  readonly subject: TopicPartition | undefined;
  readonly partitions: readonly PartitionProgress[];
  /** Only an Eddy cluster reports it. */
  readonly hold?: GroupHold;
}

/** Returns true for the old offsets of a topic that the group no longer reads. */
export function isUnsubscribed(progress: Pick<Progress, 'fact'> | undefined): boolean {
  return progress?.fact?.type === 'unsubscribed';
}

/** Returns true if the views show a check mark. */
export function hasCheckMark(progress: Progress | undefined): boolean {
  // Without a message, nothing shows that a consumer works.
  if (!progress?.isFine || progress.hasNoMessages) return false;
  // A backlog that does not shrink becomes a warning only after it has grown for some time.
  return progress.pace === undefined || progress.pace.catchUpMs !== undefined;
}

/** Returns false for the late start of a new group, which is often intended. */
export function isUnintendedSkip(fact: ProgressFact | undefined): boolean {
  if (fact?.type !== 'startedLate') return false;
  return fact.isInAddedPartition ?? fact.isAfterRemoval ?? fact.isAfterRestart ?? false;
}

/** Returns the partitions that have skipped messages with the same cause. */
export function listSkipping(
  partitions: readonly PartitionProgress[],
  { isAfterRemoval, isAfterRestart }: SkipCause,
): readonly PartitionProgress[] {
  return partitions.filter(
    ({ skipped }) =>
      skipped && skipped.isAfterRemoval === isAfterRemoval && skipped.isAfterRestart === isAfterRestart,
  );
}

export function countSkipped(partitions: readonly PartitionProgress[]): number {
  return partitions.reduce((sum, { skipped }) => sum + (skipped?.count ?? 0), 0);
}

/** Returns true if a consumer has lost its membership, but is still running. */
export function hasAbsentConsumer(progress: Pick<Progress, 'fact'> | undefined): boolean {
  return progress?.fact?.type === 'departed' && progress.fact.isConnected === true;
}

export function isPaused(progress: Pick<Progress, 'fact'> | undefined): boolean {
  const type = progress?.fact?.type;
  return type === 'paused' || type === 'held' || type === 'possiblyPaused';
}

/** Returns true if a member has departed, and it was neither an orderly stop nor a requested removal. */
export function isAbruptDeparture(fact: ProgressFact | undefined): boolean {
  if (fact?.type !== 'departed' || fact.isOrderly) return false;
  return fact.cause !== 'left' && fact.cause !== 'removed';
}

/** Returns the `reason` field of JSON output, which explains why no consumer is reading. */
export function findIdleReason(
  fact: ProgressFact | undefined,
): DepartureFact['cause'] | 'paused' | 'silent' | 'unsubscribed' | undefined {
  switch (fact?.type) {
    case 'departed':
      return fact.cause;
    case 'noMembers':
      return fact.at === undefined ? undefined : 'left';
    case 'received':
      return fact.isSilent ? 'silent' : undefined;
    case 'held':
      return 'paused';
    case 'disconnected':
    case 'paused':
    case 'silent':
    case 'unsubscribed':
      return fact.type;
    default:
      return undefined;
  }
}

export function namesMessage({ offset, count }: DepartureFact): boolean {
  return offset !== undefined && count === undefined;
}
