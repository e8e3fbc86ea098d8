/**
 * The events that the coordinator emits for the group timeline, such as the cause and the result of a
 * rebalance. They are informational and never affect a group.
 */

/** A member stopped without leaving its group. `disconnected` means that fast rejoin removed it. */
export interface MemberLoss {
  readonly type: 'sessionTimeout' | 'disconnected';
  readonly memberId: string;
}

/** The cause of a rebalance. `clientReason` is the reason that the client sent (KIP-800), or null. */
export type RebalanceReason =
  | {
      readonly type: 'memberJoined';
      readonly memberId: string;
      readonly groupInstanceId: string | null;
      readonly clientReason: string | null;
    }
  | {
      readonly type: 'memberLeft';
      readonly memberIds: readonly string[];
      readonly clientReason: string | null;
    }
  | MemberLoss
  /** Members joined but did not send SyncGroup within the rebalance timeout. */
  | { readonly type: 'syncTimeout'; readonly memberIds: readonly string[] }
  /** A member rejoined with different subscriptions or assignors. */
  | { readonly type: 'metadataChanged'; readonly memberId: string; readonly clientReason: string | null }
  /** The leader rejoined to compute a new assignment, for example because it found new partitions. */
  | { readonly type: 'leaderRejoined'; readonly memberId: string; readonly clientReason: string | null }
  | {
      readonly type: 'staticMemberReplaced';
      readonly memberId: string;
      readonly groupInstanceId: string;
      readonly clientReason: string | null;
    }
  /** Subscribed topics or partitions were added or removed. Classic groups do not report this. */
  | { readonly type: 'topicsChanged' }
  /**
   * A member did not revoke its partitions within its rebalance timeout. Classic groups do not report this.
   */
  | { readonly type: 'revocationTimeout'; readonly memberId: string }
  /** The assignment could not be written to the log. `error` is a Kafka error code. */
  | { readonly type: 'assignmentNotStored'; readonly error: number }
  /** The group was loaded with more members than `group.max.size` now allows. */
  | { readonly type: 'overCapacity'; readonly size: number };

/** `at` is in milliseconds since the epoch. */
export type GroupEvent =
  /** The join phase started. `generation` is the generation that is ending. */
  | {
      readonly type: 'rebalance';
      readonly at: number;
      readonly groupId: string;
      readonly generation: number;
      readonly reason: RebalanceReason;
    }
  /** The join phase ended. The new generation is empty or waits for the leader's assignment. */
  | {
      readonly type: 'generation';
      readonly at: number;
      readonly groupId: string;
      readonly generation: number;
      readonly protocolName: string | null;
      readonly leaderId: string | null;
      readonly memberIds: readonly string[];
      /** The members that did not rejoin within the rebalance timeout. */
      readonly removedMemberIds: readonly string[];
    }
  /** The assignment was stored and sent to the members. */
  | { readonly type: 'stable'; readonly at: number; readonly groupId: string; readonly generation: number }
  /** Fast rejoin is about to remove a member. Kafka would have waited `savedMs` longer for it. */
  | {
      readonly type: 'fastRejoin';
      readonly at: number;
      readonly groupId: string;
      readonly clientId: string;
      readonly savedMs: number;
    }
  /** The group was deleted or expired. */
  | { readonly type: 'removed'; readonly at: number; readonly groupId: string };

/** A committed offset has taken effect. For a transactional commit, that is when its transaction commits. */
export interface OffsetChange {
  readonly at: number;
  readonly groupId: string;
  readonly topic: string;
  readonly partition: number;
  /** Undefined if the group no longer has an offset. */
  readonly offset: number | undefined;
}
