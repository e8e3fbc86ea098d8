/** The workspace folders in which the project commands read and write files. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as vscode from 'vscode';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import { showTextDocument } from '../common/openEditor.ts';

/** Returns no folder for an untrusted workspace, whose cluster file is ignored. */
export function listProjectFolders(): readonly vscode.WorkspaceFolder[] {
  const { isTrusted, workspaceFolders = [] } = vscode.workspace;
  return isTrusted ? workspaceFolders.filter(({ uri }) => uri.scheme === 'file') : [];
}

/** @throws {Error} if the workspace has no trusted folder on disk */
export function requireProjectFolders(): readonly vscode.WorkspaceFolder[] {
  const folders = listProjectFolders();
  if (folders.length > 0) return folders;
  throw new Error(vscode.l10n.t('This command writes project files. Open a folder and trust it first.'));
}

/** Returns the folder whose cluster file the embedded cluster uses: the first one that has such a file. */
export function findClusterFileFolder(): vscode.WorkspaceFolder | undefined {
  return listProjectFolders().find(({ uri }) => existsSync(join(uri.fsPath, clusterFilePath)));
}

export async function showClusterFile({ uri }: vscode.WorkspaceFolder): Promise<void> {
  await showTextDocument(vscode.Uri.joinPath(uri, clusterFilePath), { preview: false });
}

/**
 * Writes the unsaved edits of a file, so that a command reads what the user sees.
 * @throws {Error} if VS Code cannot save it, for example after a conflicting change on disk
 */
export async function saveOpenFile(path: string | undefined): Promise<void> {
  const document = vscode.workspace.textDocuments.find(({ uri, isDirty }) => isDirty && uri.fsPath === path);
  if (document === undefined || (await document.save())) return;
  throw new Error(vscode.l10n.t('{0} has unsaved changes. Save or revert them first.', document.fileName));
}
