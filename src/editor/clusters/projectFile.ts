/** Finds and loads the workspace's cluster file, and shows the errors that it causes. */

import { existsSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import { listAncestors } from '../../base/files/listAncestors.ts';
import { type ClusterFile, clusterFilePath } from '../../services/project/clusterFile.ts';
import { describeIgnoredFiles } from '../../services/project/describeIgnoredFiles.ts';
import type { LoadedClusterFile } from '../../services/project/loadClusterFile.ts';
import type { FileDeclarations } from '../../services/project/parseDeclarations.ts';
import { requireValidEntries } from '../../services/project/topicDeclaration.ts';
import { readTextFile } from '../../services/run/textFile.ts';
import type { UnusedClusterFile } from '../../views/sidebar/unusedClusterFileNodes.ts';
import { isCanceled } from '../common/isCanceled.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { showNotice } from '../common/showNotice.ts';

/** Each warning appears once per window. */
const shownWarnings = new Set<string>();

export function listWorkspaceRoots(): readonly string[] {
  const folders = vscode.workspace.workspaceFolders ?? [];
  return folders.filter(({ uri }) => uri.scheme === 'file').map(({ uri }) => uri.fsPath);
}

/** Returns the cluster file of the first workspace folder that has one, unless the workspace is untrusted. */
export function findProjectFile(log: vscode.LogOutputChannel): string | undefined {
  warnOfIgnoredFiles(log);
  const [path, ...others] = listClusterFiles();
  if (path !== undefined && !vscode.workspace.isTrusted) {
    log.warn(`ignoring ${path}, because the workspace is not trusted`);
    return undefined;
  }
  for (const other of others) log.info(`ignoring ${other}, because an earlier folder has a cluster file`);
  return path;
}

/** Returns the cluster file that the command line finds above the workspace, if the workspace has none. */
export function findUnusedClusterFile(): UnusedClusterFile | undefined {
  const hasFile = (folder: string) => existsSync(join(folder, clusterFilePath));
  const roots = listWorkspaceRoots();
  if (roots.some(hasFile)) return undefined;
  const root = roots.flatMap(listAncestors).find(hasFile);
  if (root === undefined) return undefined;
  return { path: join(root, clusterFilePath), rootUri: vscode.Uri.file(root) };
}

function listClusterFiles(): readonly string[] {
  return listWorkspaceRoots()
    .map((root) => join(root, clusterFilePath))
    .filter(existsSync);
}

function warnOfIgnoredFiles(log: vscode.LogOutputChannel): void {
  for (const warning of listWorkspaceRoots().flatMap((root) => describeIgnoredFiles(root, vscode.l10n))) {
    if (shownWarnings.has(warning)) continue;
    shownWarnings.add(warning);
    log.warn(warning);
    void showNotice('warning', warning);
  }
}

/** @throws {Error} with one line for each problem */
export async function loadProjectFile(path: string): Promise<LoadedClusterFile> {
  const { loadCheckedFile } = await import('../../services/threads/projectBundle.ts');
  return await loadCheckedFile(path, vscode.l10n);
}

/** Returns the workspace's cluster file with its unsaved edits, which a rename can leave. */
export async function readEditedDeclarations(): Promise<(LoadedClusterFile & FileDeclarations) | undefined> {
  const path = vscode.workspace.isTrusted ? listClusterFiles()[0] : undefined;
  if (path === undefined) return undefined;
  const edited = vscode.workspace.textDocuments.find(({ uri, isDirty }) => isDirty && uri.fsPath === path);
  const file = edited ? { text: edited.getText() } : await readTextFile(path, undefined, vscode.l10n);
  const { parseDeclarations } = await import('../../services/threads/projectBundle.ts');
  return { ...parseDeclarations(file, vscode.l10n), path, root: dirname(dirname(path)) };
}

/**
 * Returns the declarations of the edited file. They are empty without a file.
 * @throws {Error} if an entry of the topic is invalid
 */
export async function readEditedFile(topic: string): Promise<ClusterFile> {
  const file = await readEditedDeclarations();
  return file === undefined ? {} : requireValidEntries(file, topic, vscode.l10n);
}

/**
 * Logs the error, and shows its first line. If the line starts with `path:line:`, the button opens that
 * position, which may be in a seed file or a schema. Otherwise it opens the cluster file.
 * @param describe returns the text of the notification
 */
export async function notifyFileError(
  error: unknown,
  clusterFile: string,
  log: vscode.LogOutputChannel,
  describe: (reason: string) => string,
): Promise<void> {
  if (isCanceled(error)) return;
  log.error(errorMessage(error));
  const root = dirname(dirname(clusterFile));
  const [reason = ''] = errorMessage(error).split('\n');
  const [, path, line] = /^(.+?):(\d+):/.exec(reason) ?? [];
  const hasPosition = path !== undefined && existsSync(resolve(root, path));
  const open = vscode.l10n.t('Open File');
  const showLog = vscode.l10n.t('Show Log');
  const choice = await showNotice('error', describe(reason.replace(root + sep, '')), open, showLog);
  if (choice === showLog) log.show(true);
  if (choice !== open) return;
  const position = new vscode.Position(hasPosition ? Math.max(0, Number(line) - 1) : 0, 0);
  await showTextDocument(vscode.Uri.file(hasPosition ? resolve(root, path) : clusterFile), {
    selection: new vscode.Range(position, position),
  });
}
