/** Stores the topic and the other choices with which each file was last published. */
import * as vscode from 'vscode';
import type { TextChoices } from '../../views/dashboard/publish/publishText.ts';

interface StoredTarget extends TextChoices {
  readonly path: string;
  readonly fsPath: string;
}

const stateKey = 'eddy.publish.fileTargets';
const maxFiles = 200;

export class FileTargets {
  readonly #workspaceState: vscode.Memento;

  constructor(workspaceState: vscode.Memento) {
    this.#workspaceState = workspaceState;
    this.#updateContext();
  }

  get(uri: vscode.Uri): TextChoices | undefined {
    return this.#list().find(({ path }) => path === uri.path);
  }

  async set({ scheme, path, fsPath }: vscode.Uri, target: TextChoices): Promise<void> {
    // The next untitled file gets the same name.
    if (scheme === 'untitled') return;
    const others = this.#list().filter((stored) => stored.path !== path);
    await this.#workspaceState.update(stateKey, [{ ...target, path, fsPath }, ...others].slice(0, maxFiles));
    this.#updateContext();
  }

  #list(): readonly StoredTarget[] {
    return this.#workspaceState.get<readonly StoredTarget[]>(stateKey) ?? [];
  }

  /** In a `when` clause, `resourcePath` is `fsPath` in a local window and `path` in a remote one. */
  #updateContext(): void {
    const paths = this.#list().flatMap(({ path, fsPath }) => [path, fsPath]);
    void vscode.commands.executeCommand('setContext', 'eddy.publishedPaths', paths);
  }
}
