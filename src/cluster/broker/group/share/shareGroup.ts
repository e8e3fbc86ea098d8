/**
 * The state of a share group (KIP-932), derived from its records. Several members can consume the same
 * partition.
 */
import type { CoordinatorRecord } from '../coordinatorLog.ts';
import type { ModernGroupState } from '../modernGroup.ts';
import {
  encodeShareGroupRecord,
  type ShareAssignment,
  type ShareGroupRecord,
  type ShareMemberMetadata,
  type ShareStateMetadata,
} from './records.ts';

export interface ShareMember extends ShareAssignment {
  readonly memberId: string;
  readonly metadata: ShareMemberMetadata;
}

const noPartitions: ReadonlySet<string> = new Set();
const emptyAssignment: ShareAssignment = { epoch: 0, previousEpoch: 0, partitions: noPartitions };
const noMetadata: ShareMemberMetadata = {
  rackId: null,
  clientId: '',
  clientHost: '',
  subscribedTopicNames: [],
};
const noStates: ShareStateMetadata = { initialized: new Map(), deleting: new Map() };

export class ShareGroup implements ModernGroupState<ShareGroup, ShareGroupRecord> {
  readonly kind = 'share';
  readonly protocolType = 'share';
  readonly groupId: string;
  /** The group epoch. It increases with every change that requires a new assignment. */
  epoch: number;
  /** The group epoch for which the target assignment was computed. */
  targetEpoch: number;
  readonly members: Map<string, ShareMember>;
  /** The target assignment by member ID. */
  readonly targets: Map<string, ReadonlySet<string>>;
  states: ShareStateMetadata;

  constructor(groupId: string, source?: ShareGroup) {
    this.groupId = groupId;
    this.epoch = source?.epoch ?? 0;
    this.targetEpoch = source?.targetEpoch ?? 0;
    this.members = new Map(source?.members);
    this.targets = new Map(source?.targets);
    this.states = source?.states ?? noStates;
  }

  /** Kafka's state name. There are no intermediate states, because members never wait for each other. */
  get state(): 'Empty' | 'Stable' {
    return this.members.size === 0 ? 'Empty' : 'Stable';
  }

  get epochRecord(): ShareGroupRecord {
    return { type: 'group', epoch: this.epoch };
  }

  /** The tombstones that delete the group once it is empty. */
  get tombstones(): readonly CoordinatorRecord[] {
    return [
      this.encode({ type: 'targets', epoch: null, at: 0 }),
      this.encode({ type: 'states', states: null }),
      this.encode({ type: 'group', epoch: null }),
    ];
  }

  /** The names of all subscribed topics. */
  get topics(): ReadonlySet<string> {
    return new Set([...this.members.values()].flatMap(({ metadata }) => metadata.subscribedTopicNames));
  }

  copy(): ShareGroup {
    return new ShareGroup(this.groupId, this);
  }

  encode(record: ShareGroupRecord): CoordinatorRecord {
    return encodeShareGroupRecord(this.groupId, record);
  }

  target(memberId: string): ReadonlySet<string> {
    return this.targets.get(memberId) ?? noPartitions;
  }

  isSubscribedTo(topic: string): boolean {
    return this.topics.has(topic);
  }

  /**
   * Applies a record to this group. The tombstone of the whole group is handled by the caller, which removes
   * the group.
   */
  apply(record: ShareGroupRecord): void {
    switch (record.type) {
      case 'group':
        this.epoch = record.epoch ?? 0;
        break;
      case 'targets':
        this.targetEpoch = record.epoch ?? 0;
        break;
      case 'target':
        if (record.partitions === null) this.targets.delete(record.memberId);
        else this.targets.set(record.memberId, record.partitions);
        break;
      case 'member':
        if (record.metadata === null) this.members.delete(record.memberId);
        else this.#updateMember(record.memberId, { metadata: record.metadata });
        break;
      case 'assignment':
        // In a compacted log, the tombstone of a member's assignment can come after the tombstone of the
        // member. Applying it must not recreate the deleted member.
        if (record.assignment !== null || this.members.has(record.memberId)) {
          this.#updateMember(record.memberId, record.assignment ?? emptyAssignment);
        }
        break;
      case 'states':
        this.states = record.states ?? noStates;
        break;
    }
  }

  #updateMember(memberId: string, change: Partial<ShareMember>): void {
    const member = this.members.get(memberId) ?? newShareMember(memberId);
    this.members.set(memberId, { ...member, ...change });
  }
}

export function newShareMember(memberId: string): ShareMember {
  return { memberId, metadata: noMetadata, ...emptyAssignment };
}
