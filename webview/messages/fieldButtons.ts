/** Renders the small buttons that filter by or trace a header or a field of the selected record. */
import * as l10n from '@vscode/l10n';
import { html, type TemplateResult } from 'lit-html';
import { type IconName, icon } from '../controls/icons.ts';
import { filterByField } from './messagesActions.ts';
import { startTrace } from './traceActions.ts';

/**
 * The buttons are not tab stops. Keyboard users press F or T, and then select the field.
 * @param getNames Returns the path of the field. It is called on a click, because it can be slow.
 */
export function renderFieldButtons(
  name: string,
  getNames: () => readonly (string | number)[],
): TemplateResult {
  const filter = renderButton('filter', l10n.t('Filter by {0}', name), () => filterByField(getNames()));
  const trace = renderButton('git-merge', l10n.t('Trace {0} in all topics', name), () =>
    startTrace(getNames()),
  );
  return html`<span class="field-buttons">${filter}${trace}</span>`;
}

function renderButton(name: IconName, label: string, onPress: () => void): TemplateResult {
  return html`<button type="button" tabindex="-1" aria-label=${label} title=${label} @click=${onPress}>${icon(name)}</button>`;
}
