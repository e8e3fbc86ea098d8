/** Chooses the editor groups of the dashboard and of files, so that they do not cover each other. */
import * as vscode from 'vscode';

export const dashboardViewType = 'eddy.panel';
const dashboardColumnKey = 'dashboardColumn';

export function isDashboardTab(tab: vscode.Tab | undefined): boolean {
  const input = tab?.input;
  // VS Code adds its own prefix to the view type.
  return input instanceof vscode.TabInputWebview && input.viewType.endsWith(dashboardViewType);
}

/** Returns the group that the user has moved the dashboard to, or else a group beside the active editor. */
export function chooseDashboardColumn(state: vscode.Memento): vscode.ViewColumn {
  const savedGroup = findGroup(state.get(dashboardColumnKey));
  if (savedGroup !== undefined) return savedGroup.viewColumn;
  // Pages such as Welcome and Settings have no input.
  const showsEditor = vscode.window.tabGroups.activeTabGroup.activeTab?.input !== undefined;
  return showsEditor ? vscode.ViewColumn.Beside : vscode.ViewColumn.Active;
}

/** Saves the dashboard's group whenever it changes, until the panel closes. */
export function trackDashboardColumn(panel: vscode.WebviewPanel, state: vscode.Memento): void {
  let column = panel.viewColumn;
  panel.onDidChangeViewState(() => {
    const hasMoved = column !== undefined && column !== panel.viewColumn;
    column = panel.viewColumn;
    if (!hasMoved) return;
    // A group without other tabs closes with the dashboard. Its number then refers to another group.
    const hasOtherTabs = findGroup(column)?.tabs.some((tab) => !isDashboardTab(tab));
    void state.update(dashboardColumnKey, hasOtherTabs ? column : undefined);
  });
}

/** Returns the active group, unless it shows the dashboard. Then a group that has the file is preferred. */
export function chooseFileColumn(file?: vscode.Uri): vscode.ViewColumn {
  const { all, activeTabGroup } = vscode.window.tabGroups;
  // A click in the dashboard can arrive before its focus event. `ViewColumn.Active` would then cover it.
  if (!isDashboardTab(activeTabGroup.activeTab)) return activeTabGroup.viewColumn;
  const isFileTab = ({ input }: vscode.Tab): boolean =>
    input instanceof vscode.TabInputText && input.uri.toString() === file?.toString();
  const otherGroups = all.filter(({ activeTab }) => !isDashboardTab(activeTab));
  const group = otherGroups.find(({ tabs }) => tabs.some(isFileTab)) ?? otherGroups[0];
  return group?.viewColumn ?? vscode.ViewColumn.Beside;
}

function findGroup(column: unknown): vscode.TabGroup | undefined {
  return vscode.window.tabGroups.all.find(({ viewColumn }) => viewColumn === column);
}
