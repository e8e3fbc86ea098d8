/** The effects of a cluster's memory or disk limit. The brokers report them, and all front ends show them. */

/** Unlike the sizes of the logs, these fields do not change with every write. */
export interface LimitStatus {
  readonly limitBytes: number;
  /** The existing topics that have lost records since the cluster started. */
  readonly trimmedTopics?: readonly TrimmedTopic[];
  /** The topics whose writes are slowed or rejected because of their backlog. */
  readonly throttledTopics?: readonly ThrottledTopic[];
  /** The error messages that producers get. */
  readonly rejectionReasons?: readonly string[];
}

export interface TrimmedTopic {
  readonly name: string;
  readonly droppedBytes: number;
  /** The cause of the last eviction. */
  readonly cause: 'memoryLimit' | 'diskLimit' | 'freeSpace';
  readonly losses?: readonly GroupLoss[];
}

/** The messages that were deleted before a group committed them. */
export interface GroupLoss {
  readonly groupId: string;
  /** The number of deleted offsets after the group's commits. */
  readonly count: number;
}

export interface ThrottledTopic {
  readonly name: string;
  /** The group that is furthest behind. Undefined while a coordinator is unavailable. */
  readonly groupId?: string | undefined;
  /** The error message that producers get. Undefined while the writes are only slowed. */
  readonly rejectionReason?: string | undefined;
}
