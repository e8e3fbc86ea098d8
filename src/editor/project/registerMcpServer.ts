/** Offers `eddy mcp` to the editor's agents. The editor starts the process when an agent needs it. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as vscode from 'vscode';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import { listWorkspaceRoots } from '../clusters/projectFile.ts';

export function registerMcpServer(context: vscode.ExtensionContext): vscode.Disposable {
  if (!hasMcpApi()) return vscode.Disposable.from();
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

/** Some editors that are based on VS Code lack this API. */
export function hasMcpApi(): boolean {
  return typeof vscode.lm?.registerMcpServerDefinitionProvider === 'function';
}

/** A window has one local cluster, so it gets one server, in the folder that has the cluster file. */
export function findMcpRoot(): string | undefined {
  if (!vscode.workspace.isTrusted) return undefined;
  const roots = listWorkspaceRoots();
  return roots.find((folder) => existsSync(join(folder, clusterFilePath))) ?? roots[0];
}

/** Returns the variables that the server needs to find the editor's cluster. */
export function getMcpVariables(): Readonly<Record<string, string>> | undefined {
  const { EDDY_STATE_DIR } = process.env;
  return EDDY_STATE_DIR ? { EDDY_STATE_DIR } : undefined;
}

function listDefinitions(context: vscode.ExtensionContext): vscode.McpStdioServerDefinition[] {
  const root = findMcpRoot();
  if (root === undefined) return [];
  const definition = new vscode.McpStdioServerDefinition(
    'Eddy',
    process.execPath,
    [context.asAbsolutePath('dist/cli.cjs'), 'mcp', '--workspace', root],
    // On the desktop, `execPath` is the editor's Electron binary.
    { ELECTRON_RUN_AS_NODE: '1', ...getMcpVariables() },
    context.extension.packageJSON.version,
  );
  definition.cwd = vscode.Uri.file(root);
  return [definition];
}
