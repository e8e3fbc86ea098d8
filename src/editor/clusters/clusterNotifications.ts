/** Notifications for an embedded cluster that fails to start, stops unexpectedly or is restored. */

import * as vscode from 'vscode';
import type { LifecycleNotice } from '../../services/clusters/embedded/lifecycleHost.ts';
import { runCommand } from '../commands/runCommand.ts';
import { showNotice, showStatus } from '../common/showNotice.ts';

export async function notifyLifecycle(
  notice: LifecycleNotice,
  isPersistent: boolean,
  log: vscode.LogOutputChannel,
): Promise<unknown> {
  switch (notice.kind) {
    case 'startFailed':
      log.error(`cluster did not start: ${notice.reason}`);
      return await notifyStartFailed(notice.reason, log, notice.isStorageError);
    case 'crashed':
      log.error(`cluster ended: ${notice.reason}`);
      return await offerRestart(describeExit(notice.reason, isPersistent), log, notice.isStorageError);
    case 'snapshotAdded':
      log.info(`moved saved data to the snapshot ${notice.name}`);
      return await showNotice(
        'info',
        vscode.l10n.t(
          'Eddy kept the other saved data as the snapshot "{0}". To use it, right-click the cluster, and select Reset and Snapshots > Restore Snapshot.',
          notice.name,
        ),
      );
    case 'snapshotFailed':
      log.warn(`could not move saved data to a snapshot: ${notice.reason}`);
      return await showNotice(
        'warning',
        vscode.l10n.t(
          'Eddy could not turn the other saved data into a snapshot, and kept it in {0}. For the reason, run Show Log.',
          notice.directory,
        ),
      );
  }
}

export async function notifyStartFailed(
  reason: string,
  log: vscode.LogOutputChannel,
  isStorageError = false,
): Promise<void> {
  const message = vscode.l10n.t('Could not start the Kafka cluster: {0}', reason);
  if (isStorageError) return await offerRestart(message, log, true);
  const openSettings = vscode.l10n.t('Open Settings');
  const showLog = vscode.l10n.t('Show Log');
  const choice = await showNotice('error', message, openSettings, showLog);
  if (choice === openSettings) await runCommand('eddy.cluster.openSettings');
  else if (choice === showLog) log.show(true);
}

async function offerRestart(
  message: string,
  log: vscode.LogOutputChannel,
  isStorageError = false,
): Promise<void> {
  const start = vscode.l10n.t('Start Cluster');
  const startTemporary = vscode.l10n.t('Start Temporary Cluster');
  const showLog = vscode.l10n.t('Show Log');
  const actions = isStorageError ? [start, startTemporary, showLog] : [start, showLog];
  const choice = await showNotice('error', message, ...actions);
  if (choice === start) await runCommand('eddy.cluster.start');
  else if (choice === startTemporary) await runCommand('eddy.cluster.startTemporary');
  else if (choice === showLog) log.show(true);
}

function describeExit(reason: string, isPersistent: boolean): string {
  if (isPersistent)
    return vscode.l10n.t('The Kafka cluster stopped unexpectedly: {0}. Its stored data is kept.', reason);
  return vscode.l10n.t(
    'The Kafka cluster stopped unexpectedly: {0}. Its topics and messages are lost.',
    reason,
  );
}

export function notifyRestored(): void {
  showStatus(vscode.l10n.t('Kafka cluster restored'));
}

export async function notifySeedUnfinished(): Promise<void> {
  const message = vscode.l10n.t(
    'The seed files did not finish, and a start does not repeat them. A reset deletes all messages and runs these files again.',
  );
  const reset = vscode.l10n.t('Reset Cluster…');
  if ((await showNotice('warning', message, reset)) === reset) await runCommand('eddy.cluster.reset');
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
  if ((await showNotice('info', message, openSettings)) === openSettings)
    await runCommand('eddy.cluster.openSettings');
}
