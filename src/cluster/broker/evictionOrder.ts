/** Chooses the messages that a full cluster may delete, starting with the oldest of the largest topic. */
import type { ArrivalOrder } from './arrivalOrder.ts';
import { findLaggingGroup, type GroupPositions, type LaggingGroup } from './groupPositions.ts';
import { FileSegment, maxFileSegmentBytes } from './log/fileSegment.ts';
import type { Log } from './log/log.ts';
import { type LogSlice, measurePrefix, measureSuffix } from './log/measureSegment.ts';
import type { Partition } from './replica/partition.ts';
import type { MeasuredTopic } from './storedTopics.ts';

export interface EvictionCandidate extends LogSlice {
  readonly leader: Partition;
  /** The size of the topic after the earlier candidates have been evicted. */
  readonly topicBytes: number;
}

export interface EvictionOrder {
  readonly candidates: readonly EvictionCandidate[];
  readonly evictableBytes: number;
  /** The group that keeps the most messages from being evicted. */
  readonly laggingGroup: LaggingGroup | undefined;
  /** The largest part of any one topic that cannot be evicted until a group commits. */
  readonly maxBacklogBytes: number;
  /** The largest part of any one topic that cannot be evicted until it is replicated. */
  readonly maxUnreplicatedBytes: number;
}

interface EvictionRules {
  readonly limitBytes: number;
  readonly arrivals: ArrivalOrder;
  readonly positions: GroupPositions;
  /** The topics that have needed room since the last eviction. They can replace their own messages. */
  readonly writtenTopicIds: ReadonlySet<string>;
  /** Near the ceiling, the topic that needs room now. It can trim any topic that exceeds its own backlog. */
  readonly urgentTopicId: string | undefined;
  /** True if the room is worth cutting a segment exactly at a group's position. */
  readonly cutsAtPositions: boolean;
}

/** The reason why a topic cannot be trimmed any further. */
type TrimObstacle = 'unlimited' | 'offline' | 'group' | 'unreplicated';

/** A topic keeps this fraction of the limit if it is trimmed in place of a larger one. */
const floorRatio = 1 / 20;
/** The floor of a growing topic next to a larger backlog, whose group may need the room for its output. */
const writtenFloorRatio = 1 / 64;
/** The smallest topics keep this fraction of the limit together, because deleting it would not help. */
const protectedRatio = 1 / 1024;
/** The largest slice, as a fraction of its log. A cut then rewrites at most twice as much as it frees. */
const maxSliceRatio = 1 / 3;
const minSliceBytes = 16 * 1024;
/** The size of a new segment, as a fraction of a log that is being trimmed. */
const rollRatio = 1 / 8;
/** The pause after a search has freed too little. A search is expensive when there are many partitions. */
export const searchPauseMs = 10;
/** Rolling affects retention and compaction, so it follows the configs below this fraction of the limit. */
export const earlyRollUsageRatio = 1 / 4;

