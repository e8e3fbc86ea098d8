/** Registers the MCP server and the commands for a project's cluster: import, save, reset and snapshots. */
import * as vscode from 'vscode';
import type { Clusters } from '../clusters/clusters.ts';
import type { VisibleView } from '../clusters/startOnOpen.ts';
import type { Handlers } from '../commands/register.ts';
import { announceCluster } from './announceCluster.ts';
import { clusterDataCommands } from './clusterDataCommands.ts';
import { importFromCompose } from './importFromCompose.ts';
import { registerMcpServer } from './registerMcpServer.ts';
import { saveClusterAsFile } from './saveClusterAsFile.ts';
import { SnapshotStore } from './snapshotStore.ts';
import { trackProjectSource } from './trackProjectSource.ts';

export function registerProject(
  context: vscode.ExtensionContext,
  clusters: Clusters,
  view: VisibleView,
  log: vscode.LogOutputChannel,
) {
  context.subscriptions.push(
    trackProjectSource(view, log),
    announceCluster(clusters.local, log),
    registerMcpServer(context),
  );
  const snapshots = new SnapshotStore(clusters.local.storagePaths.snapshotDirectory, vscode.l10n);
  return {
    'eddy.project.importCompose': (resource) => importFromCompose(clusters, resource),
    'eddy.project.saveCluster': saveClusterAsFile,
    ...clusterDataCommands(clusters, snapshots),
  } satisfies Handlers;
}
