/** Renders the event timeline, newest cause first, and the table of client requests. */
import { html, nothing, type TemplateResult } from 'lit-html';
import type { ClusterEvent, DashboardStrings, RequestTrace } from '../../src/dashboard/dashboardProtocol.ts';
import { formatClock } from '../format.ts';
import { icon } from '../icons.ts';
import * as frame from '../state.ts';
import { openEventTarget } from './clusterActions.ts';
import * as state from './clusterState.ts';
import { describeEvent } from './describeEvent.ts';
import { groupEventsByCause } from './eventBlocks.ts';
import { findEventTarget } from './eventTarget.ts';

/** The maximum number of rendered rows. The filter also searches the rows beyond this limit. */
const maxRows = 300;

export function renderTimeline(strings: DashboardStrings): TemplateResult {
  const filterText = state.filter.value.toLowerCase();
  const toSearchText = (event: ClusterEvent): string => {
    const { kind, what, why } = describeEvent(event, strings);
    return `${kind} ${what} ${why}`.toLowerCase();
  };
  const blocks = groupEventsByCause(state.shownEvents.value).filter(({ cause, consequences }) =>
    [cause, ...consequences].some((event) => toSearchText(event).includes(filterText)),
  );
  if (blocks.length === 0) return html`<p class="muted nothing">${strings.noEvents}</p>`;
  const rows = blocks.flatMap(({ cause, consequences }) => [
    renderEventRow(cause, undefined, strings),
    ...consequences.map((event) => renderEventRow(event, event.at - cause.at, strings)),
  ]);
  return html`<div class="events" role="list" tabindex="0" aria-label=${strings.timeline}>${rows.slice(0, maxRows)}</div>`;
}

function renderEventRow(
  event: ClusterEvent,
  sinceCauseMs: number | undefined,
  strings: DashboardStrings,
): TemplateResult {
  const description = describeEvent(event, strings);
  const time =
    sinceCauseMs === undefined
      ? `${formatClock(event.at)}.${String(new Date(event.at).getMilliseconds()).padStart(3, '0')}`
      : `+${frame.numbers.value.elapsed(sinceCauseMs)}`;
  return html`<div class="event ${sinceCauseMs === undefined ? '' : 'after'}" role="listitem">
    <span class="mono num">${time}</span>${icon(description.icon)}<span>${description.kind}</span>
    <span class="cut" title="${description.what} ${description.why}">${renderSubject(event, description.what)} ${
      description.why === '' ? nothing : html`<span class="muted">${description.why}</span>`
    }</span>
  </div>`;
}

/** Renders the event's text, as a link if it refers to a topic or group. */
function renderSubject(event: ClusterEvent, what: string): TemplateResult {
  const target = findEventTarget(event);
  return target === undefined
    ? html`<b>${what}</b>`
    : html`<button type="button" class="subject" @click=${() => openEventTarget(target)}>${what}</button>`;
}

const routineApis = new Set(['Fetch', 'Heartbeat', 'ApiVersions']);

export function renderRequestTable(strings: DashboardStrings): TemplateResult {
  const filterText = state.filter.value.toLowerCase();
  const isShown = (trace: RequestTrace): boolean =>
    (!state.hidesRoutine.value || (!routineApis.has(trace.api) && !trace.clientId.startsWith('eddy'))) &&
    `${trace.api} ${trace.clientId} ${trace.clientHost} ${trace.error}`.toLowerCase().includes(filterText);
  const traces = state.shownRequests.value.filter(isShown).slice(-maxRows).reverse();
  if (traces.length === 0) return html`<p class="muted nothing">${strings.noRequests}</p>`;
  return html`<div class="requests" role="table" tabindex="0" aria-label=${strings.requests}>
    <div class="request head" role="row">${[
      strings.columnTime,
      strings.columnApi,
      strings.columnClient,
      strings.columnBroker,
      strings.columnWaited,
      strings.columnError,
    ].map((name) => html`<span role="columnheader">${name}</span>`)}</div>
    ${traces.map((trace) => renderRequestRow(trace, strings))}
  </div>`;
}

function renderRequestRow(trace: RequestTrace, strings: DashboardStrings): TemplateResult {
  return html`<div class="request" role="row">
    <span role="cell" class="mono">${formatClock(trace.at)}.${String(new Date(trace.at).getMilliseconds()).padStart(3, '0')}</span>
    <span role="cell">${trace.api} <span class="muted">v${trace.version}</span></span>
    <span role="cell" class="cut" title=${trace.clientHost}>${trace.clientId} <span class="muted">${trace.clientHost}</span></span>
    <span role="cell" class="num">${trace.nodeId}</span>
    <span role="cell" class="num">${frame.numbers.value.count(trace.waitedMs)} ms</span>
    <span role="cell" class="cut ${trace.error === 'NONE' ? 'muted' : 'bad'}" title=${trace.error}>${trace.error === 'NONE' ? strings.noError : trace.error}</span>
  </div>`;
}
