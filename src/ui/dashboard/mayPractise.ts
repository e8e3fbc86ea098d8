/** Asks before practice consumers join a group that others use. */
import * as vscode from 'vscode';

/** @param waiting messages that the group has not read yet */
export async function mayPractise(group: string, waiting: number): Promise<boolean> {
  const { t } = vscode.l10n;
  const question = t('Let practice consumers join {0}?', group);
  const detail = t(
    'They are members like those of your application: they read its messages (up to {0} wait now) and commit them, and your application will not get those. For practice alone, choose a group of another name.',
    waiting,
  );
  const action = t('Join');
  return (await vscode.window.showWarningMessage(question, { modal: true, detail }, action)) === action;
}
