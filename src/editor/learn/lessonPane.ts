/**
 * Gives an open lesson more height than the list of lessons. VS Code has no API to resize a view, but it
 * applies the size of each view when one appears. The manifest therefore has a second, taller Learn view,
 * which replaces the first one during a lesson.
 */
import * as vscode from 'vscode';

export const listViewId = 'eddy.learn';
export const lessonViewId = 'eddy.lesson';
/** The context key of the views' `when` clauses, and of the commands for an open lesson. */
const isOpenKey = 'eddy.learn.isOpen';

export class LessonPane implements vscode.Disposable {
  /** Set while the pane is shown. */
  #focusRedirect: vscode.Disposable | undefined;

  constructor() {
    // Context keys survive a restart of the extension host, but the lesson does not.
    void vscode.commands.executeCommand('setContext', isOpenKey, false);
  }

  async show(): Promise<void> {
    if (this.#focusRedirect !== undefined) return;
    // VS Code's own command does nothing while the `when` clause hides the list.
    this.#focusRedirect = vscode.commands.registerCommand(`${listViewId}.focus`, focusLesson);
    await vscode.commands.executeCommand('setContext', isOpenKey, true);
    // The user may have collapsed or hidden the pane during an earlier lesson.
    await focusLesson({ preserveFocus: true });
  }

  async hide(): Promise<void> {
    if (this.#focusRedirect === undefined) return;
    this.dispose();
    await vscode.commands.executeCommand('setContext', isOpenKey, false);
  }

  dispose(): void {
    this.#focusRedirect?.dispose();
    this.#focusRedirect = undefined;
  }
}

async function focusLesson(...args: readonly unknown[]): Promise<void> {
  await vscode.commands.executeCommand(`${lessonViewId}.focus`, ...args);
}
