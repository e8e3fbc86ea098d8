/**
 * Says something about a file, and opens it for who wants to mend it. With a button the editor shows the
 * whole sentence.
 */
import * as vscode from 'vscode';
import type { TextEncoding } from '../../../base/decodeText.ts';

export interface FileToOpen {
  readonly uri: vscode.Uri;
  /** From 1 on. */
  readonly line?: number;
  /** Where the editor would not find it out by itself. */
  readonly encoding?: TextEncoding;
}

export async function showFileMessage(
  severity: 'error' | 'warning',
  message: string,
  { uri, line = 1, encoding }: FileToOpen,
): Promise<void> {
  const open = vscode.l10n.t('Open File');
  const choice =
    severity === 'error'
      ? await vscode.window.showErrorMessage(message, open)
      : await vscode.window.showWarningMessage(message, open);
  if (choice !== open) return;
  const options = encoding === undefined ? {} : { encoding };
  const document = await vscode.workspace.openTextDocument(uri, options);
  const start = new vscode.Position(line - 1, 0);
  await vscode.window.showTextDocument(document, { selection: new vscode.Range(start, start) });
}
