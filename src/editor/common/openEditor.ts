/** Opens files and diffs in an editor group where they do not cover the dashboard. */
import * as vscode from 'vscode';
import { chooseFileColumn } from './editorColumns.ts';

export function showTextDocument(
  source: vscode.Uri | vscode.TextDocument,
  options: vscode.TextDocumentShowOptions = {},
): Thenable<vscode.TextEditor> {
  const uri = source instanceof vscode.Uri ? source : source.uri;
  return vscode.window.showTextDocument(uri, { viewColumn: chooseFileColumn(uri), ...options });
}

/** Opens a file in its default editor, which may not be a text editor. */
export async function openResource(uri: vscode.Uri): Promise<void> {
  await vscode.commands.executeCommand('vscode.open', uri, { viewColumn: chooseFileColumn(uri) });
}

export async function showDiff(left: vscode.Uri, right: vscode.Uri, title?: string): Promise<void> {
  await vscode.commands.executeCommand('vscode.diff', left, right, title, { viewColumn: chooseFileColumn() });
}

/** Makes a text file's tab the active editor again, without moving the focus. Other tabs are ignored. */
export async function reactivateTab({ input, group, isPreview }: vscode.Tab): Promise<void> {
  if (!(input instanceof vscode.TabInputText)) return;
  const options = { viewColumn: group.viewColumn, preview: isPreview, preserveFocus: true };
  await vscode.window.showTextDocument(input.uri, options);
}
