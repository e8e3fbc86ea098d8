/**
 * The cluster-level commands and the status bar item. This file has the prompts and notifications, and
 * `WindowClusters` does the work.
 */

import * as vscode from 'vscode';
import {
  remoteStatusBarView,
  type StatusBarView,
  statusBarView,
} from '../../services/clusters/embedded/clusterStatus.ts';
import type { CommandId } from '../../views/commands/table.ts';
import { abortTransaction } from '../../views/dashboard/cluster/abortTransaction.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import { confirmDeletion } from '../common/confirmDeletion.ts';
import { withViewProgress } from '../common/progress.ts';
import { pick } from '../common/quickInputs.ts';
import { copyWithStatus, showNotice } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import { brokerCommands } from './brokerCommands.ts';
import { clusterSection, readConfiguredPlace } from './settings.ts';
import { deleteStoredData } from './storedData.ts';
import type { WindowClusters } from './windowClusters.ts';

export function registerClusterCommands(
  { subscriptions }: vscode.ExtensionContext,
  clusters: WindowClusters,
  log: vscode.LogOutputChannel,
) {
  subscriptions.push(watchRestartSettings(clusters), createStatusBarItem(clusters));
  return {
    ...brokerCommands(clusters),
    'eddy.transaction.abort': ({ service, transactionalId }) =>
      abortTransaction(vsCodeDialogs, service, transactionalId),
    'eddy.cluster.start': () => withViewProgress(() => clusters.selectAndStartLocal()),
    'eddy.cluster.stop': () => withViewProgress(() => clusters.local.stop()),
    'eddy.cluster.restart': () => withViewProgress(() => clusters.local.restart()),
    'eddy.cluster.discardAndStop': () => discardAndStop(clusters),
    'eddy.cluster.discardAndRestart': () => discardAndRestart(clusters),
    'eddy.cluster.detach': () => clusters.local.stop(),
    'eddy.cluster.attach': () => clusters.local.attachToPortOwner(),
    'eddy.cluster.useOtherPorts': () =>
      withViewProgress(() => clusters.selectAndStartLocal({ usesOtherPorts: true })),
    'eddy.cluster.keepOnDisk': () => keepOnDisk(clusters),
    'eddy.cluster.openPortSetting': () =>
      vscode.commands.executeCommand('workbench.action.openSettings', `${clusterSection}.port`),
    'eddy.cluster.menu': () => showMenu(clusters),
    'eddy.cluster.copyBootstrapServers': ({ id }) => copyBootstrapServers(clusters, id),
    'eddy.cluster.openSettings': () =>
      vscode.commands.executeCommand('workbench.action.openSettings', clusterSection),
    'eddy.cluster.showLog': () => log.show(),
    'eddy.cluster.deleteData': () => deleteStoredData(clusters),
  } satisfies Handlers;
}

function createStatusBarItem(clusters: WindowClusters): vscode.Disposable {
  const item = vscode.window.createStatusBarItem('eddy.cluster', vscode.StatusBarAlignment.Left);
  item.name = vscode.l10n.t('Eddy: Kafka cluster');
  item.command = 'eddy.cluster.menu';
  const show = (view: StatusBarView): void => {
    item.text = view.text;
    item.tooltip = view.tooltip;
    item.accessibilityInformation = { label: view.tooltip };
    item.backgroundColor =
      view.severity === 'none'
        ? undefined
        : new vscode.ThemeColor(`statusBarItem.${view.severity}Background`);
  };
  const showCurrent = (): void =>
    show(
      clusters.remote === undefined
        ? statusBarView(clusters.local.status, vscode.l10n)
        : remoteStatusBarView(clusters.remote, vscode.l10n),
    );
  showCurrent();
  const listener = clusters.onDidChangeStatus(showCurrent);
  item.show();
  return vscode.Disposable.from(item, listener);
}

