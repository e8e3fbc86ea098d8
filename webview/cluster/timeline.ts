/** Renders the event timeline, newest cause first, and the table of client requests. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { isToolClientId } from '../../src/base/kafka/eddyIds.ts';
import type { ClusterEvent, RequestTrace } from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';
import { formatTimestamp } from '../format/format.ts';
import { isToday } from '../format/timeZone.ts';
import * as frame from '../state/state.ts';
import { openEventTarget } from './clusterActions.ts';
import * as state from './clusterState.ts';
import { groupEventsByCause } from './eventBlocks.ts';
import { findEventTarget } from './eventTarget.ts';
import { type TimelineRow, toTimelineRows } from './timelineRows.ts';

/** The maximum number of rendered rows. The filter also searches the rows beyond this limit. */
const maxRows = 300;

export function renderTimeline(): TemplateResult {
  const filterText = state.filter.value.toLowerCase();
  const matches = ({ kind, what, why, detail = '' }: TimelineRow): boolean =>
    `${kind} ${what} ${why} ${detail}`.toLowerCase().includes(filterText);
  const rows = groupEventsByCause(state.shownEvents.value, state.shownRestarts.value)
    .map((block) => toTimelineRows(block, frame.numbers.value))
    .filter((blockRows) => blockRows.some(matches))
    .flat();
  if (rows.length === 0 && filterText !== '') return renderNoMatch();
  if (rows.length === 0)
    return html`<p class="muted nothing">${l10n.t('No events yet. Kill a broker to see how the cluster reacts.')}</p>`;
  return html`<div class="events" role="list" tabindex="0" aria-label=${l10n.t('Timeline')}>${rows.slice(0, maxRows).map(renderEventRow)}</div>`;
}

function renderEventRow({ event, sinceCauseMs, detail, ...description }: TimelineRow): TemplateResult {
  const time =
    sinceCauseMs === undefined ? renderTime(event.at) : `+${frame.numbers.value.elapsed(sinceCauseMs)}`;
  return html`<div class="event ${sinceCauseMs === undefined ? '' : 'after'}" data-type=${event.type} role="listitem">
    <span class="mono num muted">${time}</span>${icon(description.icon)}<span>${description.kind}</span>
    <span class="cut" title=${[description.what, description.why, detail].filter(Boolean).join('\n')}>${renderSubject(event, description.what)} ${
      description.why === '' ? nothing : html`<span class="muted">· ${description.why}</span>`
    }${detail ? html`<span class="muted event-detail"> · ${detail}</span>` : nothing}</span>
  </div>`;
}

/** The stylesheet widens the column if it contains a date. */
function renderTime(at: number): TemplateResult | string {
  const text = formatTimestamp(at);
  return isToday(at) ? text.slice('yyyy-mm-dd '.length) : html`<span class="dated">${text}</span>`;
}

/** Renders the event's text, as a link if it refers to a topic or group. */
function renderSubject(event: ClusterEvent, what: string): TemplateResult {
  const target = findEventTarget(event);
  return target === undefined
    ? html`<span>${what}</span>`
    : html`<button type="button" class="subject" @click=${() => openEventTarget(target)}>${what}</button>`;
}

function renderNoMatch(): TemplateResult {
  return html`<p class="muted nothing">${l10n.t('Nothing matches the filter.')}</p>`;
}

const routineApis: ReadonlySet<string> = new Set(['Fetch', 'Heartbeat', 'ApiVersions']);

export function renderRequestTable(): TemplateResult {
  const filterText = state.filter.value.toLowerCase();
  const isShown = (trace: RequestTrace): boolean =>
    (!state.hidesRoutine.value || (!routineApis.has(trace.api) && !isToolClientId(trace.clientId))) &&
    `${trace.api} ${trace.clientId} ${trace.clientHost} ${trace.error}`.toLowerCase().includes(filterText);
  const traces = state.shownRequests.value.filter(isShown).slice(-maxRows).reverse();
  if (traces.length === 0 && filterText !== '') return renderNoMatch();
  if (traces.length === 0)
    return html`<p class="muted nothing">${l10n.t('No requests yet. Client requests appear here.')}</p>`;
  return html`<div class="requests" role="table" tabindex="0" aria-label=${l10n.t('Requests')}>
    <div class="request head" role="row">${[
      l10n.t('Time'),
      l10n.t('API'),
      l10n.t('Client'),
      l10n.t('Broker'),
      l10n.t('Wait time'),
      l10n.t('Error'),
    ].map((name) => html`<span role="columnheader">${name}</span>`)}</div>
    ${traces.map((trace) => renderRequestRow(trace))}
  </div>`;
}

function renderRequestRow(trace: RequestTrace): TemplateResult {
  return html`<div class="request" role="row">
    <span role="cell" class="mono">${renderTime(trace.at)}</span>
    <span role="cell">${trace.api} <span class="muted">v${trace.version}</span></span>
    <span role="cell" class="cut" title=${trace.clientHost}>${trace.clientId} <span class="muted">${trace.clientHost}</span></span>
    <span role="cell" class="num">${trace.nodeId}</span>
    <span role="cell" class="num">${l10n.t('{0} ms', frame.numbers.value.count(trace.waitedMs))}</span>
    <span role="cell" class="cut ${trace.error === 'NONE' ? 'muted' : 'bad'}" title=${trace.error}>${trace.error === 'NONE' ? l10n.t('none') : trace.error}</span>
  </div>`;
}
