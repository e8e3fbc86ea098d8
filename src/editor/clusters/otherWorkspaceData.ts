/** The command that lists the stored clusters of other workspaces, and deletes the selected ones. */
import { basename } from 'node:path';
import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import { formatLimitedList } from '../../base/text/formatLimitedList.ts';
import { formatSize } from '../../base/text/formatSize.ts';
import {
  deleteOtherCluster,
  listOtherClusters,
  type OtherCluster,
} from '../../services/clusters/embedded/otherWorkspaces.ts';
import type { PickItem } from '../../views/dashboard/host/dashboardHost.ts';
import { joinLabels } from '../../views/sidebar/labels.ts';
import { confirmDeletion } from '../common/confirmDeletion.ts';
import { withStatusProgress } from '../common/progress.ts';
import { loadForPrompt, pickMany } from '../common/quickInputs.ts';
import { showNotice, showStatus } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';

export async function deleteOtherWorkspaceData({
  storageUri,
  globalStorageUri,
}: vscode.ExtensionContext): Promise<void> {
  const storage = { workspaceDirectory: storageUri?.fsPath, globalDirectory: globalStorageUri.fsPath };
  const clusters = await loadForPrompt(listOtherClusters(storage));
  if (clusters === undefined) return;
  if (clusters.length === 0)
    return void showNotice('info', vscode.l10n.t('No other workspace has stored data.'));
  const selected = await pickMany(clusters.map(toItem), {
    title: vscode.l10n.t('Delete Data of Other Workspaces'),
    placeholder: vscode.l10n.t('Select the workspaces whose clusters and snapshots to delete'),
    matchOnDescription: true,
    isRequired: true,
  });
  if (selected === undefined) return;
  const stopped = selected.filter(({ isRunning }) => !isRunning);
  if (stopped.length === 0)
    return void showNotice(
      'warning',
      vscode.l10n.t('A running cluster cannot be deleted. Stop it in its window first.'),
    );
  const paragraphs = [
    vscode.l10n.t(
      'The topics, messages, offsets, schemas, and snapshots of these workspaces are deleted permanently:',
    ),
    formatLimitedList(
      stopped.map((cluster) => joinLabels([formatFolders(cluster), formatClusterSize(cluster)])),
      vscode.l10n,
      { separator: '\n' },
    ),
  ];
  if (stopped.length < selected.length) paragraphs.push(vscode.l10n.t('The running clusters are kept.'));
  const question = vscode.l10n.t('Delete the data of other workspaces?');
  if (!(await confirmDeletion(question, paragraphs.join('\n\n'), vscode.l10n.t('Delete')))) return;
  await withStatusProgress(vscode.l10n.t('Deleting stored data…'), () => deleteAll(stopped));
  showStatus(vscode.l10n.t('Deleted the data of the selected workspaces'));
}

/** A cluster that has started during the prompt does not prevent the deletion of the others. */
async function deleteAll(clusters: readonly OtherCluster[]): Promise<void> {
  const failures: string[] = [];
  for (const cluster of clusters) {
    try {
      await deleteOtherCluster(cluster, vscode.l10n);
    } catch (error) {
      failures.push(
        vscode.l10n.t('Could not delete the data of {0}. {1}', formatFolders(cluster), errorMessage(error)),
      );
    }
  }
  if (failures.length > 0) throw new Error(failures.join(' '));
}

function toItem(cluster: OtherCluster): PickItem<OtherCluster> {
  const { folders = [], directory } = cluster;
  const missing = cluster.isFolderMissing ? vscode.l10n.t('folder not found') : undefined;
  // The end of a long path would be cut off, together with the description.
  const names = folders.map((folder) => basename(folder)).join(', ');
  return {
    label: names || formatFolders(cluster),
    description: joinLabels([formatClusterSize(cluster), formatLastUse(cluster), missing]),
    detail: folders.join(', ') || directory,
    value: cluster,
  };
}

function formatFolders({ folders }: OtherCluster): string {
  if (folders === undefined) return vscode.l10n.t('Windows without a folder');
  return folders.length === 0 ? vscode.l10n.t('Unknown workspace') : folders.join(', ');
}

function formatLastUse({ isRunning, usedAtMs }: OtherCluster): string | undefined {
  if (isRunning) return vscode.l10n.t('running');
  if (usedAtMs === undefined) return undefined;
  return vscode.l10n.t('last used {0}', vsCodeDialogs.l10n.dateTime(usedAtMs));
}

function formatClusterSize({ sizeBytes }: OtherCluster): string {
  return sizeBytes === undefined ? vscode.l10n.t('size unknown') : formatSize(sizeBytes);
}
