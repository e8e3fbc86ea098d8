/** Shows the warning of a consumer group on the row of the topic that it reads. */
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { GroupOfTopic } from '../../client/groups/groupsOfTopic.ts';
import { describeStatus } from '../../cluster/diagnosis/progress/describeProgress.ts';
import { needsAttention } from '../../cluster/diagnosis/progress/needsAttention.ts';
import { joinLabels } from './labels.ts';
import { type TreeNode, withView } from './tree.ts';

/** Names the first group that needs attention. A problem of the topic itself takes precedence. */
export function markGroupWarning(
  row: TreeNode,
  groupsByTopic: ReadonlyMap<string, readonly GroupOfTopic[]>,
  l10n: FormattingLocalizer,
): TreeNode {
  const { view, target } = row;
  const reader = groupsByTopic
    .get(target.topic ?? '')
    ?.find(({ group, progress }) => !group.isFolded && needsAttention(progress));
  if (reader?.progress === undefined || view.problem !== undefined) return row;
  const problem = l10n.t('{0}: {1}', reader.group.groupId, describeStatus(reader.progress, l10n));
  const change = {
    problem,
    icon: 'warning',
    color: 'list.warningForeground',
    description: joinLabels([view.description, problem]),
    accessibilityLabel: joinLabels([view.accessibilityLabel, problem]),
  };
  return withView(row, change, (tooltip) => `${tooltip}\n${problem}`);
}
