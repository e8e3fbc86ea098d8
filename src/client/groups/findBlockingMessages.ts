/** Finds the messages that block a group, which are the only ones that a skip can help with. */
import {
  isAbruptDeparture,
  namesMessage,
  type PartitionProgress,
} from '../../cluster/diagnosis/progress/groupProgress.ts';
import type { GroupDetail, PartitionOffset } from '../model.ts';

/** A consumer can process messages that are closer in time than this in any order. */
const minAgeDifferenceMs = 1_000;

/**
 * A blocked consumer commits in none of its partitions. Clients fetch ahead, and KafkaJS also fetches healthy
 * messages again with each retry. A message therefore counts only if it is clearly the oldest suspect.
 */
export function findBlockingMessages({ type, progress }: GroupDetail): readonly PartitionOffset[] {
  if (type === 'share' || progress === undefined) return [];
  const suspects = progress.partitions.filter(isSuspect);
  const retried = suspects.filter(({ fact }) => fact?.type === 'redelivered');
  const blocked = selectOldest(retried.length > 0 ? retried : suspects);
  return blocked.flatMap(({ topic, partition, next, fact }) => {
    if (next === undefined) return [];
    const retriesLaterMessage = fact?.type === 'redelivered' && fact.offset > next;
    return retriesLaterMessage ? [] : { topic, partition, offset: next };
  });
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
