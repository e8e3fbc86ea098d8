/** A time axis, and lanes on it: where a cluster waits, where it works, and from when on all is led again. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { Lane, LaneSegment, PanelStrings } from '../../src/dashboard/dashboardProtocol.ts';
import * as frame from '../state.ts';
import type { Numbers } from '../words.ts';

export function axis(endMs: number, numbers: Numbers): TemplateResult {
  const ticks = [0, 1, 2, 3].map((part) => (endMs * part) / 4);
  return html`<div class="lane axis" aria-hidden="true"><span></span><div class="ticks">${ticks.map(
    (ms) => html`<span>${ms === 0 ? '0' : numbers.elapsed(ms)}</span>`,
  )}</div></div>`;
}

export function lane(
  name: string,
  tag: string,
  { segments, controllerMs = null, leadersMs = null }: Pick<Lane, 'stretches'> & Partial<Lane>,
  endMs: number,
  strings: PanelStrings,
): TemplateResult {
  const share = (ms: number): string => `${(100 * ms) / endMs}%`;
  const pin = (words: string, ms: number | null): TemplateResult =>
    html`<span>${ms === null ? nothing : fillPlaceholders(words, frame.numbers.value.elapsed(ms))}</span>`;
  const first = controllerMs ?? leadersMs ?? 0;
  const columns = `minmax(0, ${share(first)}) minmax(max-content, ${share((leadersMs ?? first) - first)}) max-content`;
  return html`<div class="lane">
    <h2>${name} <span class="tag">${tag}</span></h2>
    <div class="track">
      ${segments.map(
        ({ kind, fromMs, toMs }) => html`<span
          class="stretch ${kind}"
          .style=${`left: ${share(fromMs)}; width: ${share(toMs - fromMs)}`}
          ><span>${stretchWords(kind, strings)}</span></span
        >`,
      )}
      <div class="pins" .style=${`grid-template-columns: ${columns}`}>
        <span></span>${pin(strings.pinController, controllerMs)}${pin(strings.pinLeaders, leadersMs)}
      </div>
    </div>
  </div>`;
}

function stretchWords(kind: LaneSegment['kind'], strings: PanelStrings): string {
  const words = {
    election: strings.waitsElection,
    session: strings.waitsSession,
    majority: strings.waitsMajority,
    zookeeper: strings.waitsZookeeper,
    requests: '',
    leaders: '',
  };
  return words[kind];
}

export function legend(strings: PanelStrings): TemplateResult {
  return html`<div class="lane key"><span></span><div>
    <span class="fact"><span class="stretch session"></span>${strings.legendWaits}</span>
    <span class="fact"><span class="stretch requests"></span>${strings.legendRequests}</span>
    <span class="fact"><span class="stretch leaders"></span>${strings.legendLeaders}</span>
  </div></div>`;
}
