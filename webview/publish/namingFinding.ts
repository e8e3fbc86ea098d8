/**
 * The linter's word on the topic in the form: what is wrong, the suggested name segment by segment, and what
 * one can do. It informs; only Kafka's own rule takes the way to send away.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { PanelStrings, TopicNameProblem } from '../../src/dashboard/dashboardProtocol.ts';
import { button } from '../controls.ts';
import { icon } from '../icons.ts';
import { changeDraft, explainNaming, keepName } from './publishActions.ts';

export function namingFinding(
  name: string,
  finding: TopicNameProblem,
  strings: PanelStrings,
): TemplateResult {
  const { suggestion, placeholder, blocking } = finding;
  return html`<div class="finding ${blocking ? 'blocking' : ''}" role="group" aria-label=${strings.nameFinding}>
    ${icon(blocking ? 'error' : 'warning', blocking ? 'bad' : 'warn')}
    <span>${finding.messages.map((message) => html`<span class="sentence">${message}</span> `)}</span>
    ${finding.segments.length === 0 ? nothing : html`<span></span>${ruler(finding, strings)}`}
    <div class="acts">
      ${
        suggestion === null
          ? nothing
          : button({
              label: fillPlaceholders(strings.useName, suggestion),
              onPress: () => useName(suggestion, placeholder),
            })
      }
      ${link(strings.why, explainNaming)}
      ${blocking ? nothing : link(fillPlaceholders(strings.keepName, name), () => keepName(name))}
    </div>
  </div>`;
}

/** What only the person knows is selected, to be typed over. */
function useName(suggestion: string, gap: TopicNameProblem['placeholder']): void {
  changeDraft({ topic: suggestion });
  if (gap === null) return;
  requestAnimationFrame(() => {
    const field = document.getElementById('topic') as HTMLInputElement | null;
    field?.focus();
    field?.setSelectionRange(gap.start, gap.end);
  });
}

function ruler(finding: TopicNameProblem, strings: PanelStrings): TemplateResult {
  const words = { kept: strings.segmentKept, added: strings.segmentAdded, wrong: strings.segmentWrong };
  const icons = { kept: 'check', added: 'add', wrong: 'edit' } as const;
  return html`<div class="ruler" role="list" aria-label=${strings.rulerLabel}>
    ${finding.segments.map(
      ({ segment, text, state }, index) => html`<span class=${state} role="listitem" title=${words[state]}>
        <span class="mono">${text}${index < finding.segments.length - 1 ? '.' : ''}</span>
        <small>${icon(icons[state])}<span class="vh">${words[state]}</span>${segment}</small>
      </span>`,
    )}
  </div>`;
}

function link(words: string, press: () => void): TemplateResult {
  return html`<a
    href="#"
    @click=${(event: Event) => {
      event.preventDefault();
      press();
    }}
    >${words}</a
  >`;
}
