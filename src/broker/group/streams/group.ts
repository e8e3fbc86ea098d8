/**
 * The state of one group of Kafka Streams (KIP-1071), as its records tell it: what the application consists
 * of, who is in the group, what each member has and what each shall have. Only records change it, but for
 * `live`.
 */
import { partitionKey } from '../../partitionKey.ts';
import type { CoordinatorRecord } from '../coordinatorLog.ts';
import type { ModernGroupState } from '../modernGroup.ts';
import { newMember, nothingAssigned, type StreamsMember } from './member.ts';
import { encodeRecord, type GroupFacts, type StreamsGroupRecord, type Topology } from './records.ts';
import type { TaskOffsets } from './taskOffsets.ts';
import { noTasks, type Tasks } from './tasks.ts';

/** Kafka's names, as StreamsGroupDescribe and ListGroups print them. */
type StreamsGroupState = 'Empty' | 'NotReady' | 'Assigning' | 'Reconciling' | 'Stable';

/** What no record tells: the next coordinator begins without it. */
interface LiveState {
  /** The member on whose wish all shall stop; until the group is empty. */
  shutdownAskedBy: string | undefined;
  /** It grows whenever members must hear anew who answers interactive queries where. */
  endpointEpoch: number;
  readonly taskOffsets: Map<string, TaskOffsets>;
}

const firstFacts: GroupFacts = {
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
  facts: GroupFacts;
  topology: Topology | undefined;
  /** For which epoch the targets were made, and when; 0 = nobody has asked for any yet. */
  targetEpoch: number;
  targetsMadeAt: number;
  readonly members: Map<string, StreamsMember>;
  /** What each member shall have, by member id. */
  readonly #targets: Map<string, Tasks>;
  readonly live: LiveState;

  constructor(groupId: string, before?: StreamsGroup) {
    this.groupId = groupId;
    this.facts = before?.facts ?? firstFacts;
    this.topology = before?.topology;
    this.targetEpoch = before?.targetEpoch ?? firstFacts.epoch;
    this.targetsMadeAt = before?.targetsMadeAt ?? 0;
    this.members = new Map(before?.members);
    this.#targets = new Map(before?.targets);
    this.live = before?.live ?? { shutdownAskedBy: undefined, endpointEpoch: 0, taskOffsets: new Map() };
  }

  /** It grows with every change that calls for another assignment. */
  get epoch(): number {
    return this.facts.epoch;
  }

  get targets(): ReadonlyMap<string, Tasks> {
    return this.#targets;
  }

  get state(): StreamsGroupState {
    if (this.members.size === 0) return 'Empty';
    if (this.topology?.epoch !== this.facts.validatedTopologyEpoch) return 'NotReady';
    if (this.epoch > this.targetEpoch) return 'Assigning';
    const isDone = [...this.members.values()].every(
      ({ state, epoch }) => state === 'stable' && epoch === this.targetEpoch,
    );
    return isDone ? 'Stable' : 'Reconciling';
  }

  target(memberId: string): Tasks {
    return this.#targets.get(memberId) ?? noTasks;
  }

  staticMember(instanceId: string): StreamsMember | undefined {
    return [...this.members.values()].find(({ metadata }) => metadata.instanceId === instanceId);
  }

  /** The subtopology that reads a topic; each topic belongs to one. */
  readerOf(topic: string): string | undefined {
    return this.topology?.subtopologies.find(
      ({ sourceTopics, repartitionSourceTopics }) =>
        sourceTopics.includes(topic) || repartitionSourceTopics.some(({ name }) => name === topic),
    )?.subtopologyId;
  }

  isSubscribedTo(topic: string): boolean {
    return this.members.size > 0 && this.readerOf(topic) !== undefined;
  }

  assignmentEpochFor(
    { held, revoking }: StreamsMember,
    { name }: { readonly name: string },
    partition: number,
  ): number | undefined {
    const task = partitionKey(this.readerOf(name) ?? '', partition);
    return held.active.get(task) ?? revoking.active.get(task);
  }

  usesClassicProtocol(): boolean {
    return false;
  }

  copy(): StreamsGroup {
    return new StreamsGroup(this.groupId, this);
  }

  get epochRecord(): StreamsGroupRecord {
    return { type: 'group', facts: this.facts };
  }

  encode(record: StreamsGroupRecord): CoordinatorRecord {
    return encodeRecord(this.groupId, record);
  }

  /** What ends it, once it has no members. */
  get tombstones(): readonly CoordinatorRecord[] {
    return [
      this.encode({ type: 'targets', epoch: null, at: 0 }),
      this.encode({ type: 'group', facts: null }),
      this.encode({ type: 'topology', topology: null }),
    ];
  }

  /** All but the group's own end, which is for whoever keeps the groups. */
  apply(record: StreamsGroupRecord): void {
    switch (record.type) {
      case 'group':
        this.facts = record.facts ?? firstFacts;
        break;
      case 'topology':
        this.topology = record.topology ?? undefined;
        break;
      case 'targets':
        this.targetEpoch = record.epoch ?? firstFacts.epoch;
        this.targetsMadeAt = record.at;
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
        // What a member has may be told after the member is gone, when the log was compacted.
        if (record.assignment !== null || this.members.has(record.memberId)) {
          const assignment = record.assignment ?? nothingAssigned;
          this.members.set(record.memberId, { ...this.#member(record.memberId), ...assignment });
        }
        break;
    }
  }

  #member(memberId: string): StreamsMember {
    return this.members.get(memberId) ?? newMember(memberId);
  }
}
