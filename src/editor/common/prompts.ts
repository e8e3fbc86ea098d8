/**
 * Input boxes and quick picks that stay open when the focus moves. The user may copy a value from a file.
 * Also, a webview takes the focus back some time after a prompt closes, when the next one can already be
 * open. That prompt then receives no keys. If I/O and another prompt follow a list, use `pick` instead.
 */
import * as vscode from 'vscode';

export function showInputBox(options: vscode.InputBoxOptions): Thenable<string | undefined> {
  return vscode.window.showInputBox({ ...options, ignoreFocusOut: true });
}

export function createInputBox(): vscode.InputBox {
  const box = vscode.window.createInputBox();
  box.ignoreFocusOut = true;
  return box;
}

/** The cast preserves the overloads of VS Code's function. */
export const showQuickPick = ((
  items: readonly string[],
  options?: vscode.QuickPickOptions,
  token?: vscode.CancellationToken,
) =>
  vscode.window.showQuickPick(
    items,
    { ignoreFocusOut: true, ...options },
    token,
  )) as typeof vscode.window.showQuickPick;

export function createQuickPick<Item extends vscode.QuickPickItem>(): vscode.QuickPick<Item> {
  const picker = vscode.window.createQuickPick<Item>();
  picker.ignoreFocusOut = true;
  return picker;
}
