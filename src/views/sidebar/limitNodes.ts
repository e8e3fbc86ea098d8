/** Shows the effects of an Eddy cluster's limit: slowed or rejected writes, and groups that lost messages. */

import type { LimitStatus } from '../../base/kafka/limitStatus.ts';
import type { Localizer } from '../../base/localizer.ts';
import { describeGroupLosses, listLimitNotices } from '../../cluster/diagnosis/describeLimitStatus.ts';
import { joinLabels } from './labels.ts';
import { type TreeNode, withView } from './tree.ts';

/** The topic and the group have their own rows, because one row would cut off their names. */
export function limitNodes(status: LimitStatus | undefined, l10n: Localizer): readonly TreeNode[] {
  return listLimitNotices(status, l10n).map(({ title, label, topic, groupId, details }) => {
    const id = `limit/${title}`;
    const tooltip = [title, ...details].join('\n');
    const cause = groupId === undefined ? undefined : l10n.t('waiting for {0}', groupId);
    const children = [topic, cause]
      .filter((text) => text !== undefined)
      .map(
        (text): TreeNode => ({
          id: `${id}/${text}`,
          target: {},
          view: { label: text, tooltip, context: 'limit', collapsible: 'none', accessibilityLabel: text },
          children: [],
        }),
      );
    return {
      id,
      target: {},
      view: {
        label,
        tooltip,
        icon: 'warning',
        color: 'list.warningForeground',
        context: 'limit',
        collapsible: children.length === 0 ? 'none' : 'expanded',
        accessibilityLabel: joinLabels([title, ...details]),
      },
      children,
    };
  });
}

/**
 * The mark remains after the group has caught up, when its lag shows no sign of the loss. A long name hides
 * the description, so the icon changes too, unless it shows a current problem.
 */
export function markLostMessages(
  row: TreeNode,
  groupId: string,
  status: LimitStatus | undefined,
  l10n: Localizer,
): TreeNode {
  const lines = describeGroupLosses(status?.trimmedTopics ?? [], groupId, l10n);
  if (lines.length === 0) return row;
  const label = l10n.t('lost messages');
  const labels = {
    description: joinLabels([row.view.description, label]),
    accessibilityLabel: joinLabels([row.view.accessibilityLabel, label]),
  };
  const marked = withView(row, labels, (tooltip) => [tooltip, ...lines].join('\n'));
  if (row.view.color !== undefined) return marked;
  return withView(marked, { icon: 'history', color: 'list.warningForeground' });
}
