/** Renders the selected record: a row with its key, position and actions, its value, and the sections. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { RecordDetail, SelectedRecord } from '../../src/views/dashboard/dashboardProtocol.ts';
import { button, iconButton, radioGroup } from '../controls.ts';
import { formatSize, type NumberFormatter } from '../format.ts';
import { menuItem, moreMenu } from '../moreMenu.ts';
import { renderDetailSections } from './detailSections.ts';
import { renderFailure } from './failureDetail.ts';
import {
  chooseFormat,
  clearSelection,
  copySelected,
  editAndResend,
  exportRecords,
  filterByField,
  keepSelected,
  selectRow,
  showAll,
} from './messagesActions.ts';
import {
  hasTopicList,
  markedRows,
  selectedHistory,
  selectedStep,
  trace,
  type ValueFormat,
} from './messagesState.ts';
import { isRowSelected, selectedPositions, sendBack } from './multiSelection.ts';
import { formatKey } from './recordFacts.ts';
import { scrollToRow } from './recordTable.ts';
import { renderSchemaLine } from './schemaLine.ts';
import { selectStep, startTrace } from './traceActions.ts';
import { getDisplayBytes, isJson, renderValueView, resolveValueFormat } from './valueView.ts';

/** With a longer topic, the title and the buttons of a dead letter do not fit in one row beside an editor. */
const maxInlineTopicLength = 6;

export interface DetailInput {
  readonly numbers: NumberFormatter;
  readonly detail: RecordDetail;
  readonly selected: SelectedRecord | null;
  readonly total: number;
  readonly format: ValueFormat | undefined;
}

export function renderRecordDetail(input: DetailInput): TemplateResult {
  const { detail } = input;
  return html`<aside
    class="detail"
    id="record-detail"
    aria-label=${l10n.t('Message at partition {0}, offset {1}', detail.partition, detail.offset)}
    data-region
    tabindex="-1"
  >
    <div class="top">
      ${renderTitle(detail)}${renderSendBack(detail)}
      ${button({ label: l10n.t('Edit and resend'), onPress: editAndResend, tooltip: 'E' })}
      ${renderMenu(input)}
      ${iconButton({ icon: 'close', label: l10n.t('Close (Esc)'), onPress: clearSelection })}
    </div>
    ${renderValue(input)}${renderFailure(detail, selectedHistory.value)}${renderDetailSections(detail)}
  </aside>`;
}

/** Starts with the key, or with the topic if the list has several topics. */
function renderTitle({ topic, key, keyPayload, partition, offset }: RecordDetail): TemplateResult {
  const showsTopic = hasTopicList.value || trace.value !== null;
  const keyText = keyPayload ?? (key && formatKey(getDisplayBytes(key)));
  const name = showsTopic ? topic : keyText;
  return html`<h2>${name ? html`<span class="mono cut" title=${name}>${name}</span>` : nothing}
    <span class="muted record-position">${l10n.t('partition {0}, offset {1}', partition, offset)}</span></h2>`;
}

function renderSendBack(detail: RecordDetail): TemplateResult | typeof nothing {
  const { originalTopic } = detail;
  if (originalTopic === null) return nothing;
  const count = selectedPositions.value.length;
  const hasOthers = markedRows.value !== null && (count > 1 || !isRowSelected(detail));
  const label = hasOthers
    ? l10n.t('Send back selected ({0})', count)
    : l10n.t('Send back to {0}', originalTopic);
  return html`<span class="send-back" ?data-long=${originalTopic.length > maxInlineTopicLength}>${button({ label, appearance: 'primary', onPress: sendBack, tooltip: `${label} (B)` })}</span>`;
}

