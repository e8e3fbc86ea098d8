/**
 * A tree view that renders plain `TreeNode` data. On each update, it refreshes only the rows that changed.
 * It reads children and tooltips only on request, and builds nothing while it is hidden.
 */

import { setImmediate } from 'node:timers/promises';
import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import { PendingRefreshes } from '../../views/sidebar/pendingRefreshes.ts';
import { diffTrees, findPath, getTooltip, type Target, type TreeNode } from '../../views/sidebar/tree.ts';
import type { DisplayedRow } from '../commands/restoreLostRows.ts';
import { RowCommands } from './rowCommands.ts';

/**
 * The element that VS Code holds for a row and passes to commands. It stays the same object for as long as
 * the row exists.
 */
export interface RowHandle extends Target {
  readonly id: string;
}

/** Loads the missing data of an expanded row, and shows it before it resolves. */
type ChildLoader = (row: RowHandle) => Promise<void>;

/** Creates the tree views, and lists their rows for a command that has lost its own. */
export class TreePanes {
  readonly #panes: TreePane[] = [];

  create(viewId: string, loadChildren?: ChildLoader): TreePane {
    const pane = new TreePane(viewId, loadChildren);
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
  readonly #loadChildren: ChildLoader | undefined;
  /** Ends each waiting request of children. The key has the IDs of its row and that row's ancestors. */
  readonly #waiting = new Map<readonly string[], () => void>();
  readonly #handles = new Map<string, RowHandle>();
  readonly #commands: RowCommands;
  readonly #disposables = new DisposableStore();
  /** The rows whose children VS Code holds. */
  readonly #openIds = new Set<string>();
  /** VS Code retains the children of a collapsed row until it reads the row again. */
  readonly #collapsedIds = new Set<string>();
  /** The tooltips that VS Code has requested, by row ID. It caches them until the row is refreshed. */
  readonly #tooltips = new Map<string, string>();
  /** Set while the rows are outdated, because the view is hidden. */
  #build: (() => readonly TreeNode[]) | undefined;
  #roots: readonly TreeNode[] = [];
  /** The roots, and the children of the open rows. */
  readonly #nodes = new Map<string, TreeNode>();
  readonly #parents = new Map<string, string>();

  readonly onDidChangeTreeData = this.#changed.event;

  constructor(viewId: string, loadChildren?: ChildLoader) {
    this.#loadChildren = loadChildren;
    this.#commands = new RowCommands(viewId);
    this.view = vscode.window.createTreeView(viewId, {
      treeDataProvider: this,
      canSelectMany: true,
      showCollapseAll: true,
    });
    this.#disposables.addAll(
      this.view,
      this.#commands,
      this.#changed,
      this.view.onDidChangeVisibility(() => this.#update()),
      this.view.onDidCollapseElement(({ element }) => this.#collapsedIds.add(element.id)),
      this.view.onDidExpandElement(({ element }) => this.#collapsedIds.delete(element.id)),
    );
  }

  getTreeItem(handle: RowHandle): vscode.TreeItem {
    this.#pending.markRead(handle);
    for (const [path, cancel] of this.#waiting) if (path.includes(handle.id)) cancel();
    if (this.#collapsedIds.delete(handle.id)) this.#openIds.delete(handle.id);
    const node = this.#nodes.get(handle.id);
    return node === undefined ? new vscode.TreeItem('') : toTreeItem(node, this.#commands.get(node));
  }

  resolveTreeItem(item: vscode.TreeItem, { id }: RowHandle): vscode.TreeItem {
    const node = this.#nodes.get(id);
    if (node === undefined) return item;
    item.tooltip = getTooltip(node);
    this.#tooltips.set(id, item.tooltip);
    return item;
  }

  getChildren(handle?: RowHandle): RowHandle[] | Promise<RowHandle[]> {
    // The request can arrive before the event that the view is visible.
    this.#update();
    if (handle === undefined) return this.#roots.map((node) => this.#getHandle(node));
    // `onDidExpandElement` cannot start the loading, because it misses a row that expands during a refresh.
    const loading = this.#loadChildren?.(handle);
    this.#collapsedIds.delete(handle.id);
    const children = this.#listChildren(handle);
    const isMissing = children.length === 0 && this.#nodes.get(handle.id)?.view.collapsible === 'collapsed';
    return isMissing && loading !== undefined ? this.#awaitChildren(handle, loading) : children;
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

  /** Also searches below collapsed rows. */
  has(id: string): boolean {
    this.#update();
    return findPath(this.#roots, id) !== undefined;
  }

  /** Replaces the rows. A hidden view calls only the last `build`, when it needs the rows. */
  show(build: () => readonly TreeNode[]): void {
    this.#build = build;
    if (this.view.visible) this.#update();
  }

  /** Selects a row. Returns false if the view does not have it yet. */
  async reveal(id: string, { expand = false } = {}): Promise<boolean> {
    this.#update();
    const path = findPath(this.#roots, id) ?? [];
    const node = path.at(-1);
    if (node === undefined) return false;
    for (const ancestor of path.slice(0, -1)) this.#open(ancestor);
    const revealed = this.view.reveal(this.#getHandle(node), { select: true, focus: false, expand });
    return await Promise.resolve(revealed).then(
      () => true,
      () => false,
    );
  }

  dispose(): void {
    this.#disposables.dispose();
  }

  #listChildren({ id }: RowHandle): RowHandle[] {
    const parent = this.#nodes.get(id);
    if (parent === undefined) return [];
    this.#open(parent);
    return parent.children.map((node) => this.#getHandle(node));
  }

  /**
   * Returns no rows as soon as the row or an ancestor is refreshed, because all refreshes would wait for this
   * request. VS Code then repeats it, and would register these rows under a parent that it has discarded.
   */
  async #awaitChildren(handle: RowHandle, loading: Promise<void>): Promise<RowHandle[]> {
    const path: string[] = [];
    for (let row: RowHandle | undefined = handle; row; row = this.getParent(row)) path.push(row.id);
    const cancelled = new Promise<boolean>((resolve) => this.#waiting.set(path, () => resolve(false)));
    // The loaded data can itself start a refresh.
    const loaded = loading.then(() => setImmediate(true));
    const isCurrent = await Promise.race([cancelled, loaded]).finally(() => this.#waiting.delete(path));
    if (isCurrent) return this.#listChildren(handle);
    // VS Code caches the empty result if it arrives after the refresh, and then does not repeat the request.
    void loaded.then(() => this.#changed.fire([handle]));
    return [];
  }

  #update(): void {
    const build = this.#build;
    if (build === undefined) return;
    this.#build = undefined;
    const previousRoots = this.#roots;
    this.#roots = build();
    this.#indexRows();
    const { root, ids } = diffTrees(previousRoots, this.#roots, ({ id }) => this.#openIds.has(id));
    if (root) {
      for (const cancel of this.#waiting.values()) cancel();
      this.#changed.fire(undefined);
    }
    const changedIds = new Set([...ids, ...this.#removeOutdatedTooltips()]);
    const changed = [...changedIds].flatMap((id) => this.#handles.get(id) ?? []);
    const due = this.#pending.request(changed, performance.now());
    // VS Code would handle separate events in two refreshes.
    if (due.length > 0) this.#changed.fire(due);
  }

  #indexRows(): void {
    this.#nodes.clear();
    this.#parents.clear();
    for (const root of this.#roots) this.#add(root);
    this.#commands.update(this.#nodes);
    for (const collection of [this.#handles, this.#openIds, this.#collapsedIds, this.#tooltips]) {
      for (const id of collection.keys()) {
        if (!this.#nodes.has(id)) collection.delete(id);
      }
    }
  }

  #add(node: TreeNode): void {
    this.#nodes.set(node.id, node);
    if (this.#openIds.has(node.id)) this.#open(node);
  }

  #open(parent: TreeNode): void {
    this.#openIds.add(parent.id);
    for (const child of parent.children) {
      this.#parents.set(child.id, parent.id);
      this.#add(child);
    }
  }

  /** Returns the IDs of their rows. */
  #removeOutdatedTooltips(): readonly string[] {
    const ids: string[] = [];
    for (const [id, tooltip] of this.#tooltips) {
      const node = this.#nodes.get(id);
      if (node === undefined || getTooltip(node) === tooltip) continue;
      this.#tooltips.delete(id);
      ids.push(id);
    }
    return ids;
  }

  #getHandle(node: TreeNode): RowHandle {
    const existing = this.#handles.get(node.id);
    if (existing !== undefined) return existing;
    const handle = { id: node.id, ...node.target };
    this.#handles.set(node.id, handle);
    return handle;
  }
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
