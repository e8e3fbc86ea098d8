/**
 * Renders the linter's result for the form's topic name: the problem, a suggested name split into its
 * segments, and the actions. Publishing is blocked only if Kafka itself would reject the name.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { DashboardStrings, TopicNameProblem } from '../../src/dashboard/dashboardProtocol.ts';
import { button } from '../controls.ts';
import { icon } from '../icons.ts';
import { changeDraft, explainNaming, keepName } from './publishActions.ts';

export function renderNameProblem(
  name: string,
  problem: TopicNameProblem,
  strings: DashboardStrings,
): TemplateResult {
  const { suggestion, placeholder, blocking } = problem;
  return html`<div class="finding ${blocking ? 'blocking' : ''}" role="group" aria-label=${strings.nameProblem}>
    ${icon(blocking ? 'error' : 'warning', blocking ? 'bad' : 'warn')}
    <span>${problem.messages.map((message) => html`<span class="sentence">${message}</span> `)}</span>
    ${problem.segments.length === 0 ? nothing : html`<span></span>${renderSegments(problem, strings)}`}
    <div class="acts">
      ${
        suggestion === null
          ? nothing
          : button({
              label: fillPlaceholders(strings.useName, suggestion),
              onPress: () => useName(suggestion, placeholder),
            })
      }
      ${renderLink(strings.why, explainNaming)}
      ${blocking ? nothing : renderLink(fillPlaceholders(strings.keepName, name), () => keepName(name))}
    </div>
  </div>`;
}

/** Renders the problem on one line, for an existing topic. Kafka cannot rename a topic. */
export function renderNameHint(
  name: string,
  problem: TopicNameProblem,
  strings: DashboardStrings,
): TemplateResult {
  const text = problem.messages.join(' ');
  return html`<div class="hint naming" role="group" aria-label=${strings.nameProblem}>
    <span class="fact" title=${text}>${icon('warning')}<span class="cut">${text}</span></span>
    ${renderLink(strings.why, explainNaming)}${renderLink(strings.keepNameShort, () => keepName(name))}
  </div>`;
}

/** Applies the suggestion and selects its placeholder, so that the user can type over it. */
function useName(suggestion: string, placeholder: TopicNameProblem['placeholder']): void {
  changeDraft({ topic: suggestion });
  if (placeholder === null) return;
  requestAnimationFrame(() => {
    const field = document.getElementById('topic') as HTMLInputElement | null;
    field?.focus();
    field?.setSelectionRange(placeholder.start, placeholder.end);
  });
}

function renderSegments(problem: TopicNameProblem, strings: DashboardStrings): TemplateResult {
  const labels = { kept: strings.segmentKept, added: strings.segmentAdded, wrong: strings.segmentWrong };
  const icons = { kept: 'check', added: 'add', wrong: 'edit' } as const;
  return html`<div class="ruler" role="list" aria-label=${strings.rulerLabel}>
    ${problem.segments.map(
      ({ segment, text, state }, index) => html`<span class=${state} role="listitem" title=${labels[state]}>
        <span class="mono">${text}${index < problem.segments.length - 1 ? '.' : ''}</span>
        <small>${icon(icons[state])}<span class="vh">${labels[state]}</span>${segment}</small>
      </span>`,
    )}
  </div>`;
}

function renderLink(label: string, onPress: () => void): TemplateResult {
  return html`<a
    href="#"
    @click=${(event: Event) => {
      event.preventDefault();
      onPress();
    }}
    >${label}</a
  >`;
}
