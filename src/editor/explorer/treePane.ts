/**
 * A tree view that renders plain `TreeNode` data. On each update, it refreshes only the rows that changed.
 */

import * as vscode from 'vscode';
import { PendingRefreshes } from '../../views/sidebar/pendingRefreshes.ts';
import { diffTrees, indexTree, type Target, type TreeNode } from '../../views/sidebar/tree.ts';
import type { DisplayedRow } from '../commands/restoreLostRows.ts';
import { RowCommands } from './rowCommands.ts';

/**
 * The element that VS Code holds for a row and passes to commands. It stays the same object for as long as
 * the row exists.
 */
export interface RowHandle extends Target {
  readonly id: string;
}

/** Creates the tree views, and lists their rows for a command that has lost its own. */
export class TreePanes {
  readonly #panes: TreePane[] = [];

  create(viewId: string): TreePane {
    const pane = new TreePane(viewId);
    this.#panes.push(pane);
    return pane;
  }

  listRows(): DisplayedRow[] {
    return this.#panes.flatMap((pane) => pane.listRows());
  }
}

export class TreePane implements vscode.TreeDataProvider<RowHandle>, vscode.Disposable {
  readonly view: vscode.TreeView<RowHandle>;
  readonly #changed = new vscode.EventEmitter<RowHandle[] | undefined>();
  readonly #pending = new PendingRefreshes();
  readonly #childrenRequested = new vscode.EventEmitter<RowHandle>();
  readonly #handles = new Map<string, RowHandle>();
  readonly #commands: RowCommands;
  #roots: readonly TreeNode[] = [];
  #nodes: ReadonlyMap<string, TreeNode> = new Map();
  #parents: ReadonlyMap<string, string> = new Map();

  readonly onDidChangeTreeData = this.#changed.event;
  /**
   * Fires when VS Code requests a row's children, which means that the row is expanded. `onDidExpandElement`
   * can miss a row that expands during a refresh.
   */
  readonly onDidRequestChildren = this.#childrenRequested.event;

  constructor(viewId: string) {
    this.#commands = new RowCommands(viewId);
    this.view = vscode.window.createTreeView(viewId, {
      treeDataProvider: this,
      canSelectMany: true,
      showCollapseAll: true,
    });
  }

  getTreeItem(handle: RowHandle): vscode.TreeItem {
    this.#pending.markRead(handle);
    const node = this.#nodes.get(handle.id);
    return node === undefined ? new vscode.TreeItem('') : toTreeItem(node, this.#commands.get(node));
  }

  getChildren(handle?: RowHandle): RowHandle[] {
    if (handle !== undefined) this.#childrenRequested.fire(handle);
    const nodes = handle === undefined ? this.#roots : (this.#nodes.get(handle.id)?.children ?? []);
    return nodes.map((node) => this.#getHandle(node));
  }

  getParent(handle: RowHandle): RowHandle | undefined {
    const parent = this.#nodes.get(this.#parents.get(handle.id) ?? '');
    return parent === undefined ? undefined : this.#getHandle(parent);
  }

  /** The rows that have been passed to VS Code. */
  get handles(): readonly RowHandle[] {
    return [...this.#handles.values()];
  }

  listRows(): DisplayedRow[] {
    return [...this.#nodes.values()]
      .filter(({ id }) => this.#handles.has(id))
      .map((node) => ({ node, parent: this.#nodes.get(this.#parents.get(node.id) ?? '') }));
  }

  /** Skips an equal text, because each assignment redraws the view's header. */
  setDescription(description: string): void {
    if (this.view.description !== description) this.view.description = description;
  }

  has(id: string): boolean {
    return this.#nodes.has(id);
  }

  show(roots: readonly TreeNode[]): void {
    const previousRoots = this.#roots;
    this.#roots = roots;
    this.#nodes = indexTree(roots);
    this.#parents = indexParents(roots);
    this.#commands.update(this.#nodes);
    for (const id of this.#handles.keys()) {
      if (!this.#nodes.has(id)) this.#handles.delete(id);
    }
    const { root, ids } = diffTrees(previousRoots, roots);
    if (root) this.#changed.fire(undefined);
    const changed = ids.flatMap((id) => this.#handles.get(id) ?? []);
    const due = this.#pending.request(changed, performance.now());
    // VS Code would handle separate events in two refreshes.
    if (due.length > 0) this.#changed.fire(due);
  }

  /** Selects a row. Returns false if the view does not have it yet. */
  async reveal(id: string): Promise<boolean> {
    const node = this.#nodes.get(id);
    if (node === undefined) return false;
    const revealed = this.view.reveal(this.#getHandle(node), { select: true, focus: false });
    return await Promise.resolve(revealed).then(
      () => true,
      () => false,
    );
  }

  dispose(): void {
    this.view.dispose();
    this.#commands.dispose();
    this.#changed.dispose();
    this.#childrenRequested.dispose();
  }

  #getHandle(node: TreeNode): RowHandle {
    const existing = this.#handles.get(node.id);
    if (existing !== undefined) return existing;
    const handle = { id: node.id, ...node.target };
    this.#handles.set(node.id, handle);
    return handle;
  }
}

function indexParents(roots: readonly TreeNode[]): ReadonlyMap<string, string> {
  const parents = new Map<string, string>();
  const visit = (node: TreeNode): void => {
    for (const child of node.children) {
      parents.set(child.id, node.id);
      visit(child);
    }
  };
  roots.forEach(visit);
  return parents;
}

function toTreeItem({ id, view }: TreeNode, command: vscode.Command | undefined): vscode.TreeItem {
  const item = new vscode.TreeItem(view.shortLabel ?? view.label, collapsibleStates[view.collapsible]);
  item.id = id;
  if (view.icon !== undefined) {
    const color = view.color === undefined ? undefined : new vscode.ThemeColor(view.color);
    item.iconPath = new vscode.ThemeIcon(view.icon, color);
  }
  item.contextValue = view.context;
  item.accessibilityInformation = { label: view.accessibilityLabel };
  if (view.description !== undefined) {
    item.description = view.description;
  }
  if (view.tooltip !== undefined) {
    item.tooltip = view.tooltip;
  }
  if (command !== undefined) {
    item.command = command;
  }
  return item;
}

const collapsibleStates = {
  none: vscode.TreeItemCollapsibleState.None,
  collapsed: vscode.TreeItemCollapsibleState.Collapsed,
  expanded: vscode.TreeItemCollapsibleState.Expanded,
};
