/** Decides whether a member with waiting messages is working. Its partitions are judged afterwards. */
import { isRetryName } from '../../../formats/naming/derivedTopics.ts';
import type { ProgressFact } from './groupProgress.ts';
import { getAllowedDelayMs, getMaxCommitDelayMs, isNeglected, maxCommitDelayMs } from './judgePartition.ts';
import type { MeasuredPartition, PartitionView, WorkVerdict } from './measurePartition.ts';
import type { MemberWork } from './memberWork.ts';

/** The default of `max.poll.interval.ms`, which limits the processing of one batch. */
const maxBatchMs = 5 * 60_000;
/** The time that a handler of unknown speed may need for each message of a batch. */
const maxMessageMs = 5_000;
/** The default commit delays exceed the automatic commit intervals of clients by more than this. */
const intervalMarginMs = 8_000;
/** A batch may take this much longer than the measured rate predicts. */
const batchTolerance = 2;
/** Fewer messages also wait for a consumer that keeps up. */
const minBacklogSize = 10;

/** @param view any partition of the member */
export function judgeWork(work: MemberWork, view: PartitionView): WorkVerdict {
  const allowedMs = Math.max(getAllowedDelayMs(view), estimateBatchMs(work, view));
  const isOverdue = work.quietMs >= allowedMs;
  const isWorking = work.hasCommitted && !isOverdue;
  const isLimitedBySpeed =
    isWorking && work.initialLag >= minBacklogSize && !work.partitions.some(isHeldBack);
  return {
    allowedMs,
    isWorking,
    lag: work.lag,
    rate: isLimitedBySpeed ? work.rate : undefined,
    fact: isOverdue ? (findOutput(work, view) ?? findPossibleBatch(work, view)) : undefined,
  };
}

/** Returns true if a faster consumer would not shorten the wait. */
function isHeldBack({ view }: MeasuredPartition): boolean {
  return view.history.wait !== undefined && (isNeglected(view) || isRetryName(view.history.topic));
}

/** Returns the time that the next batch may take, or 0 for a member that commits at short intervals. */
function estimateBatchMs({ rate, initialLag }: MemberWork, { group }: PartitionView): number {
  if (rate === undefined || rate.longestQuietMs < getMaxCommitDelayMs(group) - intervalMarginMs) return 0;
  const backlogMs = (1_000 * initialLag) / rate.processedPerSecond;
  const limitMs = Math.max(maxBatchMs, batchTolerance * rate.longestQuietMs);
  return Math.min(batchTolerance * backlogMs, limitMs);
}

/** An application can also publish for other reasons, so output excuses only the time of one batch. */
function findOutput({ quietMs, lag }: MemberWork, view: PartitionView): ProgressFact | undefined {
  const { source, owner, outputs } = view;
  if (owner === undefined || outputs === undefined) return undefined;
  if (quietMs >= Math.min(maxBatchMs, lag * maxCommitDelayMs)) return undefined;
  const at = outputs.getLatestTime(owner);
  return source.now - at < getAllowedDelayMs(view) ? { type: 'publishing', at } : undefined;
}

/** Until its commit, a slow batch looks the same as a blocked handler. */
function findPossibleBatch(work: MemberWork, { source }: PartitionView): ProgressFact | undefined {
  const { quietMs, rate } = work;
  const waiting = work.partitions.filter(({ view }) => view.history.wait !== undefined);
  if (work.commitsWithinBatch || waiting.every(hasFinishedBatch)) return undefined;
  const isReceived = source.reportsFetches && !waiting.some(({ measurement }) => measurement.isAmbiguous);
  const count = isReceived ? waiting.reduce((sum, item) => sum + countReceived(item), 0) : work.lag;
  const messageMs = rate === undefined ? maxMessageMs : (batchTolerance * 1_000) / rate.processedPerSecond;
  if (count < 2 || quietMs >= Math.min(count, work.initialLag) * messageMs) return undefined;
  // A stall can be much older than the first poll.
  const mayBeOlder = !source.reportsFetches && !work.hasCommitted;
  const isOverdue = quietMs >= maxBatchMs || (mayBeOlder && waiting.some(mayBeOld));
  return { type: 'slowOrBlocked', count, isReceived, isOverdue };
}

function mayBeOld({ view }: MeasuredPartition): boolean {
  const ageMs = view.history.wait?.messageAgeMs;
  return ageMs === undefined || ageMs >= maxBatchMs;
}

/** These clients keep fetching only after the handler has returned. Others fetch in the background. */
function hasFinishedBatch({ view: { source, owner, readers }, measurement }: MeasuredPartition): boolean {
  if (owner?.family !== 'java' && owner?.family !== 'kafkajs') return false;
  const { from = 0 } = measurement;
  return readers.some((reader) => reader.fetchOffset > from && reader.isFetching(source.now));
}

function countReceived({ view: { source, history }, measurement }: MeasuredPartition): number {
  const { position, waiting, range } = measurement;
  if (history.wait?.receivedAt === undefined) return 0;
  if (position === undefined || waiting === undefined || range === undefined) return 0;
  if (position >= range.lastStable) return waiting.count;
  return Math.max(0, waiting.count - source.countMessages(history, position).count);
}
