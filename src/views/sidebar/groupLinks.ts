/** The links from a group that is not fine to its next message, and to its listener. */
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { GroupDetail, PartitionOffset } from '../../client/model.ts';
import { formatPartition } from '../../cluster/diagnosis/clusterState.ts';
import { findNotableMessage, needsAttention } from '../../cluster/diagnosis/progress/needsAttention.ts';
import { noteText } from './lagLabels.ts';
import { noticeNode } from './notices.ts';
import type { TreeNode } from './tree.ts';

export function messagePositionText(message: PartitionOffset, l10n: FormattingLocalizer): string {
  return l10n.t('offset {0} of {1}', String(message.offset), formatPartition(message));
}

/** Returns the first children of a group's row. */
export function groupLinkNodes(
  { groupId, progress }: GroupDetail,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  const message = findNotableMessage(progress);
  if (message === undefined && !needsAttention(progress)) return [];
  const codeLink = noticeNode(`code ${groupId}`, {
    label: l10n.t('Go to Code'),
    tooltip: l10n.t('Find the consumer of group {0} in this workspace.', groupId),
    icon: 'go-to-file',
    command: 'eddy.topic.findInCode',
    argument: { group: groupId, topic: message?.topic },
  });
  if (message === undefined) return [codeLink];
  const description = messagePositionText(message, l10n);
  const messageLink = noticeNode(`message ${groupId}`, {
    label: l10n.t('Open Message'),
    description,
    tooltip: [description, noteText(progress, l10n) ?? []].flat().join('\n'),
    icon: 'mail',
    command: 'eddy.panel.open',
    argument: { view: 'messages', ...message },
  });
  return [messageLink, codeLink];
}
