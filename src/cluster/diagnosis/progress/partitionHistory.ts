/** The owners and commits of one group in one partition, and how long its next message has waited. */

import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { hasPollTimeout } from '../clientFamily.ts';
import type { MemberState, ProgressSource } from '../clusterState.ts';
import { CommitHistory } from './commitHistory.ts';
import type { LateStart } from './groupProgress.ts';
import type { Timeout } from './memberIndex.ts';
import type { LoadRound } from './partitionLoads.ts';
import { ShareProgress } from './shareProgress.ts';

export type Consumer = Pick<MemberState, 'memberId' | 'clientId' | 'family'>;

/** The wait of one message for its commit. */
export interface Wait {
  /** The offset from which messages are waiting. */
  readonly from: number;
  readonly since: number;
  /** The members at `since`. A rolling deployment replaces them, so their departure is not a restart. */
  readonly initialMembers: readonly MemberState[];
  /**
   * The time during which the partition had a running owner. It starts again with a new owner, except in a
   * series of restarts, because a consumer that crashes often leaves and joins again.
   */
  ownedMs: number;
  /** The time of the previous update, if the partition had an owner then. */
  ownedAt: number | undefined;
  /** The time that the consumer may have spent in a debugger. It is not part of `ownedMs`. */
  pausedMs: number;
  updatedAt: number;
  /** The time of the message's first delivery. */
  receivedAt?: number | undefined;
  /** The age of the message at the latest update, according to its timestamp. */
  messageAgeMs?: number | undefined;
  /** True if the consumer has retried a message during the wait. */
  wasRetried?: boolean;
  /** The part of `ownedMs` until the owner's latest commit in another partition. */
  queuedMs?: number;
  /** Counts how often the owner has committed newer messages in other partitions. */
  overtaken?: { readonly count: number; readonly at: number } | undefined;
  /** The time for which previous owners have committed nothing. */
  inheritedMs?: number;
  /** True if a previous owner has probably hung. Commits in other partitions then do not explain the wait. */
  hasInheritedStall?: boolean;
  /** True while the owner works through a backlog. Earlier repeats and restarts then do not count. */
  hasSteadyOwner?: boolean;
  /** The latest timeout of an owner that had received the message, and the number of such consumers. */
  timeout?: Timeout & { readonly count: number };
  /** True if the owner has committed earlier messages of the same fetch response. */
  isInDelivery?: boolean;
  /** True if the message was reported as overdue. Later messages do not make it part of a batch. */
  wasOverdue?: boolean;
  /** The number of later members that received the partition and left. */
  restarts: number;
  restartedAt?: number | undefined;
}

/** The default of `max.poll.interval.ms`, which limits the processing of one batch. */
export const maxBatchMs = 5 * 60_000;
/** Fewer restarts without a commit are not a crash loop. */
export const minLoopRestarts = 2;
/** A client can process the partitions of one fetch in any order, so one overtake is normal. */
export const minOvertakes = 2;

export class PartitionHistory implements TopicPartition {
  readonly groupId: string;
  readonly topic: string;
  readonly partition: number;
  readonly commits = new CommitHistory();
  committed: number | undefined;
  /** The time at which the commit was last seen to advance. */
  advancedAt: number | undefined;
  previousAdvancedAt: number | undefined;
  /** Set for a share group whose brokers report the lag. It then replaces `advancedAt`. */
  share: ShareProgress | undefined;
  /** The time at which the commit was last seen to move back. Earlier deliveries are not retries. */
  rewoundAt = 0;
  /** The current owner, or the previous one. */
  consumer: Consumer | undefined;
  /** The client ID of the latest consumer that has assigned the partition to itself. */
  manualClientId: string | undefined;
  /** The latest request for the offset from an application that is not a member. */
  nonMemberRead: { readonly clientId: string; readonly at: number } | undefined;
  /** The time of the latest commit that did not come from a member's connection, such as an offset reset. */
  nonMemberCommitAt = 0;
  /** The latest member that has read the partition's offset, and the time of its first request. */
  takeover: { readonly memberId: string; readonly at: number } | undefined;
  /** True if a member has requested the offset while the group had none. */
  hasStartedWithoutCommit = false;
  /** The time of a member's latest request for the offset, if the group had none. */
  uncommittedReadAt: number | undefined;
  /** The group's first start without a commit, with its `uncommittedReadAt`, until the group commits. */
  firstStart: { readonly offset: number; readonly readAt: number } | undefined;
  /** The offset at which a member has started without a commit. The lag counts from it during a handover. */
  uncommittedStart: { readonly offset: number; readonly memberId: string } | undefined;
  /**
   * The commit from which the consumer should continue. Unlike `committed`, it remains until an update has
   * checked it. A client can immediately replace a commit that is out of range, and KafkaJS clears it.
   */
  resumeOffset: number | undefined;
  /** The latest start that `SkipTracker` has found. Its count can be 0. */
  skipped: LateStart | undefined;
  /** The time since which every update has seen an owner. */
  ownedSince: number | undefined;
  /** The time since which no update has seen an owner or a rebalance. */
  unownedSince: number | undefined;
  /** The latest owner that has left the group and was replaced. */
  previousConsumer: Consumer | undefined;
  /**
   * The partition's end when it first had an owner. A consumer without a commit has started there or before.
   */
  firstEnd: number | undefined;
  wait: Wait | undefined;
  loadRound: LoadRound | undefined;
  /** The last stable offset while it is below the end, and since when it has been there. */
  blocked: { readonly offset: number; readonly since: number } | undefined;

