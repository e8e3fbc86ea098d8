/**
 * The composition root. It creates the parts of the extension, connects them and disposes of them. It has no
 * logic of its own.
 */

import { join } from 'node:path';
import * as vscode from 'vscode';
import { every } from './base/async/every.ts';
import { getUserStateFolder } from './base/files/userStateFolder.ts';
import { registerActivities } from './editor/activities/activityCommands.ts';
import { notifyStoppedActivities } from './editor/activities/stoppedNotice.ts';
import { registerClusterCommands } from './editor/clusters/clusterCommands.ts';
import { createClusterStatusItem } from './editor/clusters/clusterStatusItem.ts';
import { trackContextKeys } from './editor/clusters/contextKeys.ts';
import { createWindowStorage, followWindow, recordWindowFolders } from './editor/clusters/followWindow.ts';
import { LocalCluster } from './editor/clusters/localCluster.ts';
import { remoteCommands } from './editor/clusters/remoteCommands.ts';
import { startCommands } from './editor/clusters/startCommands.ts';
import { startOnOpen } from './editor/clusters/startOnOpen.ts';
import { WindowClusters } from './editor/clusters/windowClusters.ts';
import { registerTopicsInCode } from './editor/code/register.ts';
import { registerCommands } from './editor/commands/register.ts';
import { LensPacer } from './editor/common/lensPacer.ts';
import { openManual } from './editor/common/manual.ts';
import { vsCodeDialogs } from './editor/common/vsCodeDialogs.ts';
import { registerDashboard } from './editor/dashboard/dashboardPanel.ts';
import { exampleCommands } from './editor/dashboard/exampleCommands.ts';
import { practiceCommands } from './editor/dashboard/practiceCommands.ts';
import { registerDebugging } from './editor/debug/register.ts';
import { aclActions } from './editor/explorer/aclActions.ts';
import { Explorer } from './editor/explorer/explorer.ts';
import { groupActions } from './editor/explorer/groupActions.ts';
import { topicActions } from './editor/explorer/topicActions.ts';
import { topicCommands } from './editor/explorer/topicCommands.ts';
import { TopicRecreationNotice } from './editor/explorer/topicRecreationNotice.ts';
import { TreePanes } from './editor/explorer/treePane.ts';
import { registerFindings } from './editor/findings/register.ts';
import type { KafkaFileDependencies } from './editor/kafkaFiles/dependencies.ts';
import { WorkspaceEnvironments } from './editor/kafkaFiles/environments.ts';
import { registerKafkaFiles } from './editor/kafkaFiles/kafkaFiles.ts';
import { registerLearning } from './editor/learn/register.ts';
import { Conventions } from './editor/naming/conventions.ts';
import { KnownTopics } from './editor/naming/knownTopics.ts';
import { registerNaming } from './editor/naming/register.ts';
import { namingSection } from './editor/naming/settings.ts';
import { TopicNaming } from './editor/naming/topicNaming.ts';
import { getFolderEncoding } from './editor/naming/workspaceFiles.ts';
import { WorkspaceNames } from './editor/naming/workspaceNames.ts';
import { WorkspacePayloads } from './editor/naming/workspacePayloads.ts';
import { registerClusterFileDiagnostics } from './editor/project/clusterFileDiagnostics.ts';
import { registerProject } from './editor/project/register.ts';
import { registerSchemaFiles } from './editor/schemaFiles/register.ts';
import { SchemaDocuments } from './editor/schemas/schemaDocuments.ts';
import { subjectCommands } from './editor/schemas/subjectCommands.ts';
import { readSecurity, registerSecurity } from './editor/security/register.ts';
import { registerTesting } from './editor/testing/register.ts';
import type { WindowFiles } from './services/clusters/embedded/copyWindowFiles.ts';
import { resolveDataPaths } from './services/clusters/embedded/dataPaths.ts';
import { serveClusterRequests } from './services/clusters/embedded/handOver.ts';
import { KeyStore } from './services/clusters/embedded/keyStore.ts';
import type { WindowStorage } from './services/clusters/embedded/windowStorage.ts';
import { Activities } from './services/clusters/live/activities.ts';
import { LiveCluster } from './services/clusters/live/liveCluster.ts';
import { LiveFindings } from './services/clusters/live/liveFindings.ts';
import { StoppedActivities } from './services/clusters/live/stoppedActivities.ts';
import { TemplateFunctionLoader } from './services/run/templates.ts';
import { RemoteClusters } from './services/savedClusters/remoteClusters.ts';
import { LintThread } from './services/threads/lintThread.ts';
import { DashboardViewState } from './views/dashboard/dashboardViewState.ts';
import { Example } from './views/dashboard/example/example.ts';
import { createFlowCode } from './views/dashboard/flow/createFlowCode.ts';
import { LiveFlow } from './views/dashboard/flow/liveFlow.ts';
import { PracticePool } from './views/dashboard/groups/practicePool.ts';
import { SendFollower } from './views/dashboard/progress/sendFollower.ts';
import { PublishHistory } from './views/dashboard/publish/publishHistory.ts';

