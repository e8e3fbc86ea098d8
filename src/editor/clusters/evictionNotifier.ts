/** Shows one notification in each run of the embedded cluster, when its limit first deletes messages. */
import * as vscode from 'vscode';
import type { ClusterStatus } from '../../services/clusters/embedded/clusterStatus.ts';
import { describeTrimmedTopic } from '../../services/clusters/embedded/describeUsage.ts';
import { runCommand } from '../commands/runCommand.ts';
import { showNotice } from '../common/showNotice.ts';
import { clusterSection } from './settings.ts';

export class EvictionNotifier {
  #hasNotified = false;

  update(status: ClusterStatus): void {
    const memory = status.kind === 'running' ? status.memory : undefined;
    const text = memory && describeTrimmedTopic(memory.trimmedTopic, memory, vscode.l10n);
    if (text !== undefined && !this.#hasNotified) void notify(text, memory?.diskBytes === undefined);
    this.#hasNotified = memory?.trimmedTopic !== undefined;
  }
}

async function notify(text: string, isInMemory: boolean): Promise<void> {
  const keepOnDisk = vscode.l10n.t('Keep Cluster on Disk');
  const openSettings = vscode.l10n.t('Open Settings');
  const actions = isInMemory ? [keepOnDisk, openSettings] : [openSettings];
  const choice = await showNotice('warning', text, ...actions);
  if (choice === keepOnDisk) await runCommand('eddy.cluster.keepOnDisk');
  else if (choice === openSettings)
    await vscode.commands.executeCommand('workbench.action.openSettings', `${clusterSection} limit`);
}
