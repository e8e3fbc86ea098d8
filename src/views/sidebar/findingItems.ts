/** Builds the Problems row of a cluster, and marks the group and topic rows that its findings concern. */

import { addTo } from '../../base/collections/multimap.ts';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { describeConnectGap } from '../../client/diagnosis/connect/connectGap.ts';
import type { DisplayedFinding } from '../../services/clusters/live/displayedFinding.ts';
import type { FindingsState } from '../../services/clusters/live/liveFindings.ts';
import { commaList, joinLabels } from './labels.ts';
import { noticeNode } from './notices.ts';
import { shortenRows } from './shortenRows.ts';
import { type ItemView, type TreeNode, withChildren, withView } from './tree.ts';

/** The maximum number of findings that the tooltip of a group or topic explains. */
const maxTooltipFindings = 3;

/** Adds the findings to the row of the selected cluster. They come last, so that they move no topic. */
export function withFindings(cluster: TreeNode, state: FindingsState, l10n: FormattingLocalizer): TreeNode {
  const notes = statusNotes(state, l10n);
  return {
    ...cluster,
    view: { ...cluster.view, tooltip: [cluster.view.tooltip, ...notes].join('\n') },
    children: [...markFindings(cluster.children, state.findings, l10n), ...problemsNodes(state, notes, l10n)],
  };
}

/** Adds an icon, a label and a tooltip to the affected rows, including those among the descendants. */
export function markFindings(
  nodes: readonly TreeNode[],
  findings: readonly DisplayedFinding[],
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  if (findings.length === 0) return nodes;
  const findingsByRow = new Map<string, DisplayedFinding[]>();
  for (const finding of findings) {
    const { groupId, topic } = finding.subject;
    if (groupId !== undefined) addTo(findingsByRow, `group ${groupId}`, finding);
    if (topic !== undefined) addTo(findingsByRow, `topic ${topic}`, finding);
    if (groupId !== undefined && topic !== undefined)
      addTo(findingsByRow, `reader ${topic} ${groupId}`, finding);
  }
  const mark = (node: TreeNode): TreeNode => {
    const rowFindings = findingsByRow.get(node.id);
    const marked = rowFindings === undefined ? node : markRow(node, rowFindings, l10n);
    return withChildren(marked, () => node.children.map(mark));
  };
  return nodes.map(mark);
}

export function problemsText(count: number, l10n: FormattingLocalizer): string {
  return count === 1 ? l10n.t('1 problem') : l10n.t('{0} problems', l10n.count(count));
}

function markRow(node: TreeNode, findings: readonly DisplayedFinding[], l10n: FormattingLocalizer): TreeNode {
  const { view } = node;
  const labels = new Set(findings.map(({ label }) => label));
  const label = labels.size === 1 ? findings[0]?.label : problemsText(findings.length, l10n);
  const explanations = findings.slice(0, maxTooltipFindings).map(explanationText);
  // The status of a group can have the same words as its finding.
  const isShown = label !== undefined && view.description?.includes(label);
  const change = {
    description: joinLabels([view.description, isShown ? undefined : label]),
    // A topic without a leader keeps its error icon.
    ...(view.icon === 'error' ? {} : { icon: 'warning', color: 'list.warningForeground', problem: label }),
    accessibilityLabel: joinLabels([view.accessibilityLabel, label]),
  };
  return withView(node, change, (tooltip) => [...explanations, tooltip].join('\n\n'));
}

function explanationText({ message, fix }: DisplayedFinding): string {
  return `${message}\n${fix}`;
}

/**
 * Returns the reasons why findings may be missing, for tooltips. A pause is not among them: it ends seconds
 * after a fault, and a change of the cluster's row cancels the context menu of a broker below it.
 */
function statusNotes(
  { unavailableRules, omittedTopicCount = 0, connectGaps = [], failure }: FindingsState,
  l10n: FormattingLocalizer,
): readonly string[] {
  if (failure !== undefined) return [l10n.t('Cannot check for problems: {0}', failure)];
  return [
    ...(unavailableRules.length === 0
      ? []
      : [l10n.t('These rules cannot run on this cluster: {0}', commaList(unavailableRules))]),
    ...(omittedTopicCount === 0
      ? []
      : [l10n.t('Topics not checked for problems: {0}', l10n.count(omittedTopicCount))]),
    ...connectGaps.map((gap) => l10n.t('Connectors not checked: {0}', describeConnectGap(gap, l10n))),
  ];
}

function problemsNodes(
  { findings, hasSuspendedFindings }: FindingsState,
  notes: readonly string[],
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  // Without this row, the problems would appear to be fixed.
  if (hasSuspendedFindings) {
    const tooltip = l10n.t('The diagnosis is paused during a fault or broker failure, and shortly after it.');
    const view = { label: l10n.t('Diagnosis paused'), tooltip, icon: 'debug-pause' };
    return [noticeNode('diagnosis paused', view)];
  }
  if (findings.length === 0) return [];
  const label = l10n.t('Problems');
  const description = l10n.count(findings.length);
  const view: ItemView = {
    label,
    description,
    tooltip: [l10n.t('Problems in the applications that use this cluster.'), ...notes].join('\n'),
    icon: 'pulse',
    context: 'problems',
    collapsible: 'expanded',
    accessibilityLabel: joinLabels([label, description]),
  };
  return [{ id: 'problems', target: {}, view, children: shortenRows(findings.map(findingNode), 'tree') }];
}

function findingNode(finding: DisplayedFinding): TreeNode {
  const { id, rule, severity, label, message, actions } = finding;
  const { groupId, topic, clientId } = finding.subject;
  const name = groupId ?? topic ?? clientId;
  const description = joinLabels([label, topic === name ? undefined : topic]);
  const command = groupId === undefined ? 'eddy.topic.messages' : 'eddy.group.watch';
  return {
    id: `finding ${id}`,
    target: {
      finding: id,
      ...(groupId === undefined ? {} : { group: groupId }),
      ...(topic === undefined ? {} : { topic }),
    },
    view: {
      label: name ?? label,
      description: name === undefined ? '' : description,
      tooltip: `${explanationText(finding)}\n(${rule})`,
      icon: severity,
      color: severity === 'error' ? 'list.errorForeground' : 'list.warningForeground',
      context: ['finding', ...actions].join('.'),
      collapsible: 'none',
      accessibilityLabel: joinLabels([label, message]),
      ...((groupId ?? topic) === undefined ? {} : { command, passesTarget: true }),
    },
    children: [],
  };
}
