/** Adds up and formats the numbers of messages in topics and partitions. */
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { PartitionOffsets } from '../../client/model.ts';
import {
  formatPartition,
  type MessageCount,
  type PartitionMessageCount,
} from '../../cluster/diagnosis/clusterState.ts';

export type CountedPartition = PartitionOffsets & MessageCount;

/** Adds the counts to the offsets. A partition without a count gets its number of offsets, an upper bound. */
export function addMessageCounts(
  offsets: readonly PartitionOffsets[],
  counts: readonly PartitionMessageCount[] = [],
): readonly CountedPartition[] {
  const countByPartition = new Map(counts.map((count) => [formatPartition(count), count]));
  return offsets.map((range) => ({
    ...range,
    ...(countByPartition.get(formatPartition(range)) ?? upperBound(range.high - range.low)),
  }));
}

/** Compaction, transactions and recovery leave offsets without a message. */
export function upperBound(offsetCount: number): MessageCount {
  return { count: offsetCount, isApproximate: offsetCount > 0 };
}

export function sumMessages(counts: readonly MessageCount[]): MessageCount {
  return {
    count: counts.reduce((sum, { count }) => sum + count, 0),
    isApproximate: counts.some(({ isApproximate }) => isApproximate),
  };
}

export function messagesByTopic(partitions: readonly CountedPartition[]): ReadonlyMap<string, MessageCount> {
  const totals = new Map<string, MessageCount>();
  for (const partition of partitions)
    totals.set(partition.topic, sumMessages([totals.get(partition.topic) ?? upperBound(0), partition]));
  return totals;
}

/** An approximate count includes offsets that were not read, so it is an upper bound. */
export function messagesText(messages: MessageCount, l10n: FormattingLocalizer): string {
  const { count, isApproximate } = messages;
  if (!isApproximate) return shortMessagesText(messages, l10n);
  return count === 1 ? l10n.t('up to 1 message') : l10n.t('up to {0} messages', l10n.count(count));
}

/** The short form of `messagesText`, for tree rows. */
export function shortMessagesText({ count, isApproximate }: MessageCount, l10n: FormattingLocalizer): string {
  if (count === 1 && !isApproximate) return l10n.t('1 message');
  return l10n.t('{0} messages', `${isApproximate ? '~' : ''}${l10n.count(count)}`);
}

/** Returns a line for a tooltip if the partitions are known to have more offsets than messages. */
export function explainGaps(
  partitions: readonly CountedPartition[],
  l10n: FormattingLocalizer,
): readonly string[] {
  if (!partitions.some(({ low, high, count }) => count < high - low)) return [];
  return [
    l10n.t(
      'Not counted: transaction markers, compacted offsets, and messages of aborted or open transactions.',
    ),
  ];
}
