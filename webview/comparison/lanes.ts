/**
 * Renders the time axis of the ZooKeeper comparison and its lanes (horizontal bars). A lane shows when the
 * cluster is waiting, when the controller is working, and when all partitions have leaders again.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { DashboardStrings, Lane, LaneSegment } from '../../src/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format.ts';
import * as frame from '../state.ts';

export function renderAxis(endMs: number, numbers: NumberFormatter): TemplateResult {
  const ticks = [0, 1, 2, 3].map((index) => (endMs * index) / 4);
  return html`<div class="lane axis" aria-hidden="true"><span></span><div class="ticks">${ticks.map(
    (ms) => html`<span>${ms === 0 ? '0' : numbers.elapsed(ms)}</span>`,
  )}</div></div>`;
}

export function renderLane(
  name: string,
  tag: string,
  { segments, controllerMs = null, leadersMs = null }: Pick<Lane, 'segments'> & Partial<Lane>,
  endMs: number,
  strings: DashboardStrings,
): TemplateResult {
  const toPercent = (ms: number): string => `${(100 * ms) / endMs}%`;
  const renderMilestone = (template: string, ms: number | null): TemplateResult =>
    html`<span>${ms === null ? nothing : fillPlaceholders(template, frame.numbers.value.elapsed(ms))}</span>`;
  const firstMilestoneMs = controllerMs ?? leadersMs ?? 0;
  const columns = `minmax(0, ${toPercent(firstMilestoneMs)}) minmax(max-content, ${toPercent((leadersMs ?? firstMilestoneMs) - firstMilestoneMs)}) max-content`;
  return html`<div class="lane">
    <h2>${name} <span class="tag">${tag}</span></h2>
    <div class="track">
      ${segments.map(
        ({ kind, fromMs, toMs }) => html`<span
          class="stretch ${kind}"
          .style=${`left: ${toPercent(fromMs)}; width: ${toPercent(toMs - fromMs)}`}
          ><span>${getSegmentLabel(kind, strings)}</span></span
        >`,
      )}
      <div class="pins" .style=${`grid-template-columns: ${columns}`}>
        <span></span>${renderMilestone(strings.pinController, controllerMs)}${renderMilestone(strings.pinLeaders, leadersMs)}
      </div>
    </div>
  </div>`;
}

function getSegmentLabel(kind: LaneSegment['kind'], strings: DashboardStrings): string {
  const labels = {
    election: strings.waitsElection,
    session: strings.waitsSession,
    majority: strings.waitsMajority,
    zookeeper: strings.waitsZookeeper,
    requests: '',
    leaders: '',
  };
  return labels[kind];
}

export function renderLegend(strings: DashboardStrings): TemplateResult {
  return html`<div class="lane key"><span></span><div>
    <span class="fact"><span class="stretch session"></span>${strings.legendWaits}</span>
    <span class="fact"><span class="stretch requests"></span>${strings.legendRequests}</span>
    <span class="fact"><span class="stretch leaders"></span>${strings.legendLeaders}</span>
  </div></div>`;
}
