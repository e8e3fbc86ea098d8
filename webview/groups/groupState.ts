/** Renders the technical state of a group: Kafka's state of its membership, and its coordinator. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { GroupTopicSnapshot } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format/format.ts';

export function renderGroupState(
  { state, rebalancingSince, at, coordinator, generation, epoch, assignor }: GroupTopicSnapshot,
  isStale: boolean,
  numbers: NumberFormatter,
): TemplateResult {
  let label = describeGroupState(state);
  if (isStale) label = l10n.t('last known: {0}', label);
  else if (rebalancingSince !== null)
    label = l10n.t('{0}, {1}', label, numbers.duration(at - rebalancingSince));
  const broker = coordinator < 0 ? l10n.t('unknown') : l10n.t('broker {0}', coordinator);
  return html`<details class="group-details">
    <summary>${l10n.t('Group details')}</summary>
    <dl>
      ${renderFact(l10n.t('Rebalance state'), label)}
      ${renderFact(l10n.t('Group coordinator'), broker)}
      ${epoch === null ? renderFact(l10n.t('Generation'), generation) : renderFact(l10n.t('Group epoch'), epoch)}
      ${renderFact(l10n.t('Assignor'), assignor)}
    </dl>
  </details>`;
}

function renderFact(name: string, value: string | number | null): TemplateResult | typeof nothing {
  if (value === null || value === '') return nothing;
  return html`<dt class="muted">${name}</dt><dd>${value}</dd>`;
}

/** Returns the label of one of Kafka's group states. An unknown state is returned unchanged. */
export function describeGroupState(state: string): string {
  switch (state) {
    case 'Stable':
      return l10n.t('Stable');
    case 'PreparingRebalance':
      return l10n.t('Preparing rebalance');
    case 'CompletingRebalance':
      return l10n.t('Completing rebalance');
    case 'Assigning':
      return l10n.t('Assigning');
    case 'Reconciling':
      return l10n.t('Reconciling');
    case 'NotReady':
      return l10n.t('Not ready');
    case 'Empty':
      return l10n.t('Empty');
    case 'Dead':
      return l10n.t('Group does not exist');
    default:
      return state;
  }
}
