/** Builds the rows of the stopped embedded cluster: its saved data, a port conflict, and what to do next. */
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { PortConflict, StoppedStatus } from '../../services/clusters/embedded/clusterStatus.ts';
import type { SavedData } from '../../services/clusters/embedded/savedData.ts';
import type { CommandId } from '../commands/table.ts';
import { joinLabels } from './labels.ts';
import { noticeNode } from './notices.ts';
import type { TreeNode } from './tree.ts';

export interface ConflictChoice {
  readonly label: string;
  readonly icon: string;
  readonly command: Extract<CommandId, `eddy.cluster.${'attach' | 'useOtherPorts' | 'openPortSetting'}`>;
}

/** Returns no rows without a saved topic or a conflict, so that VS Code shows the welcome view. */
export function stoppedClusterRows(
  { savedData, conflict }: StoppedStatus,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  const savedRows = savedData === undefined ? [] : [savedDataRow(savedData, l10n)];
  if (conflict !== undefined) return [...conflictRows(conflict, l10n), ...savedRows];
  return mayHaveTopics(savedData) ? [startRow(l10n), ...savedRows, deleteRow(l10n)] : [];
}

/** Returns the alternative to a cluster whose storage has failed. */
export function temporaryClusterRow(l10n: FormattingLocalizer): TreeNode {
  return noticeNode('start temporary', {
    label: l10n.t('Start Temporary Cluster'),
    tooltip: l10n.t('A temporary cluster loses its data when it stops or the window reloads.'),
    icon: 'play',
    command: 'eddy.cluster.startTemporary',
  });
}

/** Returns the saved data of a window that has attached to another cluster. */
export function unusedDataRows(
  savedData: SavedData | undefined,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  const label = l10n.t("This window's data is kept");
  const hint = l10n.t(
    'The attached cluster does not use this data. To return to it, stop that cluster where it runs, and then select Start Cluster in this window.',
  );
  return mayHaveTopics(savedData) ? [savedDataRow(savedData, l10n, label, hint)] : [];
}

/** Returns the alternatives to another start. The view and the notification offer the same ones. */
export function listConflictChoices(
  conflict: PortConflict,
  l10n: FormattingLocalizer,
): readonly ConflictChoice[] {
  const choices: ConflictChoice[] = [];
  if (conflict.cluster !== undefined)
    choices.push({ label: l10n.t('Attach to Cluster'), icon: 'plug', command: 'eddy.cluster.attach' });
  if (!conflict.isFixed) {
    choices.push(
      { label: l10n.t('Use Other Ports'), icon: 'arrow-swap', command: 'eddy.cluster.useOtherPorts' },
      { label: l10n.t('Open Settings'), icon: 'gear', command: 'eddy.cluster.openPortSetting' },
    );
  }
  return choices;
}

function mayHaveTopics(data: SavedData | undefined): data is SavedData {
  return data !== undefined && data.summary?.counts?.topics !== 0;
}

function startRow(l10n: FormattingLocalizer): TreeNode {
  return noticeNode('start', { label: l10n.t('Start Cluster'), icon: 'play', command: 'eddy.cluster.start' });
}

function deleteRow(l10n: FormattingLocalizer): TreeNode {
  return noticeNode('delete', {
    label: l10n.t('Delete Stored Data…'),
    icon: 'trash',
    command: 'eddy.cluster.deleteData',
  });
}

function conflictRows(conflict: PortConflict, l10n: FormattingLocalizer): readonly TreeNode[] {
  const { port, owner, explanation } = conflict;
  return [
    noticeNode('conflict', {
      label:
        owner === undefined
          ? l10n.t('Port {0} is not available', String(port))
          : l10n.t('Port {0} is in use', String(port)),
      description: owner ?? '',
      tooltip: explanation,
      icon: 'warning',
      color: 'list.warningForeground',
    }),
    noticeNode('start', { label: l10n.t('Try Again'), icon: 'play', command: 'eddy.cluster.start' }),
    ...listConflictChoices(conflict, l10n).map((choice) => noticeNode(choice.command, choice)),
  ];
}

function savedDataRow(
  data: SavedData,
  l10n: FormattingLocalizer,
  label = l10n.t('Saved'),
  hint = l10n.t('The next start restores the topics, messages, offsets, and schemas.'),
): TreeNode {
  const counts = formatCounts(data, l10n);
  const savedAt = data.summary && l10n.dateTime(data.summary.savedAtMs);
  return noticeNode('saved', {
    label,
    description: counts ?? l10n.t('message count unknown'),
    tooltip: `${joinLabels([label, counts, savedAt])}\n${hint}`,
    icon: 'database',
  });
}

function formatCounts({ summary }: SavedData, l10n: FormattingLocalizer): string | undefined {
  if (summary?.counts === undefined) return undefined;
  const { topics, messages } = summary.counts;
  return joinLabels([
    topics === 1 ? l10n.t('1 topic') : l10n.t('{0} topics', l10n.count(topics)),
    messages === 1 ? l10n.t('1 message') : l10n.t('{0} messages', l10n.count(messages)),
  ]);
}
