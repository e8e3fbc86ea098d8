/** Stores the topic and the key with which each file was last published. */
import * as vscode from 'vscode';

/** A fixed key, or the path of the field that contains the key. An empty text means no key. */
export type KeySource = { readonly text: string } | { readonly field: string };

export interface FileTarget {
  readonly topic: string;
  readonly key: KeySource;
}

interface StoredTarget extends FileTarget {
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

  get(uri: vscode.Uri): FileTarget | undefined {
    return this.#list().find(({ path }) => path === uri.path);
  }

  async set({ scheme, path, fsPath }: vscode.Uri, target: FileTarget): Promise<void> {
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
