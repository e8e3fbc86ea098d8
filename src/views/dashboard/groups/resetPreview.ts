/** The rows of the Reset Offsets preview. The value of a row is the offsets that its selection overwrites. */
import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import type { ResetRow, TopicReset } from '../../../client/groups/offsetReset.ts';
import type { PickItem } from '../host/dashboardHost.ts';

type PreviewItem = PickItem<readonly ResetRow[]>;

export function listPartitionItems(rows: readonly ResetRow[], l10n: FormattingLocalizer): PreviewItem[] {
  return rows.map((row) => ({
    label: l10n.t('Partition {0}', row.partition),
    description: `${describeMove(row, l10n)}   ${describeLag(row.lag, l10n)}`,
    ...(row.clamped ? { detail: l10n.t('Limited to the offsets available in this partition') } : {}),
    isSelected: row.from !== row.to,
    value: [row],
  }));
}

/** The topics with a warning come first, so that it is visible without scrolling. */
export function listTopicItems(summaries: readonly TopicReset[], l10n: FormattingLocalizer): PreviewItem[] {
  const sorted = summaries.toSorted((a, b) => Number(b.skipped > 0) - Number(a.skipped > 0));
  return sorted.map(({ topic, rows, replayed, lag, describeSkip }) => {
    const isChanged = rows.some(({ from, to }) => from !== to);
    const parts = [describeLag(lag, l10n)];
    if (replayed > 0) parts.unshift(l10n.t('replays up to {0}', l10n.count(replayed)));
    if (!isChanged) parts.unshift(l10n.t('no change'));
    const item = { label: topic, description: parts.join('   '), isSelected: isChanged, value: rows };
    const detail = describeSkip(l10n);
    return detail === undefined ? item : { ...item, detail, icon: 'warning' };
  });
}

/** The preview counts offsets, which can include transaction markers. */
function describeLag(lag: number, l10n: FormattingLocalizer): string {
  return lag === 0 ? l10n.t('lag {0}', 0) : l10n.t('lag up to {0}', l10n.count(lag));
}

/** Without a commit, the group's position depends on its client, so the difference is unknown. */
function describeMove({ from, to }: ResetRow, l10n: FormattingLocalizer): string {
  if (from === undefined) return `${l10n.t('none')} → ${to}`;
  if (from === to) return `${from} → ${to}   ${l10n.t('no change')}`;
  return `${from} → ${to}   ${to > from ? '+' : ''}${to - from}`;
}
