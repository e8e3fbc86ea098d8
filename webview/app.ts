/** Renders the dashboard frame: the tab strip, the active view, the error banner and the status line. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../src/base/localizer.ts';
import type { ClusterSummary, DashboardError, DashboardStrings } from '../src/dashboard/dashboardProtocol.ts';
import { openView, retry, selectCluster, startCluster } from './actions.ts';
import type { Announcer } from './announcer.ts';
import { button, dropdown, iconButton } from './controls.ts';
import { renderEmptyState } from './emptyState.ts';
import { renderExampleStrip } from './example/exampleStrip.ts';
import { formatClock } from './format.ts';
import { icon } from './icons.ts';
import * as state from './state.ts';
import type { View } from './view.ts';
import { views } from './views.ts';

/** Renders the dashboard, or nothing until the host has sent the localized strings. */
export function renderApp(announcer: Announcer): TemplateResult | typeof nothing {
  const strings = state.strings.value;
  const view = views.find(({ id }) => id === state.view.value);
  if (strings === undefined || view === undefined) {
    return nothing;
  }
  const cluster = state.cluster.value;
  return html`<main class="panel ${state.error.value?.source === 'poll' ? 'old' : ''}">
    <h1 class="vh">${view.label(strings)}</h1>
    ${renderTabStrip(view, cluster, strings)}${renderExampleStrip(strings)}${renderBody(view, cluster, strings)}
    ${renderErrorBanner(state.error.value, strings)}
    <div class="status">${renderStatus(view, cluster, strings)}</div>
    <div class="vh" role="status" aria-live="polite">${announcer.text.value}</div>
  </main>`;
}

function renderBody(view: View, cluster: ClusterSummary, strings: DashboardStrings): TemplateResult {
  if (cluster.status === 'running' || (cluster.status === 'stopped' && view.rendersOffline === true)) {
    return view.template(strings);
  }
  const startAction = { label: strings.startCluster, icon: 'play' as const, onPress: startCluster };
  return html`<div class="main" id="view" role="tabpanel" aria-labelledby="tab-${view.id}">
    ${cluster.status === 'loading' ? nothing : renderEmptyState({ message: strings.notStarted, action: startAction })}
  </div>`;
}

/**
 * Renders the status line, which is always visible. It shows the source of the data or the reason why
 * something is disabled.
 */
function renderStatus(view: View, cluster: ClusterSummary, strings: DashboardStrings): TemplateResult {
  return cluster.status === 'running'
    ? view.status(strings)
    : html`<span>${cluster.status === 'loading' ? strings.loading : strings.stopped}</span>`;
}

function renderTabStrip(
  activeView: View,
  cluster: ClusterSummary,
  strings: DashboardStrings,
): TemplateResult {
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
    <div role="tablist" aria-label=${strings.viewTabs}>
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
        >${view.label(strings)}</button>`,
      )}
    </div>
    <span class="grow"></span>
    ${renderClusterInfo(cluster, strings)}
  </div>`;
}

function renderClusterInfo(cluster: ClusterSummary, strings: DashboardStrings): TemplateResult {
  const { brokers, expectedBrokers, withoutMajority } = cluster;
  const allBrokersUp = brokers >= expectedBrokers;
  return html`<span class="cluster">${renderClusterPicker(cluster, strings)}${
    cluster.status !== 'running'
      ? nothing
      : withoutMajority
        ? html`<span class="bad fact">${icon('error')}<span class="cut" title=${strings.noMajority}>${strings.noMajority}</span></span>`
        : !allBrokersUp
          ? html`<span class="warn fact">${icon('warning')}${fillPlaceholders(strings.someBrokers, brokers, expectedBrokers)}</span>`
          : html`<span class="muted">${brokers === 1 ? strings.oneBroker : fillPlaceholders(strings.allBrokers, brokers)}</span>`
  }</span>`;
}

/** Renders the cluster's name, or a dropdown if there are several clusters. */
function renderClusterPicker({ name }: ClusterSummary, strings: DashboardStrings): TemplateResult {
  const { selected, all } = state.clusters.value;
  const readOnlyTag = all.some((entry) => entry.id === selected && entry.readOnly)
    ? html`<span class="tag">${icon('lock')}${strings.readOnly}</span>`
    : nothing;
  if (all.length < 2)
    return name === ''
      ? html``
      : html`${icon('server')}<span class="cut" title=${name}>${name}</span>${readOnlyTag}`;
  return html`${dropdown({
    label: strings.chooseCluster,
    value: selected,
    options: all.map((entry) => ({ value: entry.id, label: entry.name })),
    onChoose: selectCluster,
  })}${readOnlyTag}`;
}

function renderErrorBanner(
  error: DashboardError | null,
  strings: DashboardStrings,
): TemplateResult | typeof nothing {
  if (error === null) {
    return nothing;
  }
  return html`<div class="band" role="group" aria-label=${strings.errorDetails}>
    ${icon('error', 'bad')}
    <span class="cut grow" title=${error.message}><b>${error.name}</b> ${error.message}
      <span class="muted">${fillPlaceholders(strings.since, formatClock(error.since))}</span></span>
    ${
      error.source === 'poll'
        ? button({ label: strings.tryAgain, onPress: retry })
        : iconButton({ icon: 'close', label: strings.dismiss, onPress: retry })
    }
  </div>`;
}
