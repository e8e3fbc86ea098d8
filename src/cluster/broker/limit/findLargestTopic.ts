/** Finds the largest topic of a full cluster, and the reason why it does not shrink. */
import type { LargestTopic, TopicObstacle } from '../../../base/kafka/limitStatus.ts';
import { isInternalTopic } from '../internalTopics.ts';
import { sumSizeBytes } from '../log/cleanableRange.ts';
import type { StoredPartition, StoredTopics } from './storedTopics.ts';

/** Omits Kafka's internal topics, which the user cannot delete. */
export function findLargestTopic(topics: StoredTopics): LargestTopic | undefined {
  const deletable = topics.listPartitions().filter(({ topic }) => !isInternalTopic(topic));
  const partitionsByName = Map.groupBy(deletable, ({ topic }) => topic);
  const sizes = Array.from(partitionsByName, ([name, partitions]) => {
    return { name, partitions, sizeBytes: sumSizeBytes(partitions.map(({ log }) => log)) };
  });
  const [largest] = sizes.sort((left, right) => right.sizeBytes - left.sizeBytes);
  return largest && { name: largest.name, obstacle: findObstacle(largest.partitions, topics) };
}

function findObstacle(partitions: readonly StoredPartition[], topics: StoredTopics): TopicObstacle {
  if (partitions.some(({ leader }) => leader === undefined || leader.underMinIsr)) return 'stoppedBroker';
  const deleting = partitions.find(({ log }) => log.configs.cleanupPolicy.includes('delete'));
  if (deleting !== undefined) return deleting.log.configs.retentionBytes < 0 ? 'retention' : 'retentionBytes';
  if (partitions.some(({ topicId, index }) => topics.listStoppedLogs(topicId, index).length > 0))
    return 'stoppedBroker';
  if (partitions.some(isBlockedByTransaction)) return 'openTransaction';
  return partitions.some(({ log }) => log.configs.minCompactionLagMs > 0) ? 'compactionLag' : 'liveKeys';
}

/** Returns true if an open transaction blocks the compaction of most of a partition. */
function isBlockedByTransaction({ log, leader }: StoredPartition): boolean {
  const highWatermark = leader?.highWatermark ?? 0;
  const offset = log.lastStableOffset(highWatermark);
  // A recent transaction is not the cause, even if it is in a large segment.
  if (offset === highWatermark || highWatermark - offset < offset - log.firstDirtyOffset) return false;
  return sumSizeBytes(log.segments.filter(({ nextOffset }) => nextOffset > offset)) > log.sizeBytes / 2;
}
