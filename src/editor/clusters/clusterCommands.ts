/** The cluster-level commands. This file has the prompts, and `LocalCluster` does the work. */

import * as vscode from 'vscode';
import { getShownClusterName } from '../../client/clusterName.ts';
import type { DataPlace } from '../../services/clusters/embedded/lifecycleHost.ts';
import type { RemoteClusters } from '../../services/savedClusters/remoteClusters.ts';
import type { CommandId } from '../../views/commands/table.ts';
import { abortTransaction } from '../../views/dashboard/cluster/abortTransaction.ts';
import { embeddedId } from '../commands/clusterConnection.ts';
import type { CommandCluster } from '../commands/commandCluster.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import { withViewProgress } from '../common/progress.ts';
import { pick } from '../common/quickInputs.ts';
import { copyWithStatus, showNotice, showStatus } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import { brokerCommands } from './brokerCommands.ts';
import { confirmDiscard } from './lifecyclePrompts.ts';
import type { LocalCluster } from './localCluster.ts';
import { nameLocalCluster } from './nameLocalCluster.ts';
import { deleteOtherWorkspaceData } from './otherWorkspaceData.ts';
import { clusterSection, readConfiguredPlace } from './settings.ts';
import { deleteStoredData } from './storedData.ts';

export function registerClusterCommands(
  context: vscode.ExtensionContext,
  local: LocalCluster,
  remotes: RemoteClusters,
  log: vscode.LogOutputChannel,
) {
  context.subscriptions.push(watchRestartSettings(local));
  return {
    ...brokerCommands(),
    'eddy.transaction.abort': ({ service, transactionalId }) =>
      abortTransaction(vsCodeDialogs, service, transactionalId),
    'eddy.cluster.stop': () => runAndReport(local, 'stop'),
    'eddy.cluster.restart': () => runAndReport(local, 'restart'),
    'eddy.cluster.discardAndStop': () => discard(local, 'discardAndStop'),
    'eddy.cluster.discardAndRestart': () => discard(local, 'discardAndRestart'),
    'eddy.cluster.detach': () => local.stop(),
    'eddy.cluster.attach': () => local.attachToPortOwner(),
    'eddy.cluster.openPortSetting': () =>
      vscode.commands.executeCommand('workbench.action.openSettings', `${clusterSection}.port`),
    'eddy.cluster.menu': (cluster) => showMenu(cluster, local),
    'eddy.cluster.copyBootstrapServers': (cluster, { id }) =>
      copyBootstrapServers(cluster, local, remotes, id),
    'eddy.cluster.openSettings': () =>
      vscode.commands.executeCommand('workbench.action.openSettings', clusterSection),
    'eddy.cluster.showLog': () => log.show(),
    'eddy.cluster.deleteData': () => deleteStoredData(local),
    'eddy.cluster.deleteOtherData': () => deleteOtherWorkspaceData(context),
  } satisfies Handlers;
}

/** The side bar and the status bar may show another cluster, so a window with several gets a result. */
async function runAndReport(
  local: LocalCluster,
  action: 'stop' | 'restart' | 'discardAndStop' | 'discardAndRestart',
): Promise<void> {
  const previous = local.connection;
  await withViewProgress(() => local[action]());
  const name = getShownClusterName(previous?.service.profile);
  if (name === undefined || local.connection === previous) return;
  const { kind } = local.status;
  if (kind === 'running') showStatus(vscode.l10n.t('Restarted: {0}', name));
  if (kind === 'stopped' && (action === 'stop' || action === 'discardAndStop'))
    showStatus(vscode.l10n.t('Stopped: {0}', name));
}

async function discard(local: LocalCluster, command: 'discardAndStop' | 'discardAndRestart'): Promise<void> {
  if (local.status.kind !== 'running') await local.pendingStart;
  const { connection, status } = local;
  if (status.kind !== 'running')
    throw new Error(vscode.l10n.t('The embedded cluster is not running in this window. Start it first.'));
  if (!(await confirmDiscard(command === 'discardAndStop' ? 'stop' : 'restart', local.isPersistent))) return;
  if (local.connection !== connection)
    throw new Error(vscode.l10n.t('The cluster stopped or restarted during the prompt. Try again.'));
  await runAndReport(local, command);
}

