/**
 * The Cluster tab: its quorum toolbar, broker cards, timeline, clients, requests, status line and keyboard
 * shortcuts.
 */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import type { ClusterView } from '../../src/views/dashboard/dashboardProtocol.ts';
import { renderComparison, renderFaultPicker } from '../comparison/comparisonView.ts';
import { button, checkbox, iconButton, radioGroup } from '../controls/controls.ts';
import { renderLoading } from '../controls/emptyState.ts';
import { icon } from '../controls/icons.ts';
import { sectionToggle } from '../controls/sectionToggle.ts';
import { selectField } from '../controls/selectField.ts';
import { formatClock } from '../format/format.ts';
import * as frame from '../state/state.ts';
import type { View } from '../state/view.ts';
import { hasFault, renderBrokerCard, renderChip } from './brokerCard.ts';
import { renderClientTable } from './clientTable.ts';
import { clusterModel, exportEvents, runBrokerAction, showSection, togglePause } from './clusterActions.ts';
import * as state from './clusterState.ts';
import { describeLostMajority } from './describeLostMajority.ts';
import { renderRequestTable, renderTimeline } from './timeline.ts';
import { renderTransactions } from './transactions.ts';

export const clusterTab: View = {
  ...clusterModel,
  label: () => l10n.t('Cluster'),
  template() {
    const view = state.view.value;
    return view === null
      ? html`<div class="main" id="view" role="tabpanel" aria-labelledby="tab-cluster">${renderLoading()}</div>`
      : html`<div class="bar quorum ${state.showsDetails.value ? '' : 'brief'}" role="toolbar" aria-label=${l10n.t('Quorum')} data-region>${renderToolbar(view)}</div>
          <div class="main cluster-view" id="view" role="tabpanel" aria-labelledby="tab-cluster">
            ${renderTransactions()}
            <section class="cards ${view.isControllable ? '' : 'alone'}" aria-label=${l10n.t('Brokers')} data-region>${view.brokers.map((card) => renderBrokerCard(card, view))}</section>
            <section class="story" aria-label=${state.section.value === 'clients' ? l10n.t('Clients') : l10n.t('Timeline')} data-region>${view.isControllable ? renderLowerSection(view) : html`<p class="muted nothing">${describeSection(view)}</p>`}</section>
          </div>`;
  },
  mainControl: () => '.cards button, .cards [tabindex="0"]',
  status: renderStatus,
  onKey(event) {
    if (state.section.value === 'zookeeper') return false;
    if (event.key === ' ' && state.section.value !== 'clients') {
      togglePause();
      return true;
    }
    if (event.key === '/') {
      selectField('cluster-filter');
      return true;
    }
    return false;
  },
};

function renderToolbar(view: ClusterView): TemplateResult {
  const hasFaults = view.brokers.some(hasFault) || view.isRegistryUnavailable === true;
  return html`<span class="fact"><span class="muted">${l10n.t('controller')}:</span> ${formatQuorumLeader(view)}</span>
    ${view.epoch < 0 ? nothing : html`<span class="fact extra"><span class="muted">${l10n.t('epoch')}</span> ${view.epoch}</span>`}
    ${view.voters.length === 0 ? nothing : html`<span class="fact extra"><span class="muted">${l10n.t('voters')}</span> ${view.voters.join(', ')}</span>${renderMajority(view)}`}
    <span class="legend spare">${(['leads', 'follows', 'out', 'off'] as const).map((role, index) => {
      const labels = [l10n.t('leader'), l10n.t('follower'), l10n.t('out of sync'), l10n.t('offline')];
      return html`<span class="fact">${renderChip(index, role)}<span class="muted">${labels[index]}</span></span>`;
    })}</span>
    ${sectionToggle(l10n.t('Details'), state.showsDetails)}
    ${
      view.isControllable
        ? html`<span class="end">${button({
            label: l10n.t('Clear all faults'),
            icon: 'sync',
            disabled: !hasFaults,
            onPress: () => runBrokerAction({ type: 'healAll' }),
          })}</span>`
        : nothing
    }`;
}

/** Formats the quorum leader as "broker 1", or as "node 1" if it is a dedicated controller. */
function formatQuorumLeader({ leader, isLeaderForbidden, brokers }: ClusterView): string {
  if (isLeaderForbidden) return l10n.t('unknown: needs Describe on the cluster');
  if (leader < 0) return '–';
  return brokers.some(({ id }) => id === leader) ? l10n.t('broker {0}', leader) : l10n.t('node {0}', leader);
}

function renderMajority({ voters, unresponsiveVoters }: ClusterView): TemplateResult {
  const responsiveCount = voters.length - unresponsiveVoters.length;
  const majoritySize = Math.floor(voters.length / 2) + 1;
  if (responsiveCount < majoritySize) {
    return html`<span class="fact bad">${icon('error')}${l10n.t('No majority: {0} of {1} voters running', responsiveCount, voters.length)}</span>`;
  }
  return responsiveCount === majoritySize && voters.length > 1
    ? html`<span class="fact warn">${icon('warning')}${l10n.t('{0} of {1} voters running, quorum at risk', responsiveCount, voters.length)}</span>`
    : html`<span class="fact ok">${icon('pass')}${l10n.t('{0} of {1} voters running, can lose {2}', responsiveCount, voters.length, responsiveCount - majoritySize)}</span>`;
}

