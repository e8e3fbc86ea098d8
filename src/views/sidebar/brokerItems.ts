/** Builds the broker rows, which show each broker's state, role, leader count and faults. */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { ClusterInfo, PartitionInfo, TopicInfo } from '../../client/model.ts';
import type { NodeState, NodeStatus } from '../../cluster/server/control.ts';
import { describeFault } from '../../services/clusters/embedded/faultChoices.ts';
import { isIsolatedFromQuorum } from '../../services/clusters/embedded/majority.ts';
import { listBrokerIds } from '../../services/clusters/live/listBrokerIds.ts';
import { type ConfigsResult, configsNode } from './configItems.ts';
import { brokerConfigOwner, type ConfigOwner } from './configOwner.ts';
import { joinLabels } from './labels.ts';
import type { ItemView, TreeNode } from './tree.ts';

/** VS Code retains the collapsed state of an ID, so the row needs another ID to expand. */
export const expandedBrokersId = 'brokers expanded';

/**
 * Expands the Brokers row if a broker is down or has a fault. The row stays expanded afterwards, so that the
 * user sees the broker recover.
 */
export function expandOnProblem(brokers: TreeNode, hadProblem: boolean): TreeNode {
  // Only the row of a broker with a problem has a color.
  const hasProblem = brokers.children.some(({ view }) => view.color !== undefined);
  if (!hasProblem && !hadProblem) return brokers;
  return { ...brokers, id: expandedBrokersId, view: { ...brokers.view, collapsible: 'expanded' } };
}

/**
 * @param shownTopics The topics whose partitions are counted. Hidden internal topics would inflate the
 * counts.
 * @param nodes The embedded cluster's nodes, including those that are down. Empty for any other cluster.
 * @param getConfigs Returns a broker's configs if they have been loaded.
 */
export function brokersNode(
  cluster: ClusterInfo,
  shownTopics: readonly TopicInfo[],
  nodes: readonly NodeStatus[],
  getConfigs: (owner: ConfigOwner) => ConfigsResult | undefined,
  l10n: FormattingLocalizer,
): TreeNode {
  const ids = listBrokerIds(cluster, nodes);
  const partitions = shownTopics.flatMap((topic) => topic.partitions);
  const children = ids.map((id) => {
    const node = brokerNode(id, cluster, partitions, nodes, l10n);
    const owner = brokerConfigOwner(id);
    // Only a running broker can return its configs.
    return node.view.collapsible === 'none'
      ? node
      : { ...node, children: [configsNode(owner, getConfigs(owner), l10n)] };
  });
  const reachableCount = cluster.brokers.filter(({ unreachable }) => unreachable !== true).length;
  const countText =
    reachableCount === ids.length
      ? l10n.count(reachableCount)
      : l10n.t('{0} of {1}', reachableCount, ids.length);
  const description = joinLabels([countText, controllerText(cluster, nodes, l10n)]);
  const label = l10n.t('Brokers');
  return {
    id: 'brokers',
    target: {},
    view: {
      label,
      description,
      icon: 'server-environment',
      context: 'brokers',
      collapsible: 'collapsed',
      accessibilityLabel: joinLabels([label, description]),
    },
    children,
  };
}

/** Returns undefined if the broker that the metadata names cannot be the controller. */
function controllerText(
  { brokers, controllerId }: ClusterInfo,
  nodes: readonly NodeStatus[],
  l10n: FormattingLocalizer,
): string | undefined {
  const broker = brokers.find(({ id }) => id === controllerId);
  if (broker === undefined || broker.unreachable) return undefined;
  const { state = 'running', networkFault } = nodes.find(({ nodeId }) => nodeId === broker.id) ?? {};
  if (state !== 'running' || isIsolatedFromQuorum(networkFault, nodes.length)) return undefined;
  return l10n.t('controller: broker {0}', broker.id);
}

