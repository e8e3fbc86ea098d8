/** Renders a collapsed list of checkboxes that selects the partitions to read. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { checkbox } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { pageLifetime } from '../page/lifetime.ts';
import { changeQuery } from './messagesActions.ts';

/** A longer list of checkboxes would be unusable. */
const maxListedPartitions = 200;
const isOpen = pageLifetime.signal(false);

/** @param selected null selects all partitions. */
export function renderPartitionPicker(count: number, selected: readonly number[] | null): TemplateResult {
  const toggle = (): void => {
    isOpen.value = !isOpen.value;
  };
  return html`<button type="button" class="more-item" aria-expanded=${isOpen.value} @click=${toggle}
      >${icon(isOpen.value ? 'chevron-down' : 'chevron-right')}${l10n.t('Partitions to read')}</button>
    ${isOpen.value ? renderList(count, selected) : nothing}`;
}

function renderList(count: number, selected: readonly number[] | null): TemplateResult {
  const all = Array.from({ length: count }, (_, partition) => partition);
  const toggle = (partition: number, checked: boolean): void => {
    const before = selected ?? all;
    const next = all.filter((candidate) => (candidate === partition ? checked : before.includes(candidate)));
    changeQuery({ partitions: next.length === 0 || next.length === count ? null : next });
  };
  return html`<div class="partition-choices" role="group" aria-label=${l10n.t('Partitions to read')}>
    ${checkbox({ label: l10n.t('All partitions'), checked: selected === null, onChange: () => changeQuery({ partitions: null }) })}
    ${all.slice(0, maxListedPartitions).map((partition) =>
      checkbox({
        label: l10n.t('Partition {0}', partition),
        checked: selected === null || selected.includes(partition),
        onChange: (checked) => toggle(partition, checked),
      }),
    )}
  </div>`;
}
