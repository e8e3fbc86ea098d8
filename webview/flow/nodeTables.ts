/**
 * The Flow view's tables of services and topics. Together with the groups, they contain the whole picture.
 */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { explainUnsubscribed } from '../../src/cluster/diagnosis/progress/describeProgress.ts';
import type { ServiceNode, TopicNode, UnresolvedUse } from '../../src/views/dashboard/dashboardProtocol.ts';
import { linkButton } from '../controls/controls.ts';
import { getRetryAction } from '../state/actions.ts';
import * as frame from '../state/state.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';
import { describeFlowReader } from './describeReaders.ts';
import { describeService } from './describeService.ts';
import { describeOutage } from './describeState.ts';
import { describeCount, describeTopicFacts, type FactCell, listFactColumns } from './describeTopicFacts.ts';
import {
  describeLastSeen,
  describeUnresolvedUse,
  explainInferredEdge,
  explainMismatch,
  formatUseLocation,
} from './describeUncertainty.ts';
import {
  canOpenCode,
  createTopics,
  openCode,
  openMessages,
  openPublish,
  openUnresolved,
} from './flowActions.ts';
import type { Neighbour, NodeRow } from './flowRows.ts';
import * as state from './flowState.ts';
import { FlowTable, renderBreakable, renderCellLabel, renderLink } from './flowTable.ts';
import {
  renderAssignButton,
  renderDenyButton,
  renderFoldedTopic,
  renderInference,
  renderLatestReason,
  renderMatch,
  renderProblem,
  renderStaleTime,
  renderWarning,
} from './tableCells.ts';

const maxListedNames = 8;

export const serviceTable = new FlowTable<NodeRow<ServiceNode>>({
  id: 'services',
  label: () => l10n.t('Services'),
  columns: () =>
    [
      l10n.t('Service'),
      l10n.t('Status'),
      l10n.t('Publishes to'),
      l10n.t('Reads from'),
      l10n.t('Actions'),
    ].map((name) => ({ name })),
  wraps: () => true,
  renderCells: renderService,
});

export const topicTable = new FlowTable<NodeRow<TopicNode>>({
  id: 'topics',
  label: () => l10n.t('Topics'),
  columns: () => [
    { name: l10n.t('Topic') },
    { name: l10n.t('Status') },
    ...listFactColumns().map((name) => ({ name, className: 'num' }) as const),
    { name: l10n.t('Published by') },
    { name: l10n.t('Read by') },
    { name: l10n.t('Actions') },
  ],
  wraps: () => true,
  renderCells: renderTopic,
});

function renderService(row: NodeRow<ServiceNode>): TemplateResult {
  const { node } = row;
  const { id, name, groups, clients } = node;
  const inferred = [...groups, ...clients]
    .filter(({ match }) => match !== undefined && match !== 'declaredId')
    .slice(0, maxListedNames)
    .map((member) => html` · ${member.id || 'client.id=""'} ${renderMatch(member)}`);
  const goToCode = l10n.t('Go to code');
  const codeLink = canOpenCode(node)
    ? renderLink(goToCode, () => openCode(id), `${goToCode}: ${name}`)
    : nothing;
  return html`<span role="rowheader" class="names">${renderWarning(node.needsAttention)}<span class="flow-name">${renderBreakable(name)}</span></span>
    <span role="cell" class="sentence">${renderServiceStatus(row)}${inferred}${renderFoldedTopics(node)}</span>
    ${renderNeighbours(row, l10n.t('Publishes to'), l10n.t('Reads from'))}
    <span role="cell" class="actions">${codeLink}${renderAssignButton(node)}${renderDenyButton(node)}</span>`;
}

/** Omits the label of a connector's finding, which would repeat the name and the state. */
function renderServiceStatus({ node, neighbours }: NodeRow<ServiceNode>): TemplateResult | string {
  const isRemembered = neighbours.some(({ lastSeenAt }) => lastSeenAt !== undefined);
  const status = describeService(node, isRemembered);
  if (node.problem === undefined) return status;
  return html`<span class="warn" title=${node.problem.message}>${status}</span>`;
}

function renderTopic(row: NodeRow<TopicNode>): TemplateResult {
  const { node } = row;
  const { name } = node;
  const title =
    node.state === 'exists'
      ? renderLink(name, () => openMessages(name))
      : html`<span class="flow-name">${renderBreakable(name)}</span>`;
  return html`<span role="rowheader" class="names">${renderWarning(node.needsAttention)}${title}</span>
    <span role="cell" class="sentence">${renderStaleTime(node.facts?.staleAt)}${renderOutage(node)}${renderMismatch(node)}${renderProblem(node.problem)}${describeTopic(node)}${renderLatestReason(name)}${renderFoldedTopics(node)}</span>
    ${renderFacts(node)}
    ${renderNeighbours(row, l10n.t('Published by'), l10n.t('Read by'))}
    <span role="cell" class="actions">${renderTopicAction(node)}${renderDenyButton(node)}</span>`;
}

function renderOutage({ outage }: TopicNode): TemplateResult | typeof nothing {
  return outage === undefined ? nothing : html`<span class="warn">${describeOutage(outage)}</span> · `;
}

function renderMismatch({ name, mismatchedWith }: TopicNode): TemplateResult | typeof nothing {
  if (mismatchedWith === undefined) return nothing;
  const label = l10n.t('mismatched with {0}', mismatchedWith);
  return renderProblem({ label, message: explainMismatch(name, mismatchedWith) });
}

