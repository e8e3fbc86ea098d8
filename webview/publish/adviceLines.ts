/** Renders the source of the form's suggestion, and the differences from the topic's recent messages. */
import { html, nothing, type TemplateResult } from 'lit-html';
import type { DashboardStrings, DraftWarning } from '../../src/dashboard/dashboardProtocol.ts';
import { button } from '../controls.ts';
import { icon } from '../icons.ts';
import {
  acceptSuggestion,
  differsFromSuggestion,
  getSuggestion,
  getWarnings,
  isFixCurrent,
} from './adviceState.ts';
import { changeDraft } from './publishActions.ts';

export function renderSuggestionSource(strings: DashboardStrings): TemplateResult | typeof nothing {
  const suggestion = getSuggestion();
  if (suggestion === null) return nothing;
  const link = html`<button type="button" class="link" title=${strings.useSuggestionTooltip} @click=${acceptSuggestion}>${strings.useSuggestion}</button>`;
  return html`<span class="fact" title=${suggestion.source}>${icon('info')}<span class="cut">${suggestion.source}</span></span>
    ${differsFromSuggestion() ? link : nothing}`;
}

export function renderWarnings(field: DraftWarning['field']): TemplateResult {
  return html`<div class="differences" aria-live="polite">${getWarnings(field).map(
    ({ message, fix }) => html`<div>
      <span class="fact">${icon('warning', 'warn')}<span>${message}</span></span>
      ${fix === null ? nothing : button({ label: fix.label, disabled: !isFixCurrent(fix.change), onPress: () => changeDraft(fix.change) })}
    </div>`,
  )}</div>`;
}
