/**
 * Builds the Kafka view's tree as a pure function of the current state. Each cluster has a row, and the
 * selected cluster is expanded. If there is no cluster, the tree is empty so that VS Code shows the welcome
 * view.
 */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { KafkaErrorFields } from '../../client/errors.ts';
import type { ClientSummary } from '../../cluster/diagnosis/clientList.ts';
import type { NodeStatus } from '../../cluster/server/control.ts';
import { isUserTopic } from '../../formats/naming/derivedTopics.ts';
import { type ClusterStatus, getServiceStatus } from '../../services/clusters/embedded/clusterStatus.ts';
import { formatMemoryUsage } from '../../services/clusters/embedded/describeUsage.ts';
import type { SecuritySettings } from '../../services/clusters/embedded/embeddedSecurity.ts';
import { hasAnyFault, hasFault } from '../../services/clusters/embedded/hasFault.ts';
import { hasRunningMajority } from '../../services/clusters/embedded/majority.ts';
import type { PendingChanges } from '../../services/clusters/embedded/pendingChanges.ts';
import type { RunningActivity } from '../../services/clusters/live/activities.ts';
import type { ClusterSnapshot } from '../../services/clusters/live/clusterSnapshot.ts';
import type { FindingsState } from '../../services/clusters/live/liveFindings.ts';
import type { RegistrySnapshot } from '../../services/clusters/live/registryWatcher.ts';
import type { SavedCluster } from '../../services/savedClusters/savedCluster.ts';
import { formatSavedElsewhere } from '../../services/savedClusters/savedLocation.ts';
import { type AclsState, aclsNodes, deniedTopicNodes } from './aclItems.ts';
import { activityRows } from './activityRows.ts';
import { brokersNode, expandOnProblem } from './brokerItems.ts';
import type { ConfigsResult } from './configItems.ts';
import type { ConfigOwner } from './configOwner.ts';
import { diskSizeNodes } from './diskSizeNodes.ts';
import { withFindings } from './findingItems.ts';
import { asOfText, joinLabels } from './labels.ts';
import { limitNodes } from './limitNodes.ts';
import { markFolderProblems } from './markFolderProblems.ts';
import { addMessageCounts } from './messageCounts.ts';
import { nextStepNodes } from './nextSteps.ts';
import { dimNode, emptyListNodes, noMajorityRow, noticeNode, unreachableRow } from './notices.ts';
import { pendingChangeNodes } from './pendingChangeItems.ts';
import { type PublisherNames, topicPublisherNodes } from './publisherItems.ts';
import { schemasNode, topicSubjectNodes, unavailablePortNode } from './schemaItems.ts';
import { securityNodes } from './securityItems.ts';
import { stoppedClusterRows, temporaryClusterRow, unusedDataRows } from './stoppedClusterRows.ts';
import type { StreamsTopics } from './streamsTopics.ts';
import { type NamingWarning, topicsNode } from './topicItems.ts';
import type { TreeNode } from './tree.ts';
import { type UnusedClusterFile, unusedClusterFileNodes } from './unusedClusterFileNodes.ts';
import type { TreeViewOptions } from './viewOptions.ts';

export interface ExplorerState {
  /** The status of the embedded cluster, even if another cluster is selected. */
  readonly status: ClusterStatus;
  /** The clusters that the user has added. */
  readonly remotes: readonly SavedCluster[];
  /** Where this window runs: on the local machine or on a remote host. */
  readonly currentLocation: string;
  /** The selected saved cluster. Undefined if the embedded cluster is selected. */
  readonly remote: SavedCluster | undefined;
  /** The last snapshot of the cluster. It is retained while the cluster does not respond. */
  readonly snapshot: ClusterSnapshot | undefined;
  /** The error from the last read. Undefined if that read succeeded. */
  readonly failure: KafkaErrorFields | undefined;
  readonly diagnosis: FindingsState;
  /** True if a problem has already expanded the Brokers row. */
  readonly hadBrokerProblem?: boolean;
  readonly showInternal: boolean;
  readonly streamsTopics: StreamsTopics;
  readonly viewOptions: TreeViewOptions;
  readonly activities: readonly RunningActivity[];
  /** The topics of the workspace that the user may not describe. */
  readonly deniedTopics?: readonly string[];
  readonly acls: AclsState;
  /** Only an Eddy cluster reports its clients. */
  readonly clients?: readonly ClientSummary[];
  readonly programs?: PublisherNames;
  readonly hasSeenApplication?: boolean | undefined;
  /** Undefined if the cluster has no schema registry. */
  readonly registry?: RegistrySnapshot | undefined;
  /** The security settings of the embedded cluster. */
  readonly security: SecuritySettings;
  readonly pendingChanges?: PendingChanges | undefined;
  readonly unusedClusterFile?: UnusedClusterFile | undefined;
  configs(owner: ConfigOwner): ConfigsResult | undefined;
  usesConvention?(allTopics: readonly string[]): boolean;
  getNamingWarning(topic: string, allTopics: readonly string[]): NamingWarning | undefined;
}