function describeTopic(node: TopicNode): string {
  const { isDeadLetter, rate = 0 } = node;
  if (node.state === 'missing') return l10n.t('missing');
  if (node.state === 'denied') return l10n.t('no Describe permission');
  if (node.state === 'unknown') return l10n.t('only in the code');
  const numbers = frame.numbers.value;
  const parts = isDeadLetter ? [l10n.t('dead letters: {0}', describeCount(node, numbers).text)] : [];
  if (rate > 0) parts.push(l10n.t('{0}/s', numbers.rate(rate)));
  return parts.join(' · ') || l10n.t('exists');
}

function renderFacts(node: TopicNode): readonly TemplateResult[] {
  const columns = listFactColumns();
  return describeTopicFacts(node, frame.numbers.value).map(
    (cell, index) =>
      html`<span role="cell" class="num" title=${cell.tooltip ?? nothing}>${renderCellLabel(columns[index] ?? '')}${renderFact(cell)}</span>`,
  );
}

function renderFact({ text, tooltip, isDenied }: FactCell): TemplateResult | string {
  if (!isDenied) return text;
  const { label, onPress } = getRetryAction();
  return linkButton({ label: text, tooltip: `${tooltip}\n${label}`, onPress });
}

function renderTopicAction({
  name,
  state: topicState,
  mismatchedWith,
}: TopicNode): TemplateResult | typeof nothing {
  const link = (text: string, onPress: () => void): TemplateResult =>
    renderLink(text, onPress, `${text}: ${name}`);
  if (topicState === 'denied') return nothing;
  if (topicState !== 'missing') return link(l10n.t('Publish'), () => openPublish(name));
  if (mismatchedWith !== undefined) return nothing;
  const create = { label: l10n.t('Create'), onPress: () => createTopics([name]) };
  if (frame.isReadOnly.value) return linkButton(disableIfReadOnly(create));
  return state.flow.value?.canCreateTopics ? link(create.label, create.onPress) : nothing;
}

function renderFoldedTopics({ foldedTopics }: ServiceNode | TopicNode): readonly TemplateResult[] {
  const shown = foldedTopics
    .toSorted((a, b) => Number(b.kind === 'deadLetter') - Number(a.kind === 'deadLetter'))
    .slice(0, maxListedNames)
    .map((folded) => html` · ${renderFoldedTopic(folded)}`);
  return foldedTopics.length > shown.length ? [...shown, html` · …`] : shown;
}

/** Renders two cells. An edge without a known direction is listed in the second one, with a note. */
function renderNeighbours(
  { node, neighbours }: NodeRow<ServiceNode | TopicNode>,
  publishesLabel: string,
  readsLabel: string,
): TemplateResult {
  // The status of any other node already shows that it has no traffic.
  const marksUnseen = node.state === 'running' || node.state === 'exists';
  const renderCell = (
    label: string,
    named: readonly Neighbour[],
    direction: UnresolvedUse['direction'],
  ): TemplateResult => {
    const listed = [
      ...renderUnresolvedUses(node, direction),
      ...named.map((neighbour) =>
        neighbour.isUnsubscribed
          ? renderUnsubscribed(node, neighbour)
          : renderNeighbour(neighbour, marksUnseen),
      ),
    ];
    const hiddenCount = listed.length - maxListedNames;
    return html`<span role="cell" class="neighbours">${renderCellLabel(label)}${listed.length === 0 ? '–' : listed.slice(0, maxListedNames)}${
      hiddenCount > 0 ? html`<span class="muted">${l10n.t('and {0} more', hiddenCount)}</span>` : nothing
    }</span>`;
  };
  const publishing = neighbours.filter(({ direction }) => direction === 'publishes');
  const others = neighbours.filter(({ direction }) => direction !== 'publishes');
  return html`${renderCell(publishesLabel, publishing, 'publishes')}${renderCell(readsLabel, others, 'reads')}`;
}

function renderUnsubscribed(node: ServiceNode | TopicNode, { name }: Neighbour): TemplateResult {
  const [service, topic] = node.type === 'service' ? [node.name, name] : [name, node.name];
  const reason = explainUnsubscribed(service, topic, l10n);
  return html`<span>${renderBreakable(name)} <span class="tag" title=${reason}>${l10n.t('not subscribed')}<span class="vh">: ${reason}</span></span> </span>`;
}

function renderNeighbour(
  { name, direction, isSeen, isInferred, lastSeenAt, readers }: Neighbour,
  marksUnseen: boolean,
): TemplateResult {
  if (readers !== undefined)
    return html`<span>${renderBreakable(name)} <span class="muted">(${readers.map(describeFlowReader).join('; ')})</span> </span>`;
  if (lastSeenAt !== undefined)
    return html`<span>${renderBreakable(name)} <span class="muted">(${describeLastSeen(lastSeenAt)})</span> </span>`;
  if (isInferred && direction !== 'unknown')
    return html`<span>${renderBreakable(name)} ${renderInference(explainInferredEdge())} </span>`;
  if (direction !== 'unknown' && (isSeen || !marksUnseen))
    return html`<span>${renderBreakable(name)} </span>`;
  const note = direction === 'unknown' ? l10n.t('may publish or read') : l10n.t('not seen');
  return html`<span>${renderBreakable(name)} <span class="muted">(${note})</span> </span>`;
}

function renderUnresolvedUses(
  node: ServiceNode | TopicNode,
  direction: UnresolvedUse['direction'],
): readonly TemplateResult[] {
  if (node.type === 'topic') return [];
  return (node.unresolvedUses ?? []).flatMap((use, index) => {
    if (use.direction !== direction) return [];
    const location = canOpenCode(node)
      ? renderLink(formatUseLocation(use), () => openUnresolved(node.id, index), describeUnresolvedUse(use))
      : formatUseLocation(use);
    return html`<span title=${use.path}><span class="muted">${l10n.t('unresolved topic')}</span> ${location} </span>`;
  });
}
