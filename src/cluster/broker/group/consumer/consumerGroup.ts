/**
 * The state of a consumer group (KIP-848): its members and their current and target assignments. The state
 * changes only by applying records.
 */
import { partitionKey } from '../../partitionKey.ts';
import type { CoordinatorRecord } from '../coordinatorLog.ts';
import type { ModernGroupState } from '../modernGroup.ts';
import {
  type ConsumerMember,
  emptyAssignment,
  isClassicMember,
  newConsumerMember,
  ownsPartition,
} from './member.ts';
import { topicIdFromKey } from './partitions.ts';
import { type ConsumerGroupRecord, encodeConsumerGroupRecord, type ResolvedPattern } from './records.ts';

/** Kafka's state names, as returned by ConsumerGroupDescribe and ListGroups. */
type ConsumerGroupState = 'Empty' | 'Assigning' | 'Reconciling' | 'Stable';

const noPartitions: ReadonlySet<string> = new Set();

export class ConsumerGroup implements ModernGroupState<ConsumerGroup, ConsumerGroupRecord> {
  readonly kind = 'consumer';
  readonly protocolType = 'consumer';
  readonly groupId: string;
  /** The group epoch. It increases with every change that requires a new assignment. */
  epoch = 0;
  /** The group epoch for which the target assignment was computed. */
  targetEpoch = 0;
  /** The time at which the target assignment was computed, or 0 if there is none. */
  assignmentTimestamp = 0;
  readonly members: Map<string, ConsumerMember>;
  /** The target assignment by member ID. */
  readonly #targets: Map<string, ReadonlySet<string>>;
  /** The topics that match each subscribed regular expression. */
  readonly patterns: Map<string, ResolvedPattern>;
  /**
   * The cached number of partitions in the target assignment by topic ID. Undefined if it must be recomputed.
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

  isOwnedByOtherMember(member: ConsumerMember, partition: string): boolean {
    for (const other of this.members.values())
      if (other !== member && ownsPartition(other, partition)) return true;
    return false;
  }

  staticMember(instanceId: string): ConsumerMember | undefined {
    return [...this.members.values()].find(({ metadata }) => metadata.instanceId === instanceId);
  }

  /** Returns the topics that a member subscribes to by name or through a resolved regular expression. */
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

  /** The tombstones that delete the group once it is empty. */
  get tombstones(): readonly CoordinatorRecord[] {
    return [
      ...Array.from(this.patterns.keys(), (pattern) =>
        this.encode({ type: 'pattern', pattern, resolved: null }),
      ),
      this.encode({ type: 'targets', epoch: null, at: 0 }),
      this.encode({ type: 'group', epoch: null }),
    ];
  }

  /**
   * Applies a record to this group. The tombstone of the whole group is handled by the caller, which removes
   * the group.
   */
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
        // In a compacted log, the tombstone of a member's assignment can come after the tombstone of the
        // member. Applying it must not recreate the deleted member.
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
