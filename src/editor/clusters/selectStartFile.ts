/**
 * Selects the cluster file for the start of a cluster that has data. The file may have changed since it was
 * applied, for example in an unfinished edit or a checkout, so the user must accept its new settings.
 */
import * as vscode from 'vscode';
import {
  formatPendingChanges,
  hasDeletingChange,
  listSettingChanges,
} from '../../services/clusters/embedded/pendingChanges.ts';
import { findRestartReason, type StartSources } from '../../services/clusters/embedded/startPlan.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import type { LoadedClusterFile } from '../../services/project/loadClusterFile.ts';

export interface FileSelection {
  /** Undefined starts the cluster without a cluster file. */
  readonly file: LoadedClusterFile | undefined;
}

/**
 * Returns undefined if the user cancels the start.
 * @param applied the sources with the file that the cluster has last applied
 */
export async function selectStartFile(
  applied: StartSources,
  current: LoadedClusterFile | undefined,
): Promise<FileSelection | undefined> {
  const restart = findRestartReason(applied, current);
  // The project may have moved.
  const unchanged = { file: applied.file && { ...(current ?? applied.file), content: applied.file.content } };
  if (restart === undefined) {
    // A rule that is turned off is never pending, because its findings are hidden immediately.
    const { disabledRules } = current?.content ?? {};
    if (unchanged.file === undefined || disabledRules === undefined) return unchanged;
    return { file: { ...unchanged.file, content: { ...unchanged.file.content, disabledRules } } };
  }
  const changes = listSettingChanges(
    applied.file?.content ?? {},
    current?.content ?? {},
    restart,
    vscode.l10n,
  );
  const [apply, skip] = [vscode.l10n.t('Apply and Start'), vscode.l10n.t('Start Without Changes')];
  const choice = await vscode.window.showWarningMessage(
    vscode.l10n.t('{0} has changed since the cluster last ran.', clusterFilePath),
    { modal: true, detail: formatPendingChanges({ changes, notes: [] }, vscode.l10n) },
    // The first button is the default.
    ...(hasDeletingChange({ changes }) ? [skip, apply] : [apply, skip]),
  );
  if (choice === undefined) return undefined;
  return choice === apply ? { file: current } : unchanged;
}
