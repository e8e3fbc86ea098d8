/** Shows the outcome of the newest send in the status bar, while its history entry is not on the screen. */
import * as vscode from 'vscode';
import { prefixRemoteName } from '../../client/remoteName.ts';
import type { OpenDashboardOptions } from '../../views/dashboard/openOptions.ts';
import { describeSendStatus } from '../../views/dashboard/progress/describeSendStatus.ts';
import { timeZoneOptions } from '../common/timeZone.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { DashboardDependencies } from './createSession.ts';

const maxTextLength = 60;

export function createSendStatusItem({
  sendFollower,
  dashboardState,
  clusters,
}: DashboardDependencies): vscode.Disposable {
  const item = vscode.window.createStatusBarItem('eddy.lastSend', vscode.StatusBarAlignment.Left);
  const options: OpenDashboardOptions = { view: 'publish', revealsHistory: true };
  item.name = vscode.l10n.t('Publish history');
  item.command = { command: 'eddy.panel.open', title: item.name, arguments: [options] };
  let isEntryVisible = false;
  // The number distinguishes two sends with the same outcome.
  let newest = { id: '', number: 0 };
  const update = (): void => {
    const [send] = sendFollower.sends;
    if (send !== undefined && send.id !== newest.id) newest = { id: send.id, number: newest.number + 1 };
    if (send === undefined || isEntryVisible) return void item.hide();
    const progress = sendFollower.progress.find(({ id }) => id === send.id);
    const { icon, text: outcome } = describeSendStatus(send, progress, vsCodeDialogs.l10n);
    const text = prefixRemoteName(outcome, clusters.current?.service.profile);
    const time = new Date(send.at).toLocaleTimeString(undefined, timeZoneOptions());
    item.text = `$(${icon}) #${newest.number} ${toItemText(text)}`;
    item.tooltip = [[send.key, send.topic, time].filter(Boolean).join(' · '), text].join('\n');
    item.show();
  };
  return vscode.Disposable.from(
    item,
    sendFollower.onDidChange(update),
    dashboardState.onNewestSendVisibility((isVisible) => {
      isEntryVisible = isVisible;
      update();
    }),
  );
}

/** An application's error can be long, and can contain line breaks or the syntax of an icon. */
function toItemText(text: string): string {
  const line = text.replace(/\s+/g, ' ').replaceAll('$(', '\\$(');
  return line.length > maxTextLength ? `${line.slice(0, maxTextLength)}…` : line;
}
