/** Renders the button that replaces the filter with its corrected expression. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { changeFilter } from './messagesActions.ts';

export function renderCorrectionButton(text: string | undefined): TemplateResult | typeof nothing {
  if (text === undefined) return nothing;
  const apply = (): void => {
    changeFilter({ text });
    document.getElementById('records-filter')?.focus();
  };
  return html`<button type="button" class="mini correction" title=${text} @click=${apply}>${l10n.t('Use expression')}</button>`;
}
