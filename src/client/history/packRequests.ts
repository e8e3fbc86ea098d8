/** Fits the parameters of the history requests into the size limit of a control request. */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { isSamePartition } from '../../cluster/diagnosis/clusterState.ts';
import { maxHistoryOffsets, type PartitionSpans } from '../../cluster/diagnosis/history/messageHistory.ts';
import type { PartitionOffset } from '../model.ts';

interface PackedPartition extends TopicPartition {
  readonly spans: { readonly start: number; end: number }[];
}

/** A request ends after this length. The rest of the 4,096 bytes suffices for its last item. */
const targetLength = 3_000;

/** Returns the spans of as many positions as fit in one request, starting at the index `from`. */
export function packPositions(
  positions: readonly PartitionOffset[],
  from: number,
): readonly PartitionSpans[] {
  const partitions: PackedPartition[] = [];
  let length = 0;
  for (const { topic, partition, offset } of positions.slice(from, from + maxHistoryOffsets)) {
    if (length > targetLength) break;
    let current = partitions.at(-1);
    if (current === undefined || !isSamePartition(current, { topic, partition })) {
      current = { topic, partition, spans: [] };
      partitions.push(current);
      length += measureItem(current);
    }
    const previous = current.spans.at(-1);
    if (previous?.end === offset) {
      previous.end++;
      continue;
    }
    const span = { start: offset, end: offset + 1 };
    current.spans.push(span);
    length += measureItem(span);
  }
  return partitions;
}

/** Returns the topics of each request. */
export function splitTopics(topics: readonly string[]): readonly (readonly string[])[] {
  const requests: string[][] = [];
  let length = Number.POSITIVE_INFINITY;
  for (const topic of new Set(topics)) {
    if (length > targetLength) {
      requests.push([]);
      length = 0;
    }
    requests.at(-1)?.push(topic);
    length += measureItem(topic);
  }
  return requests;
}

/** Returns the length of an item in a JSON array, including its comma. */
function measureItem(item: unknown): number {
  return JSON.stringify(item).length + 1;
}
