/** Renders the open transactions above the picture, if there are any. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { TransactionRow } from '../../src/views/dashboard/dashboardProtocol.ts';
import { button, linkButton } from '../controls/controls.ts';
import { getRetryAction } from '../state/actions.ts';
import * as frame from '../state/state.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';
import { abortTransaction } from './clusterActions.ts';
import * as state from './clusterState.ts';

export function renderTransactions(): TemplateResult | typeof nothing {
  const { rows, unavailableReason } = state.transactions.value;
  if (unavailableReason !== null) {
    const messages = {
      unsupported: l10n.t('This cluster cannot list open transactions. Kafka 3.0 or later can.'),
      forbidden: l10n.t('To list open transactions, Eddy needs the Describe permission on the cluster.'),
    };
    const retryLink = unavailableReason === 'forbidden' ? linkButton(getRetryAction()) : nothing;
    return html`<p class="transactions muted">${messages[unavailableReason]} ${retryLink}</p>`;
  }
  if (rows.length === 0) return nothing;
  return html`<section class="transactions" aria-label=${l10n.t('Open transactions')} data-region>
    <h2>${l10n.t('Open transactions')}</h2>
    <div role="list" tabindex="0" aria-label=${l10n.t('Open transactions')}>${rows.map((row) => renderTransaction(row))}</div>
  </section>`;
}

function renderTransaction(row: TransactionRow): TemplateResult {
  const { transactionalId, state: status, seconds, topics } = row;
  const duration = frame.numbers.value.seconds(seconds);
  const descriptions = {
    open: l10n.t('open for {0}', duration),
    committing: l10n.t('committing, open for {0}', duration),
    aborting: l10n.t('aborting, open for {0}', duration),
  };
  const partitionList = topics
    .map(({ topic, partitions }) => `${topic}: ${partitions.join(', ')}`)
    .join(' · ');
  return html`<div class="transaction" role="listitem">
    <b class="cut" title=${transactionalId}>${transactionalId}</b>
    <span>${descriptions[status]}</span>
    <span class="muted cut" title=${partitionList}>${partitionList}</span>
    ${
      status !== 'open'
        ? nothing
        : button(
            disableIfReadOnly({
              label: l10n.t('Abort'),
              tooltip: l10n.t('Abort the transaction of {0}', transactionalId),
              onPress: () => abortTransaction(transactionalId),
            }),
          )
    }
  </div>`;
}
