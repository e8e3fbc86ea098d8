/** Selects the files of a scan, and converts between their folder-relative paths and the editor's URIs. */
import * as vscode from 'vscode';
import type { FileNames, FolderScanResult } from '../../analysis/workspace/control.ts';
import { generatedFolders, isInFolders } from '../../base/files/skippedFolders.ts';

/** Matches nearly every text that contains a topic name. */
export const kafkaHintPattern =
  /kafka|topic|stream|messaging|destination|kcat|racecar|kaffe|\bbrod\b|\brpk\b/i;
const ignoredFilePattern = /(?:^|\/)\.git\/|\.(?:log|lock|tmp|class|png|jpe?g|gif|svg|zip|jar|map)$/;

export function triggersRescan(path: string): boolean {
  return !ignoredFilePattern.test(path) && !isInFolders(path, generatedFolders);
}

export interface FileWithTopics extends Omit<FileNames, 'path'> {
  readonly uri: vscode.Uri;
}

export function relativePath(folder: vscode.WorkspaceFolder, uri: vscode.Uri): string {
  return uri.path.slice(folder.uri.path.length + 1);
}

export function findFolder(root: string): vscode.WorkspaceFolder | undefined {
  return vscode.workspace.workspaceFolders?.find(({ uri }) => uri.fsPath === root);
}

/** Returns the setting `files.encoding` of a workspace folder. */
export function getFolderEncoding(root: string): string | undefined {
  return vscode.workspace.getConfiguration('files', findFolder(root)?.uri).get('encoding');
}

/** Returns the URI of a file of the model, with the scheme of its workspace folder. */
export function toFileUri({ root, path }: { readonly root: string; readonly path: string }): vscode.Uri {
  return vscode.Uri.joinPath(findFolder(root)?.uri ?? vscode.Uri.file(root), path);
}

/**
 * Returns the paths of open documents that may differ from the scanned text: those with unsaved changes, and
 * those that VS Code may have decoded with another encoding.
 */
export function listEditedPaths(root: string, { files }: FolderScanResult): readonly string[] {
  const legacyPaths = new Set(files.filter(({ encoding }) => encoding).map(({ path }) => path));
  return vscode.workspace.textDocuments.flatMap(({ isDirty, uri }) => {
    const folder = vscode.workspace.getWorkspaceFolder(uri);
    if (folder?.uri.fsPath !== root) return [];
    const path = relativePath(folder, uri);
    return isDirty || legacyPaths.has(path) ? [path] : [];
  });
}
