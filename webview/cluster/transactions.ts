/** Renders the open transactions above the broker cards, if there are any. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { DashboardStrings, TransactionRow } from '../../src/dashboard/dashboardProtocol.ts';
import { button } from '../controls.ts';
import * as frame from '../state.ts';
import { abortTransaction } from './clusterActions.ts';
import * as state from './clusterState.ts';

export function renderTransactions(strings: DashboardStrings): TemplateResult | typeof nothing {
  const { rows, unavailableReason } = state.transactions.value;
  if (unavailableReason !== null) {
    const messages = {
      unsupported: strings.transactionsUnsupported,
      forbidden: strings.transactionsForbidden,
    };
    return html`<p class="transactions muted">${messages[unavailableReason]}</p>`;
  }
  if (rows.length === 0) return nothing;
  return html`<section class="transactions" aria-label=${strings.openTransactions} data-region>
    <h2>${strings.openTransactions}</h2>
    <div role="list" tabindex="0" aria-label=${strings.openTransactions}>${rows.map((row) => renderTransaction(row, strings))}</div>
  </section>`;
}

function renderTransaction(row: TransactionRow, strings: DashboardStrings): TemplateResult {
  const { transactionalId, state: status, seconds, topics } = row;
  const templates = {
    open: strings.transactionOpen,
    committing: strings.transactionCommitting,
    aborting: strings.transactionAborting,
  };
  const partitionList = topics
    .map(({ topic, partitions }) => `${topic}: ${partitions.join(', ')}`)
    .join(' · ');
  return html`<div class="transaction" role="listitem">
    <b class="cut" title=${transactionalId}>${transactionalId}</b>
    <span>${fillPlaceholders(templates[status], frame.numbers.value.seconds(seconds))}</span>
    <span class="muted cut" title=${partitionList}>${partitionList}</span>
    ${
      status !== 'open' || frame.isReadOnly.value
        ? nothing
        : button({
            label: strings.abort,
            tooltip: fillPlaceholders(strings.abortTransaction, transactionalId),
            onPress: () => abortTransaction(transactionalId),
          })
    }
  </div>`;
}
