/** The rows of a full cluster. The cause and each remedy have their own, because a row cannot wrap. */

import { describeFullCluster, type LimitStatus, listFullDetails } from '../../base/kafka/limitStatus.ts';
import type { Localizer } from '../../base/localizer.ts';
import type { TreeNode } from './tree.ts';

export function limitNodes(status: LimitStatus | undefined, l10n: Localizer): readonly TreeNode[] {
  if (status?.full === undefined) return [];
  const tooltip = describeFullCluster(status.full, 'editor', l10n);
  // In a sentence, the row would cut off most names.
  const nameTopic = (name: string): readonly string[] => [l10n.t('Largest topic:'), name];
  const children = listFullDetails(status.full, 'editor', l10n, nameTopic).map(
    (label): TreeNode => ({
      id: `limit/${label}`,
      target: {},
      view: { label, tooltip, context: 'limit', collapsible: 'none', accessibilityLabel: label },
      children: [],
    }),
  );
  const label = l10n.t('Full: writes are rejected');
  return [
    {
      id: 'limit',
      target: {},
      view: {
        label,
        tooltip,
        icon: 'warning',
        color: 'list.warningForeground',
        context: 'limit',
        collapsible: 'expanded',
        accessibilityLabel: label,
      },
      children,
    },
  ];
}
