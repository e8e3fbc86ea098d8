/**
 * The status bar item for running activities, and the commands that stop them from a tree row or a quick
 * pick.
 */

import * as vscode from 'vscode';
import type { Activities } from '../../services/clusters/live/activities.ts';
import { activityIcon, activityLabels } from '../../views/sidebar/activityLabels.ts';
import { joinLabels } from '../../views/sidebar/labels.ts';
import type { Handlers } from '../commands/register.ts';
import { pick } from '../common/quickInputs.ts';
import { setStatusText } from '../common/showNotice.ts';

const contextKey = 'eddy.isActive';

export function registerActivities({ subscriptions }: vscode.ExtensionContext, activities: Activities) {
  const item = vscode.window.createStatusBarItem('eddy.activities', vscode.StatusBarAlignment.Left);
  item.name = vscode.l10n.t('Eddy: Running activities');
  item.command = 'eddy.activity.choose';
  const updateStatusBar = (): void => {
    const { running } = activities;
    const texts = running.map(({ activity }) => {
      const { label, description } = activityLabels(activity, vscode.l10n);
      return joinLabels([label, description]);
    });
    const countText =
      running.length === 1
        ? vscode.l10n.t('1 running activity')
        : vscode.l10n.t('{0} running activities', running.length);
    setStatusText(item, `$(pulse) ${countText}`);
    item.tooltip = [...texts, vscode.l10n.t('Select to stop.')].join('\n');
    item.accessibilityInformation = { label: item.tooltip };
    if (running.length === 0) item.hide();
    else item.show();
    void vscode.commands.executeCommand('setContext', contextKey, running.length > 0);
  };
  updateStatusBar();
  subscriptions.push(item, activities.onDidChange(updateStatusBar));
  return {
    'eddy.activity.stop': ({ activity }) => (activity === undefined ? undefined : activities.stop(activity)),
    'eddy.activity.choose': () => pickActivityToStop(activities),
  } satisfies Handlers;
}

async function pickActivityToStop(activities: Activities): Promise<void> {
  const { running } = activities;
  const items = running.map(({ activity, stop }) => ({
    ...activityLabels(activity, vscode.l10n),
    icon: activityIcon(activity),
    value: stop,
  }));
  const stopAllItem = {
    label: vscode.l10n.t('Stop all'),
    icon: 'debug-stop',
    value: () => {
      for (const { stop } of running) stop();
    },
  };
  const title = vscode.l10n.t('Select what to stop');
  const stopSelected = await pick(running.length > 1 ? [...items, stopAllItem] : items, { title });
  stopSelected?.();
}
