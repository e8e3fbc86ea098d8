/**
 * Notifies the user of activities that were stopped by a window reload. Offers buttons to restart the
 * practice consumers and to open the Publish form.
 */

import * as vscode from 'vscode';
import type { Activity } from '../../services/clusters/live/activities.ts';
import type { PracticePool } from '../../views/dashboard/groups/practicePool.ts';
import { activityLabels } from '../../views/sidebar/activityLabels.ts';
import { joinLabels } from '../../views/sidebar/labels.ts';
import type { CommandCluster } from '../commands/commandCluster.ts';
import { runCommand } from '../commands/runCommand.ts';
import { showNotice } from '../common/showNotice.ts';

type PracticeActivity = Extract<Activity, { readonly kind: 'practice' }>;

export async function notifyStoppedActivities(
  stoppedActivities: readonly Activity[],
  cluster: CommandCluster,
  practicePool: PracticePool,
): Promise<void> {
  if (stoppedActivities.length === 0) return;
  const { t } = vscode.l10n;
  const texts = stoppedActivities.map((activity) => {
    const { label, description } = activityLabels(activity, vscode.l10n);
    return joinLabels([label, description]);
  });
  const practiceActivity = stoppedActivities.find((activity) => activity.kind === 'practice');
  const startAgain = t('Start Practice Consumers');
  // The Publish form still has the message and its interval, so opening the form is enough.
  const openPublish = t('Open Publish');
  const actions = [
    ...(practiceActivity === undefined ? [] : [startAgain]),
    ...(stoppedActivities.some(({ kind }) => kind === 'schedule') ? [openPublish] : []),
  ];
  const text = t('Stopped when the window was closed or reloaded: {0}', texts.join(', '));
  const selected = await showNotice('info', text, ...actions);
  if (selected === openPublish) await runCommand('eddy.panel.open', { view: 'publish' });
  if (selected !== startAgain || practiceActivity === undefined) return;
  await restartPracticeConsumers(practiceActivity, cluster, practicePool);
}

async function restartPracticeConsumers(
  { group, topic, protocol, consumers, messagesPerSecond }: PracticeActivity,
  cluster: CommandCluster,
  practicePool: PracticePool,
): Promise<void> {
  const connection = await cluster.connect();
  if (connection === undefined) return;
  const starter = { profile: connection.service.profile, start: connection.startPracticeConsumer };
  practicePool.setGroupRate(group, messagesPerSecond);
  await practicePool.set(starter, { group, topic }, consumers, protocol);
  await runCommand('eddy.panel.open', { view: 'groups', group, topic });
}
