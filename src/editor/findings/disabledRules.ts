/** The diagnosis rules that the project's cluster file turns off. They apply to every selected cluster. */
import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import { addToConfigList } from '../../formats/naming/configList.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import { findProjectFile, loadProjectFile } from '../clusters/projectFile.ts';
import { readWorkspaceText, writeWorkspaceText } from '../naming/workspaceText.ts';
import { findClusterFileFolder, requireProjectFolders, showClusterFile } from '../project/projectFolders.ts';

export class DisabledRules implements vscode.Disposable {
  readonly #log: vscode.LogOutputChannel;
  readonly #subscription: vscode.Disposable;
  /** Undefined until the first use, and after the file has changed. */
  #current: Promise<readonly string[]> | undefined;
  #lastValid: readonly string[] = [];

  constructor(log: vscode.LogOutputChannel, onDidChange: () => void) {
    this.#log = log;
    const watcher = vscode.workspace.createFileSystemWatcher(`**/${clusterFilePath}`);
    const invalidate = (): void => {
      this.#current = undefined;
      onDidChange();
    };
    this.#subscription = vscode.Disposable.from(
      watcher,
      watcher.onDidCreate(invalidate),
      watcher.onDidChange(invalidate),
      watcher.onDidDelete(invalidate),
      vscode.workspace.onDidGrantWorkspaceTrust(invalidate),
    );
  }

  /** While the file has errors, returns the rules of its last valid content. */
  read(): Promise<readonly string[]> {
    this.#current ??= this.#load();
    return this.#current;
  }

  /**
   * Adds the rule to the cluster file, which is created if necessary, and opens the file.
   * @throws {Error} if the file has errors, or the workspace has no trusted folder
   */
  async add(rule: string): Promise<void> {
    const existingFolder = findClusterFileFolder();
    const folder = existingFolder ?? requireProjectFolders()[0];
    if (folder === undefined) return;
    const file = vscode.Uri.joinPath(folder.uri, clusterFilePath);
    if (existingFolder !== undefined) await loadProjectFile(file.fsPath);
    const text = (await readWorkspaceText(file)) ?? '{}\n';
    await writeWorkspaceText(file, addToConfigList(text, 'disabledRules', [rule]));
    this.#current = undefined;
    await showClusterFile(folder);
  }

  dispose(): void {
    this.#subscription.dispose();
  }

  async #load(): Promise<readonly string[]> {
    const path = findProjectFile(this.#log);
    try {
      this.#lastValid = path === undefined ? [] : ((await loadProjectFile(path)).content.disabledRules ?? []);
    } catch (error) {
      this.#log.warn(errorMessage(error));
    }
    return this.#lastValid;
  }
}
