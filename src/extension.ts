/**
 * The composition root. It creates the parts of the extension, connects them and disposes of them. It has no
 * logic of its own.
 */

import { join } from 'node:path';
import * as vscode from 'vscode';
import { every } from './base/every.ts';
import { getUserStateFolder } from './base/userStateFolder.ts';
import { resolveDataPaths } from './clusters/embedded/dataPaths.ts';
import { serveClusterRequests } from './clusters/embedded/handOver.ts';
import { Activities } from './clusters/live/activities.ts';
import { LiveCluster } from './clusters/live/liveCluster.ts';
import { LiveFindings } from './clusters/live/liveFindings.ts';
import { StoppedActivities } from './clusters/live/stoppedActivities.ts';
import { DashboardViewState } from './dashboard/dashboardViewState.ts';
import { Example } from './dashboard/example/example.ts';
import { createFlowCode } from './dashboard/flow/createFlowCode.ts';
import { LiveFlow } from './dashboard/flow/liveFlow.ts';
import { PracticePool } from './dashboard/groups/practicePool.ts';
import { PublishedFiles } from './dashboard/publish/publishedFiles.ts';
import { LintThread } from './host/lintThread.ts';
import { TemplateFunctionLoader } from './run/templates.ts';
import { registerActivities } from './ui/activities/activityCommands.ts';
import { notifyStoppedActivities } from './ui/activities/stoppedNotice.ts';
import { registerClusterCommands } from './ui/clusters/clusterCommands.ts';
import { trackContextKeys } from './ui/clusters/contextKeys.ts';
import { LocalCluster } from './ui/clusters/localCluster.ts';
import { RemoteClusters } from './ui/clusters/remoteClusters.ts';
import { remoteCommands } from './ui/clusters/remoteCommands.ts';
import { startOnOpen } from './ui/clusters/startOnOpen.ts';
import { WindowClusters } from './ui/clusters/windowClusters.ts';
import { ListenerLenses } from './ui/code/listenerLenses.ts';
import { registerTopicsInCode } from './ui/code/register.ts';
import { registerCommands } from './ui/commands/register.ts';
import { openManual } from './ui/common/manual.ts';
import { registerDashboard } from './ui/dashboard/dashboardPanel.ts';
import { exampleCommands } from './ui/dashboard/exampleCommands.ts';
import { practiceCommands } from './ui/dashboard/practiceCommands.ts';
import { registerDebugging } from './ui/debug/register.ts';
import type { KafkaFileDependencies } from './ui/editor/dependencies.ts';
import { WorkspaceEnvironments } from './ui/editor/environments.ts';
import { registerKafkaFiles } from './ui/editor/kafkaFiles.ts';
import { aclActions } from './ui/explorer/aclActions.ts';
import { Explorer } from './ui/explorer/explorer.ts';
import { groupActions } from './ui/explorer/groupActions.ts';
import { topicActions } from './ui/explorer/topicActions.ts';
import { topicCommands } from './ui/explorer/topicCommands.ts';
import { TopicRecreationNotice } from './ui/explorer/topicRecreationNotice.ts';
import { registerFindings } from './ui/findings/register.ts';
import { registerLearning } from './ui/learn/register.ts';
import { Conventions } from './ui/naming/conventions.ts';
import { KnownTopics } from './ui/naming/knownTopics.ts';
import { registerNaming } from './ui/naming/register.ts';
import { namingSection } from './ui/naming/settings.ts';
import { TopicNaming } from './ui/naming/topicNaming.ts';
import { WorkspaceNames } from './ui/naming/workspaceNames.ts';
import { WorkspacePayloads } from './ui/naming/workspacePayloads.ts';
import { registerClusterFileDiagnostics } from './ui/project/clusterFileDiagnostics.ts';
import { registerProject } from './ui/project/register.ts';
import { registerSchemaFiles } from './ui/schemaFiles/register.ts';
import { registerSubjectCommands } from './ui/schemas/subjectCommands.ts';
import { KeyStore } from './ui/security/keyStore.ts';
import { readSecurity, registerSecurity } from './ui/security/register.ts';
import { registerTesting } from './ui/testing/register.ts';

let running: { readonly clusters: WindowClusters; readonly stoppedActivities: StoppedActivities } | undefined;

export function activate(context: vscode.ExtensionContext): void {
  const services = createServices(context);
  const { clusters, local, conventions, explorer, activities, practice } = services;
  running = { clusters, stoppedActivities: new StoppedActivities(activities, context.workspaceState) };
  context.subscriptions.push(
    enforceNaming(local, conventions),
    trackContextKeys(clusters, services.remotes, activities),
    serveClusterRequests(local, () => vscode.commands.executeCommand('setContext', 'eddy.isSeen', true)),
    registerClusterFileDiagnostics(),
    ...registerDebugging(local, services.log),
    new ListenerLenses(services.names, clusters, services.payloads),
    startOnOpen(explorer, () => local.start()),
  );
  context.subscriptions.push(...registerCommands(services, registerFeatures(context, services)));
  void notifyStoppedActivities(running.stoppedActivities.stopped, clusters, practice);
}

