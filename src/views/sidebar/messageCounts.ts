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
export function messagesText({ count, isApproximate }: MessageCount, l10n: FormattingLocalizer): string {
  if (!isApproximate) return count === 1 ? l10n.t('1 message') : l10n.t('{0} messages', l10n.count(count));
  return count === 1 ? l10n.t('up to 1 message') : l10n.t('up to {0} messages', l10n.count(count));
}

/** Returns the count for a topic's row, such as `12`, `1.2k` or `~35M`. It is rounded down. */
export function shortCountText({ count, isApproximate }: MessageCount): string {
  const units = ['', 'k', 'M', 'B', 'T'];
  const exponent = Math.max(
    0,
    units.findLastIndex((_, index) => count >= 1_000 ** index),
  );
  const value = Math.floor((count * 10) / 1_000 ** exponent) / 10;
  return `${isApproximate ? '~' : ''}${value < 10 ? value : Math.floor(value)}${units[exponent]}`;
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
