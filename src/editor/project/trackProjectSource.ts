/**
 * Maintains the context key `eddy.project.source`, which selects the welcome view. Compose files are searched
 * only while the Kafka view is visible, because most windows never show it.
 */
import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import { packageFolders, toFolderGlob } from '../../base/files/skippedFolders.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import type { VisibleView } from '../clusters/startOnOpen.ts';
import { listComposeFiles } from './importFromCompose.ts';
import { findClusterFileFolder, listProjectFolders } from './projectFolders.ts';

/** A Compose file can have any name. */
const composePattern = '**/*.{yml,yaml}';
/** A checkout or an install can change many files. */
const debounceMs = 300;

export function trackProjectSource(view: VisibleView, log: vscode.LogOutputChannel): vscode.Disposable {
  let timer: NodeJS.Timeout | undefined;
  let latestUpdate = 0;
  const update = async (): Promise<void> => {
    const id = ++latestUpdate;
    const hasClusterFile = findClusterFileFolder() !== undefined;
    const hasCompose = !hasClusterFile && view.isVisible && (await hasComposeFile(log));
    const source = hasClusterFile ? 'clusterFile' : hasCompose && 'composeFile';
    if (id === latestUpdate)
      await vscode.commands.executeCommand('setContext', 'eddy.project.source', source);
  };
  const scheduleUpdate = (): void => {
    clearTimeout(timer);
    timer = setTimeout(update, debounceMs);
  };
  // The deletion of a folder is reported only for the folder itself.
  const watchers = [composePattern, `**/${clusterFilePath}`, '**/.eddy'].map((pattern) =>
    vscode.workspace.createFileSystemWatcher(pattern),
  );
  void update();
  return vscode.Disposable.from(
    ...watchers.flatMap((watcher) => [
      watcher,
      watcher.onDidCreate(scheduleUpdate),
      watcher.onDidChange(scheduleUpdate),
      watcher.onDidDelete(scheduleUpdate),
    ]),
    view.onDidChangeVisibility(() => view.isVisible && update()),
    vscode.workspace.onDidChangeWorkspaceFolders(update),
    vscode.workspace.onDidGrantWorkspaceTrust(update),
    { dispose: () => clearTimeout(timer) },
  );
}

async function hasComposeFile(log: vscode.LogOutputChannel): Promise<boolean> {
  if (listProjectFolders().length === 0) return false;
  try {
    // Search by name first, so that the importer is not loaded for a workspace without YAML.
    const candidates = await vscode.workspace.findFiles(composePattern, toFolderGlob(packageFolders), 1);
    return candidates.length > 0 && (await listComposeFiles()).length > 0;
  } catch (error) {
    log.warn(`could not search for Compose files: ${errorMessage(error)}`);
    return false;
  }
}
