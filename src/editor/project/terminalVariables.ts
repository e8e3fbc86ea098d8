/** Gives new terminals the addresses of the local cluster, if the cluster file sets `terminalVariables`. */
import type * as vscode from 'vscode';
import { getClusterVariables } from '../../services/project/clusterVariables.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';

export function provideTerminalVariables(
  local: Pick<LocalCluster, 'projectFile' | 'connection' | 'onDidChangeStatus'>,
  collection: vscode.EnvironmentVariableCollection,
): vscode.Disposable {
  let applied: Readonly<Record<string, string | undefined>> = {};
  const update = (): void => {
    const variables = getTerminalVariables(local);
    // The status changes every second, and VS Code marks the open terminals as stale after each update.
    if (JSON.stringify(variables) === JSON.stringify(applied)) return;
    // The collection also has the PATH of the `eddy` command. VS Code restores a persistent collection before
    // the extension is active, which is useful for the PATH but wrong for the addresses of a stopped cluster.
    for (const name of Object.keys(applied)) collection.delete(name);
    collection.persistent = Object.keys(variables).length === 0;
    applied = variables;
    for (const [name, value] of Object.entries(variables))
      if (value !== undefined) collection.replace(name, value);
  };
  update();
  return local.onDidChangeStatus(update);
}

/** Returns no variables unless the cluster runs, and its file enables them. */
export function getTerminalVariables(
  local: Pick<LocalCluster, 'projectFile' | 'connection'>,
): Readonly<Record<string, string | undefined>> {
  const profile = local.connection?.service.profile;
  if (profile === undefined || local.projectFile?.content.terminalVariables !== true) return {};
  return getClusterVariables(profile.bootstrapServers.join(','), profile.schemaRegistry?.url);
}
