/**
 * Shows a text in the status bar, in a dialog, or in a notification whose point is visible without a click.
 * No other file does, so that every text is escaped.
 */
import { sep } from 'node:path';
import * as vscode from 'vscode';
import type { NoticeSeverity, Severity } from '../../views/dashboard/host/dashboardHost.ts';
import { escapeLinksAndIcons } from './escapeLinksAndIcons.ts';

const showMessage = {
  info: 'showInformationMessage',
  warning: 'showWarningMessage',
  error: 'showErrorMessage',
} as const satisfies Record<Severity, keyof typeof vscode.window>;

/** The approximate capacity of one line. Bytes account for the greater width of Korean characters. */
const maxLineBytes = 55;
const statusLifetimeMs = 10_000;

/** Reports a complete success that needs no further step. */
export function showStatus(message: string): void {
  vscode.window.setStatusBarMessage(`$(check) ${escapeLinksAndIcons(message)}`, statusLifetimeMs);
}

/** Sets the text of an item. Only an icon at its start is shown as an icon. */
export function setStatusText(item: vscode.StatusBarItem, text: string): void {
  const icon = /^\$\([\w~-]+\) /.exec(text)?.[0] ?? '';
  item.text = icon + escapeLinksAndIcons(text.slice(icon.length));
}

/** Shows a modal dialog, whose texts VS Code never interprets. The first action is the default. */
export async function showDialog<Action extends string>(
  severity: Severity,
  message: string,
  detail: string | undefined,
  ...actions: readonly Action[]
): Promise<Action | undefined> {
  const options = detail ? { modal: true, detail } : { modal: true };
  return await vscode.window[showMessage[severity]](message, options, ...actions);
}

export async function copyWithStatus(text: string): Promise<void> {
  await vscode.env.clipboard.writeText(text);
  showStatus(vscode.l10n.t('Copied {0}', text.replace(/\n.*/s, ' …')));
}

/**
 * Resolves with the selected action. VS Code cuts a notification without buttons after one line, so a longer
 * one gets a Close button. An error does not, because with a button it would never disappear by itself.
 */
export async function showNotice<Action extends string>(
  severity: NoticeSeverity,
  message: string,
  ...actions: readonly Action[]
): Promise<Action | undefined> {
  const text = removeWorkspacePath(message);
  if (severity === 'status') return void showStatus(text);
  const needsButton = actions.length === 0 && severity !== 'error' && Buffer.byteLength(text) > maxLineBytes;
  const buttons = needsButton ? [vscode.l10n.t('Close')] : actions;
  const choice = await vscode.window[showMessage[severity]](escapeLinksAndIcons(text), ...buttons);
  return actions.find((action) => action === choice);
}

/** Makes a leading path relative. With several folders, it starts with the name of its folder. */
function removeWorkspacePath(message: string): string {
  const folders = vscode.workspace.workspaceFolders ?? [];
  const folder = folders.find(({ uri }) => message.startsWith(uri.fsPath + sep));
  if (folder === undefined) return message;
  const rest = message.slice(folder.uri.fsPath.length + sep.length);
  return folders.length === 1 ? rest : folder.name + sep + rest;
}
