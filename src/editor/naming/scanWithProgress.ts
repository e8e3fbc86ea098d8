/** Scans workspace folders with cancellable progress. */
import * as vscode from 'vscode';
import type { Progress } from '../../views/dashboard/host/dashboardHost.ts';
import { withProgress } from '../common/progress.ts';
import type { WorkspaceNames } from './workspaceNames.ts';

/** Returns false if the user cancels. */
export async function scanWithProgress(
  names: WorkspaceNames,
  folder: vscode.WorkspaceFolder,
): Promise<boolean> {
  const title = vscode.l10n.t('Searching for topic names in {0}', folder.name);
  const isScanned = await runCancellable(title, async (signal, progress) => {
    await names.scan(folder, {
      signal,
      progress: (fileCount) =>
        progress.report({ message: vscode.l10n.t('{0} files', fileCount), increment: 0 }),
    });
    return true;
  });
  return isScanned ?? false;
}

/** Scans all folders and the open documents. Returns false if the user cancels. */
export async function scanWorkspace(names: WorkspaceNames): Promise<boolean> {
  for (const folder of vscode.workspace.workspaceFolders ?? []) {
    if (!(await scanWithProgress(names, folder))) return false;
  }
  await names.checkOpenDocuments();
  return true;
}

/** Returns undefined if the user cancels. */
export async function runCancellable<Result>(
  title: string,
  task: (signal: AbortSignal, progress: Progress) => Promise<Result>,
): Promise<Result | undefined> {
  return await withProgress(title, async (signal, progress) => {
    try {
      return await task(signal, progress);
    } catch (error) {
      if (signal.aborted) return undefined;
      throw error;
    }
  });
}
