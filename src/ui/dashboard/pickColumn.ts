/**
 * Prompts for a new column in the Messages view. The user selects a field of the messages or enters an
 * expression.
 */
import * as vscode from 'vscode';
import { compileSelector } from '../../messages/expression.ts';

interface ColumnItem extends vscode.QuickPickItem {
  /** Undefined if the expression is invalid. */
  readonly path: string | undefined;
}

/** Returns undefined if the user cancels. */
export async function pickColumn(paths: readonly string[]): Promise<string | undefined> {
  const picker = vscode.window.createQuickPick<ColumnItem>();
  const fieldItems = paths.map((path) => ({ label: path, path }));
  picker.title = vscode.l10n.t('Add Column');
  picker.placeholder = vscode.l10n.t('Select a field, or enter an expression such as {0}', 'value.orderId');
  picker.items = fieldItems;
  return await new Promise((resolve) => {
    picker.onDidChangeValue((value) => {
      const input = value.trim();
      picker.items =
        input === '' || paths.includes(input) ? fieldItems : [...fieldItems, expressionItem(input)];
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

function expressionItem(input: string): ColumnItem {
  const compiled = compileSelector(input);
  return 'error' in compiled
    ? { label: input, description: compiled.error.detail, path: undefined, alwaysShow: true }
    : { label: input, description: vscode.l10n.t('as entered'), path: input, alwaysShow: true };
}