export function clusterTree(state: ExplorerState, l10n: FormattingLocalizer): readonly TreeNode[] {
  const { remotes, remote, currentLocation } = state;
  const embeddedRows = remote === undefined ? embeddedTree(state, l10n) : [embeddedRow(state.status, l10n)];
  return [
    ...activityRows(state.activities, l10n),
    ...embeddedRows,
    ...remotes.flatMap((savedCluster) =>
      savedCluster.id === remote?.id
        ? remoteTree(state, savedCluster, l10n)
        : [remoteRow(savedCluster, currentLocation, l10n)],
    ),
  ];
}

function embeddedTree(state: ExplorerState, l10n: FormattingLocalizer): readonly TreeNode[] {
  const { status } = state;
  switch (status.kind) {
    case 'stopped':
      // If other clusters are listed, the user must see which one these rows start or delete.
      if (state.remotes.length > 0) return [embeddedRow(status, l10n, stoppedClusterRows(status, l10n))];
      return stoppedClusterRows(status, l10n);
    case 'starting':
      return [noticeNode('starting', { label: l10n.t('Starting the cluster…'), icon: 'loading~spin' })];
    case 'failed':
      if (status.isStorageError) return [failedRow(status.reason, l10n), temporaryClusterRow(l10n)];
      return [failedRow(status.reason, l10n)];
    case 'gone':
      return [ownerStoppedRow(status.owner, l10n)];
    case 'running':
    case 'attached':
      return connectedTree(state, status, l10n);
  }
}

type ConnectedStatus = Extract<ClusterStatus, { readonly kind: 'running' | 'attached' }>;

function connectedTree(
  state: ExplorerState,
  status: ConnectedStatus,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  const rows = snapshotTree(state, status.kind, l10n, (snapshot) =>
    clusterNode(state, status, snapshot, l10n),
  );
  // After a failed read, the cluster data is outdated, but the status of the brokers is still current.
  const { nodes } = getServiceStatus(status);
  const hasLostMajority = state.failure !== undefined && nodes.length > 0 && !hasRunningMajority(nodes);
  return hasLostMajority ? [noMajorityRow(nodes, l10n), ...rows] : rows;
}

/** Returns the rows for the last snapshot, preceded by an error row if a later read failed. */
function snapshotTree(
  { status, failure, snapshot, remote, diagnosis }: ExplorerState,
  kind: ConnectedStatus['kind'] | 'remote',
  l10n: FormattingLocalizer,
  createNode: (snapshot: ClusterSnapshot) => TreeNode,
): readonly TreeNode[] {
  const rows = failure === undefined ? [] : [unreachableRow(failure, kind, remote?.id, l10n)];
  if (snapshot !== undefined) {
    const node = markFolderProblems(withFindings(createNode(snapshot), diagnosis, l10n));
    if (failure !== undefined) return [...rows, dimNode(node, asOfText(snapshot.at, l10n))];
    const nodes = kind === 'remote' ? [] : getServiceStatus(status).nodes;
    return snapshot.withoutMajority ? [noMajorityRow(nodes, l10n), node] : [node];
  }
  const loadingRow = noticeNode('reading', { label: l10n.t('Loading the cluster…'), icon: 'loading~spin' });
  return failure === undefined ? [loadingRow] : rows;
}

/** The row of the embedded cluster while it is stopped or another cluster is selected. */
function embeddedRow(
  status: ClusterStatus,
  l10n: FormattingLocalizer,
  children: readonly TreeNode[] = [],
): TreeNode {
  const isRunning = status.kind === 'running' || status.kind === 'attached';
  const label = l10n.t('Embedded cluster');
  const description = isRunning ? l10n.t('running, select to switch') : l10n.t('not started');
  return {
    id: 'cluster embedded',
    target: { cluster: 'embedded' },
    view: {
      label,
      description,
      icon: 'database',
      context: isRunning ? 'cluster.other.embedded' : 'cluster.stopped',
      collapsible: children.length === 0 ? 'none' : 'expanded',
      accessibilityLabel: joinLabels([label, description]),
      command: isRunning ? 'eddy.cluster.use' : 'eddy.cluster.start',
      argument: 'embedded',
    },
    children,
  };
}

