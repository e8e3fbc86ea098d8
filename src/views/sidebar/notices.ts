/** Helpers for status rows, such as loading and error messages, and for rows with outdated data. */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { explainIncompleteList, type ListKind } from '../../base/kafka/completeness.ts';
import { assessLists } from '../../client/assessLists.ts';
import { isLoginFailure, type KafkaErrorFields } from '../../client/errors.ts';
import type { NodeStatus } from '../../cluster/server/control.ts';
import {
  type ClusterSnapshot,
  isStale,
  type PolledGroup,
} from '../../services/clusters/live/clusterSnapshot.ts';
import { asOfText, joinLabels, noMajorityText } from './labels.ts';
import { type ItemView, type TreeNode, withChildren, withView } from './tree.ts';

export function noticeNode(id: string, view: Pick<ItemView, 'label' | 'icon'> & Partial<ItemView>): TreeNode {
  const accessibilityLabel = joinLabels([view.label, view.description]);
  return {
    id: `notice ${id}`,
    target: {},
    view: { context: 'notice', collapsible: 'none', accessibilityLabel, ...view },
    children: [],
  };
}

/** Returns the row below a denial. It makes all views repeat their denied requests. */
export function retryNode(parent: string, l10n: FormattingLocalizer): TreeNode {
  return noticeNode(`retry ${parent}`, {
    label: l10n.t('Try again'),
    icon: 'refresh',
    command: 'eddy.refresh',
  });
}

/** Returns the row that replaces an empty list, unless the list is complete. */
export function emptyListNodes(
  kind: ListKind,
  snapshot: ClusterSnapshot,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  const completeness = assessLists(snapshot.cluster, snapshot, snapshot.groups)[kind];
  const tooltip = explainIncompleteList(kind, completeness, l10n);
  if (tooltip === undefined) return [];
  const label = kind === 'topics' ? l10n.t('No visible topics') : l10n.t('No visible consumer groups');
  return [
    noticeNode(`empty ${kind}`, { label, tooltip, icon: completeness === 'filtered' ? 'lock' : 'info' }),
  ];
}

export function pollFailureText(failure: KafkaErrorFields, l10n: FormattingLocalizer): string {
  return isLoginFailure(failure) ? l10n.t('The login failed') : l10n.t('The cluster is not responding');
}

export function unreachableRow(
  failure: KafkaErrorFields,
  kind: 'running' | 'attached' | 'remote',
  remoteId: string | undefined,
  l10n: FormattingLocalizer,
): TreeNode {
  if (remoteId !== undefined && isLoginFailure(failure)) return loginFailureRow(failure, remoteId, l10n);
  const errorText = `${failure.name}: ${failure.message}`;
  return noticeNode('unreachable', {
    label: pollFailureText(failure, l10n),
    description: failure.name,
    // Reads are retried automatically. For a saved cluster, a connection test that finds the cause is more
    // useful.
    tooltip:
      remoteId === undefined
        ? l10n.t('{0}\nThe view shows the last known state. Select to try again.', errorText)
        : l10n.t('{0}\nSelect to test the connection.', errorText),
    icon: 'error',
    color: 'list.errorForeground',
    context: `failure.read.${kind}`,
    ...(remoteId === undefined
      ? { command: 'eddy.refresh' }
      : { command: 'eddy.cluster.test', argument: remoteId }),
  });
}

function loginFailureRow(failure: KafkaErrorFields, remoteId: string, l10n: FormattingLocalizer): TreeNode {
  return noticeNode('login', {
    label: pollFailureText(failure, l10n),
    description: l10n.t('select to edit it'),
    tooltip: l10n.t('{0}\nSelect to edit the login, or refresh to try it again.', failure.message),
    icon: 'key',
    color: 'list.errorForeground',
    context: 'failure.read.remote',
    command: 'eddy.cluster.editLogin',
    argument: remoteId,
  });
}

/** Adds the time `at` to a row whose data is not fresh. A warning keeps its color. */
export function markAge(
  node: TreeNode,
  snapshot: Pick<ClusterSnapshot, 'at'>,
  at: number | undefined,
  l10n: FormattingLocalizer,
): TreeNode {
  if (!isStale(snapshot, at)) return node;
  const ageText = asOfText(at, l10n);
  const { description, accessibilityLabel } = node.view;
  const labels = {
    description: joinLabels([description, ageText]),
    accessibilityLabel: joinLabels([accessibilityLabel, ageText]),
  };
  return withView(withoutCheckMark(node), labels, (tooltip) => `${tooltip}\n${ageText}`);
}

/** A check mark would claim that an outdated state is still fine. */
function withoutCheckMark(node: TreeNode): TreeNode {
  return node.view.icon === 'pass' ? withView(node, { icon: 'history' }) : node;
}

/** The row of a group without a coordinator already has its time. */
export function markGroupAge(
  node: TreeNode,
  snapshot: Pick<ClusterSnapshot, 'at'>,
  { at, lastKnown }: PolledGroup,
  l10n: FormattingLocalizer,
): TreeNode {
  return lastKnown ? node : markAge(node, snapshot, at, l10n);
}

/** Greys out a node and its descendants. If `ageText` is given, the node's description starts with it. */
export function dimNode(node: TreeNode, ageText?: string): TreeNode {
  const { view } = node;
  const ageLabels =
    ageText === undefined
      ? {}
      : {
          description: joinLabels([ageText, view.description]),
          accessibilityLabel: joinLabels([view.accessibilityLabel, ageText]),
        };
  const dimmed = withView(withoutCheckMark(node), { ...ageLabels, color: 'disabledForeground' });
  return withChildren(dimmed, () => node.children.map((child) => dimNode(child)));
}

/** @param nodes Empty if their state is unknown. */
export function noMajorityRow(nodes: readonly NodeStatus[], l10n: FormattingLocalizer): TreeNode {
  if (nodes.length > 0 && nodes.every(({ state }) => state !== 'running')) {
    return noticeNode('majority', {
      label: l10n.t('No broker is running'),
      tooltip: l10n.t('Right-click a broker, and select Start Broker.'),
      icon: 'error',
      color: 'list.errorForeground',
    });
  }
  return noticeNode('majority', {
    label: noMajorityText(l10n),
    tooltip: l10n.t(
      'A majority of the voters must be connected to each other. Start the brokers that are down.',
    ),
    icon: 'error',
    color: 'list.errorForeground',
  });
}
