/** Chooses the messages that a full cluster may delete, starting with the oldest of the largest topic. */
import type { ArrivalOrder } from './arrivalOrder.ts';
import { assert } from './assert.ts';
import type { GroupPositions } from './groupPositions.ts';
import { FileSegment, maxFileSegmentBytes } from './log/fileSegment.ts';
import type { Log } from './log/log.ts';
import type { LogSegment } from './log/segment.ts';
import type { Partition } from './replica/partition.ts';
import type { MeasuredTopic } from './storedTopics.ts';

/** A segment, or a part of a large one. It is evicted together with all earlier slices of its log. */
interface LogSlice {
  readonly endOffset: number;
  readonly sizeBytes: number;
}

export interface EvictionCandidate extends LogSlice {
  readonly leader: Partition;
  /** The size of the topic after the earlier candidates have been evicted. */
  readonly topicBytes: number;
}

export interface LaggingGroup {
  /** Undefined while a coordinator is unavailable. */
  readonly groupId: string | undefined;
  readonly topic: string;
}

export interface EvictionOrder {
  readonly candidates: readonly EvictionCandidate[];
  readonly evictableBytes: number;
  /** The group that keeps the most messages from being evicted, if its progress would make room. */
  readonly laggingGroup: LaggingGroup | undefined;
  /** The largest part of any one topic that cannot be evicted until it is replicated. */
  readonly maxUnreplicatedBytes: number;
}

interface EvictionRules {
  readonly limitBytes: number;
  readonly arrivals: ArrivalOrder;
  readonly positions: GroupPositions;
  /** True while producers can wait for a group, so that no other topic is trimmed in place of its topic. */
  readonly awaitsGroups: boolean;
}

/** The reason why a topic cannot be trimmed any further. */
type TrimObstacle = 'unlimited' | 'offline' | 'group' | 'unreplicated';

/** A topic keeps this fraction of the limit if it is trimmed in place of a larger one. */
const floorRatio = 1 / 20;
/** The largest slice, as a fraction of its log. A cut then rewrites at most twice as much as it frees. */
const maxSliceRatio = 1 / 3;
const minSliceBytes = 16 * 1024;
/** The size of a new segment, as a fraction of a log that is being trimmed. */
const rollRatio = 1 / 8;
/** Rolling affects retention and compaction, so it follows the configs below this fraction of the limit. */
export const earlyRollUsageRatio = 1 / 4;

export function findEvictionOrder(
  topics: readonly MeasuredTopic[],
  { limitBytes, arrivals, positions, awaitsGroups }: EvictionRules,
): EvictionOrder {
  const maxRemainingBytes = { unlimited: 0, offline: 0, group: 0, unreplicated: 0 };
  let laggingGroup: LaggingGroup | undefined;
  const slices = topics.flatMap((topic) => {
    const evictable = listEvictionCandidates(topic, arrivals, positions);
    const remainingBytes = evictable.reduce((rest, { sizeBytes }) => rest - sizeBytes, topic.sizeBytes);
    const topicGroup = findLaggingGroup(topic, positions);
    const obstacle = findTrimObstacle(topic, topicGroup);
    if (obstacle === 'group' && remainingBytes > maxRemainingBytes.group) laggingGroup = topicGroup;
    maxRemainingBytes[obstacle] = Math.max(maxRemainingBytes[obstacle], remainingBytes);
    return evictable;
  });
  const { unlimited, offline, group, unreplicated } = maxRemainingBytes;
  const floorBytes = limitBytes * floorRatio;
  const candidates = slices.filter(({ topicBytes, sizeBytes }) => {
    // The larger topic can be trimmed when its broker returns, or when its group commits.
    if (topicBytes <= offline || (awaitsGroups && topicBytes <= group)) return false;
    const isLargest = topicBytes > Math.max(unlimited, group, unreplicated);
    return isLargest || topicBytes - sizeBytes >= floorBytes;
  });
  candidates.sort((left, right) => right.topicBytes - left.topicBytes);
  const isGroupDecisive = group > offline && group > Math.min(floorBytes, Math.max(unlimited, unreplicated));
  return {
    candidates,
    evictableBytes: candidates.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
    laggingGroup: isGroupDecisive ? laggingGroup : undefined,
    maxUnreplicatedBytes: unreplicated,
  };
}