/** The row of a saved cluster that is not selected. */
function remoteRow(savedCluster: SavedCluster, currentLocation: string, l10n: FormattingLocalizer): TreeNode {
  const description = savedCluster.readOnly ? l10n.t('read-only') : '';
  return {
    id: `cluster ${savedCluster.id}`,
    target: { cluster: savedCluster.id },
    view: {
      label: savedCluster.name,
      description,
      tooltip: [
        l10n.t('{0}\nSelect to switch to this cluster.', savedCluster.bootstrapServers.join(',')),
        formatSavedElsewhere(savedCluster, currentLocation, l10n) ?? [],
      ]
        .flat()
        .join('\n'),
      icon: savedCluster.readOnly ? 'lock' : 'remote',
      context: 'cluster.other.remote',
      collapsible: 'none',
      accessibilityLabel: joinLabels([savedCluster.name, l10n.t('not connected'), description]),
      command: 'eddy.cluster.use',
      argument: savedCluster.id,
    },
    children: [],
  };
}

function remoteTree(
  state: ExplorerState,
  savedCluster: SavedCluster,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  const rows = snapshotTree(state, 'remote', l10n, (snapshot) => {
    const description = savedCluster.readOnly ? l10n.t('read-only') : '';
    return {
      id: `cluster ${savedCluster.id} open`,
      target: { cluster: savedCluster.id },
      view: {
        label: savedCluster.name,
        description,
        tooltip: [
          savedCluster.name,
          l10n.t('Bootstrap servers: {0}', savedCluster.bootstrapServers.join(',')),
          l10n.t('Cluster ID: {0}', snapshot.cluster.clusterId),
          l10n.t('Security protocol: {0}', savedCluster.protocol),
          formatSavedElsewhere(savedCluster, state.currentLocation, l10n) ?? [],
        ]
          .flat()
          .join('\n'),
        icon: savedCluster.readOnly ? 'lock' : 'remote',
        context: savedCluster.readOnly ? 'cluster.remote.readOnly' : 'cluster.remote',
        collapsible: 'expanded',
        accessibilityLabel: joinLabels([savedCluster.name, description]),
      },
      children: clusterChildren(state, snapshot, [], l10n),
    };
  });
  // Until the first read succeeds, add a plain row so that the user can still edit or remove the cluster.
  return state.snapshot === undefined
    ? [...rows, remoteRow(savedCluster, state.currentLocation, l10n)]
    : rows;
}

function clusterChildren(
  state: ExplorerState,
  snapshot: ClusterSnapshot,
  nodes: readonly NodeStatus[],
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  const { cluster, offsets, messageCounts, groups, reassignments, transactions } = snapshot;
  const names = cluster.topics.map((topic) => topic.name);
  const shownTopics = cluster.topics
    .map((topic) => ({ ...topic, internal: !isUserTopic(topic) }))
    .filter(({ internal }) => state.showInternal || !internal);
  const rowSources = [
    topicPublisherNodes(state.clients ?? [], l10n, state.programs),
    topicSubjectNodes(state.registry, l10n),
  ];
  const brokers = brokersNode(cluster, shownTopics, nodes, (owner) => state.configs(owner), l10n);
  return [
    topicsNode(
      {
        topics: shownTopics,
        offsets: addMessageCounts(offsets, messageCounts),
        groups,
        times: snapshot,
        moves: reassignments ?? [],
        blockedPartitions: transactions?.blockedPartitions ?? [],
        unreachableBrokers: new Set(
          cluster.brokers.flatMap(({ id, unreachable }) => (unreachable ? [id] : [])),
        ),
        streamsTopics: state.streamsTopics,
        viewOptions: state.viewOptions,
        configs: (owner) => state.configs(owner),
        relatedRows: (topic) => rowSources.flatMap((getRows) => getRows(topic)),
        offersConvention: state.usesConvention?.(names) === false,
        namingWarning: (name) => state.getNamingWarning(name, names),
      },
      l10n,
    ),
    ...(cluster.topics.length === 0 ? emptyListNodes('topics', snapshot, l10n) : []),
    ...deniedTopicNodes(state.deniedTopics ?? [], l10n),
    expandOnProblem(brokers, state.hadBrokerProblem === true),
    ...aclsNodes(state.acls, l10n),
    ...registryNodes(state, l10n),
  ];
}

