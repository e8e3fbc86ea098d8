/** Connects `WindowStorage` to VS Code, and reports the copy for a window that has become a workspace. */
import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import type { CopyOutcome, WindowFiles } from '../../services/clusters/embedded/copyWindowFiles.ts';
import { recordFolders } from '../../services/clusters/embedded/otherWorkspaces.ts';
import { WindowStorage } from '../../services/clusters/embedded/windowStorage.ts';
import { withStatusProgress } from '../common/progress.ts';
import { showNotice } from '../common/showNotice.ts';

export function createWindowStorage(
  context: vscode.ExtensionContext,
  log: vscode.LogOutputChannel,
): WindowStorage {
  return new WindowStorage({
    workspaceDirectory: context.storageUri?.fsPath,
    globalDirectory: context.globalStorageUri.fsPath,
    isBrowser: vscode.env.uiKind === vscode.UIKind.Web,
    workspaceState: context.workspaceState,
    firstFolder: vscode.workspace.workspaceFolders?.[0]?.uri.toString(),
    isWorkspace: () => vscode.workspace.workspaceFile !== undefined,
    warn: (message) => log.warn(message),
  });
}

/** Other windows show these folders in their list of stored clusters. Never rejects. */
export async function recordWindowFolders(
  { storageUri }: vscode.ExtensionContext,
  log: vscode.LogOutputChannel,
): Promise<void> {
  if (storageUri === undefined) return;
  const folders = (vscode.workspace.workspaceFolders ?? []).map(({ uri }) =>
    uri.scheme === 'file' ? uri.fsPath : uri.toString(),
  );
  await recordFolders(storageUri.fsPath, folders).catch((error) =>
    log.warn(`could not record the workspace's folders: ${error}`),
  );
}

/** Never rejects. */
export async function followWindow(storage: WindowStorage, previous: WindowFiles): Promise<void> {
  const title = vscode.l10n.t('Copying the Kafka cluster to this workspace…');
  const problem = await withStatusProgress(title, () =>
    storage.copyFrom(previous).then(describeProblem, errorMessage),
  );
  if (problem === undefined) return;
  void showNotice(
    'warning',
    vscode.l10n.t(
      'The Kafka cluster and its snapshots were not copied to this workspace, and remain in {0}. To use them, open the previous folder or workspace. Reason: {1}',
      previous.directory,
      problem,
    ),
  );
}

function describeProblem(outcome: CopyOutcome): string | undefined {
  switch (outcome) {
    case 'done':
      return undefined;
    case 'inUse':
      return vscode.l10n.t('Another window is running that cluster.');
    case 'occupied':
      return vscode.l10n.t('This workspace already has its own data.');
  }
}
