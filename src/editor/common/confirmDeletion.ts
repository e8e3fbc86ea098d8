/** The dialog before an action that deletes or replaces data. */
import * as vscode from 'vscode';
import { showDialog } from './showNotice.ts';

/** VS Code makes the first button the default, so that button keeps the data, and Enter never deletes. */
export async function confirmDeletion(question: string, detail: string, action: string): Promise<boolean> {
  const keep = vscode.l10n.t('Keep Data');
  return (await showDialog('warning', question, detail, keep, action)) === action;
}
