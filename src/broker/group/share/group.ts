/**
 * The state of one share group (KIP-932), as its records tell it. Several members may read the same
 * partition.
 */
import type { CoordinatorRecord } from '../coordinatorLog.ts';
import type { RecordedGroup } from '../recordedGroup.ts';
import {
  encodeShareGroupRecord,
  type KeptStates,
  type ShareAssignment,
  type ShareGroupRecord,
  type ShareMemberMetadata,
} from './records.ts';

export interface ShareMember extends ShareAssignment {
  readonly memberId: string;
  readonly metadata: ShareMemberMetadata;
}

const noPartitions: ReadonlySet<string> = new Set();
const nothingAssigned: ShareAssignment = { epoch: 0, previousEpoch: 0, partitions: noPartitions };
const noMetadata: ShareMemberMetadata = {
  rackId: null,
  clientId: '',
  clientHost: '',
  subscribedTopicNames: [],
};
const noStates: KeptStates = { initialized: new Map(), deleting: new Map() };

export class ShareGroup implements RecordedGroup<ShareGroup, ShareGroupRecord> {
  readonly kind = 'share';
  readonly protocolType = 'share';
  readonly groupId: string;
  /** It grows with every change that calls for another assignment. */
  epoch: number;
  /** For which epoch the targets were made. */
  targetEpoch: number;
  readonly members: Map<string, ShareMember>;
  /** What each member shall have, by member id. */
  readonly targets: Map<string, ReadonlySet<string>>;
  states: KeptStates;

  constructor(groupId: string, before?: ShareGroup) {
    this.groupId = groupId;
    this.epoch = before?.epoch ?? 0;
    this.targetEpoch = before?.targetEpoch ?? 0;
    this.members = new Map(before?.members);
    this.targets = new Map(before?.targets);
    this.states = before?.states ?? noStates;
  }

  /** Kafka's names: members need not wait for each other, so that there is nothing in between. */
  get state(): 'Empty' | 'Stable' {
    return this.members.size === 0 ? 'Empty' : 'Stable';
  }

  get known(): ShareGroupRecord {
    return { type: 'group', epoch: this.epoch };
  }

  /** What ends it, once it has no members. */
  get tombstones(): readonly CoordinatorRecord[] {
    return [
      this.encode({ type: 'targets', epoch: null, at: 0 }),
      this.encode({ type: 'states', states: null }),
      this.encode({ type: 'group', epoch: null }),
    ];
  }

  /** The names of all topics that members read. */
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

  /** All but the group's own end, which is for whoever keeps the groups. */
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
        else this.#change(record.memberId, { metadata: record.metadata });
        break;
      case 'assignment':
        // What a member has may be told after the member is gone, when the log was compacted.
        if (record.assignment !== null || this.members.has(record.memberId)) {
          this.#change(record.memberId, record.assignment ?? nothingAssigned);
        }
        break;
      case 'states':
        this.states = record.states ?? noStates;
        break;
    }
  }

  #change(memberId: string, change: Partial<ShareMember>): void {
    const known = this.members.get(memberId) ?? newShareMember(memberId);
    this.members.set(memberId, { ...known, ...change });
  }
}

export function newShareMember(memberId: string): ShareMember {
  return { memberId, metadata: noMetadata, ...nothingAssigned };
}