/** Creates the objects that several features share. */
function createServices(context: vscode.ExtensionContext) {
  const log = vscode.window.createOutputChannel('Eddy', { log: true });
  const remotes = new RemoteClusters(context, vscode.env.remoteName);
  const keys = new KeyStore(context.secrets, join(context.globalStorageUri.fsPath, 'certificates'));
  const local = createLocalCluster(context, keys, log);
  const clusters = new WindowClusters(local, remotes, context.workspaceState, log);
  const conventions = new Conventions();
  const names = new WorkspaceNames(createLintThread(context), conventions, log, context.workspaceState);
  const live = new LiveCluster(clusters, {
    store: context.globalState,
    index: names.index,
    startScan: () => names.startScan(),
    getProfileId: () => clusters.selected,
  });
  const findings = new LiveFindings();
  const liveFlow = new LiveFlow({
    clusters,
    live,
    findings,
    flowCode: createFlowCode(
      names.index,
      () => names.startScan(),
      (reference) => names.getConvention(reference),
    ),
    stateFolder: getUserStateFolder(),
    warn: (message) => log.warn(message),
  });
  const topics = new KnownTopics(live);
  const payloads = new WorkspacePayloads(names.index, log);
  const naming = new TopicNaming(conventions, names);
  const activities = new Activities();
  const explorer = new Explorer(live, findings, clusters, remotes, naming, activities, context.globalState);
  const practice = new PracticePool(activities, live);
  const disposables = { log, local, clusters, live, findings, topics, conventions, names, naming, explorer };
  context.subscriptions.push(liveFlow, ...Object.values(disposables));
  return {
    ...disposables,
    liveFlow,
    remotes,
    keys,
    activities,
    practice,
    payloads,
    publishedFiles: new PublishedFiles(),
  };
}

/**
 * Returns the command handlers of all features. The compiler reports any command in the table without one.
 */
function registerFeatures(context: vscode.ExtensionContext, services: ReturnType<typeof createServices>) {
  const { log, clusters, remotes, keys, live, explorer, activities, practice } = services;
  const { topics, conventions, names, naming, findings, payloads, publishedFiles, liveFlow } = services;
  const { workspaceState } = context;
  const recreationNotice = new TopicRecreationNotice(live, clusters);
  context.subscriptions.push(recreationNotice);
  const templates = new TemplateFunctionLoader();
  const topicsChanged = () => live.refresh();
  const example = new Example({
    clusters,
    practice,
    activities,
    templates,
    workspaceState,
    every,
    topicsChanged,
  });
  const sources = { topics, conventions, names };
  const shared = { clusters, live, liveFlow, practice, activities, dashboardState: new DashboardViewState() };
  const onClusterChanged = () => void topicsChanged();
  return {
    ...registerClusterCommands(context, clusters, log),
    ...registerProject(context, { clusters, names }, explorer, log),
    ...remoteCommands(clusters, remotes, log),
    ...registerActivities(context, activities),
    ...registerSecurity(context, clusters, keys),
    ...aclActions(clusters),
    ...registerSchemaFiles(context, {
      clusters,
      live,
      watch: explorer.registry,
      topics,
      conventions,
      workspaceState,
    }),
    ...registerSubjectCommands(context, clusters, explorer.registry),
    ...topicCommands({ clusters, explorer, recreationNotice, nameRules: () => naming.rules() }),
    ...topicActions(clusters, publishedFiles, payloads),
    ...groupActions,
    ...exampleCommands(example, clusters),
    ...practiceCommands(practice),
    ...registerLearning(context, { ...shared, rules: naming, topicsChanged }),
    ...registerDashboard(context, {
      ...shared,
      findings,
      names,
      payloads,
      templates,
      example,
      publishedFiles,
      nameRules: naming,
      openNamingSettings,
      onDidSelectRow: explorer.onDidSelect,
      onClusterChanged,
    }),
    ...activateKafkaFiles(context, {
      ...sources,
      clusters,
      live,
      payloads,
      templates,
      activities,
      autoCreatesTopics: () => clusters.autoCreatesTopics,
    }),
    ...registerFindings(context, services, sources),
    ...registerNaming(context, sources),
    ...registerTopicsInCode(context, services, sources),
    'eddy.manual.open': (location: unknown) => openManual(context.extensionUri, location),
  };
}

function activateKafkaFiles(context: vscode.ExtensionContext, dependencies: KafkaFileDependencies) {
  const environments = new WorkspaceEnvironments(context.secrets, dependencies);
  context.subscriptions.push(environments);
  return {
    ...registerKafkaFiles(context, dependencies, environments),
    ...registerTesting(context, dependencies, environments),
  };
}

function enforceNaming(local: LocalCluster, conventions: Conventions): vscode.Disposable {
  const enforce = () => void local.enforceNaming(conventions.policy);
  enforce();
  return conventions.onDidChange(enforce);
}

function openNamingSettings(): void {
  void vscode.commands.executeCommand('workbench.action.openSettings', namingSection);
}

function createLocalCluster(context: vscode.ExtensionContext, keys: KeyStore, log: vscode.LogOutputChannel) {
  return new LocalCluster({
    workerFile: bundlePath(context, 'worker'),
    storagePaths: resolveDataPaths((context.storageUri ?? context.globalStorageUri).fsPath),
    workspaceState: context.workspaceState,
    log,
    readSecurity: () => readSecurity(keys),
  });
}

/** Returns the path of the bundle that a worker thread runs. */
function bundlePath({ extensionUri }: vscode.ExtensionContext, name: string): string {
  return vscode.Uri.joinPath(extensionUri, 'dist', `${name}.cjs`).fsPath;
}

/** VS Code waits for this promise. When it resolves, the worker has exited and its ports are free. */
export async function deactivate(): Promise<void> {
  running?.stoppedActivities.dispose();
  await running?.clusters.close();
  running = undefined;
}

function createLintThread(context: vscode.ExtensionContext): LintThread {
  const cacheDirectory = context.storageUri && join(context.storageUri.fsPath, 'lint-cache');
  return new LintThread(bundlePath(context, 'lintWorker'), { cacheDirectory });
}
