/**
 * The state of one consumer group of the new protocol (KIP-848), as its records tell it: who is in it, what
 * each member has and what each shall have. Only records change it.
 */
import { partitionKey } from '../../partitionKey.ts';
import type { CoordinatorRecord } from '../coordinatorLog.ts';
import type { ModernGroupState } from '../recordedGroup.ts';
import {
  type ConsumerMember,
  emptyAssignment,
  isClassicMember,
  newConsumerMember,
  ownsPartition,
} from './member.ts';
import { topicIdFromKey } from './partitions.ts';
import { type ConsumerGroupRecord, encodeConsumerGroupRecord, type ResolvedPattern } from './records.ts';

/** Kafka's names, as ConsumerGroupDescribe and ListGroups print them. */
type ConsumerGroupState = 'Empty' | 'Assigning' | 'Reconciling' | 'Stable';

const noPartitions: ReadonlySet<string> = new Set();

export class ConsumerGroup implements ModernGroupState<ConsumerGroup, ConsumerGroupRecord> {
  readonly kind = 'consumer';
  readonly protocolType = 'consumer';
  readonly groupId: string;
  /** It grows with every change that calls for another assignment. */
  epoch = 0;
  /** For which epoch the targets were made. */
  targetEpoch = 0;
  /** 0 while there are none. */
  assignmentTimestamp = 0;
  readonly members: Map<string, ConsumerMember>;
  /** What each member shall have, by member id. */
  readonly #targets: Map<string, ReadonlySet<string>>;
  /** What the members' regular expressions stand for. */
  readonly patterns: Map<string, ResolvedPattern>;
  /**
   * How many partitions of each topic members shall have, by topic id; undefined when it must be counted
   * again.
   */
  #targetCounts: ReadonlyMap<string, number> | undefined;

  constructor(groupId: string, source?: ConsumerGroup) {
    this.groupId = groupId;
    this.epoch = source?.epoch ?? 0;
    this.targetEpoch = source?.targetEpoch ?? 0;
    this.assignmentTimestamp = source?.assignmentTimestamp ?? 0;
    this.members = new Map(source?.members);
    this.#targets = new Map(source?.targets);
    this.patterns = new Map(source?.patterns);
    this.#targetCounts = source?.targetCounts;
  }

  get targets(): ReadonlyMap<string, ReadonlySet<string>> {
    return this.#targets;
  }

  get state(): ConsumerGroupState {
    if (this.members.size === 0) return 'Empty';
    if (this.epoch > this.targetEpoch) return 'Assigning';
    const isReconciled = [...this.members.values()].every(
      ({ state, epoch }) => state === 'stable' && epoch === this.targetEpoch,
    );
    return isReconciled ? 'Stable' : 'Reconciling';
  }

  get targetCounts(): ReadonlyMap<string, number> {
    if (this.#targetCounts !== undefined) return this.#targetCounts;
    const counts = new Map<string, number>();
    for (const partitions of this.#targets.values()) {
      for (const key of partitions)
        counts.set(topicIdFromKey(key), (counts.get(topicIdFromKey(key)) ?? 0) + 1);
    }
    this.#targetCounts = counts;
    return counts;
  }

  target(memberId: string): ReadonlySet<string> {
    return this.#targets.get(memberId) ?? noPartitions;
  }

  /** Whether another member still has the partition. */
  isOwnedByOtherMember(member: ConsumerMember, partition: string): boolean {
    for (const other of this.members.values())
      if (other !== member && ownsPartition(other, partition)) return true;
    return false;
  }

  staticMember(instanceId: string): ConsumerMember | undefined {
    return [...this.members.values()].find(({ metadata }) => metadata.instanceId === instanceId);
  }

  /** By name, and by regular expression as far as it is resolved. */
  subscribedTopics({ metadata }: ConsumerMember): ReadonlySet<string> {
    const matching = this.patterns.get(metadata.subscribedTopicRegex ?? '')?.topics ?? [];
    return new Set([...metadata.subscribedTopicNames, ...matching]);
  }

  isSubscribedTo(topic: string): boolean {
    return [...this.members.values()].some((member) => this.subscribedTopics(member).has(topic));
  }

  assignmentEpochFor(
    { assigned, pendingRevocation }: ConsumerMember,
    { topicId }: { readonly topicId: string | undefined },
    partition: number,
  ): number | undefined {
    const key = partitionKey(topicId ?? '', partition);
    return assigned.get(key) ?? pendingRevocation.get(key);
  }

  usesClassicProtocol(member: ConsumerMember): boolean {
    return isClassicMember(member);
  }

  copy(): ConsumerGroup {
    return new ConsumerGroup(this.groupId, this);
  }

  get epochRecord(): ConsumerGroupRecord {
    return { type: 'group', epoch: this.epoch };
  }

  encode(record: ConsumerGroupRecord): CoordinatorRecord {
    return encodeConsumerGroupRecord(this.groupId, record);
  }

  /** What ends it, once it has no members. */
  get tombstones(): readonly CoordinatorRecord[] {
    return [
      ...Array.from(this.patterns.keys(), (pattern) =>
        this.encode({ type: 'pattern', pattern, resolved: null }),
      ),
      this.encode({ type: 'targets', epoch: null, at: 0 }),
      this.encode({ type: 'group', epoch: null }),
    ];
  }

  /** All but the group's own end, which is for whoever keeps the groups. */
  apply(record: ConsumerGroupRecord): void {
    switch (record.type) {
      case 'group':
        this.epoch = record.epoch ?? 0;
        break;
      case 'targets':
        this.targetEpoch = record.epoch ?? 0;
        this.assignmentTimestamp = record.at;
        break;
      case 'target':
        if (record.partitions === null) this.#targets.delete(record.memberId);
        else this.#targets.set(record.memberId, record.partitions);
        this.#targetCounts = undefined;
        break;
      case 'member':
        if (record.metadata === null) this.members.delete(record.memberId);
        else
          this.members.set(record.memberId, { ...this.#member(record.memberId), metadata: record.metadata });
        break;
      case 'assignment':
        // What a member has may be told after the member is gone, when the log was compacted.
        if (record.assignment !== null || this.members.has(record.memberId)) {
          const assignment = record.assignment ?? emptyAssignment;
          this.members.set(record.memberId, { ...this.#member(record.memberId), ...assignment });
        }
        break;
      case 'pattern':
        if (record.resolved === null) this.patterns.delete(record.pattern);
        else this.patterns.set(record.pattern, record.resolved);
        break;
    }
  }

  #member(memberId: string): ConsumerMember {
    return this.members.get(memberId) ?? newConsumerMember(memberId);
  }
}
