/**
 * Requests the compaction of topics that would soon fill the cluster, regardless of their dirty ratio. It
 * closes their active segments, because a topic whose writes are rejected would never roll them.
 */
import { sumSizeBytes } from '../log/cleanableRange.ts';
import type { Log } from '../log/log.ts';
import type { Partition } from '../replica/partition.ts';
import type { ClusterLimit } from './clusterLimit.ts';

/** A smaller topic keeps its older values, because removing them would not help. */
const minTopicBytes = 64 * 1024;
/** So do the smallest topics of a broker, up to this share of the limit together. */
const negligibleRatio = 1 / 512;
const maxNegligibleBytes = 2 * 1024 * 1024;
/** After a round that freed nothing, the next one waits this long, unless much of the log is new. */
const pauseMs = 10_000;
const minNewRatioDuringPause = 1 / 16;
/** Compaction copies records, so it needs more memory if a stopped node retains the original buffers. */
const maxStoppedRatio = 1 / 8;

/**
 * A topic is due when its new records are as large as its remaining room. The second half of the room is
 * therefore available for the writes that arrive during the compaction. The smallest topics are exempt.
 */
export function requestEarlyCompaction(
  partitions: Iterable<Partition>,
  limit: ClusterLimit,
  now: number,
): void {
  const nonEmpty = [...partitions].filter(({ log }) => log.sizeBytes > 0);
  const topics = [...Map.groupBy(nonEmpty, ({ topic }) => topic.id)].map(([topicId, replicas]) => {
    return { topicId, replicas, sizeBytes: sumSizeBytes(replicas.map(({ log }) => log)) };
  });
  const negligibleBytes = Math.min(limit.capacityBytes * negligibleRatio, maxNegligibleBytes);
  let totalBytes = 0;
  for (const { topicId, replicas, sizeBytes } of topics.sort((a, b) => a.sizeBytes - b.sizeBytes)) {
    if (sizeBytes < minTopicBytes) continue;
    totalBytes += sizeBytes;
    if (totalBytes <= negligibleBytes) continue;
    const roomBytes = limit.getRoomBytes();
    if (sizeBytes < roomBytes) continue;
    if (replicas.reduce((sum, { log }) => sum + measureNewBytes(log), 0) < roomBytes) continue;
    for (const { log, index } of replicas) {
      if (
        measureSharedBytes(log, limit.topics.listStoppedLogs(topicId, index)) >
        log.sizeBytes * maxStoppedRatio
      )
        continue;
      if (roomBytes === 0) removeExpiredTombstones(log, now);
      if (!hasEnoughNewRecords(log, now)) continue;
      // Until all replicas are compacted, the memory holds both the old and the new buffers.
      limit.topics.listReplicaLogs(topicId, index).forEach(compactToEnd);
      for (const broker of limit.topics.runningBrokers) broker.replicas.cleaner?.wake();
    }
  }
}

/** Returns the size of the log's buffers that the other logs also retain. */
function measureSharedBytes(log: Log, otherLogs: readonly Log[]): number {
  if (otherLogs.length === 0) return 0;
  const listBuffers = ({ segments }: Log): ArrayBufferLike[] =>
    segments.flatMap(({ buffers }) => [...buffers]);
  const otherBuffers = new Set(otherLogs.flatMap(listBuffers));
  const sharedBuffers = new Set(listBuffers(log).filter((buffer) => otherBuffers.has(buffer)));
  return [...sharedBuffers].reduce((sum, { byteLength }) => sum + byteLength, 0);
}

/** Returns the offset up to which compaction is complete or requested. */
function getRequestedOffset({ activeSegment, cleaner }: Log): number {
  // A restart or a truncation can reopen a segment that was closed for a request.
  const closedOffset = Math.min(cleaner.targetOffset, activeSegment?.baseOffset ?? Number.POSITIVE_INFINITY);
  return Math.max(cleaner.firstDirtyOffset, closedOffset);
}

/** Returns the size of the segments whose compaction has not been requested. */
function measureNewBytes(log: Log): number {
  const requestedOffset = getRequestedOffset(log);
  return sumSizeBytes(log.segments.filter(({ nextOffset }) => nextOffset > requestedOffset));
}

function hasEnoughNewRecords(log: Log, now: number): boolean {
  const { lastRound } = log.cleaner;
  const isPaused = lastRound !== undefined && lastRound.freedBytes <= 0 && now < lastRound.startMs + pauseMs;
  // A request can wait long for the compaction lag or a transaction, and each further one adds a segment.
  const isWaiting = log.firstDirtyOffset < getRequestedOffset(log);
  return measureNewBytes(log) > (isPaused || isWaiting ? log.sizeBytes * minNewRatioDuringPause : 0);
}

function compactToEnd(log: Log): void {
  log.closeActiveSegment();
  log.cleaner.targetOffset = log.logEndOffset;
}

/** Only a round removes tombstones, and a round needs a dirty segment. */
function removeExpiredTombstones(log: Log, now: number): void {
  const { cleaner, segments, logEndOffset } = log;
  if (cleaner.firstDirtyOffset < logEndOffset) return;
  // After a restart, it takes one round to find the tombstones.
  const horizonMs = cleaner.lastRound === undefined ? now : cleaner.lastRound.deleteHorizonMs;
  if (horizonMs === undefined || horizonMs > now) return;
  cleaner.rewind(segments.at(-1)?.baseOffset ?? logEndOffset, log);
  compactToEnd(log);
}
