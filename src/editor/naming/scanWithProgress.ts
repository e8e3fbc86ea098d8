/** Scans a workspace folder for topic names with a cancellable progress notification. */
import * as vscode from 'vscode';
import type { WorkspaceNames } from './workspaceNames.ts';

/** Returns false if the user cancels. */
export async function scanWithProgress(
  names: WorkspaceNames,
  folder: vscode.WorkspaceFolder,
): Promise<boolean> {
  const title = vscode.l10n.t('Searching for topic names in {0}', folder.name);
  const options = { location: vscode.ProgressLocation.Notification, title, cancellable: true };
  return vscode.window.withProgress(options, async (progress, token) => {
    const controller = new AbortController();
    token.onCancellationRequested(() => controller.abort());
    try {
      await names.scan(folder, {
        signal: controller.signal,
        progress: (fileCount) => progress.report({ message: vscode.l10n.t('{0} files', fileCount) }),
      });
      return true;
    } catch (error) {
      if (controller.signal.aborted) return false;
      throw error;
    }
  });
}
