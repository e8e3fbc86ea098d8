/** The count and the last row of a list that omits topics or groups. */
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { noticeNode } from './notices.ts';
import type { TreeNode } from './tree.ts';
import type { ArrangedRows, PagedList } from './viewOptions.ts';

export function rowCountText(
  { visible, omitted, totalCount, focusCount }: ArrangedRows<unknown>,
  l10n: FormattingLocalizer,
  unfilteredText = l10n.count(totalCount),
): string {
  const total = l10n.count(totalCount);
  if (focusCount !== undefined) return l10n.t('{0} of {1} in focus', l10n.count(focusCount), total);
  const matchingCount = visible.length + omitted.length;
  return matchingCount === totalCount
    ? unfilteredText
    : l10n.t('{0} of {1}, filtered', l10n.count(matchingCount), total);
}

/** VS Code renders all children of an expanded row, so further rows are added only on request. */
export function moreNodes(
  list: PagedList,
  rows: ArrangedRows<unknown>,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  if (rows.omitted.length === 0) return [];
  const node = noticeNode(list, {
    label: moreText(list, rows, l10n),
    description: l10n.t('select to show more, or use the filter'),
    icon: 'ellipsis',
    context: 'more.focusable',
    command: 'eddy.explorer.showMore',
    argument: list,
  });
  return [{ ...node, id: `${list} more` }];
}

function moreText(
  list: PagedList,
  { omitted, totalCount, focusCount = totalCount }: ArrangedRows<unknown>,
  l10n: FormattingLocalizer,
): string {
  const count = l10n.count(omitted.length);
  if (omitted.length <= totalCount - focusCount) return l10n.t('{0} more outside the focus', count);
  return list === 'topics' ? l10n.t('More topics: {0}', count) : l10n.t('More groups: {0}', count);
}