/** Enables persistence in this workspace. If the cluster runs, `watchRestartSettings` offers the restart. */
async function keepOnDisk({ local }: WindowClusters): Promise<void> {
  const setting = `${clusterSection}.persistence`;
  if (vscode.workspace.workspaceFolders === undefined || !vscode.workspace.isTrusted) {
    // Only the user setting applies here. It affects all workspaces, so the user must change it.
    await vscode.commands.executeCommand('workbench.action.openSettings', setting);
    return;
  }
  await vscode.workspace
    .getConfiguration()
    .update(setting, 'workspace', vscode.ConfigurationTarget.Workspace);
  await withViewProgress(() => local.start());
}

async function discardAndStop(clusters: WindowClusters): Promise<void> {
  if (await confirmDataLoss(clusters, vscode.l10n.t('Delete and Stop')))
    await withViewProgress(() => clusters.local.discardAndStop());
}

async function discardAndRestart(clusters: WindowClusters): Promise<void> {
  if (await confirmDataLoss(clusters, vscode.l10n.t('Delete and Restart')))
    await withViewProgress(() => clusters.local.discardAndRestart());
}

/**
 * Prompts for confirmation before an action deletes the topics of an in-memory cluster. A persistent or empty
 * cluster needs no confirmation.
 */
async function confirmDataLoss({ local }: WindowClusters, action: string): Promise<boolean> {
  // The start may be restoring saved data.
  if (local.status.kind !== 'running') await local.pendingStart;
  if (local.status.kind !== 'running' || local.isPersistent) return true;
  const cluster = await local.connection?.service.metadata().catch(() => undefined);
  if (cluster?.topics.every((topic) => topic.internal)) return true;
  const detail = vscode.l10n.t(
    'All topics, messages, consumer groups, offsets, and schemas of this workspace are deleted permanently.',
  );
  return await confirmDeletion(vscode.l10n.t('Delete the data of the Kafka cluster?'), detail, action);
}

async function showMenu(clusters: WindowClusters): Promise<void> {
  if (clusters.remote !== undefined) {
    await runCommand('eddy.cluster.use');
    return;
  }
  const { kind } = clusters.local.status;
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
  if (command !== undefined) await runCommand(command);
}

/** Without an ID, copies the addresses of the selected cluster. */
async function copyBootstrapServers(clusters: WindowClusters, id: string | undefined): Promise<void> {
  if (id === undefined && (await clusters.ensureConnection()) === undefined) return;
  const servers = clusters.getBootstrapServers(id ?? clusters.selected);
  if (servers === undefined) return void showNotice('info', vscode.l10n.t('This row no longer exists.'));
  await copyWithStatus(servers.join(','));
}

/**
 * Offers to restart the cluster with its data when one of two settings changes. The restart is not automatic,
 * because clients may be connected. VS Code replaces an earlier notification that has the same text.
 */
function watchRestartSettings({ local }: WindowClusters): vscode.Disposable {
  const offerRestart = async (message: string): Promise<void> => {
    const restart = vscode.l10n.t('Restart');
    if ((await vscode.window.showInformationMessage(message, restart)) === restart)
      await withViewProgress(() => local.restartOnSamePorts());
  };
  return vscode.workspace.onDidChangeConfiguration((change) => {
    if (local.status.kind !== 'running') return;
    const hasChanged = (setting: string): boolean =>
      change.affectsConfiguration(`${clusterSection}.${setting}`);
    if (hasChanged('persistence') && (readConfiguredPlace() === 'disk') !== local.isPersistent) {
      void offerRestart(
        local.isPersistent
          ? vscode.l10n.t('Restart the Kafka cluster to move its data from disk to memory.')
          : vscode.l10n.t('Restart the Kafka cluster to move its data to disk.'),
      );
    } else if (hasChanged('schemaRegistry.port')) {
      void offerRestart(
        vscode.l10n.t(
          'The schema registry port takes effect when the Kafka cluster restarts. Its topics and messages are kept.',
        ),
      );
    }
  });
}
