/** Provides the `eddy` command in terminals and shell tasks, and keeps its launchers up to date. */
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import { windowVariable } from '../../services/project/clusterVariables.ts';
import { getEditorId, getWindowId } from './editorIds.ts';
import { installCommands } from './installCommands.ts';
import { LauncherFolder } from './launcherFolder.ts';

const section = 'eddy.terminal';

export function registerTerminalCommand(context: vscode.ExtensionContext, log: vscode.LogOutputChannel) {
  const cli = context.asAbsolutePath('dist/cli.cjs');
  const target = { runtime: process.execPath, cli, editorId: getEditorId(context) };
  // Unlike the extension's folder, the global storage keeps its path after an update.
  const terminalFolder = new LauncherFolder(join(context.globalStorageUri.fsPath, 'bin'), target);
  const userFolder = new LauncherFolder(join(homedir(), '.local', 'bin'), target);
  const warn = (error: unknown): void => log.warn(`could not write the eddy command: ${errorMessage(error)}`);
  const applySetting = (): void => {
    const isEnabled = vscode.workspace.getConfiguration(section).get('command', true);
    setVariables(context, isEnabled ? terminalFolder.path : undefined);
    if (isEnabled) terminalFolder.install().catch(warn);
    // A copied MCP configuration can still use the launcher.
    else terminalFolder.update().catch(warn);
  };
  applySetting();
  userFolder.update().catch(warn);
  context.subscriptions.push(
    vscode.workspace.onDidChangeConfiguration((event) => {
      if (event.affectsConfiguration(section)) applySetting();
    }),
  );
  return { handlers: installCommands(userFolder), launchers: terminalFolder };
}

/** The values do not depend on the cluster, because VS Code marks open terminals as stale after a change. */
function setVariables(context: vscode.ExtensionContext, folder: string | undefined): void {
  const collection = context.environmentVariableCollection;
  if (folder === undefined) {
    collection.delete('PATH');
    collection.delete(windowVariable);
    return;
  }
  // The folder is last, so that the user's own installation has priority. A login shell can reset the PATH,
  // so shell integration appends it again. In Git Bash, that would add a Windows path to a POSIX list.
  collection.append('PATH', `${delimiter}${folder}`, {
    applyAtProcessCreation: true,
    applyAtShellIntegration: process.platform !== 'win32',
  });
  collection.replace(windowVariable, getWindowId(context));
}
