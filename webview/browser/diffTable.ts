/** Renders the dialog that lists the differing fields of two messages. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { DiffCall } from '../../src/views/dashboard/host/browserProtocol.ts';
import { type DialogContext, dialogButton } from './modal.ts';

export function renderDiffTable(
  context: DialogContext<unknown>,
  { titles, fields, omittedCount }: DiffCall,
): TemplateResult {
  return html`<h2 id="${context.id}-title">${l10n.t('Differences')}</h2>
    <div class="diff-table" role="group" aria-labelledby="${context.id}-title" tabindex="0"><table>
      <thead><tr><th>${l10n.t('Field')}</th><th>${titles.left}</th><th>${titles.right}</th></tr></thead>
      <tbody>${fields.map(({ path, left, right }) => html`<tr><th scope="row" class="mono">${path}</th>${renderCell(left)}${renderCell(right)}</tr>`)}</tbody>
    </table></div>
    ${omittedCount > 0 ? html`<p class="muted">${l10n.t('Differences not shown: {0}', omittedCount)}</p>` : nothing}
    <div class="dialog-buttons">${dialogButton(l10n.t('Close'), () => context.finish({}), true)}</div>`;
}

function renderCell(text: string | null): TemplateResult {
  if (text === null) return html`<td class="muted">${l10n.t('not present')}</td>`;
  return html`<td class="mono">${text}</td>`;
}
