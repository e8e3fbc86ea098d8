/** Gives new terminals the addresses of the local cluster, if the cluster file sets `terminalVariables`. */
import type * as vscode from 'vscode';
import { getClusterVariables } from '../../project/clusterVariables.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';

export function provideTerminalVariables(
  local: Pick<LocalCluster, 'projectFile' | 'connection' | 'onDidChangeStatus'>,
  collection: vscode.EnvironmentVariableCollection,
): vscode.Disposable {
  collection.persistent = false;
  let appliedKey = '{}';
  const update = (): void => {
    const profile = local.connection?.service.profile;
    const variables =
      profile !== undefined && local.projectFile?.content.terminalVariables === true
        ? getClusterVariables(profile.bootstrapServers.join(','), profile.schemaRegistry?.url)
        : {};
    // The status changes every second, and VS Code marks the open terminals as stale after each update.
    const key = JSON.stringify(variables);
    if (key === appliedKey) return;
    appliedKey = key;
    collection.clear();
    for (const [name, value] of Object.entries(variables))
      if (value !== undefined) collection.replace(name, value);
  };
  update();
  return local.onDidChangeStatus(update);
}
