/**
 * Prompts for the rows of a menu command if VS Code has lost them. While it redraws a row, it passes
 * undefined instead of each row below it (`extHostTreeViews.ts`), and no API reports the clicked row. The
 * command must not fall back to a default then, such as the dashboard's previous topic or all brokers.
 */
import * as vscode from 'vscode';
import type { CommandEntry, MenuItem } from '../../views/commands/entry.ts';
import { submenuTable } from '../../views/commands/table.ts';
import type { PickItem } from '../../views/dashboard/host/dashboardHost.ts';
import type { TreeNode } from '../../views/sidebar/tree.ts';
import { pick, pickMany } from '../common/quickInputs.ts';
import { showNotice } from '../common/showNotice.ts';

/** A row that a view has displayed. */
export interface DisplayedRow {
  readonly node: TreeNode;
  readonly parent: TreeNode | undefined;
}

/** A row's menu passes the clicked row and the selection. */
export function hasLostRow({ target, menus = [] }: CommandEntry, args: readonly unknown[]): boolean {
  // A title bar passes the same arguments if no row has the focus. Its commands need no row.
  const isRowCommand = listRowContexts(menus).length > 0 && !menus.some(({ menu }) => menu === 'view/title');
  const [row, selection = []] = args;
  if (target === undefined || !isRowCommand || args.length !== 2 || !Array.isArray(selection)) return false;
  return row === undefined || (target === 'topics' && selection.includes(undefined));
}

/** Returns the command's arguments, or undefined if the user cancels. */
export async function restoreLostRows(
  { target, menus = [] }: CommandEntry,
  [, selection]: readonly unknown[],
  rows: readonly DisplayedRow[],
): Promise<readonly unknown[] | undefined> {
  const items = new Map<string, PickItem<Pick<TreeNode, 'target'>>>();
  for (const { node, parent } of rows) {
    const key = JSON.stringify(node.target);
    if (items.has(key) || !isOffered(menus, node.view.context)) continue;
    items.set(key, { label: node.view.label, description: parent?.view.label ?? '', value: node });
  }
  if (items.size === 0) return void showNotice('info', vscode.l10n.t('This row no longer exists.'));
  // Even a single row needs a confirmation, because the clicked row may have been deleted.
  const entries = [...items.values()];
  const options = { title: vscode.l10n.t('Select the row for this command'), matchOnDescription: true };
  const isMultiple = target === 'topics' && selection !== undefined;
  const picked = isMultiple ? await pickMany(entries, options) : await pick(entries, options);
  const targets = [picked ?? []].flat().map((item) => item.target);
  return targets.length === 0 ? undefined : [targets[0], targets];
}

function isOffered(menus: readonly MenuItem[], context: string): boolean {
  return listRowContexts(menus).some((rowContext) =>
    rowContext instanceof RegExp ? rowContext.test(context) : rowContext === context,
  );
}

/** Returns the context values of the rows that have these menu items, also in a submenu. */
function listRowContexts(menus: readonly MenuItem[]): readonly (string | RegExp)[] {
  return menus.flatMap(({ menu, rowContext }) => {
    const submenu = Object.entries(submenuTable).find(([id]) => id === menu)?.[1];
    return submenu === undefined ? (rowContext ?? []) : listRowContexts(submenu.menus);
  });
}