function brokerNode(
  id: number,
  cluster: ClusterInfo,
  partitions: readonly PartitionInfo[],
  nodes: readonly NodeStatus[],
  l10n: FormattingLocalizer,
): TreeNode {
  const brokerInfo = cluster.brokers.find((broker) => broker.id === id);
  const embeddedNode = nodes.find((node) => node.nodeId === id);
  const embeddedAddress = embeddedNode === undefined ? '' : `127.0.0.1:${embeddedNode.port}`;
  const address = brokerInfo === undefined ? embeddedAddress : `${brokerInfo.host}:${brokerInfo.port}`;
  const isReachable = brokerInfo !== undefined && brokerInfo.unreachable !== true;
  const state = embeddedNode?.state ?? (isReachable ? 'running' : 'unreachable');
  const networkFault = embeddedNode?.networkFault;
  const faults = embeddedNode?.faults ?? [];
  // An isolated broker may still report itself as the controller, although it no longer is.
  const isController = cluster.controllerId === id && !isIsolatedFromQuorum(networkFault, nodes.length);
  const row = {
    id,
    address: [address, ...(embeddedNode?.additionalAddresses ?? [])].join(', '),
    isController,
    faultView: combinedFaultView(networkFault, faults, l10n),
    hasNetworkFault: networkFault !== undefined,
  };
  const view =
    state === 'running'
      ? runningView(row, partitions, brokerInfo === undefined, l10n)
      : downView(row, state, l10n);
  const faultyTag = faults.length === 0 ? undefined : 'faulty';
  const context = [
    'broker',
    state,
    ...(embeddedNode === undefined ? [] : ['own']),
    networkFault?.kind,
    faultyTag,
  ];
  return {
    id: `broker ${id}`,
    target: { broker: id },
    view: { ...view, context: context.filter((word) => word !== undefined).join('.') },
    children: [],
  };
}

interface BrokerRow {
  readonly id: number;
  readonly address: string;
  readonly isController: boolean;
  /** The network fault and the request faults of the broker, if it has any. */
  readonly faultView: FaultView | undefined;
  /** Whether the broker is isolated or delayed, in which case the controller may have fenced it. */
  readonly hasNetworkFault: boolean;
}

function runningView(
  { id, address, isController, faultView, hasNetworkFault }: BrokerRow,
  partitions: readonly PartitionInfo[],
  isMissingFromMetadata: boolean,
  l10n: FormattingLocalizer,
): ItemView {
  const label = l10n.t('Broker {0}', id);
  const leaderCount = partitions.filter((partition) => partition.leader === id).length;
  const isActiveController = isController && !isMissingFromMetadata;
  const unlistedStatus = hasNetworkFault ? l10n.t('fenced') : l10n.t('joining');
  const role = isMissingFromMetadata ? unlistedStatus : isActiveController ? l10n.t('controller') : undefined;
  const leaderText =
    leaderCount === 1
      ? l10n.t('leader of 1 partition')
      : l10n.t('leader of {0} partitions', l10n.count(leaderCount));
  const description = joinLabels([role, faultView?.status, leaderText]);
  return {
    label,
    description,
    tooltip: [
      `${label}: ${address}`,
      ...(isActiveController
        ? [l10n.t('Controller: elects new partition leaders when a broker fails.')]
        : []),
      l10n.t('Leader of {0} of {1} partitions.', l10n.count(leaderCount), l10n.count(partitions.length)),
      ...(faultView === undefined ? [] : faultView.explanation),
      ...(isMissingFromMetadata && hasNetworkFault
        ? [
            l10n.t(
              'Fenced: the controller received no heartbeats in time, and other brokers lead its partitions.',
            ),
          ]
        : []),
    ].join('\n'),
    icon: faultView?.icon ?? (isMissingFromMetadata ? 'sync' : isActiveController ? 'star-full' : 'server'),
    ...(faultView === undefined ? {} : { color: 'list.warningForeground' }),
    context: 'broker',
    collapsible: isMissingFromMetadata ? 'none' : 'collapsed',
    accessibilityLabel: joinLabels([label, description]),
  };
}

