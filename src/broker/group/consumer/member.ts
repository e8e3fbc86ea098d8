/**
 * A member of a consumer group of the new protocol. It is never changed: what changes is which one stands in
 * the group.
 */
import type { consumerGroupMemberMetadataValue } from '../../../protocol/messages/consumerGroupRecords.ts';
import type { Decoded } from '../../../protocol/schema.ts';

/** What a member says of itself. */
export type ConsumerMemberMetadata = Decoded<typeof consumerGroupMemberMetadataValue>;

/** Partitions by their keys, each with the epoch in which the member was given it. */
export type PartitionEpochs = ReadonlyMap<string, number>;

export interface MemberAssignment {
  /** The member's epoch: that of the assignment it has reached. */
  readonly epoch: number;
  /** A member whose answer was lost still comes with this one. */
  readonly previousEpoch: number;
  /**
   * `stable`: it has what it shall have. `unrevoked`: it must give partitions up first. `unreleased`: others
   * must give up what it waits for.
   */
  readonly state: 'stable' | 'unrevoked' | 'unreleased';
  readonly assigned: PartitionEpochs;
  /** What it was told to give up, and has not yet. */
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

/** Whether it speaks the classic protocol. */
export function isClassicMember({ metadata }: ConsumerMember): boolean {
  return metadata.classicMemberMetadata !== null;
}

export function ownsPartition({ assigned, pendingRevocation }: MemberAssignment, partition: string): boolean {
  return assigned.has(partition) || pendingRevocation.has(partition);
}
