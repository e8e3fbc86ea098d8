/** Notifications for an embedded cluster that fails to start, stops unexpectedly or is restored. */

import * as vscode from 'vscode';
import type { DataStatus } from '../../services/clusters/embedded/clusterStatus.ts';
import type { LifecycleNotice } from '../../services/clusters/embedded/lifecycleHost.ts';
import { describeRestartAdvice } from '../../views/sidebar/stoppedClusterRows.ts';
import { runCommand } from '../commands/runCommand.ts';
import { showNotice, showStatus } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';

export async function notifyLifecycle(
  notice: LifecycleNotice,
  data: DataStatus,
  log: vscode.LogOutputChannel,
): Promise<unknown> {
  switch (notice.kind) {
    case 'startFailed':
      log.error(`cluster did not start: ${notice.reason}`);
      return await notifyStartFailed(notice.reason, log);
    case 'crashed':
      return await offerRestart(notice.reason, data, log);
    case 'notSaved':
      return await offerRestart(vscode.l10n.t('VS Code ended before the cluster was saved'), data, log);
    case 'snapshotAdded':
      log.info(`moved saved data to the snapshot ${notice.name}`);
      return await showNotice(
        'info',
        vscode.l10n.t(
          'Eddy kept the other saved data as the snapshot "{0}". To use it, right-click the cluster, and select Reset and Snapshots > Restore Snapshot.',
          notice.name,
        ),
      );
    case 'notMoved': {
      log.warn(`could not move the saved data: ${notice.reason}`);
      const result =
        notice.place === 'disk'
          ? vscode.l10n.t('Could not move the saved data. The cluster uses its data on disk.')
          : vscode.l10n.t('Could not move the saved data. The cluster runs in memory.');
      return await showNotice(
        'warning',
        `${result} ${vscode.l10n.t('The next restart tries again.')} ${notice.reason}`,
      );
    }
  }
}

export async function notifyStartFailed(reason: string, log: vscode.LogOutputChannel): Promise<void> {
  const openSettings = vscode.l10n.t('Open Settings');
  const showLog = vscode.l10n.t('Show Log');
  const message = vscode.l10n.t('Could not start the Kafka cluster: {0}', reason);
  const choice = await showNotice('error', message, openSettings, showLog);
  if (choice === openSettings) await runCommand('eddy.cluster.openSettings');
  else if (choice === showLog) log.show(true);
}

async function offerRestart(reason: string, data: DataStatus, log: vscode.LogOutputChannel): Promise<void> {
  log.error(`cluster ended: ${reason}`);
  const start = vscode.l10n.t('Start Cluster');
  const showLog = vscode.l10n.t('Show Log');
  const keepOnDisk = vscode.l10n.t('Keep Cluster on Disk');
  const actions = data.hasLostChanges ? [start, keepOnDisk, showLog] : [start, showLog];
  const sentences = [describeExit(reason, data)];
  if (data.hasLostChanges) sentences.push(describeRestartAdvice(vsCodeDialogs.l10n));
  const choice = await showNotice('error', sentences.join(' '), ...actions);
  if (choice === start) await runCommand('eddy.cluster.start');
  else if (choice === keepOnDisk) await runCommand('eddy.cluster.keepOnDisk');
  else if (choice === showLog) log.show(true);
}

function describeExit(reason: string, { hasLostChanges, savedData }: DataStatus): string {
  if (!hasLostChanges)
    return vscode.l10n.t('The Kafka cluster stopped unexpectedly: {0}. Its stored data is kept.', reason);
  const lastSave = savedData?.find(({ place }) => place === 'memory');
  if (lastSave?.summary !== undefined)
    return vscode.l10n.t(
      'The Kafka cluster stopped unexpectedly: {0}. Any changes since {1} are lost.',
      reason,
      vsCodeDialogs.l10n.dateTime(lastSave.summary.savedAtMs),
    );
  if (lastSave !== undefined)
    return vscode.l10n.t(
      'The Kafka cluster stopped unexpectedly: {0}. The changes since its last start are lost.',
      reason,
    );
  return vscode.l10n.t(
    'The Kafka cluster stopped unexpectedly: {0}. Its topics and messages are lost.',
    reason,
  );
}

export function notifyRestored(log: vscode.LogOutputChannel): void {
  log.info('restored the topics, messages and offsets from the last save');
  showStatus(vscode.l10n.t('Kafka cluster restored'));
}

export function notifySeedInterrupted(): void {
  void showNotice(
    'warning',
    vscode.l10n.t(
      'The seed files did not finish before the cluster stopped. In its context menu, Reset and Snapshots > Reset Cluster deletes all messages and runs these files again.',
    ),
  );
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
