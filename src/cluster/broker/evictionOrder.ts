/** Chooses the segments that a full cluster may delete, starting with the oldest one of the largest topic. */
import type { Partition } from './replica/partition.ts';
import type { MeasuredTopic } from './storedTopics.ts';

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

/** The reason why a topic cannot be trimmed any further. */
type TrimObstacle = 'compacted' | 'offline' | 'unreplicated';

/** A topic keeps this fraction of the limit if it is trimmed in place of a larger one. */
const floorRatio = 1 / 20;

export function findEvictionOrder(topics: readonly MeasuredTopic[], limitBytes: number): EvictionOrder {
  const maxRemainingBytes = { compacted: 0, offline: 0, unreplicated: 0 };
  const segments = topics.flatMap((topic) => {
    const evictable = listEvictionCandidates(topic);
    const remainingBytes = evictable.reduce((rest, { sizeBytes }) => rest - sizeBytes, topic.sizeBytes);
    const obstacle = findTrimObstacle(topic);
    maxRemainingBytes[obstacle] = Math.max(maxRemainingBytes[obstacle], remainingBytes);
    return evictable;
  });
  const { compacted, offline, unreplicated } = maxRemainingBytes;
  const candidates = segments.filter(({ topicBytes, sizeBytes }) => {
    // The larger topic can be trimmed when its broker returns.
    if (topicBytes <= offline) return false;
    const isLargest = topicBytes > Math.max(compacted, unreplicated);
    return isLargest || topicBytes - sizeBytes >= limitBytes * floorRatio;
  });
  candidates.sort((left, right) => right.topicBytes - left.topicBytes);
  return { candidates, maxUnreplicatedBytes: unreplicated };
}

/** Returns the evictable segments of one topic, oldest first. */
export function listEvictionCandidates(topic: MeasuredTopic): readonly EvictionCandidate[] {
  if (!topic.isTrimmable) return [];
  const segments = topic.leaders.flatMap(listEvictableSegments);
  segments.sort((left, right) => left.newestTimestamp - right.newestTimestamp);
  const candidates: EvictionCandidate[] = [];
  let topicBytes = topic.sizeBytes;
  for (const segment of segments) {
    candidates.push({ ...segment, topicBytes });
    topicBytes -= segment.sizeBytes;
  }
  return candidates;
}

function findTrimObstacle({ isTrimmable, hasOfflineRecords }: MeasuredTopic): TrimObstacle {
  if (!isTrimmable) return 'compacted';
  return hasOfflineRecords ? 'offline' : 'unreplicated';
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
