/** The naming texts and actions of the Topics row. */
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { TreeNode } from './tree.ts';

export function getNamingAction(
  misnamedCount: number,
  offersConvention: boolean,
  l10n: FormattingLocalizer,
): Pick<TreeNode['view'], 'context' | 'tooltip'> {
  if (misnamedCount > 0)
    return {
      context: 'topics.misnamed',
      tooltip: l10n.t('To see which names break the convention, select Audit Topic Names.'),
    };
  if (!offersConvention) return { context: 'topics' };
  return {
    context: 'topics.withoutConvention',
    tooltip: l10n.t(
      'This project has no naming convention. To check new topic names, select Adopt Naming Convention.',
    ),
  };
}

/** Naming issues are shown as one total. A warning on each topic would distract from real failures. */
export function namingIssuesText(count: number, l10n: FormattingLocalizer): string {
  return count === 1 ? l10n.t('1 naming issue') : l10n.t('{0} naming issues', l10n.count(count));
}
