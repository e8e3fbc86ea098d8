/** Builds the tree rows that list the running activities. */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { RunningActivity } from '../../services/clusters/live/activities.ts';
import { activityIcon, activityLabels } from './activityLabels.ts';
import { joinLabels } from './labels.ts';
import type { TreeNode } from './tree.ts';

/** Returns no rows if nothing is running. */
export function activityRows(
  activities: readonly RunningActivity[],
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  if (activities.length === 0) return [];
  const label = l10n.t('Running');
  const description = l10n.count(activities.length);
  return [
    {
      id: 'activities',
      target: {},
      view: {
        label,
        description,
        icon: 'pulse',
        context: 'activities',
        collapsible: 'expanded',
        accessibilityLabel: `${label}: ${description}`,
      },
      children: activities.map((activity) => activityRow(activity, l10n)),
    },
  ];
}

function activityRow({ id, activity }: RunningActivity, l10n: FormattingLocalizer): TreeNode {
  const { label, description } = activityLabels(activity, l10n);
  const accessibilityLabel = joinLabels([label, description]);
  return {
    id: `activity ${id}`,
    target: { activity: id },
    view: {
      label,
      description,
      tooltip: accessibilityLabel,
      icon: activityIcon(activity),
      context: 'activity',
      collapsible: 'none',
      accessibilityLabel,
    },
    children: [],
  };
}
