/** The rows of the Reset Offsets preview. The value of a row is the offsets that its selection overwrites. */
import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import { formatOffset } from '../../../base/kafka/formatOffset.ts';
import type { ResetRow, TopicReset } from '../../../client/groups/offsetReset.ts';
import type { ResetPlan } from '../../../client/groups/resetOffsets.ts';
import type { PickItem } from '../host/dashboardHost.ts';

export type PreviewItem = PickItem<readonly ResetRow[]>;

/** The user's choices in the earlier previews of one reset. */
export class PreviewSelection {
  readonly #byLabel = new Map<string, boolean>();
  #hasCleared = false;

  /** A new row is not selected if the user has already limited the reset. */
  restore(items: readonly PreviewItem[]): readonly PreviewItem[] {
    return items.map((item) => {
      const isSelected = this.#byLabel.get(item.label) ?? (item.isSelected === true && !this.#hasCleared);
      return { ...item, isSelected };
    });
  }

  save(items: readonly PreviewItem[], selected: readonly PreviewItem['value'][]): void {
    const selectedValues = new Set(selected);
    for (const item of items) {
      const isSelected = selectedValues.has(item.value);
      this.#byLabel.set(item.label, isSelected);
      this.#hasCleared ||= item.isSelected === true && !isSelected;
    }
  }
}

const separator = ' · ';

export function listPartitionItems(
  { rows, summaries }: Pick<ResetPlan, 'rows' | 'summaries'>,
  l10n: FormattingLocalizer,
): PreviewItem[] {
  return rows.map((row) => {
    const isChanged = summaries.some(({ changedPartitions }) => changedPartitions.has(row.partition));
    return {
      label: l10n.t('Partition {0}', row.partition),
      description: [...describeMove(row, isChanged, l10n), describeLag(row.lag, l10n)].join(separator),
      ...(row.clamped ? { detail: l10n.t('Limited to the offsets available in this partition') } : {}),
      isSelected: isChanged,
      value: [row],
    };
  });
}

/** The topics with a warning come first, so that it is visible without scrolling. */
export function listTopicItems(summaries: readonly TopicReset[], l10n: FormattingLocalizer): PreviewItem[] {
  const sorted = summaries.toSorted((a, b) => Number(b.skipped > 0) - Number(a.skipped > 0));
  return sorted.map(({ topic, rows, replayed, changedPartitions, lag, describeSkip }) => {
    const isChanged = changedPartitions.size > 0;
    const parts = [describeLag(lag, l10n)];
    if (replayed > 0) parts.unshift(l10n.t('replays up to {0}', l10n.count(replayed)));
    if (!isChanged) parts.unshift(l10n.t('no change'));
    const item = { label: topic, description: parts.join(separator), isSelected: isChanged, value: rows };
    const detail = describeSkip(l10n);
    return detail === undefined ? item : { ...item, detail, icon: 'warning' };
  });
}

/** The preview counts offsets, which can include transaction markers. */
function describeLag(lag: number, l10n: FormattingLocalizer): string {
  return lag === 0 ? l10n.t('lag {0}', 0) : l10n.t('lag up to {0}', l10n.count(lag));
}

/** Without a commit, the group's position depends on its client, so the difference is unknown. */
function describeMove({ from, to }: ResetRow, isChanged: boolean, l10n: FormattingLocalizer): string[] {
  if (from === undefined) return [`${l10n.t('none')} → ${to}`];
  const move = `${formatOffset(from)} → ${to}`;
  if (!Number.isSafeInteger(from)) return [move];
  if (from !== to) return [move, `${to > from ? '+' : ''}${to - from}`];
  return [move, isChanged ? l10n.t('replays finished messages') : l10n.t('no change')];
}
