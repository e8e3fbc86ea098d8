/** Retains the offsets that one client has published, because only an Eddy cluster records publishers. */
import { maxRangesPerPartition, type PublishedRange } from '../../../formats/protocol/publishedRange.ts';
import type { SentRecord } from '../../model.ts';

const maxTopics = 200;

export class SentRanges {
  readonly #topics = new Map<string, Map<number, { readonly start: number; end: number }[]>>();

  add(records: readonly SentRecord[]): void {
    for (const { topic, partition, offset } of records) {
      // With acks=0, the offset is unknown.
      if (offset < 0) continue;
      const ranges = this.#getRanges(topic, partition);
      const last = ranges.at(-1);
      if (last?.end === offset) last.end += 1;
      else if (ranges.push({ start: offset, end: offset + 1 }) > maxRangesPerPartition) ranges.shift();
    }
  }

  list(topic: string): readonly PublishedRange[] {
    return [...(this.#topics.get(topic) ?? [])].flatMap(([partition, ranges]) =>
      ranges.map((range) => ({ partition, ...range })),
    );
  }

  delete(topic: string): void {
    this.#topics.delete(topic);
  }

  #getRanges(topic: string, partition: number) {
    let partitions = this.#topics.get(topic);
    if (partitions === undefined) {
      if (this.#topics.size >= maxTopics) this.#topics.delete(this.#topics.keys().next().value ?? '');
      partitions = new Map();
      this.#topics.set(topic, partitions);
    }
    if (!partitions.has(partition)) partitions.set(partition, []);
    return partitions.get(partition) ?? [];
  }
}
