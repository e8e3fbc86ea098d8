/**
 * Starts the embedded cluster by itself when a window first needs it, if the user has said so: most windows
 * never do.
 */
import * as vscode from 'vscode';
import { languageId } from '../common/blocks.ts';
import { startsOnOpen } from './settings.ts';

export interface VisibleView {
  readonly isVisible: boolean;
  readonly onDidChangeVisibility: vscode.Event<unknown>;
}

/**
 * When the view, the panel or a `.kafka` file is first seen. Whoever stops the cluster afterwards is not
 * contradicted.
 */
export function startOnOpen(view: VisibleView, start: () => Promise<void>): vscode.Disposable {
  const check = (): void => {
    if (!view.isVisible && !isKafkaFileVisible() && !isDashboardVisible()) return;
    listeners.dispose();
    if (startsOnOpen()) void start();
  };
  const listeners = vscode.Disposable.from(
    view.onDidChangeVisibility(check),
    vscode.window.onDidChangeVisibleTextEditors(check),
    vscode.window.tabGroups.onDidChangeTabs(check),
  );
  check();
  return listeners;
}

function isKafkaFileVisible(): boolean {
  return vscode.window.visibleTextEditors.some(({ document }) => document.languageId === languageId);
}

function isDashboardVisible(): boolean {
  return vscode.window.tabGroups.all.some(({ activeTab }) => {
    const input = activeTab?.input;
    // VS Code puts a word of its own before the type.
    return input instanceof vscode.TabInputWebview && input.viewType.endsWith('eddy.panel');
  });
}
