/**
 * A member of a consumer group of the new protocol. It is never changed: what changes is which one stands in
 * the group.
 */
import type { consumerGroupMemberMetadataValue } from '../../../protocol/messages/consumerGroupRecords.ts';
import type { Decoded } from '../../../protocol/schema.ts';

/** What a member says of itself. */
export type MemberMetadata = Decoded<typeof consumerGroupMemberMetadataValue>;

/** Partitions by their keys, each with the epoch in which the member was given it. */
export type HeldPartitions = ReadonlyMap<string, number>;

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
  readonly held: HeldPartitions;
  /** What it was told to give up, and has not yet. */
  readonly revoking: HeldPartitions;
}

export interface ConsumerMember extends MemberAssignment {
  readonly memberId: string;
  readonly metadata: MemberMetadata;
}

const noPartitions: HeldPartitions = new Map();

export const nothingAssigned: MemberAssignment = {
  epoch: 0,
  previousEpoch: 0,
  state: 'stable',
  held: noPartitions,
  revoking: noPartitions,
};

export function newMember(memberId: string): ConsumerMember {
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
  return { memberId, metadata, ...nothingAssigned };
}

/** Whether it speaks the classic protocol. */
export function isClassic({ metadata }: ConsumerMember): boolean {
  return metadata.classicMemberMetadata !== null;
}

export function holds({ held, revoking }: MemberAssignment, partition: string): boolean {
  return held.has(partition) || revoking.has(partition);
}
