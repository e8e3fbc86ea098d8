/** Offers `eddy mcp` to the editor's agents. The editor starts the process when an agent needs it. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as vscode from 'vscode';
import { clusterFilePath } from '../../project/clusterFile.ts';
import { listWorkspaceRoots } from '../clusters/projectFile.ts';

export function registerMcpServer(context: vscode.ExtensionContext): vscode.Disposable {
  // Some editors that are based on VS Code lack this API.
  if (typeof vscode.lm?.registerMcpServerDefinitionProvider !== 'function') return vscode.Disposable.from();
  const changed = new vscode.EventEmitter<void>();
  return vscode.Disposable.from(
    vscode.lm.registerMcpServerDefinitionProvider('eddy.mcp', {
      onDidChangeMcpServerDefinitions: changed.event,
      provideMcpServerDefinitions: () => listDefinitions(context),
    }),
    vscode.workspace.onDidChangeWorkspaceFolders(() => changed.fire()),
    vscode.workspace.onDidGrantWorkspaceTrust(() => changed.fire()),
    changed,
  );
}

/** A window has one local cluster, so it gets one server, in the folder that has the cluster file. */
function listDefinitions(context: vscode.ExtensionContext): vscode.McpStdioServerDefinition[] {
  const roots = listWorkspaceRoots();
  const root = roots.find((folder) => existsSync(join(folder, clusterFilePath))) ?? roots[0];
  if (root === undefined || !vscode.workspace.isTrusted) return [];
  const { EDDY_STATE_DIR } = process.env;
  const definition = new vscode.McpStdioServerDefinition(
    'Eddy',
    process.execPath,
    [context.asAbsolutePath('dist/cli.cjs'), 'mcp', '--workspace', root],
    // On the desktop, `execPath` is the editor's Electron binary.
    { ELECTRON_RUN_AS_NODE: '1', ...(EDDY_STATE_DIR && { EDDY_STATE_DIR }) },
    context.extension.packageJSON.version,
  );
  definition.cwd = vscode.Uri.file(root);
  return [definition];
}
