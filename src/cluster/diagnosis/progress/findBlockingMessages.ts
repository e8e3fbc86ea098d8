/** Finds the messages that block a group, and the one that the user can skip. */

import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import {
  type GroupProgress,
  isAbruptDeparture,
  namesMessage,
  type PartitionProgress,
} from './groupProgress.ts';
import { compareProgress } from './summarizeProgress.ts';

export interface MeasuredGroup {
  readonly type?: string | undefined;
  readonly progress?: GroupProgress | undefined;
}

export interface BlockingMessage extends TopicPartition {
  readonly offset: number;
}

/** A consumer can process messages that are closer in time than this in any order. */
const minAgeDifferenceMs = 1_000;

/**
 * A blocked consumer commits in none of its partitions. Clients fetch ahead, and KafkaJS also fetches healthy
 * messages again with each retry. A message therefore counts only if it is clearly the oldest suspect.
 */
export function findBlockingMessages({ type, progress }: MeasuredGroup): readonly BlockingMessage[] {
  if (type === 'share' || progress === undefined) return [];
  return selectOldest(preferRetried(progress.partitions.filter(isSuspect))).flatMap(toNextMessage);
}

/**
 * Returns the blocking message, or else the oldest uncommitted one that a stopped or stuck group received.
 * That one may not have failed: KafkaJS leaves its group in the same way after a crash and after a stop.
 */
export function findSkippableMessage(group: MeasuredGroup): BlockingMessage | undefined {
  if (group.type === 'share' || group.progress === undefined) return undefined;
  const received = preferRetried(group.progress.partitions.filter(hasHaltedAfterDelivery));
  const [oldest] = received.toSorted(
    (a, b) => (b.oldestAgeMs ?? 0) - (a.oldestAgeMs ?? 0) || compareProgress(a, b),
  );
  return findBlockingMessages(group)[0] ?? (oldest && toNextMessage(oldest)[0]);
}

/** Returns an upper bound of the messages that the group has received and not committed. */
export function countUncommitted({ position = 0, next = position, waiting = 0 }: PartitionProgress): number {
  return Math.max(0, Math.min(position - next, waiting));
}

function hasHaltedAfterDelivery(progress: PartitionProgress): boolean {
  const { fact } = progress;
  if (fact?.type === 'departed') return fact.offset !== undefined;
  return (fact?.type === 'disconnected' || isSuspect(progress)) && countUncommitted(progress) > 0;
}

function preferRetried(suspects: readonly PartitionProgress[]): readonly PartitionProgress[] {
  const retried = suspects.filter(({ fact }) => fact?.type === 'redelivered');
  return retried.length > 0 ? retried : suspects;
}

function toNextMessage({ topic, partition, next, fact }: PartitionProgress): readonly BlockingMessage[] {
  if (next === undefined) return [];
  const retriesLaterMessage = fact?.type === 'redelivered' && fact.offset > next;
  return retriesLaterMessage ? [] : [{ topic, partition, offset: next }];
}

function isSuspect({ status, fact }: PartitionProgress): boolean {
  if (fact?.type === 'departed') return isAbruptDeparture(fact) && namesMessage(fact);
  if (status === 'retrying') return true;
  if (status !== 'not-committing') return false;
  // Only an Eddy cluster reports deliveries. Elsewhere, `notCommitted` is the strongest evidence.
  return fact?.type === 'received' || fact?.type === 'redelivered' || fact?.type === 'notCommitted';
}

function selectOldest(suspects: readonly PartitionProgress[]): readonly PartitionProgress[] {
  if (suspects.length <= 1) return suspects;
  const ages = suspects.flatMap(({ oldestAgeMs }) => oldestAgeMs ?? []).sort((a, b) => b - a);
  const [oldest = 0, second = 0] = ages;
  if (ages.length < suspects.length || oldest - second < minAgeDifferenceMs) return [];
  return suspects.filter(({ oldestAgeMs }) => oldestAgeMs === oldest);
}