function renderLowerSection(view: ClusterView): TemplateResult {
  const section = state.section.value;
  const lists = { timeline: renderTimeline, clients: renderClientTable, requests: renderRequestTable };
  return html`<div class="story-bar ${section}">
      <div title=${describeSection(view)}>${view.embedded ? renderSectionPicker() : html`<h2>${l10n.t('Clients')}</h2>`}</div>
      ${section === 'zookeeper' ? renderFaultPicker() : section === 'clients' ? renderClientTools() : renderListTools(section)}
    </div>
    ${section === 'zookeeper' ? renderComparison(view, runBrokerAction) : lists[section]()}`;
}

function renderSectionPicker(): TemplateResult {
  return radioGroup({
    label: l10n.t('View'),
    options: [
      { value: 'timeline', label: l10n.t('Timeline') },
      { value: 'requests', label: l10n.t('Requests') },
      { value: 'clients', label: l10n.t('Clients') },
      { value: 'zookeeper', label: l10n.t('ZooKeeper') },
    ],
    value: state.section.value,
    onChoose: showSection,
  });
}

function renderFilter(placeholder: string): TemplateResult {
  return html`<span class="field">${icon('filter')}<input
    id="cluster-filter"
    aria-label=${l10n.t('Filter')}
    placeholder=${placeholder}
    spellcheck="false"
    .value=${live(state.filter.value)}
    @input=${(event: Event) => {
      state.filter.value = (event.target as HTMLInputElement).value;
    }}
  /></span>`;
}

function renderClientTools(): TemplateResult {
  return html`${renderFilter(l10n.t('Filter by client or topic'))}
    ${checkbox({
      label: l10n.t('Show internal clients'),
      checked: state.showsEddyClients.value,
      onChange: (checked) => {
        state.showsEddyClients.value = checked;
      },
    })}`;
}

function renderListTools(list: 'timeline' | 'requests'): TemplateResult {
  const isTimeline = list === 'timeline';
  return html`${renderFilter(isTimeline ? l10n.t('Filter, for example: broker 3') : l10n.t('Filter, for example: Produce'))}
      ${
        isTimeline
          ? nothing
          : checkbox({
              label: l10n.t('Hide Fetch, Heartbeat, and requests from Eddy'),
              checked: state.hidesRoutine.value,
              onChange: (checked) => {
                state.hidesRoutine.value = checked;
              },
            })
      }
      <span class="grow"></span>
      ${renderPausedCount()}
      ${frame.hostCan('openDocument') ? iconButton({ icon: 'export', label: l10n.t('Open as JSON'), onPress: () => exportEvents(list) }) : nothing}
      ${iconButton({
        icon: state.pausedLists.value === null ? 'debug-pause' : 'play',
        label: state.pausedLists.value === null ? l10n.t('Pause (Space)') : l10n.t('Resume (Space)'),
        onPress: togglePause,
      })}`;
}

function renderPausedCount(): TemplateResult | typeof nothing {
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
  return html`<span class="muted">${l10n.t('paused, {0} new', newItemCount)}</span>`;
}

function renderStatus(): TemplateResult {
  const view = state.view.value;
  if (view === null) return html``;
  const { shared } = frame.cluster.value;
  return html`${renderHealth(view)}
    ${shared === undefined ? nothing : html`<span>${icon('history')}${l10n.t('as of {0}', formatClock(shared.topicsAt))}</span>`}
    ${view.withoutLeader === 0 ? nothing : html`<span class="bad">${icon('error')}${l10n.t('partitions without a leader: {0}', view.withoutLeader)}</span>`}
    ${view.underReplicated === 0 ? nothing : html`<span class="warn">${icon('warning')}${l10n.t('under-replicated partitions: {0}', view.underReplicated)}</span>`}
    ${view.moving === 0 ? nothing : html`<span>${icon('sync')}${l10n.t('partitions being moved: {0}', view.moving)}</span>`}`;
}

/** Describes the limits of the section below the brokers. */
function describeSection({ embedded, isControllable }: ClusterView): string {
  if (!isControllable) return l10n.t('Clients and faults need an embedded or attached Eddy cluster.');
  if (!embedded && !frame.hostCan('editorCommands'))
    return l10n.t('For the timeline and requests, start the cluster with eddy broker --ui');
  if (!embedded)
    return l10n.t('The timeline and requests are available only in the window that runs the cluster');
  if (state.section.value === 'clients')
    return l10n.t('Publishers stay listed for an hour after they disconnect');
  return state.section.value === 'zookeeper'
    ? l10n.t('Default session timeouts in Kafka: 9 s with KRaft, 18 s with ZooKeeper')
    : l10n.t('Shows the latest 2,000 events and 5,000 requests');
}

/**
 * Renders the health summary. The cluster is never reported as healthy while the data is stale or there is no
 * quorum majority.
 */
function renderHealth(view: ClusterView): TemplateResult | typeof nothing {
  const error = frame.error.value;
  const majorityWarning = frame.cluster.value.withoutMajority
    ? html`<span class="bad">${icon('error')}${describeLostMajority(frame.cluster.value)}</span>`
    : nothing;
  if (error?.source === 'poll') {
    return html`${majorityWarning}<span>${icon('history')}${l10n.t('as of {0}', formatClock(error.since))}</span>`;
  }
  if (majorityWarning !== nothing) return majorityWarning;
  const isHealthy = view.underReplicated + view.withoutLeader + view.moving === 0;
  return isHealthy
    ? html`<span>${icon('pass')}${l10n.t('every partition has a leader and all replicas in sync')}</span>`
    : nothing;
}
