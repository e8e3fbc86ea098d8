/** Rows of brokers: who runs, who is the controller, what each leads. Pure: data in, nodes out. */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import type { ClusterInfo } from '../client/model.ts';
import { faultWords } from '../clusters/embedded/faultChoices.ts';
import { brokerIds } from '../clusters/live/brokerIds.ts';
import type { NodeState, NodeStatus } from '../server/control.ts';
import { configsNode, type KnownConfigs } from './configItems.ts';
import { brokerOwner, type ConfigOwner } from './configOwner.ts';
import { joined } from './labels.ts';
import type { ItemView, TreeNode } from './tree.ts';

/**
 * @param nodes those of the embedded cluster, dead ones too; empty for a cluster of somebody else
 * @param configs of brokers whose configs were looked at
 */
export function brokersNode(
  cluster: ClusterInfo,
  nodes: readonly NodeStatus[],
  configs: (owner: ConfigOwner) => KnownConfigs | undefined,
  l10n: FormattingLocalizer,
): TreeNode {
  const ids = brokerIds(cluster, nodes);
  const children = ids.map((id) => {
    const node = brokerNode(id, cluster, nodes, l10n);
    const owner = brokerOwner(id);
    // Only a broker that runs can say what it goes by.
    return node.view.collapsible === 'none'
      ? node
      : { ...node, children: [configsNode(owner, configs(owner), l10n)] };
  });
  const alive = cluster.brokers.filter(({ unreachable }) => unreachable !== true).length;
  const description = alive === ids.length ? l10n.count(alive) : l10n.t('{0} of {1}', alive, ids.length);
  const label = l10n.t('Brokers');
  return {
    id: 'brokers',
    target: {},
    view: {
      label,
      description,
      icon: 'server-environment',
      context: 'brokers',
      collapsible: 'expanded',
      spoken: joined([label, description]),
    },
    children,
  };
}

function brokerNode(
  id: number,
  cluster: ClusterInfo,
  nodes: readonly NodeStatus[],
  l10n: FormattingLocalizer,
): TreeNode {
  const listed = cluster.brokers.find((broker) => broker.id === id);
  const own = nodes.find((node) => node.nodeId === id);
  const ownAddress = own === undefined ? '' : `127.0.0.1:${own.port}`;
  const address = listed === undefined ? ownAddress : `${listed.host}:${listed.port}`;
  const isThere = listed !== undefined && listed.unreachable !== true;
  const state = own?.state ?? (isThere ? 'running' : 'unreachable');
  const drill = own?.drill;
  const faults = own?.faults ?? [];
  // Cut off from the others, a broker only believes to be the controller.
  const isController = cluster.controllerId === id && drill?.kind !== 'isolated';
  const row = {
    id,
    address,
    isController,
    drill: drillView(drill, faults, l10n),
    isCutOff: drill !== undefined,
  };
  const view =
    state === 'running' ? runningView(row, cluster, listed === undefined, l10n) : downView(row, state, l10n);
  const suffered = faults.length === 0 ? undefined : 'faulty';
  const context = ['broker', state, ...(own === undefined ? [] : ['own']), drill?.kind, suffered];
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
  /** What is done to it, by the network or by faults. */
  readonly drill: DrillView | undefined;
  /** Whether the network is part of that: then the others may have given it up. */
  readonly isCutOff: boolean;
}

function runningView(
  { id, address, isController, drill, isCutOff }: BrokerRow,
  cluster: ClusterInfo,
  missing: boolean,
  l10n: FormattingLocalizer,
): ItemView {
  const label = l10n.t('Broker {0}', id);
  const partitions = cluster.topics.flatMap((topic) => topic.partitions);
  const leads = partitions.filter((partition) => partition.leader === id).length;
  const controller = isController && !missing;
  const absent = isCutOff ? l10n.t('fenced') : l10n.t('joining');
  const role = missing ? absent : controller ? l10n.t('controller') : undefined;
  const leading = l10n.t('leader of {0}', l10n.count(leads));
  const said = joined([role, drill?.word, leading]);
  return {
    label,
    description: said,
    tooltip: [
      `${label}: ${address}`,
      ...(controller ? [l10n.t('Controller: elects new partition leaders when a broker fails.')] : []),
      l10n.t('Leader of {0} of {1} partitions.', l10n.count(leads), l10n.count(partitions.length)),
      ...(drill === undefined ? [] : drill.explanation),
      ...(missing && isCutOff
        ? [
            l10n.t(
              'Fenced: the controller received no heartbeats in time, and other brokers lead its partitions.',
            ),
          ]
        : []),
    ].join('\n'),
    icon: drill?.icon ?? (missing ? 'sync' : controller ? 'star-full' : 'server'),
    ...(drill === undefined ? {} : { color: 'list.warningForeground' }),
    context: 'broker',
    collapsible: missing ? 'none' : 'collapsed',
    spoken: joined([label, said]),
  };
}

