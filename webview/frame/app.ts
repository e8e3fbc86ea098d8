/** Renders the dashboard frame: the tab strip, the active view, the error banner and the status line. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { ClusterSummary, DashboardError } from '../../src/views/dashboard/dashboardProtocol.ts';
import { openPicture } from '../cluster/clusterActions.ts';
import { describeLostMajority } from '../cluster/describeLostMajority.ts';
import { button, dropdown, iconButton } from '../controls/controls.ts';
import { renderEmptyState, renderLoading } from '../controls/emptyState.ts';
import { icon } from '../controls/icons.ts';
import { renderExampleStrip } from '../example/exampleStrip.ts';
import { formatClock } from '../format/format.ts';
import { dismissError, getRetryAction, getStartAction, openView, selectCluster } from '../state/actions.ts';
import * as state from '../state/state.ts';
import type { View } from '../state/view.ts';
import { describeReadOnly } from '../texts/describeReadOnly.ts';
import type { Announcer } from './announcer.ts';
import { renderFullBanner, renderHeaderNotices } from './headerNotices.ts';
import { views } from './views.ts';

/** Renders the dashboard, or nothing until the host has sent the translations. */
export function renderApp(announcer: Announcer): TemplateResult | typeof nothing {
  const view = views.find(({ id }) => id === state.view.value);
  if (!state.isLocalized.value || view === undefined) {
    return nothing;
  }
  const cluster = state.cluster.value;
  return html`<main class="panel ${state.error.value?.source === 'poll' ? 'old' : ''}">
    <h1 class="vh">${view.label()}</h1>
    ${renderTabStrip(view, cluster)}${renderFullBanner()}${renderExampleStrip(openPicture)}${renderBody(view, cluster)}
    ${renderErrorBanner(state.error.value)}
    <div class="status">${renderStatus(view, cluster)}</div>
    <div class="vh" role="status" aria-live="polite">${announcer.text.value}</div>
  </main>`;
}

function renderBody(view: View, cluster: ClusterSummary): TemplateResult {
  if (cluster.status === 'running' || (cluster.status === 'stopped' && view.rendersOffline === true)) {
    return view.template();
  }
  return html`<div class="main" id="view" role="tabpanel" aria-labelledby="tab-${view.id}">
    ${cluster.status === 'loading' ? renderLoading(describeLoading(cluster)) : renderEmptyState({ message: l10n.t('The cluster is not running.'), action: getStartAction() })}
  </div>`;
}

/** The name is empty until the host reports a connection attempt. */
function describeLoading({ name }: ClusterSummary): string {
  return name === '' ? l10n.t('Loading the cluster…') : l10n.t('Connecting to {0}…', name);
}

/**
 * Renders the status line. It shows the source of the data or the reason why something is disabled. It takes
 * no space if the view renders no element in it.
 */
function renderStatus(view: View, cluster: ClusterSummary): TemplateResult {
  if (cluster.status === 'running') return view.status();
  if (cluster.status === 'loading') return html``;
  return view.stoppedStatus?.() ?? html`<span>${l10n.t('No cluster is running')}</span>`;
}

function renderTabStrip(activeView: View, cluster: ClusterSummary): TemplateResult {
  const moveFocus = (event: KeyboardEvent, index: number): void => {
    const last = views.length - 1;
    const targets = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: last };
    const next = targets[event.key as keyof typeof targets];
    if (next !== undefined) {
      event.preventDefault();
      document.getElementById(`tab-${views.at(next % views.length)?.id}`)?.focus();
    }
  };
  return html`<div class="strip" data-region>
    <div role="tablist" aria-label=${l10n.t('Eddy views')}>
      ${views.map(
        (view, index) => html`<button
          id="tab-${view.id}"
          class="tab"
          role="tab"
          type="button"
          aria-selected=${view === activeView ? 'true' : 'false'}
          aria-controls="view"
          tabindex=${view === activeView ? 0 : -1}
          @click=${() => openView(view.id)}
          @keydown=${(event: KeyboardEvent) => moveFocus(event, index)}
        >${view.label()}</button>`,
      )}
    </div>
    <span class="grow"></span>
    ${renderClusterInfo(cluster)}
  </div>`;
}

function renderClusterInfo(cluster: ClusterSummary): TemplateResult {
  return html`<span class="cluster" data-status=${cluster.status}>${renderHeaderNotices()}${renderClusterPicker(cluster)}${renderBrokerCount(cluster)}</span>`;
}

/** A narrow dashboard omits the count of a healthy cluster, and shows a problem as an icon with a tooltip. */
function renderBrokerCount(cluster: ClusterSummary): TemplateResult | typeof nothing {
  const { brokers, expectedBrokers } = cluster;
  if (cluster.status !== 'running') return nothing;
  if (cluster.withoutMajority) {
    const text = describeLostMajority(cluster);
    return html`<span class="bad fact" title=${text}>${icon('error')}<span class="cut">${text}</span></span>`;
  }
  if (brokers < expectedBrokers) {
    const text = l10n.t('{0} of {1} brokers', brokers, expectedBrokers);
    return html`<span class="warn fact" title=${text}>${icon('warning')}<span class="cut">${text}</span></span>`;
  }
  return html`<span class="muted">${brokers === 1 ? l10n.t('1 broker') : l10n.t('{0} brokers', brokers)}</span>`;
}

/** Renders the cluster's name, or a dropdown if there are several clusters. */
function renderClusterPicker({ name }: ClusterSummary): TemplateResult {
  const { selected, all } = state.clusters.value;
  const readOnlyTag = all.some((entry) => entry.id === selected && entry.readOnly)
    ? html`<span class="tag" title=${describeReadOnly(l10n.t('The cluster is read-only.'))}>${icon('lock')}<span class="cut">${l10n.t('read-only')}</span></span>`
    : nothing;
  if (all.length < 2)
    return name === '' ? html`` : html`<span class="cut" title=${name}>${name}</span>${readOnlyTag}`;
  return html`${dropdown({
    label: l10n.t('Cluster'),
    value: selected,
    options: all.map((entry) => ({ value: entry.id, label: entry.name })),
    onChoose: selectCluster,
  })}${readOnlyTag}`;
}

function renderErrorBanner(error: DashboardError | null): TemplateResult | typeof nothing {
  if (error === null) {
    return nothing;
  }
  return html`<div class="band" role="group" aria-label=${l10n.t('Error details')}>
    ${icon('error', 'bad')}
    <span class="cut grow" title=${error.message}><b>${error.name}</b> ${error.message}
      <span class="muted">${l10n.t('since {0}', formatClock(error.since))}</span></span>
    ${
      error.source === 'poll'
        ? button(getRetryAction())
        : iconButton({ icon: 'close', label: l10n.t('Dismiss'), onPress: dismissError })
    }
  </div>`;
}
