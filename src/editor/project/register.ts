/**
 * Registers the MCP server, the `eddy` command, and the commands for a project: import, save, apply, reset
 * and snapshots.
 */

import * as vscode from 'vscode';
import { SnapshotStore } from '../../services/clusters/embedded/snapshotStore.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import type { VisibleView } from '../clusters/startOnOpen.ts';
import type { Handlers } from '../commands/register.ts';
import type { LensPacer } from '../common/lensPacer.ts';
import type { WorkspaceNames } from '../naming/workspaceNames.ts';
import { getWindowId } from '../terminal/editorIds.ts';
import { registerTerminalCommand } from '../terminal/register.ts';
import { announceCluster } from './announceCluster.ts';
import { applyPendingChanges } from './applyPendingChanges.ts';
import { clusterDataCommands } from './clusterDataCommands.ts';
import { ClusterFileTracker } from './clusterFileTracker.ts';
import { importFromCompose } from './importFromCompose.ts';
import { copyMcpConfiguration, offerMcpConfiguration } from './mcpConfiguration.ts';
import { registerMcpServer } from './registerMcpServer.ts';
import { saveClusterAsFile } from './saveClusterAsFile.ts';
import { provideTerminalVariables } from './terminalVariables.ts';
import { trackProjectSource } from './trackProjectSource.ts';

interface ProjectDependencies {
  readonly local: LocalCluster;
  readonly names: WorkspaceNames;
  readonly lensPacer: LensPacer;
}

export function registerProject(
  context: vscode.ExtensionContext,
  { local, names, lensPacer }: ProjectDependencies,
  view: VisibleView,
  log: vscode.LogOutputChannel,
) {
  const tracker = new ClusterFileTracker(local, lensPacer, log);
  context.subscriptions.push(
    tracker,
    provideTerminalVariables(local, context.environmentVariableCollection),
    trackProjectSource(view, log),
    announceCluster(local, log, getWindowId(context)),
    registerMcpServer(context),
    offerMcpConfiguration(local, context.globalState),
  );
  const terminal = registerTerminalCommand(context, log);
  const snapshots = new SnapshotStore(local.storagePaths.snapshotDirectory, vscode.l10n);
  const apply = (reason?: string) =>
    applyPendingChanges(local, log, reason).finally(() => tracker.schedule());
  return {
    'eddy.project.importCompose': (resource) => importFromCompose(names, local, resource),
    'eddy.project.saveCluster': (cluster) => saveClusterAsFile(cluster, local),
    // A menu passes its row.
    'eddy.project.apply': (reason) => apply(typeof reason === 'string' ? reason : undefined),
    ...clusterDataCommands(local, snapshots, apply),
    'eddy.mcp.copyConfiguration': () => copyMcpConfiguration(terminal.launchers),
    ...terminal.handlers,
  } satisfies Handlers;
}
