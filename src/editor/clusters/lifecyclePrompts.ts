/** The dialogs of a start or a stop that cannot simply keep the data. Their default buttons lose nothing. */
import * as vscode from 'vscode';
import type { LifecycleHost } from '../../services/clusters/embedded/lifecycleHost.ts';
import {
  formatPendingChanges,
  hasDeletingChange,
  type PendingChange,
} from '../../services/clusters/embedded/pendingChanges.ts';
import type { SavedData } from '../../services/clusters/embedded/savedDataStore.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import { describeSavedData } from '../../views/sidebar/stoppedClusterRows.ts';
import { showDialog } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';

export const lifecyclePrompts = {
  async chooseData(configured, other) {
    const toLabel = ({ place }: SavedData): string =>
      place === 'disk' ? vscode.l10n.t('Use Data from Disk') : vscode.l10n.t('Use Data from Memory');
    const savedAtMs = ({ summary }: SavedData): number => summary?.savedAtMs ?? 0;
    const newestFirst = [configured, other].sort((first, second) => savedAtMs(second) - savedAtMs(first));
    const choice = await vsCodeDialogs.confirm({
      severity: 'warning',
      message: vscode.l10n.t('This workspace has two saved clusters. Which one do you want to start?'),
      detail: [
        ...newestFirst.map((data) => describeSavedData(data, vsCodeDialogs.l10n)),
        vscode.l10n.t('The cluster that you do not choose becomes a snapshot.'),
      ].join('\n\n'),
      actions: newestFirst.map(toLabel),
    });
    return newestFirst.find((data) => toLabel(data) === choice)?.place;
  },

  async chooseBrokerCount(storedCount, configuredCount) {
    const keep = vscode.l10n.t('Start with Saved Data');
    const choice = await vsCodeDialogs.confirm({
      severity: 'warning',
      message: vscode.l10n.t(
        'The number of brokers of the embedded cluster has changed from {0} to {1}.',
        storedCount,
        configuredCount,
      ),
      detail: vscode.l10n.t(
        'The saved data works only with its original number of brokers. To use the new number, delete all topics, messages, offsets, and schemas.',
      ),
      actions: [keep, vscode.l10n.t('Delete Data and Start')],
    });
    if (choice === undefined) return undefined;
    return choice === keep ? 'keep' : 'delete';
  },

  async confirmPartialSave(reason) {
    const stop = vscode.l10n.t('Delete Unsaved Data and Stop');
    const advice = vscode.l10n.t(
      'The cluster is still running. Fix the cause and try again. If you stop it now, Eddy saves as many of the newest messages as it can, which may be none.',
    );
    const choice = await vsCodeDialogs.confirm({
      severity: 'warning',
      message: vscode.l10n.t('Could not save all data of the embedded cluster.'),
      detail: `${reason}\n\n${advice}`,
      actions: [vscode.l10n.t('Keep Running'), stop],
    });
    return choice === stop;
  },
} satisfies Partial<LifecycleHost>;

/** Prompts before a cluster that has data starts with a changed cluster file. */
export async function confirmFileChanges(
  changes: readonly PendingChange[],
): Promise<'apply' | 'skip' | undefined> {
  const [apply, skip] = [vscode.l10n.t('Apply and Start'), vscode.l10n.t('Start Without Changes')];
  const choice = await showDialog(
    'warning',
    vscode.l10n.t('{0} has changed since the embedded cluster last ran.', clusterFilePath),
    formatPendingChanges({ changes, notes: [] }, vscode.l10n),
    // The first button is the default.
    ...(hasDeletingChange({ changes }) ? [skip, apply] : [apply, skip]),
  );
  if (choice === undefined) return undefined;
  return choice === apply ? 'apply' : 'skip';
}
