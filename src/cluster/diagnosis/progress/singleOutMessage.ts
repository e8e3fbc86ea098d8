/**
 * Decides whether a skip can be offered. A skip loses its message for the group, so the evidence must single
 * out that message. Otherwise, only the application's log shows which of the received messages has failed.
 */
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { isSamePartition } from '../clusterState.ts';
import { type BlockingMessage, isSuspect, type MeasuredGroup, selectOldest } from './findBlockingMessages.ts';
import type { PartitionProgress, Redelivery } from './groupProgress.ts';

/** The offsets from `first` up to and including `last`. */
export interface MessageRange extends TopicPartition {
  readonly first: number;
  readonly last: number;
}

const maxNamedRanges = 3;

/**
 * Returns the message that the consumer retries, or the group's only uncommitted message. It is always the
 * first uncommitted one of its partition. Restarts single out no message, because they repeat a batch.
 */
export function singleOutMessage(partitions: readonly PartitionProgress[]): BlockingMessage | undefined {
  const retrying = partitions.filter((progress) => findRetry(progress) !== undefined);
  if (retrying.length > 0) return singleOutRetry(retrying);
  const [only, other] = partitions.filter(mayHaveUncommitted);
  if (only?.next === undefined || other !== undefined || countUncommitted(only) > 1) return undefined;
  return { topic: only.topic, partition: only.partition, offset: only.next };
}

/**
 * Returns the singled-out message of a stopped or stuck group. It may not have failed: KafkaJS leaves its
 * group in the same way after a crash and after a stop.
 */
export function findSkippableMessage(group: MeasuredGroup): BlockingMessage | undefined {
  const message = singleOutMessage(group.progress?.partitions ?? []);
  return message && listHalted(group).some((item) => isSamePartition(item, message)) ? message : undefined;
}

/** Returns the messages on which a stopped or stuck group can have failed, unless one is singled out. */
export function findSuspects(group: MeasuredGroup): readonly MessageRange[] | undefined {
  if (listHalted(group).length === 0 || findSkippableMessage(group) !== undefined) return undefined;
  return listUncommitted(group.progress?.partitions ?? []);
}

/** Omits the messages that the group is known not to have received. */
export function listUncommitted(partitions: readonly PartitionProgress[]): readonly MessageRange[] {
  return partitions.flatMap((progress) => {
    const { topic, partition, from, next, waiting = 0, offsets, receivedUntil } = progress;
    const first = next ?? from;
    if (first === undefined || countUncommitted(progress) === 0) return [];
    const end = receivedUntil ?? offsets?.end ?? first + waiting;
    return { topic, partition, first, last: waiting === 1 && next !== undefined ? next : end - 1 };
  });
}

/** Returns an upper bound of the messages that the group has received and not committed. */
export function countUncommitted(progress: PartitionProgress): number {
  // On another Kafka, `next` is unknown until Eddy has read the waiting messages.
  const { from, next = from, waiting = 0, receivedUntil = Infinity } = progress;
  return next === undefined ? 0 : Math.max(0, Math.min(receivedUntil - next, waiting));
}

export function describeSuspects(ranges: readonly MessageRange[], l10n: Localizer): string {
  if (ranges.length === 0) return l10n.t("Check the consumer's log.");
  const names = ranges.slice(0, maxNamedRanges).map(({ topic, partition, first, last }) => {
    if (first === last) return l10n.t('{0}, partition {1}, offset {2}', topic, partition, first);
    return l10n.t('{0}, partition {1}, offsets {2} to {3}', topic, partition, first, last);
  });
  if (ranges.length > names.length) names.push(l10n.t('other partitions: {0}', ranges.length - names.length));
  return l10n.t(
    "The consumer's log shows whether it has failed on one of these messages: {0}.",
    names.join('; '),
  );
}

function mayHaveUncommitted(progress: PartitionProgress): boolean {
  return progress.waiting === undefined ? progress.receivedUntil !== 0 : countUncommitted(progress) > 0;
}

/**
 * A retry also fetches the healthy messages of other partitions again. The failing message has waited
 * longest and has arrived most often, but a healthy one can have either of these properties too.
 */
function singleOutRetry(retrying: readonly PartitionProgress[]): BlockingMessage | undefined {
  const [oldest] = selectOldest(retrying);
  const retry = oldest && findRetry(oldest);
  if (oldest === undefined || retry === undefined || retry.offset !== oldest.next) return undefined;
  if (retry.isBatchRetry) return undefined;
  const hasRival = retrying.some((item) => item !== oldest && (findRetry(item)?.count ?? 0) >= retry.count);
  return hasRival ? undefined : { topic: oldest.topic, partition: oldest.partition, offset: retry.offset };
}

function findRetry({ redeliveries, next = Infinity }: PartitionProgress): Redelivery | undefined {
  return redeliveries.findLast(({ offset, hasSeek }) => hasSeek && offset >= next);
}

/** Returns the partitions in which the group has stopped, or is stuck, after it received a message. */
function listHalted({ type, progress }: MeasuredGroup): readonly PartitionProgress[] {
  if (type === 'share' || progress === undefined) return [];
  return progress.partitions.filter((item) => {
    const { fact } = item;
    if (fact?.type === 'departed') return fact.offset !== undefined;
    return (fact?.type === 'disconnected' || isSuspect(item)) && countUncommitted(item) > 0;
  });
}
