/** The dialogs of a start or a stop that cannot simply keep the data. Their default buttons lose nothing. */
import * as vscode from 'vscode';
import {
  formatPendingChanges,
  hasDeletingChange,
  type PendingChange,
} from '../../services/clusters/embedded/pendingChanges.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import { confirmDeletion } from '../common/confirmDeletion.ts';
import { showDialog } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';

export async function chooseBrokerCount(
  storedCount: number,
  configuredCount: number,
): Promise<'keep' | 'delete' | undefined> {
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
}

/** Prompts before a stop or a restart that deletes the data of the running cluster. */
export function confirmDiscard(command: 'stop' | 'restart', isPersistent: boolean): Promise<boolean> {
  const action = command === 'stop' ? vscode.l10n.t('Delete and Stop') : vscode.l10n.t('Delete and Restart');
  const detail = isPersistent
    ? vscode.l10n.t(
        'All topics, messages, consumer groups, offsets, and schemas of this workspace are deleted permanently.',
      )
    : vscode.l10n.t('A temporary cluster loses its data when it stops or the window reloads.');
  return confirmDeletion(vscode.l10n.t('Delete the data of the embedded cluster?'), detail, action);
}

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
