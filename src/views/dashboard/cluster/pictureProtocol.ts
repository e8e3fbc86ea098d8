/** The data of the Cluster view's picture: one topic on its brokers, with one of its groups. */
import type { LagFields, LagTrend } from '../groups/groupsProtocol.ts';

export type LagCount = Pick<LagFields, 'lag' | 'isApproximate'>;

export interface TopicPicture {
  readonly topic: string;
  readonly partitionCount: number;
  readonly pageSize: number;
  /** At most `pageSize` consecutive partitions. */
  readonly partitions: readonly PicturePartition[];
  /** The number of offsets that a full bar represents. */
  readonly span: number;
  /** The programs or client IDs. Empty if none is known. */
  readonly publishers: readonly string[];
  /** The groups that are known to read the topic. */
  readonly groups: readonly string[];
  readonly group: PictureGroup | null;
  /** A running group of the topic that has started after the shown group had stopped. */
  readonly successor?: string | undefined;
  readonly problems: TopicProblems;
  /** The time of the oldest offsets, on a cluster that is not read every second. */
  readonly asOf: number | null;
}

/** The numbers of affected partitions in the whole topic. */
export interface TopicProblems {
  readonly withoutLeader: number;
  /** 0 if `min.insync.replicas` is unknown. */
  readonly belowMinIsr: number;
  readonly underReplicated: number;
}

export interface PicturePartition extends LagCount {
  readonly partition: number;
  /** True if the leader's end offset has grown recently. */
  readonly isGrowing: boolean;
  readonly replicas: readonly PictureReplica[];
}

export interface PictureReplica {
  readonly broker: number;
  /** An `oldLeader` still acts as the leader after an election. A reassignment is `adding` a replica. */
  readonly role: 'leader' | 'oldLeader' | 'follower' | 'outOfSync' | 'adding' | 'offline';
  /** The end of this replica's own log, or null if it is unknown. */
  readonly endOffset: number | null;
  /** The distance to the leader's end offset. It is negative if the replica is ahead, and null if unknown. */
  readonly behind: number | null;
}

export interface PictureGroup extends LagCount {
  readonly name: string;
  /** -1 while the data is the last known state. */
  readonly coordinator: number;
  readonly state: 'stable' | 'rebalancing' | 'stale';
  readonly isShare: boolean;
  /** True if all partitions of the topic have the status stopped. The group can still have members. */
  readonly isStopped: boolean;
  readonly trend: LagTrend['kind'];
  readonly publishedPerSecond: number | null;
  /** The localized status in this topic, if it needs attention. */
  readonly warning: string | null;
  /** A status that need not be a warning, such as "slow or blocked". */
  readonly notableStatus?: string | undefined;
  readonly problemPartition: number | null;
  /** The partition that has nearly all of a lasting backlog. */
  readonly backlogPartition?: number | undefined;
  /** The owners of the shown partitions, and then the consumers without a partition, up to a limit. */
  readonly consumers: readonly PictureConsumer[];
  /** The counts cover the whole topic. */
  readonly ownerCount: number;
  readonly idleCount: number;
  readonly otherTopicCount: number;
  readonly ownedPartitionCount: number;
}

/** The lag covers all of the consumer's partitions in the topic. */
export interface PictureConsumer extends LagCount {
  readonly name: string;
  readonly partitions: readonly number[];
  readonly isKilled: boolean;
  /** The localized status of its first partition that has a warning. */
  readonly warning: string | null;
}
