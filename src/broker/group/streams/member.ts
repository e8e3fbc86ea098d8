/**
 * A member of a streams group: one thread of an instance of Kafka Streams. It is never changed: what changes
 * is which one stands in the group.
 */
import type { streamsGroupMemberMetadataValue } from '../../../protocol/messages/streamsGroupRecords.ts';
import type { Decoded } from '../../../protocol/schema.ts';
import { type AssignedTasks, noAssignedTasks } from './tasks.ts';

/** What a member says of itself. */
export type StreamsMemberMetadata = Decoded<typeof streamsGroupMemberMetadataValue>;

export interface StreamsAssignment {
  /** The member's epoch: that of the assignment it has reached. */
  readonly epoch: number;
  /** A member whose answer was lost still comes with this one. */
  readonly previousEpoch: number;
  /**
   * `stable`: it has what it shall have. `unrevoked`: it must give tasks up first. `unreleased`: others must
   * give up what it waits for.
   */
  readonly state: 'stable' | 'unrevoked' | 'unreleased';
  readonly assigned: AssignedTasks;
  /** What it was told to give up, and has not yet. */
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
