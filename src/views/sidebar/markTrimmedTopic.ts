/** Marks the row of a topic whose oldest messages were deleted by a limit of the local cluster. */

import type { LimitStatus } from '../../base/kafka/limitStatus.ts';
import type { Localizer } from '../../base/localizer.ts';
import { describeTrimmedTopic } from '../../services/clusters/embedded/describeUsage.ts';
import { joinLabels } from './labels.ts';
import { type TreeNode, withView } from './tree.ts';

/** A long name hides the description, so the icon changes too. A current problem keeps its icon. */
export function markTrimmedTopic(row: TreeNode, memory: LimitStatus | undefined, l10n: Localizer): TreeNode {
  const explanation = memory && describeTrimmedTopic(row.target.topic, memory, l10n);
  if (explanation === undefined) return row;
  const label = l10n.t('trimmed');
  const labels = {
    description: joinLabels([row.view.description, label]),
    accessibilityLabel: joinLabels([row.view.accessibilityLabel, label]),
  };
  const marked = withView(row, labels, (tooltip) => `${tooltip}\n${explanation}`);
  if (row.view.problem !== undefined) return marked;
  return withView(marked, { problem: label, icon: 'history', color: 'list.warningForeground' });
}