function renderMenu(input: DetailInput): TemplateResult {
  const { key, value } = input.detail;
  return moreMenu({
    id: 'record-menu',
    label: l10n.t('Message actions'),
    content: html`${renderFormatPicker(input)}
      ${menuItem({ label: l10n.t('Filter by a field…'), icon: 'filter', onPress: () => filterByField(null), tooltip: 'F' })}
      ${menuItem({ label: l10n.t('Trace…'), icon: 'git-merge', onPress: () => startTrace(null), tooltip: l10n.t('Find the key, a header, or a field of this message in all topics (T)') })}
      ${menuItem({ label: l10n.t('Copy value'), icon: 'copy', onPress: () => copySelected('value'), disabled: value === null })}
      ${menuItem({ label: l10n.t('Copy key'), icon: 'copy', onPress: () => copySelected('key'), disabled: key === null })}
      ${menuItem({ label: l10n.t('Copy for a .kafka file'), icon: 'copy', onPress: () => copySelected('kafka'), tooltip: 'C' })}
      ${menuItem({ label: l10n.t('Keep as test message'), icon: 'pin', onPress: keepSelected, disabled: value === null })}
      ${menuItem({ label: l10n.t('Export…'), icon: 'export', onPress: exportRecords })}
      ${renderNavigation(input)}`,
  });
}

function renderFormatPicker({ detail, format }: DetailInput): TemplateResult | typeof nothing {
  if (detail.value === null) return nothing;
  const options = [
    { value: 'raw', label: l10n.t('raw') },
    { value: 'pretty', label: l10n.t('pretty') },
    { value: 'hex', label: l10n.t('hex') },
  ] as const;
  return html`<div class="value-format">${l10n.t('Value')}${radioGroup({
    label: l10n.t('Value display format'),
    options: options.filter(({ value }) => value !== 'pretty' || isJson(detail)),
    value: resolveValueFormat(detail, format),
    onChoose: chooseFormat,
  })}</div>`;
}

interface RowNavigation {
  /** The index of the selected row, or -1. */
  readonly index: number;
  readonly count: number;
  readonly goTo: (index: number) => void;
  readonly upLabel: string;
  readonly downLabel: string;
}

function getListNavigation({ selected, total }: DetailInput): RowNavigation {
  return {
    index: selected?.index ?? -1,
    count: total,
    goTo: (index) => {
      scrollToRow(index);
      selectRow(index);
    },
    upLabel: l10n.t('Newer message'),
    downLabel: l10n.t('Older message'),
  };
}

function getTraceNavigation(stepCount: number): RowNavigation {
  return {
    index: selectedStep.value,
    count: stepCount,
    goTo: selectStep,
    upLabel: l10n.t('Previous step'),
    downLabel: l10n.t('Next step'),
  };
}

/** Renders the buttons that select the row above and below, in the list or in the trace. */
function renderNavigation(input: DetailInput): TemplateResult {
  const { index, count, goTo, upLabel, downLabel } =
    trace.value === null ? getListNavigation(input) : getTraceNavigation(trace.value.steps.length);
  return html`${menuItem({ icon: 'chevron-up', label: upLabel, onPress: () => goTo(index - 1), disabled: index < 1 })}
    ${menuItem({ icon: 'chevron-down', label: downLabel, onPress: () => goTo(index + 1), disabled: index < 0 || index + 1 >= count })}`;
}

function renderValue(input: DetailInput): TemplateResult {
  const { numbers, detail } = input;
  const { value } = detail;
  if (value === null)
    return html`<div class="no-value muted"><span class="tag">${l10n.t('tombstone')}</span> ${l10n.t('null value: deletes the key during log compaction')}</div>`;
  const format = resolveValueFormat(detail, input.format);
  const displayBytes = format === 'hex' ? value : getDisplayBytes(value);
  const isTruncated = displayBytes.bytes.length < displayBytes.size;
  return html`${renderSchemaLine('value', value)}
    ${
      isTruncated
        ? html`<div class="cut-note"><span class="muted">${l10n.t('first {0} of {1}', formatSize(displayBytes.bytes.length, numbers), formatSize(displayBytes.size, numbers))}</span>
            ${button({ label: l10n.t('Show all'), onPress: () => showAll(detail) })}</div>`
        : nothing
    }
    ${renderValueView(detail, value, format)}`;
}
