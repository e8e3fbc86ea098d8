/** Renders the deliveries of a message to consumers without a group. */
import * as l10n from '@vscode/l10n';
import { html, type TemplateResult } from 'lit-html';
import {
  describeReaderDelivery,
  describeReaderDeliveryState,
  describeReaderName,
  explainStandaloneReader,
} from '../../src/cluster/diagnosis/history/describeReader.ts';
import type { NamedHistory } from '../../src/views/dashboard/dashboardProtocol.ts';

type NamedReader = NonNullable<NamedHistory['readers']>[number];

export function renderReader(reader: NamedReader): TemplateResult {
  return html`<li title=${explainStandaloneReader(l10n)}>
    <span class="mono">${describeName(reader)}</span>
    <span>${describeReaderDelivery(reader, l10n)}</span>
  </li>`;
}

/** Renders the first reader, for a message that no group reads. Returns undefined if there is none. */
export function renderReaderSummary(history: NamedHistory): TemplateResult | undefined {
  const [first, ...others] = history.readers ?? [];
  if (first === undefined) return undefined;
  const parts = [l10n.t('{0}: {1}', describeName(first), describeReaderDeliveryState(first, l10n))];
  if (others.length > 0) parts.push(l10n.t('+{0} more', others.length));
  return html`<span class="cut delivery-summary" title=${listReaderLines(history).join('\n')}>${parts.join(' ')}</span>`;
}

export function listReaderLines({ readers = [] }: NamedHistory): readonly string[] {
  return readers.map((reader) =>
    l10n.t('{0}: {1}', describeName(reader), describeReaderDelivery(reader, l10n)),
  );
}

function describeName({ service, process, clientId }: NamedReader): string {
  return describeReaderName(service ?? process?.program ?? clientId, l10n);
}
