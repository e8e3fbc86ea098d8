/** The configuration of `eddy mcp`, for editors in which an extension cannot register an MCP server. */
import * as vscode from 'vscode';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { showNotice } from '../common/showNotice.ts';
import type { LauncherFolder } from '../terminal/launcherFolder.ts';
import { findMcpRoot, getMcpVariables, hasMcpApi } from './registerMcpServer.ts';

const offeredKey = 'eddy.mcp.offeredConfiguration';
/** The URI schemes of editors that can have the registration API, but ignore its servers. */
const editorsWithoutRegistration: ReadonlySet<string> = new Set(['cursor', 'kiro']);

/** The configuration runs the launcher, because the extension's own path changes with each update. */
export async function copyMcpConfiguration(launchers: LauncherFolder): Promise<void> {
  const root = findMcpRoot();
  if (root === undefined)
    throw new Error(vscode.l10n.t('The MCP server requires a project. Open a folder and trust it.'));
  await launchers.install();
  const eddy = { command: launchers.commandPath, args: ['mcp', '--workspace', root], env: getMcpVariables() };
  await vscode.env.clipboard.writeText(JSON.stringify({ mcpServers: { eddy } }, null, 2));
  void showNotice(
    'info',
    vscode.l10n.t(
      "Copied the MCP configuration. Paste it into your agent's MCP settings, such as .cursor/mcp.json.",
    ),
  );
}

/** Offers the configuration once, when the user first runs a cluster in a project. */
export function offerMcpConfiguration(local: LocalCluster, globalState: vscode.Memento): vscode.Disposable {
  return local.onDidChangeStatus(async () => {
    if (hasMcpApi() && !editorsWithoutRegistration.has(vscode.env.uriScheme)) return;
    if (local.connection === undefined || globalState.get(offeredKey) || findMcpRoot() === undefined) return;
    void globalState.update(offeredKey, true);
    const copy = vscode.l10n.t('Copy MCP Configuration');
    const choice = await showNotice(
      'info',
      vscode.l10n.t("To let agents use this cluster, add Eddy to the editor's MCP settings."),
      copy,
    );
    if (choice === copy) await vscode.commands.executeCommand('eddy.mcp.copyConfiguration');
  });
}
