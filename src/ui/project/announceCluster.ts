/** Keeps the announcement of the local cluster up to date, so that `eddy mcp` can join the cluster. */
import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { listWorkspaceRoots } from '../clusters/projectFile.ts';

export function announceCluster(local: LocalCluster, log: vscode.LogOutputChannel): vscode.Disposable {
  let current: { readonly service: ClusterService; readonly key: string; remove?: () => void } | undefined;
  const warn = (error: unknown): void =>
    log.warn(`could not update the cluster's announcement for MCP servers: ${errorMessage(error)}`);
  const withdraw = (): void => {
    try {
      current?.remove?.();
    } catch (error) {
      warn(error);
    }
    current = undefined;
  };
  const update = async (): Promise<void> => {
    // Only an Eddy cluster has a control. Any other attached cluster could be a tunnel to a remote one.
    const service = vscode.workspace.isTrusted && local.control ? local.connection?.service : undefined;
    const folders = listWorkspaceRoots();
    const clusterFile = local.projectFile?.path;
    const key = JSON.stringify([folders, clusterFile]);
    if (service === current?.service && key === current?.key) return;
    withdraw();
    if (service === undefined || folders.length === 0) return;
    const next = { service, key };
    current = next;
    try {
      const { announceEditorCluster } = await import('../../project/editorCluster.ts');
      const { clusterId } = await service.metadata();
      const { bootstrapServers, security = {}, schemaRegistry } = service.profile;
      const cluster = {
        clusterId,
        bootstrapServers,
        security,
        registryUrl: schemaRegistry?.url,
        clusterFile,
      };
      const remove = await announceEditorCluster(folders, cluster);
      if (current === next) current.remove = remove;
      else remove();
    } catch (error) {
      if (current === next) warn(error);
    }
  };
  void update();
  return vscode.Disposable.from(
    local.onDidChangeStatus(update),
    vscode.workspace.onDidChangeWorkspaceFolders(update),
    vscode.workspace.onDidGrantWorkspaceTrust(update),
    { dispose: withdraw },
  );
}
