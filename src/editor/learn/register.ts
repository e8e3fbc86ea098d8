/** Connects the lessons to this window's cluster, and registers the Learn view. */

import * as vscode from 'vscode';
import { every } from '../../base/async/every.ts';
import type { Activities } from '../../services/clusters/live/activities.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import type { DashboardViewState } from '../../views/dashboard/dashboardViewState.ts';
import type { PracticePool } from '../../views/dashboard/groups/practicePool.ts';
import { LessonController } from '../../views/learn/lessonController.ts';
import type { LessonNameRules } from '../../views/learn/lessons/names.ts';
import { allLessons } from '../../views/learn/lessons.ts';
import type { WindowClusters } from '../clusters/windowClusters.ts';
import { runCommand } from '../commands/runCommand.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import { registerLearnView } from './learnView.ts';

export interface LearnDependencies {
  readonly clusters: WindowClusters;
  readonly live: LiveCluster;
  readonly practice: PracticePool;
  readonly activities: Activities;
  readonly dashboardState: DashboardViewState;
  readonly rules: LessonNameRules;
  topicsChanged(): Promise<unknown>;
}

export function registerLearning(context: vscode.ExtensionContext, dependencies: LearnDependencies) {
  const { clusters, live, practice, activities, dashboardState, rules, topicsChanged } = dependencies;
  const controller = new LessonController({
    live,
    practice,
    activities,
    every,
    topicsChanged,
    l10n: vscode.l10n,
    confirm: vsCodeDialogs.confirm,
    lessons: allLessons(vscode.l10n, rules),
    globalState: context.globalState,
    workspaceState: context.workspaceState,
    connection: () => (clusters.embedded === undefined ? undefined : clusters.current),
    embeddedCluster: () => clusters.embedded,
    startCluster: () => clusters.selectAndStartLocal(),
    shown: dashboardState,
    show: async (target) => await runCommand('eddy.panel.open', target),
    runCommand: async (command, argument) => await vscode.commands.executeCommand(command, argument),
    now: () => Date.now(),
  });
  context.subscriptions.push(controller);
  return registerLearnView(context, controller);
}
