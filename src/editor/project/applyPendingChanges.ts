/** The Apply Cluster File command. It lists the pending changes, and applies them after confirmation. */

import * as vscode from 'vscode';
import { formatLimitedList } from '../../base/text/formatLimitedList.ts';
import { prefixClusterName } from '../../client/clusterName.ts';
import { applyComparison, discardsData } from '../../services/clusters/embedded/applyComparison.ts';
import {
  compareClusterFile,
  type FileComparison,
} from '../../services/clusters/embedded/compareClusterFile.ts';
import { formatPendingChanges, hasDeletingChange } from '../../services/clusters/embedded/pendingChanges.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import type { LoadedClusterFile } from '../../services/project/loadClusterFile.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { nameLocalCluster } from '../clusters/nameLocalCluster.ts';
import { findProjectFile, loadProjectFile, notifyFileError } from '../clusters/projectFile.ts';
import type { ClusterConnection } from '../commands/clusterConnection.ts';
import { confirmDeletion } from '../common/confirmDeletion.ts';
import { withViewProgress } from '../common/progress.ts';
import { showDialog, showStatus } from '../common/showNotice.ts';
import { saveOpenFile } from './projectFolders.ts';

/** Runs `applyPendingChanges` for another command. */
export type ApplyFirst = (reason: string) => Promise<boolean>;

/**
 * Returns false if the user cancels, or after notifying the user of a failure.
 * @param reason explains why another command needs the changes
 */
export async function applyPendingChanges(
  local: LocalCluster,
  log: vscode.LogOutputChannel,
  reason?: string,
): Promise<boolean> {
  await local.pendingStart;
  const path = findProjectFile(log);
  await saveOpenFile(path);
  try {
    // The file is read once, so a write during the prompt is not applied.
    const file = path === undefined ? undefined : await loadProjectFile(path);
    const { connection, status } = local;
    const comparison = await compareClusterFile(local, file, vscode.l10n);
    if (connection === undefined || comparison === undefined)
      throw new Error(vscode.l10n.t('The embedded cluster is not running in this window. Start it first.'));
    const owner = status.kind === 'attached' ? (status.services?.project?.name ?? status.owner) : undefined;
    if (comparison.changes.length === 0) {
      if (reason === undefined) showNoChanges(comparison);
    } else {
      if (!(await confirmChanges(comparison, discardsData(local, comparison.restart), owner, reason)))
        return false;
      if (local.connection !== connection)
        throw new Error(vscode.l10n.t('The cluster stopped or restarted during the prompt. Try again.'));
      if (!(await withViewProgress(() => applyComparison(local, file, comparison, vscode.l10n))))
        return false;
      for (const { text } of comparison.changes) log.info(`applied ${clusterFilePath}: ${text}`);
      showStatus(
        nameLocalCluster(
          vscode.l10n.t('Applied {0} (changes: {1})', clusterFilePath, comparison.changes.length),
          local,
        ),
      );
    }
    if (owner !== undefined && file !== undefined && reason === undefined)
      await offerSeeds(file, connection, log);
    return true;
  } catch (error) {
    if (path === undefined) throw error;
    void notifyFileError(error, path, log, (cause) =>
      vscode.l10n.t('Could not apply {0}: {1}', clusterFilePath, cause),
    );
    return false;
  }
}

function showNoChanges(comparison: FileComparison): void {
  const { length } = comparison.notes;
  if (length === 0) {
    showStatus(vscode.l10n.t('No pending changes'));
    return;
  }
  const message = vscode.l10n.t('Differences that cannot be applied: {0}', length);
  const detail = formatPendingChanges(comparison, vscode.l10n);
  void showDialog('info', message, detail);
}

/** Another project's cluster runs only its own seed files, at a start and at a reset. */
async function offerSeeds(
  file: LoadedClusterFile,
  { service, registry }: ClusterConnection,
  log: vscode.LogOutputChannel,
): Promise<void> {
  const { seed = [] } = file.content;
  if (seed.length === 0) return;
  const question = vscode.l10n.t("Run this project's seed files on the attached cluster?");
  const detail = vscode.l10n.t(
    'Each run publishes the messages of {0} again.',
    formatLimitedList(seed, vscode.l10n),
  );
  const run = vscode.l10n.t('Run Seed Files');
  if ((await showDialog('info', question, detail, run)) !== run) return;
  const { seedCluster } = await import('../../services/project/seedCluster.ts');
  const target = { service, registry, environment: 'embedded' };
  for (const warning of await withViewProgress(() => seedCluster(file, target))) log.warn(warning);
  showStatus(prefixClusterName(vscode.l10n.t('Ran the seed files'), service.profile));
}

/** @param owner the project or process that runs the cluster, if it is attached */
async function confirmChanges(
  comparison: FileComparison,
  losesData: boolean,
  owner: string | undefined,
  reason: string | undefined,
): Promise<boolean> {
  const { restart } = comparison;
  const paragraphs = [formatPendingChanges(comparison, vscode.l10n)];
  if (reason !== undefined) paragraphs.unshift(reason);
  if (losesData) paragraphs.push(vscode.l10n.t('The cluster restarts, and all its data is lost.'));
  else if (restart !== undefined) paragraphs.push(vscode.l10n.t('The cluster restarts with its data.'));
  const question =
    owner === undefined
      ? vscode.l10n.t('Apply {0} to the embedded cluster?', clusterFilePath)
      : vscode.l10n.t('Apply {0} to the cluster of {1}?', clusterFilePath, owner);
  const detail = paragraphs.join('\n\n');
  if (losesData) return await confirmDeletion(question, detail, vscode.l10n.t('Delete Data and Apply'));
  if (hasDeletingChange(comparison))
    return await confirmDeletion(question, detail, vscode.l10n.t('Apply Anyway'));
  const apply = vscode.l10n.t('Apply');
  return (await showDialog('info', question, detail, apply)) === apply;
}
