/** Notifications for an embedded cluster that fails to start, stops unexpectedly or is restored. */

import * as vscode from 'vscode';
import { runCommand } from '../commands/runCommand.ts';

/** How long the status bar shows that the cluster was restored. */
const restoredMessageMs = 10_000;

interface ClusterExit {
  readonly reason: string;
  /** Whether the cluster's data survived. */
  readonly isPersistent: boolean;
}

export async function notifyStartFailed(reason: string, log: vscode.LogOutputChannel): Promise<void> {
  const openSettings = vscode.l10n.t('Open Settings');
  const showLog = vscode.l10n.t('Show Log');
  const message = vscode.l10n.t('Could not start the Kafka cluster: {0}', reason);
  const choice = await vscode.window.showErrorMessage(message, openSettings, showLog);
  if (choice === openSettings) await runCommand('eddy.cluster.openSettings');
  else if (choice === showLog) log.show(true);
}

/** @param start Starts the cluster again. */
export async function offerRestart(
  { reason, isPersistent }: ClusterExit,
  log: vscode.LogOutputChannel,
  start: () => Promise<void>,
): Promise<void> {
  log.error(`cluster ended: ${reason}`);
  const restart = vscode.l10n.t('Restart');
  const message = isPersistent
    ? vscode.l10n.t('The Kafka cluster stopped unexpectedly: {0}. Its stored data is kept.', reason)
    : vscode.l10n.t('The Kafka cluster stopped unexpectedly: {0}. Its topics and messages are lost.', reason);
  const showLog = vscode.l10n.t('Show Log');
  const choice = await vscode.window.showErrorMessage(message, restart, showLog);
  if (choice === restart) await start();
  else if (choice === showLog) log.show(true);
}

export function notifyRestored(log: vscode.LogOutputChannel): void {
  log.info('restored the topics, messages and offsets from when the cluster was stopped');
  vscode.window.setStatusBarMessage(vscode.l10n.t('Kafka cluster restored'), restoredMessageMs);
}

/** @param path the file that assigns `port` to a service */
export async function notifyRegistryMoved(path: string, port: number, newPort: number): Promise<void> {
  const openSettings = vscode.l10n.t('Open Settings');
  const message = vscode.l10n.t(
    'The schema registry uses port {0}, because a service in {1} uses port {2}.',
    String(newPort),
    vscode.workspace.asRelativePath(path),
    String(port),
  );
  if ((await vscode.window.showInformationMessage(message, openSettings)) === openSettings)
    await runCommand('eddy.cluster.openSettings');
}
