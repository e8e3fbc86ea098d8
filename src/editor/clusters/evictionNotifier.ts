/** Shows one notification in each run of the embedded cluster, when its limit first deletes messages. */
import * as vscode from 'vscode';
import type { ClusterStatus } from '../../services/clusters/embedded/clusterStatus.ts';
import { describeTrimmedTopic } from '../../services/clusters/embedded/describeUsage.ts';
import { showNotice } from '../common/showNotice.ts';
import { clusterSection } from './settings.ts';

export class EvictionNotifier {
  #hasNotified = false;

  update(status: ClusterStatus): void {
    const memory = status.kind === 'running' ? status.memory : undefined;
    const text = memory && describeTrimmedTopic(memory.trimmedTopic, memory, vscode.l10n);
    if (text !== undefined && !this.#hasNotified) void notify(text);
    this.#hasNotified = memory?.trimmedTopic !== undefined;
  }
}

async function notify(text: string): Promise<void> {
  const openSettings = vscode.l10n.t('Open Settings');
  const choice = await showNotice('warning', text, openSettings);
  if (choice === openSettings)
    await vscode.commands.executeCommand('workbench.action.openSettings', `${clusterSection} limit`);
}
