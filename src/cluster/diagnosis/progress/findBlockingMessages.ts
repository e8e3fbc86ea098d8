/** Finds the messages that block a group. */

import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import {
  type GroupProgress,
  isAbruptDeparture,
  namesMessage,
  type PartitionProgress,
} from './groupProgress.ts';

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

function preferRetried(suspects: readonly PartitionProgress[]): readonly PartitionProgress[] {
  const retried = suspects.filter(({ fact }) => fact?.type === 'redelivered');
  return retried.length > 0 ? retried : suspects;
}

function toNextMessage({ topic, partition, next, fact }: PartitionProgress): readonly BlockingMessage[] {
  if (next === undefined) return [];
  const retriesLaterMessage = fact?.type === 'redelivered' && fact.offset > next;
  return retriesLaterMessage ? [] : [{ topic, partition, offset: next }];
}

export function isSuspect({ status, fact }: PartitionProgress): boolean {
  if (fact?.type === 'departed') return isAbruptDeparture(fact) && namesMessage(fact);
  if (status === 'retrying') return true;
  if (status !== 'not-committing') return false;
  // Only an Eddy cluster reports deliveries. Elsewhere, `notCommitted` is the strongest evidence.
  return fact?.type === 'received' || fact?.type === 'redelivered' || fact?.type === 'notCommitted';
}

export function selectOldest(suspects: readonly PartitionProgress[]): readonly PartitionProgress[] {
  if (suspects.length <= 1) return suspects;
  const ages = suspects.flatMap(({ oldestAgeMs }) => oldestAgeMs ?? []).sort((a, b) => b - a);
  const [oldest = 0, second = 0] = ages;
  if (ages.length < suspects.length || oldest - second < minAgeDifferenceMs) return [];
  return suspects.filter(({ oldestAgeMs }) => oldestAgeMs === oldest);
}
