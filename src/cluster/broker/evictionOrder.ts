/** Chooses the segments that a full cluster deletes: always the oldest one of the largest topic. */
import { isInternalTopic } from './internalTopics.ts';
import type { Partition } from './replica/partition.ts';

/** A committed segment that can be evicted, together with all earlier segments of its log. */
interface EvictableSegment {
  readonly leader: Partition;
  readonly endOffset: number;
  readonly sizeBytes: number;
  /** The newest timestamp in this segment or any earlier one, in milliseconds since the epoch. */
  readonly newestTimestamp: number;
}

export interface EvictionCandidate extends EvictableSegment {
  /** The size of the topic after the earlier candidates have been evicted. */
  readonly topicBytes: number;
}

interface EvictionOrder {
  readonly candidates: readonly EvictionCandidate[];
  /** The largest part of any one topic that cannot be evicted until it is replicated. */
  readonly maxUnreplicatedBytes: number;
}

export function findEvictionOrder(replicas: Iterable<Partition>): EvictionOrder {
  const candidates: EvictionCandidate[] = [];
  let maxUnreplicatedBytes = 0;
  for (const leaders of groupLeadersByTopic(replicas)) {
    let topicBytes = leaders.reduce((sum, { log }) => sum + log.sizeBytes, 0);
    const segments = leaders.flatMap(listEvictableSegments);
    segments.sort((left, right) => left.newestTimestamp - right.newestTimestamp);
    for (const segment of segments) {
      candidates.push({ ...segment, topicBytes });
      topicBytes -= segment.sizeBytes;
    }
    maxUnreplicatedBytes = Math.max(maxUnreplicatedBytes, topicBytes);
  }
  candidates.sort((left, right) => right.topicBytes - left.topicBytes);
  return { candidates, maxUnreplicatedBytes };
}

function groupLeadersByTopic(replicas: Iterable<Partition>): Iterable<readonly Partition[]> {
  const byTopic = new Map<string, Partition[]>();
  for (const replica of replicas) {
    if (replica.role !== 'leader' || !isDeletable(replica)) continue;
    const leaders = byTopic.get(replica.topic.id) ?? [];
    leaders.push(replica);
    byTopic.set(replica.topic.id, leaders);
  }
  return byTopic.values();
}

function isDeletable({ topic, log }: Partition): boolean {
  return log.sizeBytes > 0 && log.configs.cleanupPolicy.includes('delete') && !isInternalTopic(topic.name);
}

function listEvictableSegments(leader: Partition): readonly EvictableSegment[] {
  const segments: EvictableSegment[] = [];
  let newestTimestamp = Number.NEGATIVE_INFINITY;
  for (const { nextOffset, sizeBytes, largestTimestamp } of leader.log.segments) {
    if (nextOffset > leader.highWatermark) break;
    newestTimestamp = Math.max(newestTimestamp, largestTimestamp);
    segments.push({ leader, endOffset: nextOffset, sizeBytes, newestTimestamp });
  }
  return segments;
}
