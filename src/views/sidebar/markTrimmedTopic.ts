/** Marks the row of a topic whose oldest messages were deleted by a limit of the local cluster. */
import type { Localizer } from '../../base/localizer.ts';
import type { MemoryStatus } from '../../cluster/server/control.ts';
import { describeTrimmedTopic } from '../../services/clusters/embedded/describeUsage.ts';
import { joinLabels } from './labels.ts';
import type { TreeNode } from './tree.ts';

/** A long name hides the description, so the icon changes too. A current problem keeps its icon. */
export function markTrimmedTopic(row: TreeNode, memory: MemoryStatus | undefined, l10n: Localizer): TreeNode {
  const explanation = memory && describeTrimmedTopic(row.target.topic, memory, l10n);
  if (explanation === undefined) return row;
  const label = l10n.t('trimmed');
  const view = {
    ...row.view,
    description: joinLabels([row.view.description, label]),
    tooltip: `${row.view.tooltip}\n${explanation}`,
    accessibilityLabel: joinLabels([row.view.accessibilityLabel, label]),
  };
  if (view.problem !== undefined) return { ...row, view };
  return { ...row, view: { ...view, problem: label, icon: 'history', color: 'list.warningForeground' } };
}
