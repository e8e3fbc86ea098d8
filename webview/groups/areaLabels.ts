/** The legend of the lag chart's two areas: the received messages, and the other messages above them. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { GroupTopicSnapshot } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format/format.ts';

/** An empty area has no label. */
export function renderAreaLabels(
  { lag, received }: GroupTopicSnapshot,
  numbers: NumberFormatter,
): TemplateResult | typeof nothing {
  if (lag === null || received === null) return nothing;
  const explanation = l10n.t(
    'Consumers have fetched these messages, and may have processed some of them. Lag falls only when they commit.',
  );
  const waitingLabel = html`<span><i class="area-sample"></i>${l10n.t('{0} not yet received', numbers.count(lag - received))}</span>`;
  const receivedLabel = html`<span title=${explanation}><i class="area-sample received"></i>${l10n.t('{0} received, but not committed', numbers.count(received))}</span>`;
  return html`<span class="lb area">${lag > received ? waitingLabel : nothing}${received > 0 ? receivedLabel : nothing}</span>`;
}
