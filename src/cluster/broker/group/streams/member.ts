/**
 * A member of a streams group, which is one thread of a Kafka Streams instance. Members are immutable, so an
 * update replaces the object in the group.
 */
import type { streamsGroupMemberMetadataValue } from '../../../../formats/protocol/messages/streamsGroupRecords.ts';
import type { Decoded } from '../../../../formats/protocol/schema.ts';
import { type AssignedTasks, noAssignedTasks } from './tasks.ts';

/** The client and process details that a member reports. */
export type StreamsMemberMetadata = Decoded<typeof streamsGroupMemberMetadataValue>;

export interface StreamsAssignment {
  /** The member epoch, which is the epoch of the member's current assignment. */
  readonly epoch: number;
  /**
   * The previous member epoch. If the response with the new epoch was lost, the member still sends this one.
   */
  readonly previousEpoch: number;
  /**
   * - `stable`: the member has its target assignment.
   * - `unrevoked`: the member must revoke tasks first.
   * - `unreleased`: the member waits for other members to release tasks.
   */
  readonly state: 'stable' | 'unrevoked' | 'unreleased';
  readonly assigned: AssignedTasks;
  /** The tasks that the member must revoke but still owns. */
  readonly pendingRevocation: AssignedTasks;
}

export interface StreamsMember extends StreamsAssignment {
  readonly memberId: string;
  readonly metadata: StreamsMemberMetadata;
}

export const emptyAssignment: StreamsAssignment = {
  epoch: 0,
  previousEpoch: 0,
  state: 'stable',
  assigned: noAssignedTasks,
  pendingRevocation: noAssignedTasks,
};

export function newStreamsMember(memberId: string): StreamsMember {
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
  return { memberId, metadata, ...emptyAssignment };
}

export function ownsActiveTask({ assigned, pendingRevocation }: StreamsAssignment, task: string): boolean {
  return assigned.active.has(task) || pendingRevocation.active.has(task);
}

export function ownsStandbyTask({ assigned, pendingRevocation }: StreamsAssignment, task: string): boolean {
  return assigned.standby.has(task) || pendingRevocation.standby.has(task);
}
