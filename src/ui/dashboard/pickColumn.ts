/**
 * Asks for a column of the Messages view: a field that its messages have, or any expression that is typed.
 */
import * as vscode from 'vscode';
import { compilePart } from '../../messages/expression.ts';

interface ColumnItem extends vscode.QuickPickItem {
  /** undefined for an expression that is not valid. */
  readonly path: string | undefined;
}

/** undefined when the user turns back. */
export async function pickColumn(paths: readonly string[]): Promise<string | undefined> {
  const picker = vscode.window.createQuickPick<ColumnItem>();
  const known = paths.map((path) => ({ label: path, path }));
  picker.title = vscode.l10n.t('Add Column');
  picker.placeholder = vscode.l10n.t('Choose a field, or enter an expression such as {0}', 'value.orderId');
  picker.items = known;
  return await new Promise((resolve) => {
    picker.onDidChangeValue((value) => {
      const typed = value.trim();
      picker.items = typed === '' || paths.includes(typed) ? known : [...known, typedItem(typed)];
    });
    picker.onDidAccept(() => {
      const path = picker.selectedItems[0]?.path;
      if (path !== undefined) {
        resolve(path);
        picker.hide();
      }
    });
    picker.onDidHide(() => {
      resolve(undefined);
      picker.dispose();
    });
    picker.show();
  });
}

function typedItem(typed: string): ColumnItem {
  const compiled = compilePart(typed);
  return 'error' in compiled
    ? { label: typed, description: compiled.error.detail, path: undefined, alwaysShow: true }
    : { label: typed, description: vscode.l10n.t('as entered'), path: typed, alwaysShow: true };
}
