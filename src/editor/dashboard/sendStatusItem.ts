/** Shows the worst outcome of the newest action in the status bar, unless its history entry is visible. */
import * as vscode from 'vscode';
import { appendClusterName, prefixClusterName } from '../../client/clusterName.ts';
import type { OpenDashboardOptions } from '../../views/dashboard/openOptions.ts';
import { describeWorstSend } from '../../views/dashboard/progress/describeSendStatus.ts';
import { type AddedSend, getChoiceId } from '../../views/dashboard/publish/publishHistory.ts';
import { setStatusText, showNotice } from '../common/showNotice.ts';
import { watchDay } from '../common/timeZone.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { DashboardDependencies } from './createSession.ts';

const maxTextLength = 60;

export function createSendStatusItem({
  sendFollower,
  dashboardState,
  clusters,
  publishHistory,
}: DashboardDependencies): vscode.Disposable {
  const item = vscode.window.createStatusBarItem('eddy.lastSend', vscode.StatusBarAlignment.Left);
  const options: OpenDashboardOptions = { view: 'publish', revealsHistory: true };
  item.name = vscode.l10n.t('Publish history');
  item.command = { command: 'eddy.panel.open', title: item.name, arguments: [options] };
  let isEntryVisible = false;
  // The number distinguishes two sends with the same outcome.
  let newest = { id: '', number: 0 };
  const update = (): void => {
    const { newestSends, progress } = sendFollower;
    const worst = describeWorstSend(newestSends, progress, vsCodeDialogs.l10n);
    if (worst === undefined) return void item.hide();
    const { send, icon, text: outcome } = worst;
    const id = send.actionId ?? send.id;
    if (id !== newest.id) newest = { id, number: newest.number + 1 };
    // Only the newest entry reports its visibility.
    if (isEntryVisible && send === newestSends[0]) return void item.hide();
    const text = prefixClusterName(outcome, clusters.current?.service.profile);
    const time = vsCodeDialogs.l10n.time(send.at);
    setStatusText(item, `$(${icon}) #${newest.number} ${toItemText(text)}`);
    item.tooltip = [[send.key, send.topic, time].filter(Boolean).join(' · '), text].join('\n');
    item.show();
  };
  return vscode.Disposable.from(
    item,
    sendFollower.onDidChange(update),
    publishHistory.onDidChange((added) => {
      if (added?.isFinished && getChoiceId(added.profile) !== clusters.selected) notifyOtherCluster(added);
    }),
    watchDay(update),
    dashboardState.onNewestSendVisibility((isVisible) => {
      isEntryVisible = isVisible;
      update();
    }),
  );
}

/** The item and the dashboard show only the selected cluster, which can change during a prompt or a send. */
function notifyOtherCluster({ profile, result }: AddedSend): void {
  const { l10n } = vsCodeDialogs;
  const topic = appendClusterName(result.topic, profile, l10n);
  const sent = l10n.count(result.partitions.reduce((sum, { count }) => sum + count, 0));
  const text = l10n.t('Messages sent to {0}: {1}', topic, sent);
  if (result.error === null) void showNotice('status', text);
  else void showNotice('warning', `${text}. ${result.error.message}`);
}

/** An application's error can be long, and can contain line breaks. */
function toItemText(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  return line.length > maxTextLength ? `${line.slice(0, maxTextLength)}…` : line;
}
