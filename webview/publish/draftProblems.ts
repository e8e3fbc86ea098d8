/** Renders validation problems below the form fields that they belong to. */
import { html, nothing, type TemplateResult } from 'lit-html';
import type { DraftProblem } from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';

/**
 * Renders the problems of the given fields. They have the ARIA role `alert`, because they appear in response
 * to a click.
 */
export function renderFieldProblems(
  problems: readonly DraftProblem[],
  ...fields: readonly DraftProblem['field'][]
): TemplateResult | typeof nothing {
  const fieldProblems = problems.filter(({ field }) => fields.includes(field));
  return fieldProblems.length === 0
    ? nothing
    : html`<div class="hint problem" role="alert">${fieldProblems.map(
        ({ message }) => html`<span class="fact bad">${icon('error')}<span>${message}</span></span>`,
      )}</div>`;
}
