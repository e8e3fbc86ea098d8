/**
 * Shows an error or warning about a file, with a button that opens the file. The button also makes VS Code
 * show the message in full.
 */
import * as vscode from 'vscode';
import { showTextDocument } from '../../common/openEditor.ts';
import { showNotice } from '../../common/showNotice.ts';

export interface FileToOpen {
  readonly uri: vscode.Uri;
  /** One-based. */
  readonly line?: number;
}

export async function showFileMessage(
  severity: 'error' | 'warning',
  message: string,
  { uri, line = 1 }: FileToOpen,
): Promise<void> {
  const open = vscode.l10n.t('Open File');
  if ((await showNotice(severity, message, open)) !== open) return;
  const document = await vscode.workspace.openTextDocument(uri);
  const start = new vscode.Position(line - 1, 0);
  await showTextDocument(document, { selection: new vscode.Range(start, start) });
}
