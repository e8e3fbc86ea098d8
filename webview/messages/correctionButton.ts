/** Renders the buttons that replace the filter with its corrected expression. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { MessagesState } from '../../src/views/dashboard/dashboardProtocol.ts';
import { changeFilter } from './messagesActions.ts';

/** Renders one button for each meaning of the invalid expression. */
export function renderErrorCorrections(error: MessagesState['filterError']): TemplateResult | typeof nothing {
  if (error?.alternative === undefined) return renderCorrectionButton(error?.suggestion);
  return html`${renderCorrectionButton(error.suggestion, l10n.t('Compare the field'))}
    ${renderCorrectionButton(error.alternative, l10n.t('Compare the message itself'))}`;
}

export function renderCorrectionButton(
  text: string | undefined,
  label = l10n.t('Use expression'),
): TemplateResult | typeof nothing {
  if (text === undefined) return nothing;
  const apply = (): void => {
    changeFilter({ text });
    document.getElementById('records-filter')?.focus();
  };
  return html`<button type="button" class="mini correction" title=${text} @click=${apply}>${label}</button>`;
}
