/** Finds and watches the nearest `.eddy/naming.json` in or above a workspace folder. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as vscode from 'vscode';
import { listAncestors } from '../../base/files/listAncestors.ts';
import { teamConfigPath } from '../../formats/naming/teamConfig.ts';

/** Returns the folder that has the file. If there is none, returns the workspace folder's own URI. */
export function findConfigRoot({ uri }: vscode.WorkspaceFolder): vscode.Uri {
  return [uri, ...listParents(uri)].find(({ fsPath }) => existsSync(join(fsPath, teamConfigPath))) ?? uri;
}

export function watchTeamConfig(folder: vscode.WorkspaceFolder, listener: () => void): vscode.Disposable {
  // The deletion of a folder is reported only for the folder itself.
  const patterns = ['.eddy', teamConfigPath].map((path) => new vscode.RelativePattern(folder, path));
  for (const parent of listParents(folder.uri)) {
    if (!['.git', '.eddy'].some((name) => existsSync(join(parent.fsPath, name)))) continue;
    // A pattern with a slash would watch the whole parent recursively.
    patterns.push(new vscode.RelativePattern(parent, '.eddy'));
    patterns.push(new vscode.RelativePattern(vscode.Uri.joinPath(parent, '.eddy'), 'naming.json'));
  }
  const watchers = patterns.map((pattern) => vscode.workspace.createFileSystemWatcher(pattern));
  for (const watcher of watchers) {
    watcher.onDidChange(listener);
    watcher.onDidCreate(listener);
    watcher.onDidDelete(listener);
  }
  return vscode.Disposable.from(...watchers);
}

function listParents(uri: vscode.Uri): readonly vscode.Uri[] {
  const parents = uri.scheme === 'file' ? listAncestors(uri.fsPath).slice(1) : [];
  return parents.map((_, index) => vscode.Uri.joinPath(uri, '../'.repeat(index), '..'));
}
