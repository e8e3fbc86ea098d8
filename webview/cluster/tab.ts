/**
 * The Cluster tab: its quorum toolbar, broker cards, timeline, clients, requests, status line and keyboard
 * shortcuts.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { ClusterView, DashboardStrings } from '../../src/dashboard/dashboardProtocol.ts';
import { renderComparison, renderFaultPicker } from '../comparison/comparisonView.ts';
import { button, checkbox, iconButton, radioGroup } from '../controls.ts';
import { formatClock } from '../format.ts';
import { icon } from '../icons.ts';
import * as frame from '../state.ts';
import type { View } from '../view.ts';
import { hasFault, renderBrokerCard, renderChip } from './brokerCard.ts';
import { renderClientTable } from './clientTable.ts';
import { clusterModel, exportEvents, runBrokerAction, showSection, togglePause } from './clusterActions.ts';
import * as state from './clusterState.ts';
import { renderRequestTable, renderTimeline } from './timeline.ts';
import { renderTransactions } from './transactions.ts';

export const clusterTab: View = {
  ...clusterModel,
  label: (strings) => strings.tabCluster,
  template(strings) {
    const view = state.view.value;
    return view === null
      ? html`<div class="main" id="view" role="tabpanel" aria-labelledby="tab-cluster"></div>`
      : html`<div class="bar" role="toolbar" aria-label=${strings.clusterToolbar} data-region>${renderToolbar(view, strings)}</div>
          <div class="main cluster-view" id="view" role="tabpanel" aria-labelledby="tab-cluster">
            ${renderTransactions(strings)}
            <section class="cards ${view.isControllable ? '' : 'alone'}" aria-label=${strings.brokerCards} data-region>${view.brokers.map((card) => renderBrokerCard(card, view, strings))}</section>
            <section class="story" aria-label=${state.section.value === 'clients' ? strings.clients : strings.timeline} data-region>${view.isControllable ? renderLowerSection(view, strings) : nothing}</section>
          </div>`;
  },
  status: renderStatus,
  onKey(event) {
    if (state.section.value === 'zookeeper') return false;
    if (event.key === ' ' && state.section.value !== 'clients') {
      togglePause();
      return true;
    }
    if (event.key === '/') {
      document.getElementById('cluster-filter')?.focus();
      return true;
    }
    return false;
  },
};

function renderToolbar(view: ClusterView, strings: DashboardStrings): TemplateResult {
  const hasFaults = view.brokers.some(hasFault) || view.isRegistryUnavailable === true;
  return html`<span class="fact"><span class="muted">${view.hasQuorum ? strings.quorumLeader : strings.controllerTag}</span> ${formatQuorumLeader(view, strings)}</span>
    ${view.epoch < 0 ? nothing : html`<span class="fact"><span class="muted">${strings.quorumEpoch}</span> ${view.epoch}</span>`}
    ${view.voters.length === 0 ? nothing : html`<span class="fact"><span class="muted">${strings.quorumVoters}</span> ${view.voters.join(', ')}</span>${renderMajority(view, strings)}`}
    <span class="legend spare">${(['leads', 'follows', 'out', 'off'] as const).map((role, index) => {
      const labels = [strings.legendLeader, strings.legendFollower, strings.legendOut, strings.legendOff];
      return html`<span class="fact">${renderChip(index, role, strings)}<span class="muted">${labels[index]}</span></span>`;
    })}</span>
    ${
      view.isControllable
        ? html`<span class="end">${button({
            label: strings.clearAllFaults,
            icon: 'sync',
            disabled: !hasFaults,
            onPress: () => runBrokerAction({ type: 'healAll' }),
          })}</span>`
        : nothing
    }`;
}

/** Formats the quorum leader as "broker 1", or as "node 1" if it is a dedicated controller. */
function formatQuorumLeader(
  { leader, isLeaderForbidden, brokers }: ClusterView,
  strings: DashboardStrings,
): string {
  if (isLeaderForbidden) return strings.quorumForbidden;
  if (leader < 0) return '–';
  return fillPlaceholders(
    brokers.some(({ id }) => id === leader) ? strings.broker : strings.quorumNode,
    leader,
  );
}

function renderMajority(
  { voters, unresponsiveVoters }: ClusterView,
  strings: DashboardStrings,
): TemplateResult {
  const responsiveCount = voters.length - unresponsiveVoters.length;
  const majoritySize = Math.floor(voters.length / 2) + 1;
  if (responsiveCount < majoritySize) {
    return html`<span class="fact bad">${icon('error')}${fillPlaceholders(strings.majorityLost, responsiveCount, voters.length)}</span>`;
  }
  return responsiveCount === majoritySize && voters.length > 1
    ? html`<span class="fact warn">${icon('warning')}${fillPlaceholders(strings.majorityNone, responsiveCount, voters.length)}</span>`
    : html`<span class="fact ok">${icon('pass')}${fillPlaceholders(strings.majoritySpare, responsiveCount, voters.length, responsiveCount - majoritySize)}</span>`;
}

