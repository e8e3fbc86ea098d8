/** Builds the row for the changes of the cluster file that the local cluster has not applied. */
import type { Localizer } from '../../base/localizer.ts';
import {
  formatPendingChanges,
  hasDeletingChange,
  type PendingChanges,
} from '../../services/clusters/embedded/pendingChanges.ts';
import { noticeNode } from './notices.ts';
import type { TreeNode } from './tree.ts';

export function pendingChangeNodes(
  pending: PendingChanges | undefined,
  l10n: Localizer,
): readonly TreeNode[] {
  if (pending === undefined) return [];
  const { changes, skippedSubjectCount = 0 } = pending;
  if (changes.length + skippedSubjectCount === 0) return [];
  const canDelete = hasDeletingChange(pending);
  const subject = skippedSubjectCount > 0 ? l10n.t('no registry') : 'cluster.json';
  return [
    noticeNode('pending', {
      label: l10n.t('Pending changes: {0}', changes.length + skippedSubjectCount),
      description: canDelete ? l10n.t('can delete messages') : subject,
      tooltip: formatPendingChanges(pending, l10n),
      icon: canDelete ? 'warning' : 'diff',
      color: canDelete ? 'list.warningForeground' : 'list.highlightForeground',
      context: 'pendingChanges',
      command: 'eddy.project.apply',
    }),
  ];
}
