/** Creates a dashboard session from a host, a cluster and a project. The editor and `eddy ui` both use it. */

import { every } from '../../base/async/every.ts';
import { describeFault } from '../../services/clusters/embedded/faultChoices.ts';
import { localizeProblem } from '../../services/run/formatRecord.ts';
import { createActions } from './createActions.ts';
import type { DashboardInputs } from './dashboardInputs.ts';
import { DashboardSession, type SessionDependencies } from './dashboardSession.ts';
import { DashboardViewState } from './dashboardViewState.ts';
import { assignToService } from './flow/assignToService.ts';
import { denyClaims, restoreDenials } from './flow/denialDialogs.ts';
import { confirmNewTopics, createFlowCodeSource } from './flow/flowDialogs.ts';
import { forgetObservations } from './flow/forgetObservations.ts';
import { ServiceNameReader } from './flow/serviceNameReader.ts';
import { pageStateKey } from './frameRequests.ts';
import { checkWritable } from './host/checkWritable.ts';
import type { DashboardHost, HostCapability } from './host/dashboardHost.ts';
import { editFocus } from './host/editFocus.ts';
import { requireMember } from './host/requireMember.ts';
import { showMessageDiff } from './messages/compare/showMessageDiff.ts';
import { chooseExport } from './messages/dialogs/chooseExport.ts';
import { pickColumn } from './messages/dialogs/pickColumn.ts';
import { pickFilter } from './messages/dialogs/pickFilter.ts';
import { createSendBackDialogs } from './messages/dialogs/sendBackDialogs.ts';
import { createTopicSchemas } from './messages/dialogs/topicSchemas.ts';
import { createTraceDialogs } from './messages/dialogs/traceDialogs.ts';
import { TestMessageActions } from './publish/testMessageActions.ts';

const noExample = { view: null, onDidChange: () => ({ dispose: () => undefined }) };

export function createDashboardSession(inputs: DashboardInputs): DashboardSession {
  const { host, cluster, project } = inputs;
  const { access } = cluster;
  const session: DashboardSession = new DashboardSession({
    ...hostDependencies(host),
    ...clusterDependencies(inputs),
    ...messagesDependencies(inputs),
    ...createActions({ host, cluster, project, show: (message) => session.show(message) }),
    post: (message) => inputs.post(message),
    largeValueStore: inputs.largeValueStore,
    shown: inputs.shown ?? new DashboardViewState(),
    rules: project.nameRules,
    explainNaming: () => project.openNamingSettings?.(),
    testMessages: new TestMessageActions(host, () => project.folders()[0]),
    loadTemplates: () => project.templates.load(),
    findPayloads: (topic, listener) => project.findPayloads(topic, listener),
    // Publish has its own instance, so that its decoders do not affect when Messages reloads.
    createDecoder: createTopicSchemas(inputs).createDecoder,
    flowCode: createFlowCodeSource(host, project.flowCode),
    serviceNames: new ServiceNameReader({
      live: cluster.live,
      liveFlow: cluster.liveFlow,
      findings: cluster.findings,
      flowCode: project.flowCode,
      connection: () => access.current,
    }),
    readClusterFile: project.readClusterFile,
    confirmNewTopics: (topics) => confirmNewTopics(host, topics, access.choices),
    liveFlow: cluster.liveFlow,
    programs: cluster.liveFlow.programs,
    forgetObservations: () => forgetObservations(host, project.flowCode.read(), cluster.liveFlow),
    assignToService: (targets) => assignToService(host, project.flowCode.read(), targets, project.folders()),
    denyClaims: (claims) => denyClaims(host, project.flowCode.getModel(), claims),
    restoreDenials: () => restoreDenials(host, project.flowCode.getModel(), project.folders()),
    editFocus: () => editFocus(host, cluster.live),
    every,
    now: () => Date.now(),
  });
  return session;
}

function listCapabilities(host: DashboardHost): readonly HostCapability[] {
  const capabilities: HostCapability[] = [];
  if (host.readClipboard !== undefined) capabilities.push('readClipboard');
  if (host.code !== undefined) capabilities.push('openCode');
  if (host.openDocument !== undefined) capabilities.push('openDocument');
  if (host.runCommand !== undefined) capabilities.push('editorCommands');
  return capabilities;
}

function hostDependencies(host: DashboardHost) {
  const { l10n } = host;
  return {
    l10n,
    zones: l10n,
    translations: host.translations,
    language: host.language,
    capabilities: listCapabilities(host),
    setPageZone: (name) => host.setPageZone?.(name),
    showIgnoredSend: () =>
      void host.notify('warning', l10n.t('Your last press was ignored, because a send was still running.')),
    workspaceState: host.state,
    savePageState: async (page) => await host.state.update(pageStateKey, page),
    problemText: (problem) => localizeProblem(problem, l10n),
    formatFault: (fault) => describeFault(fault, l10n),
    noProducerText: l10n.t('The clipboard does not contain a PRODUCER block.'),
    async copyText(text) {
      await host.copyText(text);
      void host.notify('status', l10n.t('Copied to the clipboard'));
    },
    readClipboard: async () => await requireMember(host, 'readClipboard').readClipboard(),
    openCode: async (location) => await requireMember(host, 'code').code.openLocation(location),
    openJson: async (data) =>
      await requireMember(host, 'openDocument').openDocument('json', JSON.stringify(data, null, 2)),
    startCluster: async () => await requireMember(host, 'runCommand').runCommand('eddy.cluster.start'),
  } satisfies Partial<SessionDependencies>;
}

function clusterDependencies({ cluster }: DashboardInputs) {
  const { access, live, findings, practice, activities, example } = cluster;
  return {
    live,
    findings,
    practice,
    activities,
    publishHistory: cluster.publishHistory,
    sendFollower: cluster.sendFollower,
    example: example ?? noExample,
    isExampleTopic: (topic) => example?.view?.topic === topic,
    connection: () => access.current,
    isConnecting: () => access.isConnecting === true,
    clusters: () => access.choices,
    selectCluster: (id) => access.select(id),
    embedded: () => access.embedded,
    control: () => access.control,
    topicDefaults() {
      const { partitions, replicationFactor } = access.topicDefaults;
      return { partitions, replicas: replicationFactor };
    },
    refreshExplorer: () => cluster.onChanged?.(),
  } satisfies Partial<SessionDependencies>;
}

function messagesDependencies(inputs: DashboardInputs) {
  const { host, cluster } = inputs;
  return {
    chooseExport: (choices) => chooseExport(host, choices),
    showMessageDiff: (left, right) => showMessageDiff(host, left, right),
    pickColumn: (paths) => pickColumn(host, paths),
    pickFilter: (topic, filters, current) => pickFilter(host, topic, filters, current),
    sendBackDialogs: {
      ...createSendBackDialogs(host, ({ profile }) => checkWritable(host, cluster.access, profile)),
      addToHistory: (profile, result) => cluster.publishHistory.add(profile, result),
    },
    showSendWarning(text) {
      if (!host.showsSendOutcome) void host.notify('status', text);
    },
    traceDialogs: createTraceDialogs(host),
    topicSchemas: createTopicSchemas(inputs),
  } satisfies Partial<SessionDependencies>;
}