let running:
  | {
      readonly clusters: WindowClusters;
      readonly stoppedActivities: StoppedActivities;
      readonly storage: WindowStorage;
    }
  | undefined;

/** Runs synchronously, unless the window has just become a workspace. */
export async function activate(context: vscode.ExtensionContext): Promise<void> {
  // The log is never disposed of. VS Code disposes of the subscriptions while `deactivate` still runs, and a
  // write to a closed channel throws. The channel ends with the extension host.
  const log = vscode.window.createOutputChannel('Eddy', { log: true });
  const storage = createWindowStorage(context, log);
  const previousFiles = storage.open();
  if (previousFiles !== undefined) await followWindow(storage, previousFiles);
  void storage.removeExpiredFiles();
  void recordWindowFolders(context, log);
  const services = createServices(context, storage.files, log);
  const { clusters, local, conventions, explorer, activities, practice } = services;
  running = {
    clusters,
    storage,
    stoppedActivities: new StoppedActivities(activities, context.workspaceState),
  };
  context.subscriptions.push(
    enforceNaming(local, conventions),
    createClusterStatusItem(clusters),
    trackContextKeys(clusters, services.remotes, activities),
    serveClusterRequests(local, () => vscode.commands.executeCommand('setContext', 'eddy.isSeen', true)),
    registerClusterFileDiagnostics(),
    ...registerDebugging(local, services.log),
    startOnOpen(explorer, () => local.start()),
  );
  context.subscriptions.push(...registerCommands(services, registerFeatures(context, services)));
  void notifyStoppedActivities(running.stoppedActivities.stopped, clusters.pin(), practice);
}

/** Creates the objects that several features share. */
function createServices(context: vscode.ExtensionContext, files: WindowFiles, log: vscode.LogOutputChannel) {
  const remotes = new RemoteClusters(context, vscode.env.remoteName);
  const keys = new KeyStore(context.secrets, join(context.globalStorageUri.fsPath, 'certificates'));
  const local = createLocalCluster(context, files, keys, remotes, log);
  const clusters = new WindowClusters(local, remotes, context.workspaceState, log);
  const conventions = new Conventions(context.workspaceState);
  const names = new WorkspaceNames(createLintThread(context), conventions, log, context.workspaceState);
  const live = new LiveCluster(clusters, {
    store: context.globalState,
    index: names.index,
    startScan: () => names.startScan(),
    getProfileId: () => clusters.selected,
  });
  const findings = new LiveFindings();
  const flowCode = createFlowCode(
    names.index,
    () => names.startScan(),
    (reference) => names.getConvention(reference),
  );
  const liveFlow = new LiveFlow({
    clusters,
    live,
    findings,
    flowCode,
    stateFolder: getUserStateFolder(),
    warn: (message) => log.warn(message),
  });
  const topics = new KnownTopics(live);
  const payloads = new WorkspacePayloads(names.index, log);
  const naming = new TopicNaming(conventions, names);
  const activities = new Activities();
  const lensPacer = new LensPacer();
  const treePanes = new TreePanes();
  const sources = { live, findings, programs: liveFlow.programs, treePanes };
  const explorer = new Explorer(sources, clusters, remotes, naming, activities, context.globalState);
  const practice = new PracticePool(activities, live);
  const publishHistory = new PublishHistory();
  const sendFollower = new SendFollower({
    publishHistory,
    clusters,
    live,
    flowCode,
    l10n: vsCodeDialogs.l10n,
  });
  const schemaDocuments = new SchemaDocuments(clusters);
  const disposables = { local, clusters, live, findings, topics, conventions, names, naming, explorer };
  context.subscriptions.push(
    lensPacer,
    liveFlow,
    sendFollower,
    schemaDocuments,
    ...Object.values(disposables),
  );
  return {
    ...disposables,
    log,
    files,
    lensPacer,
    treePanes,
    liveFlow,
    remotes,
    keys,
    activities,
    practice,
    payloads,
    publishHistory,
    sendFollower,
    schemaDocuments,
  };
}

