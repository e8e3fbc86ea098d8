/** The row that contains the stopped temporary groups of the cluster, or of one topic. */
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { describeTemporaryGroups } from '../../cluster/diagnosis/progress/describeProgress.ts';
import { type Target, type TreeNode, withChildren } from './tree.ts';

export function temporaryGroupsNodeId({ topic = '' }: Target): string {
  return `temporaryGroups ${topic}`;
}

export function temporaryGroupNodes(
  target: Target,
  count: number,
  createRows: () => readonly TreeNode[],
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  if (count === 0) return [];
  const label = describeTemporaryGroups(count, l10n);
  const view = {
    label,
    tooltip: l10n.t('These groups have generated IDs and no running consumers.'),
    icon: 'archive',
    context: 'temporaryGroups',
    collapsible: 'collapsed',
    accessibilityLabel: label,
  } as const;
  return [withChildren({ id: temporaryGroupsNodeId(target), target, view }, createRows)];
}
