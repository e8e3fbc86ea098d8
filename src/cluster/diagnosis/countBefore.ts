/** Counts the waiting messages of a partition that precede an offset. */
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import type { MessageCount, ProgressSource } from './clusterState.ts';

/** Subtracting offsets would also count transaction markers, aborted messages and compacted offsets. */
export function countBefore(
  source: Pick<ProgressSource, 'countMessages'>,
  partition: TopicPartition,
  waiting: MessageCount | undefined,
  offset: number | undefined,
): number | undefined {
  if (waiting === undefined || offset === undefined) return undefined;
  if (waiting.count === 0) return 0;
  return Math.max(0, waiting.count - source.countMessages(partition, offset).count);
}