function renderLowerSection(view: ClusterView, strings: DashboardStrings): TemplateResult {
  const section = state.section.value;
  const lists = { timeline: renderTimeline, clients: renderClientTable, requests: renderRequestTable };
  return html`<div class="story-bar ${section}">
      ${view.embedded ? renderSectionPicker(strings) : html`<h2>${strings.clients}</h2>`}
      ${section === 'zookeeper' ? renderFaultPicker(strings) : section === 'clients' ? renderClientTools(strings) : renderListTools(section, strings)}
    </div>
    ${section === 'zookeeper' ? renderComparison(view, strings, runBrokerAction) : lists[section](strings)}`;
}

function renderSectionPicker(strings: DashboardStrings): TemplateResult {
  return radioGroup({
    label: strings.whatToShow,
    options: [
      { value: 'timeline', label: strings.timeline },
      { value: 'requests', label: strings.requests },
      { value: 'clients', label: strings.clients },
      { value: 'zookeeper', label: strings.zookeeper },
    ],
    value: state.section.value,
    onChoose: showSection,
  });
}

function renderFilter(placeholder: string, strings: DashboardStrings): TemplateResult {
  return html`<span class="field">${icon('filter')}<input
    id="cluster-filter"
    aria-label=${strings.filterLabel}
    placeholder=${placeholder}
    spellcheck="false"
    .value=${live(state.filter.value)}
    @input=${(event: Event) => {
      state.filter.value = (event.target as HTMLInputElement).value;
    }}
  /></span>`;
}

function renderClientTools(strings: DashboardStrings): TemplateResult {
  return html`${renderFilter(strings.filterClients, strings)}
    ${checkbox({
      label: strings.showEddyClients,
      checked: state.showsEddyClients.value,
      onChange: (checked) => {
        state.showsEddyClients.value = checked;
      },
    })}`;
}

function renderListTools(list: 'timeline' | 'requests', strings: DashboardStrings): TemplateResult {
  const isTimeline = list === 'timeline';
  return html`${renderFilter(isTimeline ? strings.filterEvents : strings.filterRequests, strings)}
      ${
        isTimeline
          ? html`<span class="muted cut spare">${strings.newestFirst}</span>`
          : checkbox({
              label: strings.hideRoutine,
              checked: state.hidesRoutine.value,
              onChange: (checked) => {
                state.hidesRoutine.value = checked;
              },
            })
      }
      <span class="grow"></span>
      ${renderPausedCount(strings)}
      ${iconButton({ icon: 'export', label: strings.exportEvents, onPress: () => exportEvents(list) })}
      ${iconButton({
        icon: state.pausedLists.value === null ? 'debug-pause' : 'play',
        label: state.pausedLists.value === null ? strings.pause : strings.resume,
        onPress: togglePause,
      })}`;
}

function renderPausedCount(strings: DashboardStrings): TemplateResult | typeof nothing {
  const paused = state.pausedLists.value;
  if (paused === null) return nothing;
  const [liveItems, pausedItems] =
    state.section.value === 'timeline'
      ? [state.events.value, paused.events]
      : [state.requests.value, paused.requests];
  const newItemCount =
    pausedItems.length === 0
      ? liveItems.length
      : liveItems.length - 1 - liveItems.lastIndexOf(pausedItems[pausedItems.length - 1] as never);
  return html`<span class="muted">${fillPlaceholders(strings.pausedNewCount, newItemCount)}</span>`;
}

function renderStatus(strings: DashboardStrings): TemplateResult {
  const view = state.view.value;
  if (view === null) return html`<span>${strings.loading}</span>`;
  return html`${renderHealth(view, strings)}
    ${view.withoutLeader === 0 ? nothing : html`<span class="bad">${icon('error')}${fillPlaceholders(strings.withoutLeader, view.withoutLeader)}</span>`}
    ${view.underReplicated === 0 ? nothing : html`<span class="warn">${icon('warning')}${fillPlaceholders(strings.underReplicated, view.underReplicated)}</span>`}
    ${view.moving === 0 ? nothing : html`<span>${icon('sync')}${fillPlaceholders(strings.moving, view.moving)}</span>`}
    <span class="grow"></span><span class="spare">${getFootnote(view, strings)}</span>`;
}

function getFootnote({ embedded, isControllable }: ClusterView, strings: DashboardStrings): string {
  if (!isControllable) return strings.clientsNeedEddy;
  if (!embedded) return strings.timelineNeedsEmbedded;
  if (state.section.value === 'clients') return strings.keepsClients;
  return state.section.value === 'zookeeper' ? strings.defaultTimeouts : strings.keepsEvents;
}

/**
 * Renders the health summary. The cluster is never reported as healthy while the data is stale or there is no
 * quorum majority.
 */
function renderHealth(view: ClusterView, strings: DashboardStrings): TemplateResult | typeof nothing {
  const error = frame.error.value;
  const majorityWarning = frame.cluster.value.withoutMajority
    ? html`<span class="bad">${icon('error')}${strings.noMajority}</span>`
    : nothing;
  if (error?.source === 'poll') {
    return html`${majorityWarning}<span>${icon('history')}${fillPlaceholders(strings.asOf, formatClock(error.since))}</span>`;
  }
  if (majorityWarning !== nothing) return majorityWarning;
  const isHealthy = view.underReplicated + view.withoutLeader + view.moving === 0;
  return isHealthy ? html`<span>${icon('pass')}${strings.allHealthy}</span>` : nothing;
}
