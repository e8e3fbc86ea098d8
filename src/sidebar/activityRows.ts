/** The rows of the tree that say what goes on. Pure. */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import type { RunningActivity } from '../clusters/live/activities.ts';
import { activityIcon, activityWords } from './activityWords.ts';
import { joined } from './labels.ts';
import type { TreeNode } from './tree.ts';

/** Nothing while nothing goes on. */
export function activityRows(
  running: readonly RunningActivity[],
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  if (running.length === 0) return [];
  const label = l10n.t('Running');
  const description = l10n.count(running.length);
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
        spoken: `${label}: ${description}`,
      },
      children: running.map((one) => activityRow(one, l10n)),
    },
  ];
}

function activityRow({ id, activity }: RunningActivity, l10n: FormattingLocalizer): TreeNode {
  const { label, description } = activityWords(activity, l10n);
  const spoken = joined([label, description]);
  return {
    id: `activity ${id}`,
    target: { activity: id },
    view: {
      label,
      description,
      tooltip: spoken,
      icon: activityIcon(activity),
      context: 'activity',
      collapsible: 'none',
      spoken,
    },
    children: [],
  };
}
