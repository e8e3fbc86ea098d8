/**
 * Stores the offsets of open transactions. They become committed offsets only if their transaction commits.
 * As in Kafka, the later record of the log wins, whenever the marker arrives. Compaction keeps the same one.
 */
import { addTo } from '../../../base/collections/multimap.ts';
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import type { CommittedOffset } from './offsetStore.ts';

export interface TransactionalOffset extends TopicPartition {
  readonly groupId: string;
  /** Null for a tombstone. */
  readonly offset: CommittedOffset | null;
}

interface PendingOffset extends TransactionalOffset {
  readonly producerId: number;
  /** True if a later record has taken effect. The offset still counts as unstable until the marker. */
  isSuperseded: boolean;
}

export class TransactionalOffsets {
  /** The offsets of each group, in log order. */
  readonly #byGroup = new Map<string, PendingOffset[]>();

  add(producerId: number, { groupId, topic, partition, offset }: TransactionalOffset): void {
    addTo(this.#byGroup, groupId, { producerId, groupId, topic, partition, offset, isSuperseded: false });
  }

  /** Registers a record outside a transaction. A tombstone also ends the instability of the offset. */
  supersede(record: TransactionalOffset): void {
    for (const pending of this.#list(record)) pending.isSuperseded = true;
    if (record.offset === null) this.#remove(record.groupId, (pending) => isSameKey(pending, record));
  }

  /** Removes the offsets of a producer's transaction. Returns those that take effect, in log order. */
  complete(producerId: number, isCommit: boolean): readonly TransactionalOffset[] {
    const isOwn = (pending: PendingOffset): boolean => pending.producerId === producerId;
    const effective: TransactionalOffset[] = [];
    for (const [groupId, offsets] of this.#byGroup) {
      const others: PendingOffset[] = [];
      for (const pending of isCommit ? offsets : []) {
        if (!isOwn(pending)) others.push(pending);
        else if (!pending.isSuperseded) {
          effective.push(pending);
          for (const earlier of others) earlier.isSuperseded ||= isSameKey(earlier, pending);
        }
      }
      this.#remove(groupId, isOwn);
    }
    return effective;
  }

  /** Returns true if an open transaction has an offset for this partition. */
  has(groupId: string, topic: string, partition: number): boolean {
    return this.#list({ groupId, topic, partition }).length > 0;
  }

  /** Returns the partition of each of the group's offsets. A partition can appear several times. */
  partitions(groupId: string): readonly TopicPartition[] {
    return this.#byGroup.get(groupId) ?? [];
  }

  #list(key: Omit<TransactionalOffset, 'offset'>): readonly PendingOffset[] {
    return this.#byGroup.get(key.groupId)?.filter((pending) => isSameKey(pending, key)) ?? [];
  }

  #remove(groupId: string, isRemoved: (pending: PendingOffset) => boolean): void {
    const remaining = this.#byGroup.get(groupId)?.filter((pending) => !isRemoved(pending)) ?? [];
    if (remaining.length === 0) this.#byGroup.delete(groupId);
    else this.#byGroup.set(groupId, remaining);
  }
}

function isSameKey(a: TopicPartition, b: TopicPartition): boolean {
  return a.topic === b.topic && a.partition === b.partition;
}
