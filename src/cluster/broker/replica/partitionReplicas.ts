/** The result of the control query `readReplicas`. */

export interface ReplicaOffset {
  readonly nodeId: number;
  /** The end of this broker's own log, also while the broker is down. Null if it has no such log. */
  readonly endOffset: number | null;
  /** True if the broker runs and acts as the leader. An isolated broker does so even after an election. */
  readonly isLeading: boolean;
}

/** A partition in the newest committed metadata, with the state of each replica at the same moment. */
export interface PartitionReplicas {
  readonly partition: number;
  /** The elected leader, or -1. Without a quorum, it can be a broker that is down. */
  readonly leader: number;
  readonly isr: readonly number[];
  /** Includes the targets of a reassignment. */
  readonly replicas: readonly ReplicaOffset[];
}
