/**
 * Offsets that were written in transactions that are open: they become committed ones when their transaction
 * does, or never.
 */
import type { CommittedOffset } from './offsetStore.ts';

export interface TransactionalOffset {
  readonly groupId: string;
  readonly topic: string;
  readonly partition: number;
  /** null = it is deleted. */
  readonly offset: CommittedOffset | null;
}

export class TransactionalOffsets {
  readonly #byProducer = new Map<number, TransactionalOffset[]>();

  add(producerId: number, offset: TransactionalOffset): void {
    const offsets = this.#byProducer.get(producerId);
    if (offsets === undefined) this.#byProducer.set(producerId, [offset]);
    else offsets.push(offset);
  }

  /** What the producer has written in its transaction, in order; it is over. */
  take(producerId: number): readonly TransactionalOffset[] {
    const offsets = this.#byProducer.get(producerId) ?? [];
    this.#byProducer.delete(producerId);
    return offsets;
  }

  /** Whether a transaction that is open may move this offset. */
  has(groupId: string, topic: string, partition: number): boolean {
    for (const offsets of this.#byProducer.values()) {
      const matches = (offset: TransactionalOffset): boolean =>
        offset.groupId === groupId && offset.topic === topic && offset.partition === partition;
      if (offsets.some(matches)) return true;
    }
    return false;
  }
}
