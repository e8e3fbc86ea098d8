/** Formats a group's lag: short texts for rows and links, and sentences for tooltips. */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import { isBeyondEnd, type TotalLag, totalLag } from '../client/groups/lag.ts';
import type { Stall } from '../client/groups/stallDetector.ts';
import type { GroupPartition } from '../client/model.ts';

/**
 * Returns, for example, `lag 50, 50 removed unread`, or `lag 50 in 2 of 3 partitions` while a partition has
 * no leader.
 */
export function lagText(
  { lag, counted, withoutEnd, removed, beyondEnd }: TotalLag,
  l10n: FormattingLocalizer,
): string {
  const totalText = lag === undefined ? undefined : l10n.t('lag {0}', l10n.count(lag));
  const coverageText =
    totalText === undefined || withoutEnd === 0
      ? totalText
      : l10n.t('{0} in {1} of {2} partitions', totalText, counted, counted + withoutEnd);
  const parts = [
    coverageText ?? (beyondEnd === 0 ? l10n.t('lag unknown') : undefined),
    removed === 0 ? undefined : l10n.t('{0} removed unread', l10n.count(removed)),
    beyondEnd === 0 ? undefined : l10n.t('offset beyond the end'),
  ];
  return parts.filter((part) => part !== undefined).join(', ');
}

/** Like `lagText`, but returns undefined if the lag is unknown. For rows that also show other details. */
export function knownLagText(total: TotalLag, l10n: FormattingLocalizer): string | undefined {
  return total.lag === undefined && total.beyondEnd === 0 ? undefined : lagText(total, l10n);
}

/**
 * Explains messages that were removed unread and offsets beyond the end. Returns no lines for most groups.
 */
export function lagTooltipLines(
  partitions: readonly GroupPartition[],
  l10n: FormattingLocalizer,
): readonly string[] {
  const { removed, beyondEnd } = totalLag(partitions);
  if (removed === 0 && beyondEnd === 0) return [];
  return [
    ...(removed === 0 ? [] : [l10n.t('Messages removed before they were read: {0}.', l10n.count(removed))]),
    ...partitions
      .filter(isBeyondEnd)
      .slice(0, maxListedPartitions)
      .map(({ partition, committed, end }) =>
        l10n.t(
          'Partition {0}: committed offset {1} is beyond the end, {2}.',
          partition,
          String(committed),
          String(end),
        ),
      ),
    l10n.t('auto.offset.reset determines where its consumers continue.'),
  ];
}

/**
 * Explains why a group is marked as stuck. It states a time of day and not a duration, because VS Code closes
 * a tooltip whenever its text changes.
 */
export function stallTooltipLines(stalls: readonly Stall[], l10n: FormattingLocalizer): readonly string[] {
  if (stalls.length === 0) return [];
  return [
    ...stalls
      .slice(0, maxListedPartitions)
      .map(({ topic, partition, offset, since }) =>
        l10n.t(
          'Offset {0} of {1}, partition {2}, has been waiting for a commit since {3}.',
          String(offset),
          topic,
          partition,
          l10n.time(since),
        ),
      ),
    l10n.t('A consumer may be failing on a message, or may be paused or slow. Check its log.'),
  ];
}

/** The maximum number of partitions that a tooltip lists. */
const maxListedPartitions = 3;
