/**
 * The Skip Message command of a finding: a confirmation, then a cancellable wait for the consumers to stop.
 */
import * as vscode from 'vscode';
import { fillPlaceholders } from '../../base/localizer.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { type SkipOutcome, skipMessage } from '../../client/groups/skipMessage.ts';
import type { PartitionOffset } from '../../client/model.ts';
import { progressStrings } from '../../dashboard/progress/progressStrings.ts';

const timeoutMs = 5 * 60_000;
const pollIntervalMs = 1_000;

export async function skipFindingMessage(
  service: ClusterService,
  groupId: string,
  message: PartitionOffset,
): Promise<void> {
  const strings = progressStrings(vscode.l10n);
  const { topic, partition, offset } = message;
  const question = vscode.l10n.t('Skip offset {0} of {1} for {2}?', String(offset), topic, groupId);
  const detail = fillPlaceholders(strings.skipTooltip, offset + 1, partition, groupId);
  if (
    (await vscode.window.showWarningMessage(question, { modal: true, detail }, strings.skipMessage)) ===
    undefined
  )
    return;
  const options = { location: vscode.ProgressLocation.Notification, cancellable: true };
  const outcome = await vscode.window.withProgress<SkipOutcome>(options, (progress, token) => {
    const controller = new AbortController();
    token.onCancellationRequested(() => controller.abort());
    progress.report({ message: strings.skipRunning });
    const onWaiting = (members: number) =>
      progress.report({ message: fillPlaceholders(strings.skipWaiting, groupId, members) });
    const { signal } = controller;
    return skipMessage(service, groupId, message, { signal, pollIntervalMs, timeoutMs, onWaiting });
  });
  if (outcome === 'skipped') {
    const text = vscode.l10n.t('The message was skipped. Start the consumers of {0} again.', groupId);
    void vscode.window.showInformationMessage(text);
  } else if (outcome !== 'cancelled') {
    void vscode.window.showWarningMessage(outcome === 'moved' ? strings.skipMoved : strings.skipTimedOut);
  }
}