/**
 * Returns the command handlers of all features. The compiler reports any command in the table without one.
 */
function registerFeatures(context: vscode.ExtensionContext, services: ReturnType<typeof createServices>) {
  const { log, clusters, local, remotes, keys, live, explorer, activities, practice } = services;
  const { topics, conventions, names, naming, findings, payloads, publishHistory, liveFlow } = services;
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
  const publishing = { payloads, templates, publishHistory, sendFollower: services.sendFollower };
  const sources = { topics, conventions, names };
  const shared = { clusters, live, liveFlow, practice, activities, dashboardState: new DashboardViewState() };
  return {
    ...registerClusterCommands(context, local, remotes, log),
    ...startCommands(clusters),
    ...registerProject(context, services, explorer, log),
    ...remoteCommands(clusters, remotes, log),
    ...registerActivities(context, activities),
    ...registerSecurity(context, local, keys),
    ...aclActions(local),
    ...registerSchemaFiles(context, {
      clusters,
      live,
      lensPacer: services.lensPacer,
      watch: explorer.registry,
      topics,
      conventions,
      workspaceState,
    }),
    ...subjectCommands(services.schemaDocuments, explorer.registry),
    ...topicCommands({ explorer, live, recreationNotice, index: names.index, naming }),
    ...topicActions(publishHistory, payloads, naming, live),
    ...groupActions(liveFlow.programs, live, services.treePanes),
    ...exampleCommands(example, clusters),
    ...practiceCommands(practice),
    ...registerLearning(context, { ...shared, rules: naming.getLessonRules(), topicsChanged }),
    ...registerDashboard(context, services.files.draftFile, {
      ...shared,
      findings,
      names,
      ...publishing,
      example,
      nameRules: naming,
      openNamingSettings,
      onDidSelectRow: explorer.onDidSelect,
      onClusterChanged: () => void topicsChanged(),
    }),
    ...activateKafkaFiles(context, {
      ...sources,
      clusters,
      live,
      lensPacer: services.lensPacer,
      ...publishing,
      activities,
    }),
    ...registerFindings(context, services, sources),
    ...registerNaming(context, { ...sources, liveFlow, storagePaths: local.storagePaths }),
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

function createLocalCluster(
  context: vscode.ExtensionContext,
  files: WindowFiles,
  keys: KeyStore,
  remotes: RemoteClusters,
  log: vscode.LogOutputChannel,
) {
  return new LocalCluster({
    workerFile: bundlePath(context, 'worker'),
    storagePaths: resolveDataPaths(files.directory),
    workspaceState: context.workspaceState,
    log,
    listSavedClusters: () => remotes.list,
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
  running?.storage.close();
  await running?.clusters.close();
  running = undefined;
}

function createLintThread(context: vscode.ExtensionContext): LintThread {
  const cacheDirectory = context.storageUri && join(context.storageUri.fsPath, 'lint-cache');
  return new LintThread(bundlePath(context, 'lintWorker'), {
    cacheDirectory,
    getEncoding: getFolderEncoding,
  });
}
