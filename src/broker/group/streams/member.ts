/**
 * A member of a streams group: one thread of an instance of Kafka Streams. It is never changed: what changes
 * is which one stands in the group.
 */
import type { streamsGroupMemberMetadataValue } from '../../../protocol/messages/streamsGroupRecords.ts';
import type { Decoded } from '../../../protocol/schema.ts';
import { type HeldTasks, nothingHeld } from './tasks.ts';

/** What a member says of itself. */
export type MemberMetadata = Decoded<typeof streamsGroupMemberMetadataValue>;

export interface MemberAssignment {
  /** The member's epoch: that of the assignment it has reached. */
  readonly epoch: number;
  /** A member whose answer was lost still comes with this one. */
  readonly previousEpoch: number;
  /**
   * `stable`: it has what it shall have. `unrevoked`: it must give tasks up first. `unreleased`: others must
   * give up what it waits for.
   */
  readonly state: 'stable' | 'unrevoked' | 'unreleased';
  readonly held: HeldTasks;
  /** What it was told to give up, and has not yet. */
  readonly revoking: HeldTasks;
}

export interface StreamsMember extends MemberAssignment {
  readonly memberId: string;
  readonly metadata: MemberMetadata;
}

export const nothingAssigned: MemberAssignment = {
  epoch: 0,
  previousEpoch: 0,
  state: 'stable',
  held: nothingHeld,
  revoking: nothingHeld,
};

export function newMember(memberId: string): StreamsMember {
  const metadata = {
    instanceId: null,
    rackId: null,
    clientId: '',
    clientHost: '',
    rebalanceTimeoutMs: -1,
    topologyEpoch: -1,
    processId: '',
    userEndpoint: null,
    clientTags: [],
  };
  return { memberId, metadata, ...nothingAssigned };
}

export function isActive({ held, revoking }: MemberAssignment, task: string): boolean {
  return held.active.has(task) || revoking.active.has(task);
}

export function isStandby({ held, revoking }: MemberAssignment, task: string): boolean {
  return held.standby.has(task) || revoking.standby.has(task);
}
