/** Renders the table of the clients that an Eddy cluster has observed. Each row has two lines. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { formatSize } from '../../src/base/text/formatSize.ts';
import type { ClientSummary } from '../../src/views/dashboard/dashboardProtocol.ts';
import { formatClock } from '../format/format.ts';
import * as frame from '../state/state.ts';
import { filterClients, formatLibrary, summarizePublishing } from './clientRows.ts';
import { openEventTarget } from './clusterActions.ts';
import * as state from './clusterState.ts';

export function renderClientTable(): TemplateResult {
  const { clients, omittedCount } = state.clients.value;
  const shown = filterClients(clients, state.filter.value, state.showsEddyClients.value);
  const omitted =
    omittedCount === 0
      ? nothing
      : html`<p class="muted nothing">${l10n.t('Clients that are not listed: {0}', omittedCount)}</p>`;
  if (shown.length === 0)
    return html`<p class="muted nothing">${state.filter.value === '' ? l10n.t('No clients yet. Applications appear here when they connect.') : l10n.t('No client matches the filter.')}</p>${omitted}`;
  const headers = [
    l10n.t('Client'),
    l10n.t('Topics'),
    l10n.t('Publishing'),
    l10n.t('Average batch'),
    l10n.t('Last error'),
  ];
  return html`<div class="client-list" tabindex="0" role="group" aria-label=${l10n.t('Clients')}>
    <div role="table" aria-label=${l10n.t('Clients')}>
      <div class="client head" role="row">${headers.map((name) => html`<span role="columnheader">${name}</span>`)}</div>
      ${shown.map((client) => renderClient(client))}
    </div>
    ${omitted}
  </div>`;
}

function renderClient(client: ClientSummary): TemplateResult {
  const { clientId, connectionCount, writes, reads } = client;
  const connections =
    connectionCount === 0 ? l10n.t('disconnected') : l10n.t('connections: {0}', connectionCount);
  const details = [connections, formatLibrary(client)].filter((part) => part !== '').join(' · ');
  const writtenTopics = writes.map(({ topic }) => topic);
  return html`<div class="client" role="row">
    <span role="cell">
      <b class="cut ${connectionCount === 0 ? 'muted' : ''}" title=${clientId}>${clientId || l10n.t('(no client ID)')}</b>
      ${renderDetail(details)}
    </span>
    <span role="cell">${renderTopics(l10n.t('publishes'), writtenTopics)}${renderTopics(l10n.t('reads'), reads)}${renderLateStart(client)}</span>
    ${renderPublishing(client)}
    ${renderError(client)}
  </div>`;
}

function renderDetail(text: string): TemplateResult {
  return html`<span class="muted cut" title=${text}>${text}</span>`;
}

function renderLateStart({ lateStart }: ClientSummary): TemplateResult | typeof nothing {
  if (lateStart === undefined) return nothing;
  const { topic, partition, offset } = lateStart;
  const text = l10n.t(
    'No group. Started at offset {0} of {1}, and has received nothing.',
    offset,
    `${topic}-${partition}`,
  );
  return html`<span class="muted late-start">${text}</span>`;
}

function renderTopics(label: string, topics: readonly string[]): TemplateResult | typeof nothing {
  if (topics.length === 0) return nothing;
  const links = topics.map(
    (topic) =>
      html`<button type="button" class="subject cut" title=${topic} @click=${() => openEventTarget({ view: 'messages', topic })}><bdi>${topic}</bdi></button>`,
  );
  return html`<span class="client-topics"><span class="muted">${label}</span>${links}</span>`;
}

function renderPublishing(client: ClientSummary): TemplateResult {
  const summary = summarizePublishing(client);
  if (summary === undefined) return html`<span role="cell"></span><span role="cell"></span>`;
  const numbers = frame.numbers.value;
  const lastSentAt = Math.max(...client.writes.map((writes) => writes.lastSentAt));
  const activity =
    client.connectionCount > 0 && summary.messagesPerSecond > 0
      ? l10n.t('{0} messages/s', numbers.rate(summary.messagesPerSecond))
      : l10n.t('last at {0}', formatClock(lastSentAt));
  const idempotence = summary.isIdempotent ? l10n.t('idempotent') : l10n.t('not idempotent');
  return html`<span role="cell"><span class="cut">${activity}</span>${renderDetail(`acks=${summary.acks} · ${idempotence}`)}</span>
    <span role="cell">
      <span class="cut">${l10n.t('{0} per batch', numbers.rate(summary.messagesPerBatch))}</span>
      ${renderDetail(formatSize(summary.bytesPerBatch))}
    </span>`;
}

function renderError({ lastError }: ClientSummary): TemplateResult {
  if (lastError === undefined) return html`<span role="cell"></span>`;
  const { error, at, api, topic, groupId } = lastError;
  return html`<span role="cell">
    <span class="bad cut" title=${error}>${error}</span>
    ${renderDetail([formatClock(at), api, topic ?? groupId ?? []].flat().join(' · '))}
  </span>`;
}
