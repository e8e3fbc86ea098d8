/** Selects the files of a scan, and converts between their folder-relative paths and the editor's URIs. */
import * as vscode from 'vscode';
import type { FileNames } from '../../workspace/control.ts';

/** Matches nearly every text that contains a topic name. */
export const kafkaHintPattern =
  /kafka|topic|stream|messaging|destination|kcat|racecar|kaffe|\bbrod\b|\brpk\b/i;
/** Files that contain no topic names. Changes to them never trigger a rescan. */
export const ignoredPathPattern =
  /\/(?:node_modules|\.git|target|dist|build)\/|\.(?:log|lock|tmp|class|png|jpe?g|gif|svg|zip|jar|map)$/;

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
