/** The two facts of the picture that depend on earlier readings. An instance belongs to one topic. */
import type { PartitionReplicas } from '../../../cluster/server/control.ts';
import { findLeaderEnd } from './topicPicture.ts';

/** Longer than the usual commit intervals, so that the scale does not change with each commit. */
const spanHoldMs = 15_000;

export class PictureHistory {
  #ends = new Map<number, { readonly end: number | null; readonly grownAt: number }>();
  #span = { value: 0, neededAt: 0 };

  /** Records a reading, and returns the partitions whose leader's offset has grown within the window. */
  listGrowing(partitions: readonly PartitionReplicas[], now: number, windowMs: number): ReadonlySet<number> {
    const previous = this.#ends;
    const growing = new Set<number>();
    this.#ends = new Map();
    for (const replicas of partitions) {
      const before = previous.get(replicas.partition) ?? { end: null, grownAt: Number.NEGATIVE_INFINITY };
      const end = findLeaderEnd(replicas);
      const hasGrown = end !== null && before.end !== null && end > before.end;
      const grownAt = hasGrown ? now : before.grownAt;
      this.#ends.set(replicas.partition, { end, grownAt });
      if (now - grownAt < windowMs) growing.add(replicas.partition);
    }
    return growing;
  }

  /** Returns the span to draw. It grows immediately, and shrinks after a delay. */
  holdSpan(needed: number, now: number): number {
    if (needed >= this.#span.value || now - this.#span.neededAt > spanHoldMs)
      this.#span = { value: needed, neededAt: now };
    return this.#span.value;
  }
}
