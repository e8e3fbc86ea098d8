/** Renders the number of copies. */
import * as l10n from '@vscode/l10n';
import { html, type TemplateResult } from 'lit-html';
import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { textField } from '../controls/controls.ts';
import { changeDraft } from './publishActions.ts';
import { getCountText, recordTypedCount } from './typedCount.ts';

const maxCopies = 10_000;
const countId = 'publish-count';

export function renderCountField({ copies }: Draft): TemplateResult {
  // An empty field means 1. If it were refilled, the next digit would be appended to that 1.
  const isEmpty = copies === 1 && document.querySelector<HTMLInputElement>(`#${countId}`)?.value === '';
  return html`<span class="copy-count"><label for=${countId}>${l10n.t('Count')}</label>${textField({
    id: countId,
    label: l10n.t('Count'),
    value: isEmpty ? '' : getCountText('copies', copies),
    placeholder: '1',
    onInput: (text) => changeDraft({ copies: recordTypedCount('copies', text, maxCopies) ?? 1 }),
  })}</span>`;
}
