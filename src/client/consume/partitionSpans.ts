/** Converts between the client's ranges and the offset spans of each partition. */
import { type TopicPartition, toPartitionKey } from '../../base/kafka/topicPartition.ts';
import type { OffsetSpan, PartitionSpans } from '../../cluster/diagnosis/history/messageHistory.ts';
import type { BoundedRange } from './readRanges.ts';

/** Groups the ranges by partition key, and preserves their order. */
export function toPartitionSpans(ranges: readonly BoundedRange[]): ReadonlyMap<string, PartitionSpans> {
  const partitions = new Map<string, TopicPartition & { spans: OffsetSpan[] }>();
  for (const range of ranges) {
    const key = toPartitionKey(range);
    const entry = partitions.get(key) ?? { topic: range.topic, partition: range.partition, spans: [] };
    entry.spans.push({ start: range.offset, end: range.until });
    partitions.set(key, entry);
  }
  return partitions;
}

export function toRanges(partitions: readonly PartitionSpans[]): readonly BoundedRange[] {
  return partitions.flatMap(({ topic, partition, spans }) =>
    spans.map(({ start, end }) => ({ topic, partition, offset: start, until: end })),
  );
}