function downView(
  { id, address, drill }: BrokerRow,
  state: Exclude<NodeState, 'running'> | 'unreachable',
  l10n: FormattingLocalizer,
): ItemView {
  const label = l10n.t('Broker {0}', id);
  const { word, why } = downWords(state, address !== '', l10n);
  const said = joined([word, drill?.word]);
  return {
    label,
    description: said,
    tooltip: [
      address === '' ? `${label}: ${word}` : `${label}: ${address}, ${word}`,
      why,
      ...(state === 'unreachable'
        ? []
        : [l10n.t('Start the broker to let it catch up and rejoin the cluster.')]),
      ...(drill === undefined ? [] : drill.explanation),
    ].join('\n'),
    icon: state === 'stopped' ? 'circle-slash' : 'error',
    color: state === 'stopped' ? 'disabledForeground' : 'list.errorForeground',
    context: 'broker',
    collapsible: 'none',
    spoken: joined([label, said]),
  };
}

function downWords(
  state: Exclude<NodeState, 'running'> | 'unreachable',
  isListed: boolean,
  l10n: FormattingLocalizer,
): { readonly word: string; readonly why: string } {
  switch (state) {
    case 'killed':
      return {
        word: l10n.t('killed'),
        why: l10n.t('Killed without a clean shutdown. The controller fenced it when its session timed out.'),
      };
    case 'stopped':
      return {
        word: l10n.t('stopped'),
        why: l10n.t('Shut down cleanly. Its partition leaders moved to other brokers first.'),
      };
    case 'unreachable':
      return {
        word: l10n.t('unreachable'),
        why: isListed
          ? l10n.t('The cluster lists it, but it cannot be reached from here.')
          : l10n.t('Partitions have replicas on it, but the cluster does not list it.'),
      };
  }
}

interface DrillView {
  readonly word: string;
  readonly icon: string;
  readonly explanation: readonly string[];
}

/** undefined when nothing is done to the broker. */
function drillView(
  drill: NodeStatus['drill'],
  faults: NonNullable<NodeStatus['faults']>,
  l10n: FormattingLocalizer,
): DrillView | undefined {
  const views = [...(drill === undefined ? [] : [networkView(drill, l10n)]), ...faultsView(faults, l10n)];
  const [first] = views;
  if (first === undefined) return undefined;
  return {
    word: joined(views.map(({ word }) => word)),
    icon: first.icon,
    explanation: views.flatMap(({ explanation }) => explanation),
  };
}

function faultsView(
  faults: NonNullable<NodeStatus['faults']>,
  l10n: FormattingLocalizer,
): readonly DrillView[] {
  if (faults.length === 0) return [];
  const [first] = faults;
  return [
    {
      word:
        faults.length === 1
          ? l10n.t('fault on {0}', first?.api ?? '')
          : l10n.t('{0} faults', l10n.count(faults.length)),
      icon: 'zap',
      explanation: [
        ...faults.map((fault) => l10n.t('Fault: {0}', faultWords(fault, l10n))),
        l10n.t('To remove it, select Clear Faults.'),
      ],
    },
  ];
}

function networkView(drill: NonNullable<NodeStatus['drill']>, l10n: FormattingLocalizer): DrillView {
  switch (drill.kind) {
    case 'isolated':
      return {
        word: l10n.t('isolated'),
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
        word: l10n.t('latency +{0} ms', l10n.count(drill.delayMs)),
        icon: 'watch',
        explanation: [
          l10n.t(
            'Network latency: each message between this broker and the others is delayed by {0} ms.',
            l10n.count(drill.delayMs),
          ),
          l10n.t('To remove it, select Clear Faults.'),
        ],
      };
  }
}
