/** Input boxes that keep their text when the focus moves, for example to copy a value from a file. */
import * as vscode from 'vscode';

export function showInputBox(options: vscode.InputBoxOptions): Thenable<string | undefined> {
  return vscode.window.showInputBox({ ...options, ignoreFocusOut: true });
}

export function createInputBox(): vscode.InputBox {
  const box = vscode.window.createInputBox();
  box.ignoreFocusOut = true;
  return box;
}
