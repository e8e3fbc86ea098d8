/** The state of the Flow view, and the handler that updates it from the host's messages. */
import { batch, computed } from '@preact/signals-core';
import type { DashboardUpdate, FlowPath, FlowUpdate } from '../../src/views/dashboard/dashboardProtocol.ts';
import { clusterLifetime, createActionLifetime, pageLifetime } from '../page/lifetime.ts';
import * as frame from '../state/state.ts';
import { describeFlow } from './describeFlow.ts';
import { foldGroups, listFoldedGroups } from './foldGroups.ts';
import { narrowToFocus } from './narrowToFocus.ts';
import { omitInferredEdges } from './omitInferredEdges.ts';
import { applyStoppedBoxes, listStoppedBoxes } from './stoppedBoxes.ts';
import { chooseVisibleNodes, type RecentProblems, trackProblems } from './visibleNodes.ts';

export type FlowSnapshot = Extract<FlowUpdate, { readonly type: 'flow' }>;

export const flowTables = ['groups', 'services', 'topics'] as const;
export type FlowTableId = (typeof flowTables)[number];

/** A constant, so that the graph is not computed again. */
const noGroups: readonly string[] = [];

/** The last graph. The host sends one only when it has changed. */
const received = clusterLifetime.signal<FlowSnapshot | undefined>(undefined);
/** True if the user has chosen to see the arrows that are only inferred. */
export const showsInferred = pageLifetime.signal(false);
export const inferredCount = computed(
  () => received.value?.graph.edges.filter(({ isInferred }) => isInferred).length ?? 0,
);
/** True if the view offers to show something that the graph omits by default. */
export const hasOmissions = computed(
  () => inferredCount.value + (received.value?.denialCount ?? 0) + temporaryGroups.value.length > 0,
);
export const showsTemporaryGroups = clusterLifetime.signal(false);
/** The groups of the folded row. On a shared cluster, it offers to delete only groups in the focus. */
export const temporaryGroups = computed((): readonly string[] => {
  const snapshot = received.value;
  const groupIds = snapshot?.temporaryGroups ?? [];
  if (snapshot === undefined || groupIds.length === 0) return noGroups;
  const { graph, focus } = snapshot;
  const inFocus = groupIds.filter((groupId) => !focus?.isNarrowed || focus.groups.includes(groupId));
  return listFoldedGroups(graph, inFocus, flowFilter.value, flowPath.value?.nodeIds ?? []);
});
export const stoppedBoxes = computed(() => {
  if (received.value === undefined) return [];
  const { graph, codeGroups = [] } = received.value;
  return listStoppedBoxes(graph, {
    codeGroups,
    temporaryGroups: temporaryGroups.value,
    filter: flowFilter.value,
  });
});
/** The graph that the picture, the tables and the headline show. */
export const flow = computed((): FlowSnapshot | undefined => {
  const snapshot = received.value;
  if (snapshot === undefined) return undefined;
  let { graph } = snapshot;
  if (!showsInferred.value) graph = omitInferredEdges(graph);
  if (!showsTemporaryGroups.value) graph = foldGroups(graph, temporaryGroups.value);
  return { ...snapshot, graph };
});
/** True during the first scan. A client without a service may still get one. */
export const isScanning = computed(() => flow.value?.code === 'reading');
export const scanProgress = pageLifetime.signal<
  Extract<FlowUpdate, { readonly type: 'flowScanProgress' }> | undefined
>(undefined);
/** The IDs of the workspace's services, of their edges and of their topics. */
export const deniableIds = computed((): ReadonlySet<string> => {
  if (flow.value?.code !== 'read') return new Set();
  const { nodes, edges } = flow.value.graph;
  const services = nodes.filter((node) => node.type === 'service' && node.origin === 'code');
  const ids = new Set(services.map(({ id }) => id));
  for (const { id, service, topic } of edges) if (ids.has(service)) ids.add(id).add(topic);
  return ids;
});
/** True while the cluster does not respond. */
export const isStale = computed(() => flow.value?.isStale === true || frame.error.value?.source === 'poll');
/** The marked path of the last published or traced message. */
export const flowPath = clusterLifetime.signal<FlowPath | null>(null);
export const flowFilter = pageLifetime.signal('');
const filterLifetime = createActionLifetime(clusterLifetime, () => flowFilter.value);
/** True if the user has chosen to see all nodes of a large graph. */
export const showsAll = filterLifetime.signal(false);
/** Undefined until the user selects a table. */
export const selectedTable = pageLifetime.signal<FlowTableId | undefined>(undefined);
/** True if the user has chosen the tables in a narrow window, which has no room for the picture too. */
export const prefersTables = pageLifetime.signal(false);
const tableLifetime = createActionLifetime(filterLifetime, () => selectedTable.value);
/** The index of the table's visible page. */
export const page = tableLifetime.signal(0);
const problems = clusterLifetime.signal<RecentProblems>(new Map());

/** The last `flowShown` request that the host's current session has received. */
export const reportedJson = pageLifetime.signal('');

export const focusedGraph = computed(() => flow.value && narrowToFocus(flow.value.graph, flow.value.focus));

export const boxedGraph = computed(
  () => focusedGraph.value && applyStoppedBoxes(focusedGraph.value, stoppedBoxes.value),
);

export const headline = computed(() => {
  const cluster = {
    ...frame.cluster.value,
    isResponding: !isStale.value,
    hasLoginFailed: frame.error.value?.isLoginFailure,
    isNarrowed: flow.value?.focus?.isNarrowed,
  };
  return (
    focusedGraph.value && describeFlow(focusedGraph.value, cluster, frame.numbers.value, stoppedBoxes.value)
  );
});

/** A filter or a marked path can lead outside the focus. */
const picturedGraph = computed(() => {
  const ids = new Set(focusedGraph.value?.nodes.map(({ id }) => id));
  const leavesFocus = flowFilter.value.trim() !== '' || flowPath.value?.nodeIds.some((id) => !ids.has(id));
  if (!leavesFocus || flow.value === undefined) return boxedGraph.value;
  return applyStoppedBoxes(flow.value.graph, stoppedBoxes.value);
});

export const visibleNodes = computed(() =>
  chooseVisibleNodes(picturedGraph.value ?? { nodes: [], edges: [] }, {
    filter: flowFilter.value,
    showsAll: showsAll.value,
    problems: problems.value,
    pathIds: flowPath.value?.nodeIds ?? [],
  }),
);

export function receive(message: DashboardUpdate): void {
  if (message.type === 'init') reportedJson.value = '';
  if (message.type === 'flowPath') flowPath.value = message.path;
  if (message.type === 'flowScanProgress') scanProgress.value = message;
  if (message.type !== 'flow') return;
  batch(() => {
    received.value = message;
    problems.value = trackProblems(problems.value, boxedGraph.value ?? message.graph, message.at);
  });
}