function registryNodes(
  { registry, viewOptions, remote, status }: ExplorerState,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  if (registry !== undefined) return [schemasNode(registry, viewOptions, l10n)];
  const embeddedRegistry =
    remote === undefined && status.kind === 'running' ? status.schemaRegistry : undefined;
  const { takenPort, denial } = embeddedRegistry ?? {};
  return takenPort === undefined ? [] : [unavailablePortNode(takenPort, denial, l10n)];
}

function clusterNode(
  state: ExplorerState,
  status: ConnectedStatus,
  snapshot: ClusterSnapshot,
  l10n: FormattingLocalizer,
): TreeNode {
  const { cluster } = snapshot;
  const isEmbedded = status.kind === 'running';
  const label = isEmbedded ? l10n.t('Embedded cluster') : l10n.t('Attached cluster');
  const isTemporary = isEmbedded && status.isTemporary === true;
  const attached = isEmbedded ? undefined : status;
  const project = attached?.services?.project;
  const isSecured = state.security.protocol !== 'PLAINTEXT';
  const services = getServiceStatus(status);
  const faultyBrokerCount = services.nodes.filter(hasFault).length;
  const memory = status.kind === 'running' ? status.memory : undefined;
  const description = joinLabels([
    project?.name,
    attached?.owner,
    isTemporary ? l10n.t('lost on reload') : undefined,
    faultyBrokersText(faultyBrokerCount, l10n),
    services.schemaRegistry?.isUnavailable ? l10n.t('registry unavailable') : undefined,
    status.bootstrapServers[0],
  ]);
  return {
    id: 'cluster',
    target: { cluster: 'embedded' },
    view: {
      label,
      description,
      tooltip: [
        label,
        ...(isTemporary
          ? [l10n.t('A temporary cluster loses its data when it stops or the window reloads.')]
          : []),
        ...(project ? [l10n.t('Run by the project {0}', project.folder)] : []),
        l10n.t('Bootstrap servers: {0}', status.bootstrapServers.join(',')),
        l10n.t('Cluster ID: {0}', cluster.clusterId),
        ...(memory === undefined ? [] : [formatMemoryUsage(memory, l10n)]),
      ].join('\n'),
      icon: isEmbedded ? 'database' : 'plug',
      context: `cluster.${status.kind}${hasAnyFault(services) ? '.drill' : ''}`,
      collapsible: 'expanded',
      accessibilityLabel: joinLabels([label, description]),
    },
    children: [
      ...limitNodes(services.memory, l10n),
      ...diskSizeNodes(memory, l10n),
      ...pendingChangeNodes(state.pendingChanges, l10n),
      ...(attached?.sharesData ? [] : unusedDataRows(attached?.savedData, l10n)),
      ...clusterChildren(state, snapshot, services.nodes, l10n),
      ...(isEmbedded ? unusedClusterFileNodes(state.unusedClusterFile, l10n) : []),
      ...securityNodes(state.security, l10n),
      ...(isEmbedded
        ? nextStepNodes(cluster.topics, state.hasSeenApplication, status.bootstrapServers, isSecured, l10n)
        : []),
    ],
  };
}

function faultyBrokersText(faultyBrokerCount: number, l10n: FormattingLocalizer): string | undefined {
  if (faultyBrokerCount === 0) {
    return undefined;
  }
  return faultyBrokerCount === 1
    ? l10n.t('1 faulty broker')
    : l10n.t('{0} faulty brokers', faultyBrokerCount);
}

function failedRow(reason: string, l10n: FormattingLocalizer): TreeNode {
  return noticeNode('failed', {
    label: l10n.t('The cluster failed'),
    description: reason,
    tooltip: l10n.t('{0}\nSelect to restart it.', reason),
    icon: 'error',
    color: 'list.errorForeground',
    context: 'failure.cluster',
    command: 'eddy.cluster.restart',
  });
}

function ownerStoppedRow(owner: string, l10n: FormattingLocalizer): TreeNode {
  return noticeNode('gone', {
    label: l10n.t('The attached cluster stopped'),
    description: owner,
    tooltip: l10n.t('{0} stopped its cluster.\nSelect to start one in this window.', owner),
    icon: 'debug-disconnect',
    color: 'list.warningForeground',
    context: 'cluster.stopped.gone',
    command: 'eddy.cluster.start',
  });
}