  constructor(groupId: string, { topic, partition }: TopicPartition, committed: number | undefined) {
    this.groupId = groupId;
    this.topic = topic;
    this.partition = partition;
    this.committed = committed;
  }

  setCommitted(committed: number | undefined, now: number): void {
    if (committed === this.committed) return;
    const hasAdvanced = (committed ?? -1) > (this.committed ?? -1);
    this.previousAdvancedAt = hasAdvanced ? this.advancedAt : undefined;
    this.advancedAt = hasAdvanced ? now : undefined;
    // A commit that KafkaJS has cleared is negative in the group's state, and undefined in an offset read.
    const hadCommit = (this.committed ?? -1) >= 0;
    if (hadCommit && !hasAdvanced) this.rewoundAt = now;
    this.committed = committed;
    this.uncommittedStart = undefined;
    this.wait = undefined;
  }

  setShareLag(lag: number, source: ProgressSource): void {
    const end = source.getRange(this)?.end;
    if (end === undefined) return;
    this.share ??= new ShareProgress();
    this.share.update({ start: this.committed ?? 0, lag, end }, source.now);
  }

  /** The next start without a commit then counts as the group's first. */
  forgetStart(): void {
    this.firstStart = undefined;
    this.uncommittedStart = undefined;
    this.uncommittedReadAt = undefined;
  }

  addTimeout(timeout: Timeout): void {
    const { wait, consumer } = this;
    if (consumer?.memberId !== timeout.memberId || wait?.receivedAt === undefined || wait.pausedMs > 0)
      return;
    const { count = 0, connection } = wait.timeout ?? {};
    wait.timeout = { ...timeout, count: connection === timeout.connection ? count : count + 1 };
  }

  /** @param hasLeft returns true if a member is no longer in the group */
  setConsumer(consumer: Consumer, at: number, hasLeft: (memberId: string) => boolean): void {
    const previous = this.consumer;
    this.consumer = consumer;
    if (previous === undefined || previous.memberId === consumer.memberId) return;
    this.ownedSince = undefined;
    const isReplacement = hasLeft(previous.memberId);
    if (isReplacement) this.previousConsumer = previous;
    const { wait } = this;
    if (wait === undefined) return;
    wait.hasSteadyOwner = false;
    if (isReplacement && !wait.initialMembers.some(({ memberId }) => memberId === previous.memberId)) {
      wait.restarts++;
      wait.restartedAt = at;
    }
    if (isReplacement && wait.restarts >= minLoopRestarts) return;
    if (isReplacement) inheritWait(wait, previous);
    wait.ownedMs = 0;
    wait.queuedMs = 0;
    wait.overtaken = undefined;
    wait.wasOverdue = false;
    wait.ownedAt = undefined;
  }
}

function inheritWait(wait: Wait, previous: Consumer): void {
  const explainedMs = wait.overtaken || wait.isInDelivery ? 0 : (wait.queuedMs ?? 0);
  wait.inheritedMs = (wait.inheritedMs ?? 0) + wait.ownedMs - explainedMs;
  // Without a poll timeout, a long wait is the only evidence of a hang.
  const minStallMs = hasPollTimeout(previous.family) ? maxBatchMs : maxBatchMs / 2;
  wait.hasInheritedStall ||= wait.wasOverdue || wait.timeout !== undefined || wait.inheritedMs >= minStallMs;
}
