/** Creates the editor's dashboard session from the selected cluster and the workspace. */

import * as vscode from 'vscode';
import type { Activities } from '../../services/clusters/live/activities.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import type { LiveFindings } from '../../services/clusters/live/liveFindings.ts';
import type { TemplateFunctionLoader } from '../../services/run/templates.ts';
import { createDashboardSession } from '../../views/dashboard/createDashboardSession.ts';
import type { DashboardInputs, DashboardProject } from '../../views/dashboard/dashboardInputs.ts';
import type { DashboardSession } from '../../views/dashboard/dashboardSession.ts';
import type { DashboardViewState } from '../../views/dashboard/dashboardViewState.ts';
import type { Example } from '../../views/dashboard/example/example.ts';
import { createFlowCode } from '../../views/dashboard/flow/createFlowCode.ts';
import type { LiveFlow } from '../../views/dashboard/flow/liveFlow.ts';
import type { PracticePool } from '../../views/dashboard/groups/practicePool.ts';
import type { SendFollower } from '../../views/dashboard/progress/sendFollower.ts';
import type { PublishHistory } from '../../views/dashboard/publish/publishHistory.ts';
import type { Target } from '../../views/sidebar/tree.ts';
import { readEditedFile } from '../clusters/projectFile.ts';
import type { WindowClusters } from '../clusters/windowClusters.ts';
import { readText } from '../code/findingLocations.ts';
import type { WorkspaceNames } from '../naming/workspaceNames.ts';
import type { WorkspacePayloads } from '../naming/workspacePayloads.ts';
import { findSchemaFiles, listVisibleSchemaFiles } from '../schemaFiles/pickers.ts';
import { createWorkspaceScope } from '../schemas/encoders.ts';

export interface DashboardDependencies {
  readonly live: LiveCluster;
  readonly liveFlow: LiveFlow;
  readonly findings: LiveFindings;
  readonly clusters: WindowClusters;
  readonly names: WorkspaceNames;
  readonly payloads: WorkspacePayloads;
  readonly templates: TemplateFunctionLoader;
  readonly practice: PracticePool;
  readonly example: Example;
  readonly activities: Activities;
  readonly publishHistory: PublishHistory;
  readonly sendFollower: SendFollower;
  readonly dashboardState: DashboardViewState;
  /** The rules for validating topic names. */
  readonly nameRules: DashboardProject['nameRules'];
  readonly onDidSelectRow: vscode.Event<Target>;
  /** Opens the page or setting that explains the naming convention. */
  openNamingSettings(): void;
  /** Called after a topic is created or a message is sent, so that the tree can refresh. */
  onClusterChanged(): void;
}

export function createSession(
  dependencies: DashboardDependencies,
  page: Pick<DashboardInputs, 'host' | 'post' | 'largeValueStore'>,
): DashboardSession {
  const { clusters, live, findings, practice, activities, example, onClusterChanged } = dependencies;
  return createDashboardSession({
    ...page,
    cluster: {
      access: clusters,
      live,
      findings,
      liveFlow: dependencies.liveFlow,
      practice,
      activities,
      publishHistory: dependencies.publishHistory,
      sendFollower: dependencies.sendFollower,
      example,
      onChanged: onClusterChanged,
    },
    project: createProject(dependencies),
    shown: dependencies.dashboardState,
  });
}

function createProject({
  names,
  nameRules,
  templates,
  payloads,
  openNamingSettings,
}: DashboardDependencies): DashboardProject {
  return {
    ...createWorkspaceScope().project,
    flowCode: createFlowCode(
      names.index,
      () => names.startScan(),
      (reference) => names.getConvention(reference),
    ),
    nameRules,
    templates,
    findPayloads: (topic, listener) => payloads.find(topic, listener),
    readClusterFile: readEditedFile,
    findSchemaFiles,
    listVisibleSchemaFiles,
    readText,
    onDidSaveFile: (listener) => vscode.workspace.onDidSaveTextDocument(({ uri }) => listener(uri.fsPath)),
    openNamingSettings,
  };
}
