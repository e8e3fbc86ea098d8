/** The confirmation dialog of the commands that replace files or data. */
import * as vscode from 'vscode';

export async function confirm(question: string, detail: string, action: string): Promise<boolean> {
  return (await vscode.window.showWarningMessage(question, { modal: true, detail }, action)) === action;
}