/** Returns the running group that is furthest behind in a partition of the topic. */
export function findLaggingGroup(topic: MeasuredTopic, positions: GroupPositions): LaggingGroup | undefined {
  let laggingGroup: LaggingGroup | undefined;
  let maxLag = 0;
  for (const leader of topic.leaders) {
    const position = positions.get(leader);
    if (position === undefined || leader.highWatermark - position.offset <= maxLag) continue;
    maxLag = leader.highWatermark - position.offset;
    laggingGroup = { groupId: position.groupId, topic: topic.name };
  }
  return laggingGroup;
}

/**
 * Returns the replicated slices of one topic that no running group needs, ordered by the arrival of their
 * newest message.
 */
export function listEvictionCandidates(
  topic: MeasuredTopic,
  arrivals: ArrivalOrder,
  positions: GroupPositions,
): readonly EvictionCandidate[] {
  if (!topic.isTrimmable) return [];
  const slices = topic.leaders.flatMap((leader) =>
    [...listSlices(leader.log)]
      .filter(({ endOffset }) => endOffset <= (positions.get(leader)?.offset ?? leader.highWatermark))
      .map(({ endOffset, sizeBytes }) => ({
        leader,
        endOffset,
        sizeBytes,
        rank: arrivals.getRank(leader, endOffset),
      })),
  );
  slices.sort((left, right) => left.rank - right.rank);
  const candidates: EvictionCandidate[] = [];
  let topicBytes = topic.sizeBytes;
  for (const { leader, endOffset, sizeBytes } of slices) {
    candidates.push({ leader, endOffset, sizeBytes, topicBytes });
    topicBytes -= sizeBytes;
  }
  return candidates;
}

function findTrimObstacle(topic: MeasuredTopic, laggingGroup: LaggingGroup | undefined): TrimObstacle {
  if (!topic.isTrimmable) return 'unlimited';
  if (topic.hasOfflineRecords) return 'offline';
  return laggingGroup === undefined ? 'unreplicated' : 'group';
}

/**
 * Returns true if the log needs a new segment before it appends `bytes`, so that trimming will not have to
 * rewrite one. A topic with many partitions can fill the cluster before any segment reaches `segment.bytes`.
 * @param expectedBytes the average partition size when trimming starts, or 0 if it has started
 */
export function shouldRollEarly(log: Log, bytes: number, expectedBytes: number): boolean {
  const activeBytes = log.activeSegment?.sizeBytes ?? 0;
  if (activeBytes === 0) return false;
  return activeBytes + bytes > Math.max(minSliceBytes, log.sizeBytes * rollRatio, expectedBytes * rollRatio);
}

function* listSlices(log: Log): Generator<LogSlice> {
  let logBytes = log.sizeBytes;
  for (const segment of log.segments) {
    // Old releases wrote larger files. A copy of one might not fit on the disk.
    const canCut = !(segment instanceof FileSegment) || segment.sizeBytes <= maxFileSegmentBytes;
    let slicedBytes = 0;
    let position = 0;
    while (canCut) {
      const stepBytes = Math.max(minSliceBytes, Math.ceil((logBytes - position) * maxSliceRatio));
      position += stepBytes;
      // A small rest is not worth a new file.
      if (position + stepBytes / 4 >= segment.sizeBytes) break;
      const { endOffset, sizeBytes } = measurePrefix(segment, position);
      if (sizeBytes > slicedBytes) yield { endOffset, sizeBytes: sizeBytes - slicedBytes };
      slicedBytes = sizeBytes;
    }
    yield { endOffset: segment.nextOffset, sizeBytes: segment.sizeBytes - slicedBytes };
    logBytes -= segment.sizeBytes;
  }
}

/** Returns the start of a segment, up to `maxBytes`. It reads no file, so it estimates within a block. */
function measurePrefix(segment: LogSegment, maxBytes: number): LogSlice {
  if (!(segment instanceof FileSegment)) {
    const { nextOffset, bytes } = segment.read(segment.baseOffset, maxBytes, Infinity, false, []);
    return { endOffset: nextOffset, sizeBytes: bytes };
  }
  const block = segment.summary.blocks.findLast(({ position }) => position <= maxBytes);
  assert(block !== undefined, 'The first block starts at position 0');
  const recordBytes = block.sizeBytes / (block.nextOffset - block.baseOffset);
  const count = Math.floor((Math.min(maxBytes, block.lastBatchPosition) - block.position) / recordBytes);
  return { endOffset: block.baseOffset + count, sizeBytes: block.position + Math.floor(count * recordBytes) };
}
