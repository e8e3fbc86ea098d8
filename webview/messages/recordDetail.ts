/** Renders the selected record: a row with its key, position and actions, its value, and the sections. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { formatSize } from '../../src/base/text/formatSize.ts';
import { unescapePrintable } from '../../src/base/text/printableEscapes.ts';
import type { RecordDetail, SelectedRecord } from '../../src/views/dashboard/dashboardProtocol.ts';
import { button, iconButton, radioGroup } from '../controls/controls.ts';
import { type MenuItemOptions, menuItem, moreMenu } from '../controls/moreMenu.ts';
import { renderDetailSections } from './detailSections.ts';
import { renderFailure } from './failureDetail.ts';
import { openFind, renderFindBar } from './findBar.ts';
import { chooseFormat, clearSelection, selectRow, showAll } from './messagesActions.ts';
import { hasTopicList, selectedHistory, selectedStep, trace, type ValueFormat } from './messagesState.ts';
import { listRecordCommands } from './recordCommands.ts';
import { formatKey } from './recordFacts.ts';
import { scrollToRow } from './recordTable.ts';
import { renderSchemaLine } from './schemaLine.ts';
import { selectStep } from './traceActions.ts';
import { getDisplayBytes, isJson, renderValueView, resolveValueFormat } from './valueView.ts';

export interface DetailInput {
  readonly detail: RecordDetail;
  readonly selected: SelectedRecord | null;
  readonly total: number;
  readonly format: ValueFormat | undefined;
}

export function renderRecordDetail(input: DetailInput): TemplateResult {
  const { detail } = input;
  const { resend, sendBack, others } = listRecordCommands(detail);
  const failure = renderFailure(detail, selectedHistory.value);
  // The links of other messages arrive late, and would move the value if they were above it.
  const isDeadLetter = detail.failure !== undefined || detail.originalTopic !== null;
  return html`<aside
    class="detail"
    id="record-detail"
    aria-label=${l10n.t('Message at partition {0}, offset {1}', detail.partition, detail.offset)}
    data-region
    tabindex="-1"
  >
    <div class="top">
      ${renderTitle(detail)}${sendBack ? button({ ...omitIcon(sendBack), appearance: 'primary' }) : nothing}
      ${button(omitIcon(resend))}
      ${renderMenu(input, others)}
      ${iconButton({ icon: 'close', label: l10n.t('Close (Esc)'), onPress: clearSelection })}
    </div>
    ${isDeadLetter ? failure : nothing}
    ${renderFindBar(resolveValueFormat(detail, input.format))}${renderValue(input)}
    ${isDeadLetter ? nothing : failure}${renderDetailSections(detail)}
  </aside>`;
}

/** Starts with the key, or with the topic if the list has several topics. */
function renderTitle({ topic, key, keyPayload, partition, offset }: RecordDetail): TemplateResult {
  const showsTopic = hasTopicList.value || trace.value !== null;
  const keyText = keyPayload ?? (key && formatKey(getDisplayBytes(key)));
  const name = showsTopic ? topic : unescapePrintable(keyText ?? '');
  return html`<h2>${name ? html`<span class="mono cut" title=${name}>${name}</span>` : nothing}
    <span class="muted record-position">${l10n.t('partition {0}, offset {1}', partition, offset)}</span></h2>`;
}

/** The row of buttons has no room for icons. */
function omitIcon({ icon: _icon, ...command }: MenuItemOptions): MenuItemOptions {
  return command;
}

function renderMenu(input: DetailInput, commands: readonly MenuItemOptions[]): TemplateResult {
  return moreMenu({
    id: 'record-menu',
    label: l10n.t('Message actions'),
    content: html`${renderFormatPicker(input)}${commands.map(menuItem)}
      ${menuItem({ icon: 'search', label: l10n.t('Find in this message'), onPress: () => requestAnimationFrame(openFind) })}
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
  const { detail } = input;
  const { value } = detail;
  if (value === null)
    return html`<div class="no-value muted"><span class="tag">${l10n.t('tombstone')}</span> ${l10n.t('null value: deletes the key during log compaction')}</div>`;
  const format = resolveValueFormat(detail, input.format);
  const displayBytes = format === 'hex' ? value : getDisplayBytes(value);
  const isTruncated = displayBytes.bytes.length < displayBytes.size;
  return html`${renderSchemaLine('value', value)}
    ${
      isTruncated
        ? html`<div class="cut-note"><span class="muted">${l10n.t('first {0} of {1}', formatSize(displayBytes.bytes.length), formatSize(displayBytes.size))}</span>
            ${button({ label: l10n.t('Show all'), onPress: () => showAll(detail) })}</div>`
        : nothing
    }
    ${renderValueView(detail, value, format)}`;
}