export function findEvictionOrder(
  topics: readonly MeasuredTopic[],
  { limitBytes, arrivals, positions, writtenTopicIds, urgentTopicId, cutsAtPositions }: EvictionRules,
): EvictionOrder {
  const maxRemainingBytes = { unlimited: 0, offline: 0, group: 0, unreplicated: 0 };
  let laggingGroup: LaggingGroup | undefined;
  let urgentBacklogBytes = 0;
  const slices = topics.flatMap((topic) => {
    const evictable = listEvictionCandidates(topic, arrivals, positions, cutsAtPositions);
    const remainingBytes = evictable.reduce((rest, { sizeBytes }) => rest - sizeBytes, topic.sizeBytes);
    const topicGroup = findLaggingGroup(topic, positions);
    const obstacle = findTrimObstacle(topic, topicGroup);
    if (obstacle === 'group' && remainingBytes > maxRemainingBytes.group) laggingGroup = topicGroup;
    if (obstacle === 'group' && topic.id === urgentTopicId) urgentBacklogBytes = remainingBytes;
    maxRemainingBytes[obstacle] = Math.max(maxRemainingBytes[obstacle], remainingBytes);
    return evictable;
  });
  const { unlimited, offline, group, unreplicated } = maxRemainingBytes;
  const backlogBytes = urgentTopicId === undefined ? group : urgentBacklogBytes;
  const candidates = slices.filter(({ leader, topicBytes, sizeBytes }) => {
    // The larger topic can be trimmed when its broker returns, or when its group commits.
    if (topicBytes <= offline) return false;
    const isWritten = writtenTopicIds.has(leader.topic.id);
    if (topicBytes <= backlogBytes && !isWritten) return false;
    const floorBytes = limitBytes * (isWritten && topicBytes <= group ? writtenFloorRatio : floorRatio);
    const isLargest = topicBytes > Math.max(unlimited, group, unreplicated);
    return isLargest || topicBytes - sizeBytes >= floorBytes;
  });
  candidates.sort((left, right) => right.topicBytes - left.topicBytes);
  const unprotected = omitProtected(candidates, limitBytes * protectedRatio);
  return {
    candidates: unprotected,
    evictableBytes: unprotected.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
    laggingGroup,
    maxBacklogBytes: group,
    maxUnreplicatedBytes: unreplicated,
  };
}

/**
 * Returns the replicated slices of one topic that no running group needs, ordered by the arrival of their
 * newest message.
 */
export function listEvictionCandidates(
  topic: MeasuredTopic,
  arrivals: ArrivalOrder,
  positions: GroupPositions,
  cutsAtPositions = false,
): readonly EvictionCandidate[] {
  if (!topic.isTrimmable) return [];
  const slices = topic.leaders.flatMap((leader) =>
    [...listSlices(leader.log, cutsAtPositions ? positions.get(leader)?.offset : undefined)]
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

/** Omits the last candidates, as far as they fit into `protectedBytes` together. */
function omitProtected(candidates: EvictionCandidate[], protectedBytes: number): EvictionCandidate[] {
  let restBytes = 0;
  const lastIndex = candidates.findLastIndex(({ sizeBytes }) => {
    restBytes += sizeBytes;
    return restBytes > protectedBytes;
  });
  return candidates.slice(0, lastIndex + 1);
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

/** @param cutOffset an offset at which a slice ends, in addition to the usual ones */
function* listSlices(log: Log, cutOffset = 0): Generator<LogSlice> {
  let logBytes = log.sizeBytes;
  for (const segment of log.segments) {
    // Old releases wrote larger files. A copy of one might not fit on the disk.
    const canCut = !(segment instanceof FileSegment) || segment.sizeBytes <= maxFileSegmentBytes;
    const cutBytes = segment.sizeBytes - measureSuffix(segment, cutOffset);
    const hasCut = canCut && cutOffset > segment.baseOffset && cutOffset < segment.nextOffset;
    let slicedBytes = 0;
    let position = 0;
    while (canCut) {
      const stepBytes = Math.max(minSliceBytes, Math.ceil((logBytes - position) * maxSliceRatio));
      position += stepBytes;
      // A small rest is not worth a new file.
      if (position + stepBytes / 4 >= segment.sizeBytes) break;
      const { endOffset, sizeBytes } = measurePrefix(segment, position);
      if (hasCut && endOffset > cutOffset) break;
      if (sizeBytes > slicedBytes) yield { endOffset, sizeBytes: sizeBytes - slicedBytes };
      slicedBytes = sizeBytes;
    }
    if (hasCut && cutBytes >= slicedBytes + minSliceBytes) {
      yield { endOffset: cutOffset, sizeBytes: cutBytes - slicedBytes };
      slicedBytes = cutBytes;
    }
    yield { endOffset: segment.nextOffset, sizeBytes: segment.sizeBytes - slicedBytes };
    logBytes -= segment.sizeBytes;
  }
}
