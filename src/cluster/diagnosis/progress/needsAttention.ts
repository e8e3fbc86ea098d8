/** Decides which progress the views mark with a warning, and which message they link to. */

import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import {
  findIdleReason,
  type GroupProgress,
  isAbruptDeparture,
  isPaused,
  isUnintendedSkip,
  isUnsubscribed,
  type Progress,
} from './groupProgress.ts';
import { compareProgress } from './summarizeProgress.ts';

/**
 * Returns true if the views show a warning. A group that was stopped, is rebalancing or is about to commit is
 * not known to be fine either, but these states are part of normal work.
 */
export function needsAttention(
  progress: Pick<Progress, 'status' | 'isFine' | 'fact' | 'waiting'> | undefined,
): boolean {
  if (progress === undefined || progress.isFine || isUnsubscribed(progress) || isPaused(progress))
    return false;
  const { status, fact, waiting } = progress;
  if (fact?.type === 'slowOrBlocked') return fact.isOverdue;
  // Many applications end without leaving. After the session timeout, that matters if messages may wait.
  if (fact?.type === 'departed' && fact.cause === 'disconnected') return !fact.isOrderly && waiting !== 0;
  if (isAbruptDeparture(fact) || findIdleReason(fact) === 'silent') return true;
  if (fact?.type === 'noLeader' || fact?.type === 'lagGrowing' || fact?.type === 'rejoinedAfterPause')
    return true;
  if (isUnintendedSkip(fact) || fact?.type === 'passedOver') return true;
  if (status === 'stopped') return fact?.type === 'disconnected' && !fact.isOrderly;
  if (fact?.type === 'noPartitions') return fact.isIdle !== true;
  if (status === 'unassigned') return waiting !== 0;
  if (status === 'reading' || status === 'caught-up') return fact?.type.startsWith('redelivered') === true;
  return status !== 'rebalancing';
}

/**
 * Returns the next message in the partition that needs the most attention, or the message that the group has
 * retried and then committed. Returns undefined for a group that works normally.
 */
export function findNotableMessage(
  progress: Omit<GroupProgress, 'groupId'> | undefined,
): (TopicPartition & { readonly offset: number }) | undefined {
  if (progress === undefined || !(needsAttention(progress) || progress.status === 'stopped'))
    return undefined;
  // The next message has nothing to do with the skipped ones.
  if (isUnintendedSkip(progress.fact)) return undefined;
  for (const { topic, partition, isFine, fact, next } of progress.partitions.toSorted(compareProgress)) {
    if (fact?.type === 'slowOrBlocked' || fact?.type === 'lagGrowing') continue;
    const isCommitted = fact?.type === 'redeliveredAndCommitted' || fact?.type === 'passedOver';
    const offset = isCommitted ? fact.offset : next;
    if (!isFine && !isUnsubscribed({ fact }) && offset !== undefined) return { topic, partition, offset };
  }
  return undefined;
}
