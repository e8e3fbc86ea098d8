/** Renders the menu with the rare options and actions of the message list. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { checkbox } from '../controls/controls.ts';
import { menuItem, moreMenu } from '../controls/moreMenu.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';
import {
  changeFilter,
  changeQuery,
  chooseColumn,
  chooseFilter,
  exportRecords,
  sendAllBack,
  sortBy,
} from './messagesActions.ts';
import * as state from './messagesState.ts';
import { renderPartitionPicker } from './partitionPicker.ts';

export function renderListMenu(partitionCount: number): TemplateResult {
  const { topic, partitions } = state.query.value;
  const { retained = 0, hasDeadLetters } = state.records.value ?? {};
  return moreMenu({
    id: 'records-menu',
    label: l10n.t('List options'),
    content: html`${partitionCount > 1 ? renderPartitionPicker(partitionCount, partitions) : nothing}
      ${renderTransactionOption()}${renderOrderOption()}${renderHistogramOption()}
      ${menuItem({ label: l10n.t('Add a column…'), icon: 'add', onPress: chooseColumn, disabled: topic === '' })}
      <hr />
      ${renderFilterOptions()}
      ${menuItem({ label: l10n.t('Saved and recent filters'), icon: 'history', onPress: chooseFilter, disabled: topic === '' })}
      <hr />
      ${menuItem({ label: l10n.t('Export…'), icon: 'export', onPress: exportRecords, disabled: retained === 0 })}
      ${hasDeadLetters ? menuItem(disableIfReadOnly({ label: l10n.t('Send the shown messages back to their original topics…'), icon: 'reply', onPress: sendAllBack })) : nothing}`,
  });
}

function renderTransactionOption(): TemplateResult | typeof nothing {
  const { from, uncommitted } = state.query.value;
  if (!state.supportsUncommitted(from)) return nothing;
  return checkbox({
    label: l10n.t('Include aborted and open transactions'),
    checked: uncommitted,
    onChange: (checked) => changeQuery({ uncommitted: checked }),
  });
}

function renderOrderOption(): TemplateResult | typeof nothing {
  if (state.hasTopicList.value) return nothing;
  return checkbox({
    label: l10n.t('Sort by offset'),
    checked: state.order.value === 'offset',
    onChange: (checked) => sortBy(checked ? 'offset' : 'time'),
  });
}

function renderHistogramOption(): TemplateResult | typeof nothing {
  if (state.hasTopicList.value) return nothing;
  return checkbox({
    label: l10n.t('Always show the histogram'),
    checked: state.isHistogramPinned.value,
    onChange: (checked) => {
      state.isHistogramPinned.value = checked;
    },
  });
}

function renderFilterOptions(): TemplateResult {
  const { mode, matchCase } = state.filter.value;
  const caseOption = checkbox({
    label: l10n.t('Match case'),
    checked: matchCase,
    onChange: (checked) => changeFilter({ matchCase: checked }),
  });
  const regexOption = checkbox({
    label: l10n.t('Regular expression (RE2)'),
    checked: mode === 'regex',
    onChange: (checked) => changeFilter({ mode: checked ? 'regex' : 'text' }),
  });
  return html`${regexOption}${mode === 'expression' ? nothing : caseOption}`;
}
