/** Renders the number of copies. */
import * as l10n from '@vscode/l10n';
import { html, type TemplateResult } from 'lit-html';
import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { textField } from '../controls/controls.ts';
import { changeDraft } from './publishActions.ts';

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

/** Parses a count and clamps it between 1 and `max`. Returns null if the text has no digits. */
export function parseCount(text: string, max: number): number | null {
  const number = Number.parseInt(text.replace(/\D/g, ''), 10);
  return Number.isNaN(number) ? null : Math.max(1, Math.min(max, number));
}
