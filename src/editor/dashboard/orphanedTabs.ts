/**
 * Finds and replaces the dashboard's tab after a restart of the extension host. VS Code leaves the tab open,
 * but never connects it to the new host.
 */
import * as vscode from 'vscode';
import { isDashboardTab } from '../common/editorColumns.ts';
import { reactivateTab } from '../common/openEditor.ts';

/** The time that VS Code has to restore a visible tab. */
const restoreTimeoutMs = 1_000;

/**
 * Calls `onOrphan` when a visible tab has no panel. A tab in the background is checked when the user selects
 * it: VS Code restores a tab only then, and a new panel would cover the user's editor.
 */
export function watchOrphanedTabs(hasPanel: () => boolean, onOrphan: () => unknown): vscode.Disposable {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const showsOrphan = (): boolean => !hasPanel() && isDashboardVisible();
  const confirm = async (): Promise<void> => {
    // On a busy machine, the request to restore the tab may still be queued. It arrives before this response.
    await vscode.commands.getCommands(true);
    if (showsOrphan()) onOrphan();
  };
  const check = (): void => {
    clearTimeout(timer);
    if (showsOrphan()) timer = setTimeout(confirm, restoreTimeoutMs);
  };
  check();
  return vscode.Disposable.from(
    vscode.window.tabGroups.onDidChangeTabs(check),
    vscode.window.tabGroups.onDidChangeTabGroups(check),
    { dispose: () => clearTimeout(timer) },
  );
}

/** Replaces a visible tab without changing the active editor. `open` must preserve the focus. */
export async function replaceVisibleTab(open: () => void): Promise<void> {
  if (!isDashboardVisible()) return;
  const { activeTab } = vscode.window.tabGroups.activeTabGroup;
  open();
  // A new panel activates its group even without the focus. Save and Close would then apply to the dashboard.
  if (activeTab !== undefined) await reactivateTab(activeTab);
}

/** Returns the dashboard's tabs, with the visible ones first. */
export function listDashboardTabs(): readonly vscode.Tab[] {
  const tabs = vscode.window.tabGroups.all.flatMap((group) => group.tabs).filter(isDashboardTab);
  return tabs.sort((left, right) => Number(right.isActive) - Number(left.isActive));
}

function isDashboardVisible(): boolean {
  return listDashboardTabs().some((tab) => tab.isActive);
}
