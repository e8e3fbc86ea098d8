/** Renders the Flow view: the toolbar, the picture and the tables, or the reason why they are empty. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import type { FlowGraph } from '../../src/views/dashboard/dashboardProtocol.ts';
import { radioGroup } from '../controls/controls.ts';
import { renderEmptyState, renderLoading } from '../controls/emptyState.ts';
import { island } from '../rendering/island.ts';
import { isNarrowWindow } from '../rendering/windowSize.ts';
import { getStartAction } from '../state/actions.ts';
import * as frame from '../state/state.ts';
import { renderTemporaryGroups } from '../texts/temporaryGroups.ts';
import { clearPath, selectTable, setFilter, startExample, toggleShowAll } from './flowActions.ts';
import { listGroupRows, listServiceRows, listTopicRows } from './flowRows.ts';
import * as state from './flowState.ts';
import { renderLink } from './flowTable.ts';
import { focusFilter, renderFlowToolbar } from './flowToolbar.ts';
import { groupTable } from './groupTable.ts';
import { serviceTable, topicTable } from './nodeTables.ts';
import { flowPicture } from './picture/flowPicture.ts';
import { maxDrawnNodes } from './picture/pictureGraph.ts';
import { reportShown } from './reportShown.ts';
import { maxVisibleNodes, type VisibleNodes } from './visibleNodes.ts';

/** Expanding the folded row opens the table of groups, because the picture may have no room for them. */
const isFoldExpanded = {
  get value(): boolean {
    return state.showsTemporaryGroups.value;
  },
  set value(expands: boolean) {
    state.showsTemporaryGroups.value = expands;
    if (expands) selectTable('groups');
  },
};

export function renderFlowView(): TemplateResult {
  const snapshot = state.flow.value;
  if (snapshot === undefined || (snapshot.graph.nodes.length === 0 && !state.hasOmissions.value)) {
    return html`<div class="main" id="view" role="tabpanel" aria-labelledby="tab-flow" data-region tabindex="-1">${renderEmpty(snapshot)}</div>`;
  }
  const showsTables = !isNarrowWindow.value || state.prefersTables.value;
  const showsPicture = !isNarrowWindow.value || !showsTables;
  // The frame does not pass on the keys of a focused control, and this view consists of controls.
  return html`<div class="above" @keydown=${onControlKey}>${renderFlowToolbar(snapshot)}</div>
    <div class="main flow-view" id="view" role="tabpanel" aria-labelledby="tab-flow" @keydown=${onControlKey}>
      ${showsPicture ? renderPicture(state.visibleNodes.value) : nothing}${showsTables ? island(renderTables) : nothing}
      ${showsTables ? renderTemporaryGroups(state.temporaryGroups.value, isFoldExpanded) : nothing}
    </div>`;
}

/** Handles the view's shortcuts. Returns true if the key was one of them. */
export function onFlowKey(event: KeyboardEvent): boolean {
  if (event.defaultPrevented) return false;
  const hasModifier = event.ctrlKey || event.metaKey;
  const isTyping = event.target instanceof HTMLInputElement;
  if (hasModifier ? event.key === 'f' : event.key === '/' && !isTyping) {
    focusFilter();
    return true;
  }
  if (event.key !== 'Escape') return false;
  if (state.flowFilter.value !== '') setFilter('');
  else if (state.flowPath.value !== null) clearPath();
  else return false;
  return true;
}

function onControlKey(event: KeyboardEvent): void {
  if (onFlowKey(event)) event.preventDefault();
}

function renderEmpty(snapshot: state.FlowSnapshot | undefined): TemplateResult {
  const isStopped = frame.cluster.value.status === 'stopped';
  if (snapshot === undefined) return renderLoading();
  if (snapshot.code === 'reading') {
    const message = l10n.t('Looking for services and topics in the code…');
    if (!isStopped) return renderEmptyState({ message });
    return renderEmptyState({
      message,
      action: getStartAction(),
    });
  }
  const message = l10n.t('Services and topics appear here when your code or the cluster has them.');
  // The example runs only on the embedded cluster.
  if (frame.clusters.value.selected !== 'embedded') return renderEmptyState({ message });
  return renderEmptyState({
    message,
    action: { label: l10n.t('Start with an example'), icon: 'play', onPress: startExample },
  });
}

function renderPicture(visible: VisibleNodes): TemplateResult {
  reportShown();
  const isEmpty = state.flow.value?.graph.nodes.length === 0;
  const message = isEmpty
    ? l10n.t('All services and topics are hidden.')
    : l10n.t('Nothing matches the filter.');
  const picture = visible.nodes.length === 0 ? renderEmptyState({ message }) : flowPicture(visible);
  return html`<div class="flow-upper">${renderHiddenNote(visible)}<div class="flow-canvas" data-region tabindex="-1">${picture}</div></div>`;
}

function renderHiddenNote({ nodes, basis, hiddenCount }: VisibleNodes): TemplateResult | typeof nothing {
  if (hiddenCount === 0 && nodes.length <= maxVisibleNodes) return nothing;
  const sentences = {
    all: '',
    filter: l10n.t('Showing the matches and their neighbours.'),
    problems: l10n.t('Showing recent problems and their neighbours.'),
    path: l10n.t('Showing the marked path and its neighbours.'),
    sample: l10n.t('Showing a part of the application.'),
  };
  const canToggle = state.showsAll.value || nodes.length + hiddenCount <= maxDrawnNodes;
  const hidden = l10n.t('Hidden services and topics: {0}.', frame.numbers.value.count(hiddenCount));
  return html`<p class="flow-hidden">
    <span class="muted cut">${sentences[basis]} ${hiddenCount > 0 ? hidden : nothing}</span>
    ${renderLink(l10n.t('Filter'), focusFilter)}
    ${canToggle ? renderLink(hiddenCount > 0 ? l10n.t('Show all') : l10n.t('Show fewer'), toggleShowAll) : nothing}
  </p>`;
}

function renderTables(): TemplateResult | typeof nothing {
  const graph = state.flow.value?.graph;
  if (graph === undefined) return nothing;
  reportShown();
  const table = state.selectedTable.value ?? chooseDefaultTable(graph);
  const options = [
    { value: 'groups', label: l10n.t('Groups') },
    { value: 'services', label: l10n.t('Services') },
    { value: 'topics', label: l10n.t('Topics') },
  ] as const;
  const filter = state.flowFilter.value;
  // Each table gets a new element, so that it starts with its first and worst row.
  const rows = html`<div class="flow-rows" @scroll=${reportShown}>${renderTable(table, graph, filter)}</div>`;
  return html`<section class="flow-lower" aria-label=${l10n.t('Tables')} data-region>
    <div class="flow-switch">${radioGroup({ label: l10n.t('Table'), options, value: table, onChoose: selectTable })}</div>
    ${keyed(table, rows)}
  </section>`;
}

function chooseDefaultTable({ readings, nodes }: FlowGraph): state.FlowTableId {
  if (readings.length > 0) return 'groups';
  return nodes.some(({ type }) => type === 'service') ? 'services' : 'topics';
}

function renderTable(table: state.FlowTableId, graph: FlowGraph, filter: string): TemplateResult {
  // The rows of a shared box come last, like those outside the focus.
  const focused = state.boxedGraph.value ?? graph;
  switch (table) {
    case 'groups':
      return groupTable.render(listGroupRows(graph, filter, focused));
    case 'services':
      return serviceTable.render(listServiceRows(graph, filter, focused));
    case 'topics':
      return topicTable.render(listTopicRows(graph, filter, focused));
  }
}
