/**
 * Implements `eddy.cluster.startOnOpen`. The start is deferred until the window needs the cluster, because
 * most windows never do.
 */
import * as vscode from 'vscode';
import { languageId } from '../common/blocks.ts';
import { isDashboardTab } from '../common/editorColumns.ts';
import { startsOnOpen } from './settings.ts';

export interface VisibleView {
  readonly isVisible: boolean;
  readonly onDidChangeVisibility: vscode.Event<unknown>;
}

/**
 * Starts the cluster when the Kafka view, the dashboard or a `.kafka` file first becomes visible. This
 * happens only once, so a cluster that the user stops stays stopped.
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
  return vscode.window.tabGroups.all.some(({ activeTab }) => isDashboardTab(activeTab));
}
