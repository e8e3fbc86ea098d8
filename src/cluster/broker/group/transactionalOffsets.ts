/**
 * Stores the offsets of open transactions. They become committed offsets only if their transaction commits.
 */
import type { CommittedOffset } from './offsetStore.ts';

export interface TransactionalOffset {
  readonly groupId: string;
  readonly topic: string;
  readonly partition: number;
  /** Null for a tombstone. */
  readonly offset: CommittedOffset | null;
}

export class TransactionalOffsets {
  readonly #byProducer = new Map<number, TransactionalOffset[]>();

  add(producerId: number, offset: TransactionalOffset): void {
    const offsets = this.#byProducer.get(producerId);
    if (offsets === undefined) this.#byProducer.set(producerId, [offset]);
    else offsets.push(offset);
  }

  /** Removes and returns the offsets of a producer's transaction, in write order. */
  take(producerId: number): readonly TransactionalOffset[] {
    const offsets = this.#byProducer.get(producerId) ?? [];
    this.#byProducer.delete(producerId);
    return offsets;
  }

  /** Returns true if an open transaction has an offset for this partition. */
  has(groupId: string, topic: string, partition: number): boolean {
    for (const offsets of this.#byProducer.values()) {
      const matches = (offset: TransactionalOffset): boolean =>
        offset.groupId === groupId && offset.topic === topic && offset.partition === partition;
      if (offsets.some(matches)) return true;
    }
    return false;
  }
}
