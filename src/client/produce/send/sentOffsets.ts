/** Summarizes the acknowledged messages of one topic, without an object for each message. */
import type { OffsetSpan } from '../../../cluster/diagnosis/history/messageHistory.ts';
import { replaceSpan } from '../../../cluster/diagnosis/history/spans.ts';
import type { SentRecord } from '../../model.ts';

interface SentOffsetRange {
  readonly partition: number;
  first: number;
  last: number;
  count: number;
  /** The offsets that other producers have written in between. Later ones than the limit are omitted. */
  gaps?: OffsetSpan[];
}

const maxGapsPerPartition = 1_000;

export class SentOffsets {
  readonly #ranges = new Map<number, SentOffsetRange>();
  count = 0;
  /** Null if nothing was sent. */
  smallestIsr: { readonly inSync: number; readonly all: number } | null = null;

  constructor(records: readonly SentRecord[] = []) {
    for (const record of records) this.add(record);
  }

  /** Sorted by partition. With acks=0, the offsets are negative. */
  get ranges(): readonly Readonly<SentOffsetRange>[] {
    return [...this.#ranges.values()].sort((a, b) => a.partition - b.partition);
  }

  add({ partition, offset, inSync, replicas }: SentRecord): void {
    const range = this.#ranges.get(partition) ?? { partition, first: offset, last: offset, count: 0 };
    if (offset > range.last + 1) {
      range.gaps ??= [];
      if (range.gaps.length < maxGapsPerPartition) range.gaps.push({ start: range.last + 1, end: offset });
    } else if (range.gaps !== undefined) replaceSpan(range.gaps, { start: offset, end: offset + 1 });
    range.first = Math.min(range.first, offset);
    range.last = Math.max(range.last, offset);
    range.count += 1;
    this.#ranges.set(partition, range);
    this.count += 1;
    if (this.smallestIsr === null || inSync < this.smallestIsr.inSync)
      this.smallestIsr = { inSync, all: replicas };
  }
}
