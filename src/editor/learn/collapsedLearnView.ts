/**
 * Shows Learn collapsed in a workspace that uses Kafka, until the user opens it there. VS Code has no API to
 * collapse a view, and it expands an initially collapsed view only to its minimum height. The manifest
 * therefore has an empty, collapsed placeholder, which is replaced by the real view when it is expanded.
 */
import * as vscode from 'vscode';

const placeholderId = 'eddy.learnCollapsed';
const focusCommand = 'eddy.learn.focus';
/** The key in the workspace state, and the context key of the views' `when` clauses. */
const wasOpenedKey = 'eddy.learn.wasOpened';

export class CollapsedLearnView implements vscode.Disposable {
  readonly #workspaceState: vscode.Memento;
  /** Set until the user opens Learn. */
  #placeholder: vscode.Disposable | undefined;

  constructor(workspaceState: vscode.Memento) {
    this.#workspaceState = workspaceState;
    if (workspaceState.get(wasOpenedKey, false)) {
      void vscode.commands.executeCommand('setContext', wasOpenedKey, true);
      return;
    }
    const treeDataProvider = { getChildren: () => [], getTreeItem: (item: vscode.TreeItem) => item };
    const view = vscode.window.createTreeView(placeholderId, { treeDataProvider });
    this.#placeholder = vscode.Disposable.from(
      view,
      view.onDidChangeVisibility(({ visible }) => visible && this.#focus()),
      // VS Code's own command does nothing while the `when` clause hides the view.
      vscode.commands.registerCommand(focusCommand, (...args) => this.#focus(...args)),
    );
  }

  /** Shows the real view from now on. VS Code then stores whether the user expands, collapses or hides it. */
  async replace(): Promise<void> {
    if (this.#placeholder === undefined) return;
    this.dispose();
    await vscode.commands.executeCommand('setContext', wasOpenedKey, true);
    await this.#workspaceState.update(wasOpenedKey, true);
  }

  dispose(): void {
    this.#placeholder?.dispose();
    this.#placeholder = undefined;
  }

  async #focus(...args: readonly unknown[]): Promise<void> {
    await this.replace();
    await vscode.commands.executeCommand(focusCommand, ...args);
  }
}
