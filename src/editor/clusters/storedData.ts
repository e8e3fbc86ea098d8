/**
 * The Delete Stored Data command. It permanently deletes the embedded cluster's data for this workspace while
 * the cluster is stopped.
 */

import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import { listStoredData, requireUnlocked } from '../../services/clusters/embedded/storedData.ts';
import { confirmDeletion } from '../common/confirmDeletion.ts';
import { showNotice } from '../common/showNotice.ts';
import type { LocalCluster } from './localCluster.ts';

export async function deleteStoredData(local: LocalCluster): Promise<void> {
  const { storagePaths, status } = local;
  if (status.kind === 'running' || status.kind === 'starting') {
    const runningMessage = vscode.l10n.t('Stop the cluster before you delete its stored data.');
    void showNotice('warning', runningMessage);
    return;
  }
  const directories = listStoredData(storagePaths);
  if (directories.length === 0) {
    const noDataMessage = vscode.l10n.t('There is no stored data for this workspace.');
    void showNotice('info', noDataMessage);
    return;
  }
  try {
    await requireUnlocked(directories, vscode.l10n);
  } catch (error) {
    // An error notification would hide the remedy after its first line.
    void showNotice('warning', errorMessage(error));
    return;
  }
  const question = vscode.l10n.t('Delete all stored data of the embedded cluster?');
  const detail = vscode.l10n.t(
    'All topics, messages, consumer groups, offsets, and schemas of this workspace are deleted permanently.',
  );
  if (await confirmDeletion(question, detail, vscode.l10n.t('Delete'))) await local.deleteSavedData();
}
