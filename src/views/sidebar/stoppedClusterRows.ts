/** Builds the rows of the stopped embedded cluster: its saved data, a port conflict, and what to do next. */
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type {
  DataStatus,
  PortConflict,
  StoppedStatus,
} from '../../services/clusters/embedded/clusterStatus.ts';
import type { SavedData } from '../../services/clusters/embedded/savedDataStore.ts';
import type { CommandId } from '../commands/table.ts';
import { joinLabels } from './labels.ts';
import { noticeNode } from './notices.ts';
import type { TreeNode } from './tree.ts';

export interface ConflictChoice {
  readonly label: string;
  readonly icon: string;
  readonly command: Extract<CommandId, `eddy.cluster.${'attach' | 'useOtherPorts' | 'openPortSetting'}`>;
}

/** Returns no rows without a saved topic, a conflict or a crash, so that VS Code shows the welcome view. */
export function stoppedClusterRows(status: StoppedStatus, l10n: FormattingLocalizer): readonly TreeNode[] {
  const { savedData = [], conflict, hasLostChanges } = status;
  const savedRows = savedData.map((data) => savedDataRow(data, l10n));
  if (conflict !== undefined) return [...conflictRows(conflict, l10n), ...savedRows];
  if (hasLostChanges) {
    const crashRow = noticeNode('crash', {
      label: l10n.t('The cluster stopped unexpectedly'),
      icon: 'warning',
      color: 'list.warningForeground',
    });
    return [crashRow, ...recoveryRows(status, l10n)];
  }
  if (savedData.every(({ summary }) => summary?.counts?.topics === 0)) return [];
  return [startRow(l10n), ...savedRows, deleteRow(l10n)];
}

/** Returns the remaining data and the next steps, if a cluster in memory has crashed. */
export function recoveryRows(
  { savedData = [], hasLostChanges }: DataStatus,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  if (!hasLostChanges) return [];
  const rows = [
    noticeNode('last save', { label: describeLastSave(savedData, l10n), icon: 'history' }),
    ...savedData.map((data) => savedDataRow(data, l10n)),
    startRow(l10n),
    noticeNode('restart applications', {
      label: l10n.t('Then restart your applications'),
      tooltip: describeRestartAdvice(l10n),
      icon: 'info',
    }),
    noticeNode('keep on disk', {
      label: l10n.t('Keep Cluster on Disk'),
      tooltip: l10n.t(
        'A cluster on disk keeps its messages in a crash. This changes the setting eddy.cluster.persistence.',
      ),
      icon: 'save',
      command: 'eddy.cluster.keepOnDisk',
    }),
  ];
  if (savedData.length > 0) rows.push(deleteRow(l10n));
  return rows;
}

/** Returns the saved data of a window that has attached to another cluster. */
export function unusedDataRows(
  savedData: readonly SavedData[],
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  const label = l10n.t("This window's data is kept");
  const hint = l10n.t(
    'The attached cluster does not use this data. To return to it, stop that cluster where it runs, and then select Start Cluster in this window.',
  );
  return savedData
    .filter(({ summary }) => summary?.counts?.topics !== 0)
    .map((data) => savedDataRow(data, l10n, label, hint));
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

/** Returns one line with the place, the content and the time of the save, as far as they are known. */
export function describeSavedData(data: SavedData, l10n: FormattingLocalizer): string {
  const place = data.place === 'disk' ? l10n.t('On disk') : l10n.t('Saved from memory');
  return joinLabels([place, formatCounts(data, l10n), data.summary && l10n.dateTime(data.summary.savedAtMs)]);
}

export function describeRestartAdvice(l10n: FormattingLocalizer): string {
  return l10n.t(
    'After the cluster starts, restart the applications that were running. Otherwise they can fail, hang, or skip messages.',
  );
}

function describeLastSave(savedData: readonly SavedData[], l10n: FormattingLocalizer): string {
  const lastSave = savedData.find(({ place }) => place === 'memory');
  if (lastSave === undefined) return l10n.t('Its data was not saved');
  if (lastSave.summary === undefined) return l10n.t('Data from before its last start');
  return l10n.t('Data from {0}', l10n.dateTime(lastSave.summary.savedAtMs));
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
  label = data.place === 'disk' ? l10n.t('On disk') : l10n.t('Saved'),
  hint = l10n.t('The next start restores the topics, messages, offsets, and schemas.'),
): TreeNode {
  return noticeNode(`saved ${data.place}`, {
    label,
    description: formatCounts(data, l10n) ?? l10n.t('message count unknown'),
    tooltip: `${describeSavedData(data, l10n)}\n${hint}`,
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
