/**
 * Opens the bundled manual in VS Code's Markdown preview. A location in the manual is the file name of a page
 * with an optional heading, such as `connect.md#java`. The VSIX has all pages in one folder.
 */
import * as vscode from 'vscode';
import type { CommandId } from '../../views/commands/table.ts';
import { isDashboardTab } from './editorColumns.ts';

/**
 * Returns a link that runs a command, because a file link would open the Markdown source. The argument is not
 * a URI, because a remote window does not translate file URIs in link arguments.
 */
export function manualLink(location: string): vscode.Uri {
  const path: CommandId = 'eddy.manual.open';
  return vscode.Uri.from({ scheme: 'command', path, query: JSON.stringify([location]) });
}

/** Opens the index if `location` is anything else, such as the tree row that the view's menu passes. */
export async function openManual(extensionUri: vscode.Uri, location: unknown): Promise<void> {
  const match = typeof location === 'string' ? /^([\w.-]+\.md)(?:#(.*))?$/.exec(location) : null;
  const [, page = 'README.md', fragment = ''] = match ?? [];
  const uri = vscode.Uri.joinPath(extensionUri, 'docs', page).with({ fragment });
  // An unlocked preview would replace the user's own, and would follow the active Markdown editor.
  const settings = { locked: true };
  // The preview accepts no column. Without an active text editor, it opens in the first group.
  const { activeTab, viewColumn } = vscode.window.tabGroups.activeTabGroup;
  const wouldCoverDashboard = isDashboardTab(activeTab) && viewColumn === vscode.ViewColumn.One;
  try {
    if (wouldCoverDashboard)
      await vscode.commands.executeCommand('markdown.showPreviewToSide', uri, settings);
    else await vscode.commands.executeCommand('markdown.showPreview', uri, undefined, settings);
  } catch (cause) {
    const message = vscode.l10n.t(
      'Cannot open the manual, because the Markdown preview is not available. Enable the built-in extension "Markdown Language Features".',
    );
    throw new Error(message, { cause });
  }
}