async function showMenu(cluster: CommandCluster, local: LocalCluster): Promise<void> {
  if (cluster.id !== embeddedId) {
    await runCommand('eddy.cluster.use');
    return;
  }
  const { kind } = local.status;
  if (kind === 'stopped' || kind === 'starting' || kind === 'gone') {
    await runCommand('eddy.cluster.start');
    return;
  }
  const menuItem = (icon: string, label: string, value: CommandId) => ({ icon, label, value });
  const connectedItems = [
    menuItem('copy', vscode.l10n.t('Copy Bootstrap Servers'), 'eddy.cluster.copyBootstrapServers'),
    menuItem('code', vscode.l10n.t('Show Client Configuration…'), 'eddy.cluster.showClientSetup'),
    menuItem('send', vscode.l10n.t('Open Dashboard'), 'eddy.panel.open'),
    menuItem('add', vscode.l10n.t('Create Topic…'), 'eddy.topic.create'),
  ];
  const embeddedItems = [
    menuItem('debug-restart', vscode.l10n.t('Restart Cluster'), 'eddy.cluster.restart'),
    menuItem('debug-stop', vscode.l10n.t('Stop Cluster'), 'eddy.cluster.stop'),
  ];
  const attachedItems = [
    menuItem('debug-disconnect', vscode.l10n.t('Detach from Cluster'), 'eddy.cluster.detach'),
  ];
  const stopItems = kind === 'attached' ? attachedItems : embeddedItems;
  const commonItems = [
    menuItem('output', vscode.l10n.t('Show Log'), 'eddy.cluster.showLog'),
    menuItem('arrow-swap', vscode.l10n.t('Switch Cluster…'), 'eddy.cluster.use'),
    menuItem('gear', vscode.l10n.t('Open Cluster Settings'), 'eddy.cluster.openSettings'),
  ];
  const items =
    kind === 'failed'
      ? [...stopItems.slice(0, 1), ...commonItems]
      : [...connectedItems, ...stopItems, ...commonItems];
  const command = await pick(items, { title: vscode.l10n.t('Eddy: Kafka cluster'), isMenu: true });
  if (command !== undefined) await cluster.runCommand(command);
}

/** Without an ID, copies the addresses of the command's cluster. */
async function copyBootstrapServers(
  cluster: CommandCluster,
  local: LocalCluster,
  remotes: RemoteClusters,
  rowId: string | undefined,
): Promise<void> {
  if (rowId === undefined && (await cluster.connect()) === undefined) return;
  const id = rowId ?? cluster.id;
  const servers = (id === embeddedId ? local.connection?.service.profile : remotes.get(id))?.bootstrapServers;
  if (servers === undefined) return void showNotice('info', vscode.l10n.t('This row no longer exists.'));
  await copyWithStatus(servers.join(','));
}

/**
 * Offers to restart the cluster when one of two settings changes. The restart is not automatic,
 * because clients may be connected. VS Code replaces an earlier notification that has the same text.
 */
function watchRestartSettings(local: LocalCluster): vscode.Disposable {
  const offerRestart = async (message: string, place?: DataPlace): Promise<void> => {
    const restart = vscode.l10n.t('Restart');
    if ((await showNotice('info', nameLocalCluster(message, local), restart)) === restart)
      await withViewProgress(() => local.restartOnSamePorts(place));
  };
  return vscode.workspace.onDidChangeConfiguration((change) => {
    if (local.status.kind !== 'running') return;
    const hasChanged = (setting: string): boolean =>
      change.affectsConfiguration(`${clusterSection}.${setting}`);
    if (hasChanged('persistence') && (readConfiguredPlace() === 'disk') !== local.isPersistent) {
      void offerRestart(
        local.isPersistent
          ? vscode.l10n.t('Restart the Kafka cluster to make it temporary. Its stored data is kept.')
          : vscode.l10n.t(
              'Restart the Kafka cluster to store its data. The current, temporary data is lost.',
            ),
        readConfiguredPlace(),
      );
    } else if (hasChanged('schemaRegistry.port')) {
      void offerRestart(
        vscode.l10n.t('The schema registry port takes effect when the Kafka cluster restarts.'),
      );
    }
  });
}
