/** Shows the effects of an Eddy cluster's limit: slowed or rejected writes, and groups that lost messages. */

import type { LimitStatus } from '../../base/kafka/limitStatus.ts';
import type { Localizer } from '../../base/localizer.ts';
import { describeLosses, listLimitNotices } from '../../cluster/diagnosis/describeLimitStatus.ts';
import { joinLabels } from './labels.ts';
import { type TreeNode, withView } from './tree.ts';

export function limitNodes(status: LimitStatus | undefined, l10n: Localizer): readonly TreeNode[] {
  return listLimitNotices(status, l10n).map(({ title, groupId, details }) => ({
    id: `limit/${title}`,
    target: {},
    view: {
      label: title,
      description: groupId === undefined ? '' : l10n.t('waiting for {0}', groupId),
      tooltip: [title, ...details].join('\n'),
      icon: 'warning',
      color: 'list.warningForeground',
      context: 'limit',
      collapsible: 'none',
      accessibilityLabel: joinLabels([title, ...details]),
    },
    children: [],
  }));
}

/** The mark remains after the group has caught up, when its lag shows no sign of the loss. */
export function markLostMessages(
  row: TreeNode,
  groupId: string,
  status: LimitStatus | undefined,
  l10n: Localizer,
): TreeNode {
  const lines = (status?.trimmedTopics ?? []).flatMap((topic) =>
    describeLosses(
      { ...topic, losses: topic.losses?.filter((loss) => loss.groupId === groupId) ?? [] },
      l10n,
    ),
  );
  if (lines.length === 0) return row;
  const label = l10n.t('lost messages');
  const labels = {
    description: joinLabels([row.view.description, label]),
    accessibilityLabel: joinLabels([row.view.accessibilityLabel, label]),
  };
  return withView(row, labels, (tooltip) => [tooltip, ...lines].join('\n'));
}
