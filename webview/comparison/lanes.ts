/**
 * Renders the time axis of the ZooKeeper comparison and its lanes (horizontal bars). A lane shows when the
 * cluster is waiting, when the controller is working, and when all partitions have leaders again.
 */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { Lane, LaneSegment } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format/format.ts';
import * as frame from '../state/state.ts';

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
): TemplateResult {
  const toPercent = (ms: number): string => `${(100 * ms) / endMs}%`;
  const numbers = frame.numbers.value;
  const controller =
    controllerMs === null ? nothing : l10n.t('controller {0}', numbers.elapsed(controllerMs));
  const leaders = leadersMs === null ? nothing : l10n.t('leaders {0}', numbers.elapsed(leadersMs));
  const firstMilestoneMs = controllerMs ?? leadersMs ?? 0;
  const columns = `minmax(0, ${toPercent(firstMilestoneMs)}) minmax(max-content, ${toPercent((leadersMs ?? firstMilestoneMs) - firstMilestoneMs)}) max-content`;
  return html`<div class="lane">
    <h2>${name} <span class="tag">${tag}</span></h2>
    <div class="track">
      ${segments.map(
        ({ kind, fromMs, toMs }) => html`<span
          class="stretch ${kind}"
          .style=${`left: ${toPercent(fromMs)}; width: ${toPercent(toMs - fromMs)}`}
          ><span>${getSegmentLabel(kind)}</span></span
        >`,
      )}
      <div class="pins" .style=${`grid-template-columns: ${columns}`}>
        <span></span><span>${controller}</span><span>${leaders}</span>
      </div>
    </div>
  </div>`;
}

function getSegmentLabel(kind: LaneSegment['kind']): string {
  const labels = {
    election: l10n.t('controller election'),
    session: l10n.t('session timeout'),
    majority: l10n.t('no majority'),
    zookeeper: l10n.t('no elections'),
    requests: '',
    leaders: '',
  };
  return labels[kind];
}

export function renderLegend(): TemplateResult {
  return html`<div class="lane key"><span></span><div>
    <span class="fact"><span class="stretch session"></span>${l10n.t('waiting')}</span>
    <span class="fact"><span class="stretch requests"></span>${l10n.t('reading and writing')}</span>
    <span class="fact"><span class="stretch leaders"></span>${l10n.t('new leaders elected')}</span>
  </div></div>`;
}
