/**
 * The state of one consumer group of the new protocol (KIP-848), as its records tell it: who is in it, what
 * each member has and what each shall have. Only records change it.
 */
import { partitionKey } from '../../partitionKey.ts';
import type { CoordinatorRecord } from '../coordinatorLog.ts';
import type { RecordedGroup } from '../recordedGroup.ts';
import { type ConsumerMember, holds, isClassic, newMember, nothingAssigned } from './member.ts';
import { topicOf } from './partitions.ts';
import { type ConsumerGroupRecord, encodeRecord, type ResolvedPattern } from './records.ts';

/** Kafka's names, as ConsumerGroupDescribe and ListGroups print them. */
type ConsumerGroupState = 'Empty' | 'Assigning' | 'Reconciling' | 'Stable';

const noPartitions: ReadonlySet<string> = new Set();

export class ConsumerGroup implements RecordedGroup<ConsumerGroup, ConsumerGroupRecord> {
  readonly kind = 'consumer';
  readonly protocolType = 'consumer';
  readonly groupId: string;
  /** It grows with every change that calls for another assignment. */
  epoch = 0;
  /** For which epoch the targets were made. */
  targetEpoch = 0;
  /** 0 while there are none. */
  targetsMadeAt = 0;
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

  constructor(groupId: string, before?: ConsumerGroup) {
    this.groupId = groupId;
    this.epoch = before?.epoch ?? 0;
    this.targetEpoch = before?.targetEpoch ?? 0;
    this.targetsMadeAt = before?.targetsMadeAt ?? 0;
    this.members = new Map(before?.members);
    this.#targets = new Map(before?.targets);
    this.patterns = new Map(before?.patterns);
    this.#targetCounts = before?.targetCounts;
  }

  get targets(): ReadonlyMap<string, ReadonlySet<string>> {
    return this.#targets;
  }

  get state(): ConsumerGroupState {
    if (this.members.size === 0) return 'Empty';
    if (this.epoch > this.targetEpoch) return 'Assigning';
    const isDone = [...this.members.values()].every(
      ({ state, epoch }) => state === 'stable' && epoch === this.targetEpoch,
    );
    return isDone ? 'Stable' : 'Reconciling';
  }

  get targetCounts(): ReadonlyMap<string, number> {
    if (this.#targetCounts !== undefined) return this.#targetCounts;
    const counts = new Map<string, number>();
    for (const partitions of this.#targets.values()) {
      for (const key of partitions) counts.set(topicOf(key), (counts.get(topicOf(key)) ?? 0) + 1);
    }
    this.#targetCounts = counts;
    return counts;
  }

  target(memberId: string): ReadonlySet<string> {
    return this.#targets.get(memberId) ?? noPartitions;
  }

  /** Whether another member still has the partition. */
  isHeldByOthers(member: ConsumerMember, partition: string): boolean {
    for (const other of this.members.values()) if (other !== member && holds(other, partition)) return true;
    return false;
  }

  staticMember(instanceId: string): ConsumerMember | undefined {
    return [...this.members.values()].find(({ metadata }) => metadata.instanceId === instanceId);
  }

  /** By name, and by regular expression as far as it is resolved. */
  topicsOf({ metadata }: ConsumerMember): ReadonlySet<string> {
    const matching = this.patterns.get(metadata.subscribedTopicRegex ?? '')?.topics ?? [];
    return new Set([...metadata.subscribedTopicNames, ...matching]);
  }

  isSubscribedTo(topic: string): boolean {
    return [...this.members.values()].some((member) => this.topicsOf(member).has(topic));
  }

  givenIn(
    { held, revoking }: ConsumerMember,
    { topicId }: { readonly topicId: string | undefined },
    partition: number,
  ): number | undefined {
    const key = partitionKey(topicId ?? '', partition);
    return held.get(key) ?? revoking.get(key);
  }

  speaksClassic(member: ConsumerMember): boolean {
    return isClassic(member);
  }

  copy(): ConsumerGroup {
    return new ConsumerGroup(this.groupId, this);
  }

  get known(): ConsumerGroupRecord {
    return { type: 'group', epoch: this.epoch };
  }

  encode(record: ConsumerGroupRecord): CoordinatorRecord {
    return encodeRecord(this.groupId, record);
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
        this.targetsMadeAt = record.at;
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
          const assignment = record.assignment ?? nothingAssigned;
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
    return this.members.get(memberId) ?? newMember(memberId);
  }
}
