/** Converts between the folder-relative paths of a scan and the URIs of the editor. */
import * as vscode from 'vscode';
import type { FileNames } from '../../lint/control.ts';

export interface FileWithTopics extends Omit<FileNames, 'path'> {
  readonly uri: vscode.Uri;
}

export function relativePath(folder: vscode.WorkspaceFolder, uri: vscode.Uri): string {
  return uri.path.slice(folder.uri.path.length + 1);
}

export function toFileEntries(
  folder: vscode.WorkspaceFolder,
  files: readonly FileNames[],
): readonly (readonly [string, FileWithTopics])[] {
  return files.map(({ path, ...names }) => {
    const uri = vscode.Uri.joinPath(folder.uri, path);
    return [uri.toString(), { uri, ...names }];
  });
}

/**
 * Returns the URIs of open documents that may differ from the scanned text: those with unsaved changes, and
 * those that VS Code may have decoded with another encoding.
 */
export function documentsDifferingFromDisk(files: ReadonlyMap<string, FileWithTopics>): ReadonlySet<string> {
  const editorUris = vscode.workspace.textDocuments.filter(
    ({ isDirty, uri }) => isDirty || files.get(uri.toString())?.encoding !== undefined,
  );
  return new Set(editorUris.map(({ uri }) => uri.toString()));
}