function downView(
  { id, address, faultView }: BrokerRow,
  state: Exclude<NodeState, 'running'> | 'unreachable',
  l10n: FormattingLocalizer,
): ItemView {
  const label = l10n.t('Broker {0}', id);
  const { status, reason } = describeDownState(state, address !== '', l10n);
  const description = joinLabels([status, faultView?.status]);
  return {
    label,
    description,
    tooltip: [
      address === '' ? `${label}: ${status}` : `${label}: ${address}, ${status}`,
      reason,
      ...(state === 'unreachable'
        ? []
        : [l10n.t('Start the broker to let it catch up and rejoin the cluster.')]),
      ...(faultView === undefined ? [] : faultView.explanation),
    ].join('\n'),
    icon: state === 'stopped' ? 'circle-slash' : 'error',
    color: state === 'stopped' ? 'disabledForeground' : 'list.errorForeground',
    context: 'broker',
    collapsible: 'none',
    accessibilityLabel: joinLabels([label, description]),
  };
}

function describeDownState(
  state: Exclude<NodeState, 'running'> | 'unreachable',
  isInMetadata: boolean,
  l10n: FormattingLocalizer,
): { readonly status: string; readonly reason: string } {
  switch (state) {
    case 'killed':
      return {
        status: l10n.t('killed'),
        reason: l10n.t(
          'Killed without a clean shutdown. The controller fenced it when its session timed out.',
        ),
      };
    case 'stopped':
      return {
        status: l10n.t('stopped'),
        reason: l10n.t('Shut down cleanly. Its partition leaders moved to other brokers first.'),
      };
    case 'unreachable':
      return {
        status: l10n.t('unreachable'),
        reason: isInMetadata
          ? l10n.t('The broker is in the cluster metadata, but Eddy cannot reach it.')
          : l10n.t('The broker has partition replicas, but it is not in the cluster metadata.'),
      };
  }
}

interface FaultView {
  readonly status: string;
  readonly icon: string;
  readonly explanation: readonly string[];
}

/** Returns undefined if the broker has no faults. */
function combinedFaultView(
  networkFault: NodeStatus['networkFault'],
  faults: NonNullable<NodeStatus['faults']>,
  l10n: FormattingLocalizer,
): FaultView | undefined {
  const views = [
    ...(networkFault === undefined ? [] : [networkFaultView(networkFault, l10n)]),
    ...requestFaultViews(faults, l10n),
  ];
  const [first] = views;
  if (first === undefined) return undefined;
  return {
    status: joinLabels(views.map(({ status }) => status)),
    icon: first.icon,
    explanation: views.flatMap(({ explanation }) => explanation),
  };
}

function requestFaultViews(
  faults: NonNullable<NodeStatus['faults']>,
  l10n: FormattingLocalizer,
): readonly FaultView[] {
  if (faults.length === 0) return [];
  const [first] = faults;
  return [
    {
      status:
        faults.length === 1
          ? l10n.t('fault on {0}', first?.api ?? '')
          : l10n.t('{0} faults', l10n.count(faults.length)),
      icon: 'zap',
      explanation: [
        ...faults.map((fault) => l10n.t('Fault: {0}', describeFault(fault, l10n))),
        l10n.t('To remove it, select Clear Faults.'),
      ],
    },
  ];
}

function networkFaultView(
  fault: NonNullable<NodeStatus['networkFault']>,
  l10n: FormattingLocalizer,
): FaultView {
  switch (fault.kind) {
    case 'isolated':
      return {
        status: l10n.t('isolated'),
        icon: 'debug-disconnect',
        explanation: [
          l10n.t('Isolated: disconnected from the other brokers. Clients can still connect to it.'),
          l10n.t(
            'To reconnect it, select Clear Faults. Messages that only this broker stored are then lost.',
          ),
        ],
      };
    case 'slow':
      return {
        status: l10n.t('latency +{0} ms', l10n.count(fault.delayMs)),
        icon: 'watch',
        explanation: [
          l10n.t(
            'Network latency: each message between this broker and the others is delayed by {0} ms.',
            l10n.count(fault.delayMs),
          ),
          l10n.t('To remove it, select Clear Faults.'),
        ],
      };
  }
}
