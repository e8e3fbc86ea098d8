/** The Apply Cluster File command. It lists the pending changes, and applies them after confirmation. */
import * as vscode from 'vscode';
import { applyComparison } from '../../services/clusters/embedded/applyComparison.ts';
import {
  compareClusterFile,
  type FileComparison,
} from '../../services/clusters/embedded/compareClusterFile.ts';
import { formatPendingChanges, hasDeletingChange } from '../../services/clusters/embedded/pendingChanges.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { findProjectFile, loadProjectFile, notifyFileError } from '../clusters/projectFile.ts';
import { confirmDeletion } from '../common/confirmDeletion.ts';
import { withViewProgress } from '../common/progress.ts';
import { showStatus } from '../common/showNotice.ts';

export async function applyPendingChanges(local: LocalCluster, log: vscode.LogOutputChannel): Promise<void> {
  await local.pendingStart;
  const path = findProjectFile(log);
  await vscode.workspace.textDocuments.find(({ uri, isDirty }) => isDirty && uri.fsPath === path)?.save();
  try {
    // The file is read once, so a write during the prompt is not applied.
    const file = path === undefined ? undefined : await loadProjectFile(path);
    const comparison = await compareClusterFile(local, file, vscode.l10n);
    if (comparison === undefined)
      throw new Error(vscode.l10n.t('The embedded cluster is not running in this window. Start it first.'));
    if (!(await confirmChanges(comparison, local.isPersistent))) return;
    if (!(await withViewProgress(() => applyComparison(local, file, comparison, vscode.l10n)))) return;
    for (const { text } of comparison.changes) log.info(`applied ${clusterFilePath}: ${text}`);
    const message = vscode.l10n.t('Applied {0} (changes: {1})', clusterFilePath, comparison.changes.length);
    showStatus(message);
  } catch (error) {
    if (path === undefined) throw error;
    void notifyFileError(error, path, log, (reason) =>
      vscode.l10n.t('Could not apply {0}: {1}', clusterFilePath, reason),
    );
  }
}

async function confirmChanges(comparison: FileComparison, isPersistent: boolean): Promise<boolean> {
  const { changes, notes, restart } = comparison;
  if (restart === 'brokers' && isPersistent)
    throw new Error(
      vscode.l10n.t(
        'A cluster on disk cannot change its number of brokers. Undo that change, or stop the cluster and run Delete Stored Data.',
      ),
    );
  const paragraphs = [formatPendingChanges(comparison, vscode.l10n)];
  if (changes.length === 0) {
    const message = vscode.l10n.t('No pending changes');
    if (notes.length === 0) showStatus(message);
    else void vscode.window.showInformationMessage(message, { modal: true, detail: paragraphs.join() });
    return false;
  }
  if (restart === 'brokers')
    paragraphs.push(vscode.l10n.t('The cluster restarts, and all its data is lost.'));
  else if (restart !== undefined) paragraphs.push(vscode.l10n.t('The cluster restarts with its data.'));
  const question = vscode.l10n.t('Apply {0} to the embedded cluster?', clusterFilePath);
  const detail = paragraphs.join('\n\n');
  if (restart === 'brokers')
    return await confirmDeletion(question, detail, vscode.l10n.t('Delete Data and Apply'));
  if (hasDeletingChange(comparison))
    return await confirmDeletion(question, detail, vscode.l10n.t('Apply Anyway'));
  const apply = vscode.l10n.t('Apply');
  return (await vscode.window.showInformationMessage(question, { modal: true, detail }, apply)) === apply;
}
