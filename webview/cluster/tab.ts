/** The Cluster tab: its layout, the sections below the picture, its status line and its shortcuts. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import type { ClusterView } from '../../src/views/dashboard/dashboardProtocol.ts';
import { renderComparison, renderFaultPicker } from '../comparison/comparisonView.ts';
import { checkbox, iconButton, radioGroup } from '../controls/controls.ts';
import { renderLoading } from '../controls/emptyState.ts';
import { icon } from '../controls/icons.ts';
import { selectField } from '../controls/selectField.ts';
import { formatClock } from '../format/format.ts';
import * as frame from '../state/state.ts';
import type { View } from '../state/view.ts';
import { renderBroker } from './brokerBox.ts';
import { renderBrokerDetails } from './brokerDetails.ts';
import { renderClientTable } from './clientTable.ts';
import { clusterModel, exportEvents, runBrokerAction, showSection, togglePause } from './clusterActions.ts';
import * as state from './clusterState.ts';
import { describeLeaderless, describeUnderReplicated, hasPartitions } from './describeCluster.ts';
import { describeLostMajority } from './describeLostMajority.ts';
import { renderHeadline } from './headline.ts';
import { renderPicture } from './picture.ts';
import { renderPictureToolbar } from './pictureToolbar.ts';
import { renderRequestTable, renderTimeline } from './timeline.ts';
import { renderTransactions } from './transactions.ts';

export const clusterTab: View = {
  ...clusterModel,
  label: () => l10n.t('Cluster'),
  template() {
    const view = state.view.value;
    return view === null
      ? html`<div class="main" id="view" role="tabpanel" aria-labelledby="tab-cluster">${renderLoading()}</div>`
      : html`${renderPictureToolbar(view)}
          <div class="main cluster-view" id="view" role="tabpanel" aria-labelledby="tab-cluster">
            ${renderTransactions()}
            <section class="cluster-brokers" aria-label=${l10n.t('Brokers')} data-region>${renderHeadline(view)}${renderBrokers(view)}</section>
            <section class="story" aria-label=${state.section.value === 'clients' ? l10n.t('Clients') : l10n.t('Timeline')} data-region>${view.isControllable ? renderLowerSection(view) : html`<p class="muted nothing">${describeSection(view)}</p>`}</section>
          </div>`;
  },
  mainControl: () => '#cluster-topic',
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

function renderBrokers(view: ClusterView): TemplateResult {
  const display = state.getDisplay().value;
  const picture = state.picture.value;
  if (display === 'details') return renderBrokerDetails(view);
  // Replacing the list of brokers with the picture would close the menu.
  const keepsList = state.openMenuBroker.value !== null && state.wasMenuOpenedWithoutPicture.value;
  if (display === 'picture' && picture && !keepsList) return renderPicture(view, picture);
  return html`<div class="broker-list folded">${view.brokers.map((broker) => renderBroker(broker, view))}</div>`;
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
    ${shared === undefined ? nothing : html`<span>${icon('history')}${l10n.t('as of {0}', formatClock(Math.min(shared.topicsAt, state.picture.value?.asOf ?? shared.topicsAt)))}</span>`}
    ${!hasPartitions(view.withoutLeader) ? nothing : html`<span class="bad">${icon('error')}${describeLeaderless(view)}</span>`}
    ${!hasPartitions(view.underReplicated) ? nothing : html`<span class="warn">${icon('warning')}${describeUnderReplicated(view)}</span>`}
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
  const isHealthy = ![view.underReplicated, view.withoutLeader].some(hasPartitions) && view.moving === 0;
  return isHealthy
    ? html`<span>${icon('pass')}${l10n.t('every partition has a leader and all replicas in sync')}</span>`
    : nothing;
}
