/**
 * Provides the command that a click on a row runs. VS Code discards a command's arguments as soon as it
 * starts to redraw the row or a parent, and a click then fails with "Actual command not found". Each row
 * that needs an argument therefore gets its own command, which lasts as long as the row.
 */
import * as vscode from 'vscode';
import type { TreeNode } from '../../views/sidebar/tree.ts';

export class RowCommands implements vscode.Disposable {
  readonly #viewId: string;
  readonly #registrations = new Map<string, vscode.Disposable>();
  #nodes: ReadonlyMap<string, TreeNode> = new Map();

  constructor(viewId: string) {
    this.#viewId = viewId;
  }

  /** Returns undefined if the row has no command. */
  get(node: TreeNode): vscode.Command | undefined {
    const { command, label: title } = node.view;
    if (command === undefined) return undefined;
    if (getArgument(node) === undefined) return { command, title };
    // The underscore marks the command as internal.
    const rowCommand = `_${this.#viewId}.${node.id}`;
    if (!this.#registrations.has(node.id)) {
      const registration = vscode.commands.registerCommand(rowCommand, () => this.#run(node.id));
      this.#registrations.set(node.id, registration);
    }
    return { command: rowCommand, title };
  }

  /** Takes the current rows by ID, and unregisters the commands of all others. */
  update(nodes: ReadonlyMap<string, TreeNode>): void {
    this.#nodes = nodes;
    for (const [id, registration] of this.#registrations) {
      if (nodes.has(id)) continue;
      registration.dispose();
      this.#registrations.delete(id);
    }
  }

  dispose(): void {
    this.update(new Map());
  }

  async #run(id: string): Promise<void> {
    const node = this.#nodes.get(id);
    if (node?.view.command !== undefined)
      await vscode.commands.executeCommand(node.view.command, getArgument(node));
  }
}

function getArgument({ target, view }: TreeNode): unknown {
  return view.passesTarget ? target : view.argument;
}
