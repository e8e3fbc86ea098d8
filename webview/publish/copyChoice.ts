/** Renders the number of copies, and the choice between varied and identical copies. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { checkbox, textField } from '../controls/controls.ts';
import { canVary, getCopyPlan } from './copyPlan.ts';
import { changeDraft } from './publishActions.ts';
import { sendsIdentical } from './publishState.ts';
import { hasTemplate } from './templates.ts';

const maxCopies = 10_000;
const countId = 'publish-count';

export function renderCountField({ copies }: Draft): TemplateResult {
  // An empty field means 1. If it were refilled, the next digit would be appended to that 1.
  const isEmpty = copies === 1 && document.querySelector<HTMLInputElement>(`#${countId}`)?.value === '';
  return html`<span class="copy-count"><label for=${countId}>${l10n.t('Count')}</label>${textField({
    id: countId,
    label: l10n.t('Count'),
    value: isEmpty ? '' : String(copies),
    placeholder: '1',
    onInput: (text) => changeDraft({ copies: parseCount(text, maxCopies) ?? 1 }),
  })}</span>`;
}

export function renderCopyChoice(draft: Draft): TemplateResult | typeof nothing {
  if (draft.copies === 1) return nothing;
  const choice = checkbox({
    label: l10n.t('Identical copies'),
    checked: sendsIdentical.value,
    onChange: (checked) => {
      sendsIdentical.value = checked;
    },
  });
  return html`<div class="copy-choice">${canVary(draft) ? choice : nothing}<span class="muted">${describeCopies(draft)}</span></div>`;
}

/** Parses a count and clamps it between 1 and `max`. Returns null if the text has no digits. */
export function parseCount(text: string, max: number): number | null {
  const number = Number.parseInt(text.replace(/\D/g, ''), 10);
  return Number.isNaN(number) ? null : Math.max(1, Math.min(max, number));
}

function describeCopies({ key, value, headers }: Draft): string {
  const { ids } = getCopyPlan();
  if (ids === undefined) return l10n.t('Only suggested IDs and templates get new values.');
  if (ids.length === 0) return l10n.t('Only templates, such as {0}, get new values.', '{{string.uuid}}');
  const names = [...new Set(ids.map(({ name }) => name))].join(', ');
  if ([key, value, ...headers.map((header) => header.value)].some(hasTemplate))
    return l10n.t('New in each copy: {0} and the templates', names);
  return l10n.t('New in each copy: {0}', names);
}
