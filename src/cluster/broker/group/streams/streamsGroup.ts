/**
 * The state of a streams group (KIP-1071): its topology, its members and their current and target
 * assignments. Except for `inMemoryState`, the state changes only by applying records.
 */
import { partitionKey } from '../../partitionKey.ts';
import type { CoordinatorRecord } from '../coordinatorLog.ts';
import type { ModernGroupState } from '../modernGroup.ts';
import { emptyAssignment, newStreamsMember, type StreamsMember } from './member.ts';
import {
  encodeStreamsGroupRecord,
  type StreamsGroupMetadata,
  type StreamsGroupRecord,
  type Topology,
} from './records.ts';
import type { TaskOffsets } from './taskOffsets.ts';
import { noTasks, type Tasks } from './tasks.ts';

/** Kafka's state names, as returned by StreamsGroupDescribe and ListGroups. */
type StreamsGroupState = 'Empty' | 'NotReady' | 'Assigning' | 'Reconciling' | 'Stable';

/** State that is not persisted. The next coordinator starts without it. */
interface InMemoryState {
  /** The member that requested an application shutdown. Cleared when the group becomes empty. */
  shutdownRequestedBy: string | undefined;
  /** Increases whenever the mapping of endpoints to partitions changes. */
  endpointEpoch: number;
  readonly taskOffsets: Map<string, TaskOffsets>;
}

const initialMetadata: StreamsGroupMetadata = {
  epoch: 1,
  metadataHash: 0,
  validatedTopologyEpoch: -1,
  lastAssignmentConfigs: null,
  storedDescriptionTopologyEpoch: -1,
  failedDescriptionTopologyEpoch: -1,
};

export class StreamsGroup implements ModernGroupState<StreamsGroup, StreamsGroupRecord> {
  readonly kind = 'streams';
  readonly protocolType = 'streams';
  readonly groupId: string;
  metadata: StreamsGroupMetadata;
  topology: Topology | undefined;
  /**
   * `targetEpoch` is the group epoch for which the target assignment was computed. `assignmentTimestamp` is
   * the time of that computation, or 0 if there is no target assignment yet.
   */
  targetEpoch: number;
  assignmentTimestamp: number;
  readonly members: Map<string, StreamsMember>;
  /** The target assignment by member ID. */
  readonly #targets: Map<string, Tasks>;
  readonly inMemoryState: InMemoryState;

  constructor(groupId: string, source?: StreamsGroup) {
    this.groupId = groupId;
    this.metadata = source?.metadata ?? initialMetadata;
    this.topology = source?.topology;
    this.targetEpoch = source?.targetEpoch ?? initialMetadata.epoch;
    this.assignmentTimestamp = source?.assignmentTimestamp ?? 0;
    this.members = new Map(source?.members);
    this.#targets = new Map(source?.targets);
    this.inMemoryState = source?.inMemoryState ?? {
      shutdownRequestedBy: undefined,
      endpointEpoch: 0,
      taskOffsets: new Map(),
    };
  }

  /** The group epoch. It increases with every change that requires a new assignment. */
  get epoch(): number {
    return this.metadata.epoch;
  }

  get targets(): ReadonlyMap<string, Tasks> {
    return this.#targets;
  }

  get state(): StreamsGroupState {
    if (this.members.size === 0) return 'Empty';
    if (this.topology?.epoch !== this.metadata.validatedTopologyEpoch) return 'NotReady';
    if (this.epoch > this.targetEpoch) return 'Assigning';
    const isReconciled = [...this.members.values()].every(
      ({ state, epoch }) => state === 'stable' && epoch === this.targetEpoch,
    );
    return isReconciled ? 'Stable' : 'Reconciling';
  }

  target(memberId: string): Tasks {
    return this.#targets.get(memberId) ?? noTasks;
  }

  staticMember(instanceId: string): StreamsMember | undefined {
    return [...this.members.values()].find(({ metadata }) => metadata.instanceId === instanceId);
  }

  /** Returns the ID of the subtopology that reads a topic. A topic belongs to only one subtopology. */
  findSubtopologyId(topic: string): string | undefined {
    return this.topology?.subtopologies.find(
      ({ sourceTopics, repartitionSourceTopics }) =>
        sourceTopics.includes(topic) || repartitionSourceTopics.some(({ name }) => name === topic),
    )?.subtopologyId;
  }

  isSubscribedTo(topic: string): boolean {
    return this.members.size > 0 && this.findSubtopologyId(topic) !== undefined;
  }

  assignmentEpochFor(
    { assigned, pendingRevocation }: StreamsMember,
    { name }: { readonly name: string },
    partition: number,
  ): number | undefined {
    const task = partitionKey(this.findSubtopologyId(name) ?? '', partition);
    return assigned.active.get(task) ?? pendingRevocation.active.get(task);
  }

  usesClassicProtocol(): boolean {
    return false;
  }

  copy(): StreamsGroup {
    return new StreamsGroup(this.groupId, this);
  }

  get epochRecord(): StreamsGroupRecord {
    return { type: 'group', metadata: this.metadata };
  }

  encode(record: StreamsGroupRecord): CoordinatorRecord {
    return encodeStreamsGroupRecord(this.groupId, record);
  }

  /** The tombstones that delete the group once it is empty. */
  get tombstones(): readonly CoordinatorRecord[] {
    return [
      this.encode({ type: 'targets', epoch: null, at: 0 }),
      this.encode({ type: 'group', metadata: null }),
      this.encode({ type: 'topology', topology: null }),
    ];
  }

  /**
   * Applies a record to this group. The tombstone of the whole group is handled by the caller, which removes
   * the group.
   */
  apply(record: StreamsGroupRecord): void {
    switch (record.type) {
      case 'group':
        this.metadata = record.metadata ?? initialMetadata;
        break;
      case 'topology':
        this.topology = record.topology ?? undefined;
        break;
      case 'targets':
        this.targetEpoch = record.epoch ?? initialMetadata.epoch;
        this.assignmentTimestamp = record.at;
        break;
      case 'target':
        if (record.tasks === null) this.#targets.delete(record.memberId);
        else this.#targets.set(record.memberId, record.tasks);
        break;
      case 'member':
        if (record.metadata === null) this.members.delete(record.memberId);
        else
          this.members.set(record.memberId, { ...this.#member(record.memberId), metadata: record.metadata });
        break;
      case 'assignment':
        // In a compacted log, the tombstone of a member's assignment can come after the tombstone of the
        // member. Applying it must not recreate the deleted member.
        if (record.assignment !== null || this.members.has(record.memberId)) {
          const assignment = record.assignment ?? emptyAssignment;
          this.members.set(record.memberId, { ...this.#member(record.memberId), ...assignment });
        }
        break;
    }
  }

  #member(memberId: string): StreamsMember {
    return this.members.get(memberId) ?? newStreamsMember(memberId);
  }
}
