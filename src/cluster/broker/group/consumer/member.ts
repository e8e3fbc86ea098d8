/**
 * A member of a consumer group (KIP-848). Members are immutable, so an update replaces the object in the
 * group.
 */
import type { consumerGroupMemberMetadataValue } from '../../../../formats/protocol/messages/consumerGroupRecords.ts';
import type { Decoded } from '../../../../formats/protocol/schema.ts';

/** The subscription and client details that a member reports. */
export type ConsumerMemberMetadata = Decoded<typeof consumerGroupMemberMetadataValue>;

/** Maps a partition key to the epoch in which the partition was assigned to the member. */
export type PartitionEpochs = ReadonlyMap<string, number>;

export interface MemberAssignment {
  /** The member epoch, which is the epoch of the member's current assignment. */
  readonly epoch: number;
  /**
   * The previous member epoch. If the response with the new epoch was lost, the member still sends this one.
   */
  readonly previousEpoch: number;
  /**
   * - `stable`: the member has its target assignment.
   * - `unrevoked`: the member must revoke partitions first.
   * - `unreleased`: the member waits for other members to release partitions.
   */
  readonly state: 'stable' | 'unrevoked' | 'unreleased';
  readonly assigned: PartitionEpochs;
  /** The partitions that the member must revoke but still owns. */
  readonly pendingRevocation: PartitionEpochs;
}

export interface ConsumerMember extends MemberAssignment {
  readonly memberId: string;
  readonly metadata: ConsumerMemberMetadata;
}

const noPartitions: PartitionEpochs = new Map();

export const emptyAssignment: MemberAssignment = {
  epoch: 0,
  previousEpoch: 0,
  state: 'stable',
  assigned: noPartitions,
  pendingRevocation: noPartitions,
};

export function newConsumerMember(memberId: string): ConsumerMember {
  const metadata = {
    instanceId: null,
    rackId: null,
    clientId: '',
    clientHost: '',
    subscribedTopicNames: [],
    subscribedTopicRegex: '',
    rebalanceTimeoutMs: -1,
    serverAssignor: null,
    classicMemberMetadata: null,
  };
  return { memberId, metadata, ...emptyAssignment };
}

/** Returns true if the member uses the classic protocol. */
export function isClassicMember({ metadata }: ConsumerMember): boolean {
  return metadata.classicMemberMetadata !== null;
}

export function ownsPartition({ assigned, pendingRevocation }: MemberAssignment, partition: string): boolean {
  return assigned.has(partition) || pendingRevocation.has(partition);
}
