/**
 * Renders the records as a virtual grid, in which only the visible rows are in the DOM. Row 0 is the newest
 * record. The host sends the rows around the visible ones, and a row that has not arrived yet is briefly
 * empty.
 */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { createRef, ref } from 'lit-html/directives/ref.js';
import { formatSize } from '../../src/base/text/formatSize.ts';
import type {
  ChangeOperation,
  MessagesState,
  RecordRow,
  RecordSide,
  UncommittedStatus,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';
import type { NumberFormatter } from '../format/format.ts';
import { isToday } from '../format/timeZone.ts';
import { pageLifetime } from '../page/lifetime.ts';
import { inlineStyle } from '../rendering/inlineStyle.ts';
import { buildColumnStyles, renderTableHeader } from './columns.ts';
import { renderExceptionMark } from './deliveries.ts';
import { formatLabelText } from './formatLabel.ts';
import { renderExcerpt } from './matchMarks.ts';
import { handleScroll, resumeFollowing } from './messagesActions.ts';
import * as state from './messagesState.ts';
import { changeSelection, isRowSelected, type SelectionMode } from './multiSelection.ts';
import { renderRowTime } from './renderRowTime.ts';
import { openRowMenu } from './rowMenu.ts';

export interface RecordTableInput {
  readonly numbers: NumberFormatter;
  readonly records: MessagesState;
  readonly loading: boolean;
}

/** The number of extra rows above and below the viewport, which prevent gaps during fast scrolling. */
const overscanRows = 8;
const body = createRef<HTMLElement>();
const resizeObserver = pageLifetime.variable<ResizeObserver | undefined>(undefined);

export function renderRecordTable(input: RecordTableInput): TemplateResult {
  const { records, loading } = input;
  const total = state.total.value;
  const first = Math.max(0, state.firstVisible.value - overscanRows);
  const last = Math.min(total, state.firstVisible.value + state.visibleCount.value + overscanRows);
  const selected = records.selected?.index ?? -1;
  const showsDate = spansDays(records);
  const isCustomized = records.columns.length > 0 || state.effectiveOrder.value === 'offset';
  return html`<div
    class="grid records ${loading ? 'old' : ''} ${state.hasTopicList.value ? 'with-topic' : ''} ${isCustomized ? '' : 'default-columns'}"
    id="records"
    role="grid"
    aria-label=${l10n.t('Messages')}
    aria-rowcount=${total + 1}
    aria-colcount=${(state.hasTopicList.value ? 8 : 7) + Number(records.hasTypes) + records.columns.length}
    aria-multiselectable="true"
    aria-readonly="true"
    aria-activedescendant=${selected >= first && selected < last ? `record-${selected}` : nothing}
    tabindex="0"
    data-region
    ${inlineStyle(buildColumnStyles(state.widths.value, showsDate, records.columns))}
  >
    ${renderTableHeader(state.effectiveOrder.value, records.columns)}
    <div class="rows" role="rowgroup" tabindex="-1" ${ref(body)} ${ref(observeSize)} @scroll=${onScroll}>
      <div class="all" role="presentation" ${inlineStyle({ height: `${total * state.rowHeight}px` })}>
        <div class="part" role="presentation" ${inlineStyle({ transform: `translateY(${first * state.rowHeight}px)` })}>
          ${range(first, last).map((index) => renderRow(index, selected, showsDate, input))}
        </div>
      </div>
    </div>
  </div>`;
}

/** Handles the list's navigation keys. Returns true if the key was handled. */
export function onListKey(event: KeyboardEvent): boolean {
  const selected = state.pendingSelection.value ?? state.selectedIndex.value;
  const page = Math.max(1, state.visibleCount.value - 1);
  const last = state.total.value - 1;
  const from = selected < 0 ? state.firstVisible.value - 1 : selected;
  const moves: Readonly<Record<string, number>> = {
    ArrowDown: selected < 0 ? state.firstVisible.value : Math.min(last, from + 1),
    ArrowUp: Math.max(0, from - 1),
    PageDown: Math.min(last, Math.max(0, from) + page),
    PageUp: Math.max(0, from - page),
    Home: 0,
  };
  if (event.key === ' ' && event.ctrlKey) {
    changeSelection(selected, 'toggle');
    return true;
  }
  if (event.key === 'End' && !event.ctrlKey) {
    resumeFollowing();
    scrollToRow(0);
    return true;
  }
  const next = event.key === 'End' ? last : moves[event.key];
  if (next === undefined || last < 0) {
    return false;
  }
  scrollToRow(next);
  changeSelection(next, getSelectionMode(event, event.key.startsWith('Arrow') ? 'keep' : 'replace'));
  return true;
}

function getSelectionMode(event: KeyboardEvent | MouseEvent, withCtrl: SelectionMode): SelectionMode {
  if (event.shiftKey) return 'range';
  return event.ctrlKey || event.metaKey ? withCtrl : 'replace';
}

/** Scrolls as little as possible to make a row visible. */
export function scrollToRow(index: number): void {
  const element = body.value;
  if (element === undefined) {
    return;
  }
  const top = index * state.rowHeight;
  const bottom = top + state.rowHeight;
  if (top < element.scrollTop) {
    element.scrollTop = top;
  } else if (bottom > element.scrollTop + element.clientHeight) {
    element.scrollTop = bottom - element.clientHeight;
  }
}

function renderRow(
  index: number,
  selected: number,
  showsDate: boolean,
  input: RecordTableInput,
): TemplateResult {
  const row = state.rowAt(index);
  const isSelected = row === undefined ? index === selected : isRowSelected(row);
  return html`<div
    class="tr ${isSelected ? 'sel' : ''} ${index === selected ? 'current-row' : ''} ${row?.isNew ? 'new' : ''}"
    id="record-${index}"
    role="row"
    aria-rowindex=${index + 2}
    aria-selected=${isSelected ? 'true' : 'false'}
    @mousedown=${preventTextRange}
    @contextmenu=${(event: MouseEvent) => onContextMenu(event, index)}
    @click=${(event: MouseEvent) => changeSelection(index, getSelectionMode(event, 'toggle'))}
  >${row === undefined ? nothing : renderCells(row, showsDate, input)}</div>`;
}

/** A right click on one of several selected rows keeps them selected. */
function onContextMenu(event: MouseEvent, index: number): void {
  const row = state.rowAt(index);
  if (row === undefined) return;
  changeSelection(index, isRowSelected(row) ? 'keep' : 'replace');
  openRowMenu(event);
}

/** Shift+click would also extend the browser's text selection. */
function preventTextRange(event: MouseEvent): void {
  if (event.shiftKey) getSelection()?.removeAllRanges();
}

function renderCells(row: RecordRow, showsDate: boolean, { records }: RecordTableInput): TemplateResult {
  const bytes = formatSize(row.size);
  const describeDecoding = (side: RecordSide): string | typeof nothing => {
    const format = row.formats?.[side];
    return row.undecoded?.[side] ?? (format === undefined ? nothing : formatLabelText(format));
  };
  return html`<span role="gridcell" class="mono time">${row.isNew ? html`<span class="vh">${l10n.t('new')} </span>` : nothing}${renderRowTime(row.timestamp, showsDate)}</span
    >${state.hasTopicList.value ? html`<span role="gridcell" class="mono cut" title=${row.topic}>${row.topic}</span>` : nothing}<span role="gridcell" class="num position">${row.partition}</span
    ><span role="gridcell" class="num mono position">${row.offset}</span
    ><span role="gridcell" class="mono cut ${row.key === null || row.binaryKey ? 'muted' : ''}" title=${describeDecoding('key')}>${renderUndecodedIcon(row.undecoded?.key)}${renderRowKey(row)}</span
    >${records.hasTypes ? html`<span role="gridcell" class="mono cut" title=${row.typeName ?? nothing}>${row.typeName}</span>` : nothing}${row.cells.map((cell) => html`<span role="gridcell" class="mono cut">${cell ?? ''}</span>`)}<span role="gridcell" class="cut" title=${describeDecoding('value')}>${renderExceptionMark(row)}${row.sentBack ? html`<span class="tag">${row.sentBack === 'sent' ? l10n.t('sent back') : l10n.t('possibly sent back')}</span> ` : nothing}${renderUncommittedTag(row.uncommitted)}${renderUndecodedIcon(row.undecoded?.value)}${renderRowValue(row)}</span
    ><span role="gridcell" class="num">${row.headers}</span
    ><span role="gridcell" class="num">${bytes}</span>`;
}

/** Renders nothing for a committed record. */
export function renderUncommittedTag(uncommitted: UncommittedStatus | null): TemplateResult | typeof nothing {
  return uncommitted === null
    ? nothing
    : html`<span class="tag">${uncommitted === 'open' ? l10n.t('open transaction') : l10n.t('aborted')}</span> `;
}

/** Renders the warning icon that precedes data that could not be decoded. */
function renderUndecodedIcon(reason: string | undefined): TemplateResult | typeof nothing {
  return reason === undefined
    ? nothing
    : html`<span class="undecoded" role="img" aria-label=${reason}>${icon('warning', 'warn')}</span>`;
}

/** The operations are database terms, and are not translated. */
function renderOperationTag(operation: ChangeOperation | undefined): TemplateResult | typeof nothing {
  if (operation === undefined) return nothing;
  const title = l10n.t('The operation of this change event, from its "op" field');
  return html`<span class="tag" title=${title}>${operation}</span> `;
}

function renderRowKey({ key, matches }: RecordRow): TemplateResult | string {
  if (matches?.key !== undefined) return renderExcerpt(matches.key);
  return key ?? l10n.t('none');
}

export function renderRowValue(row: RecordRow): TemplateResult {
  return html`${renderFailureReason(row)}${renderContent(row)}`;
}

/** A matching header replaces the reason, which it usually repeats. */
function renderFailureReason({ failureReason, matches }: RecordRow): TemplateResult | typeof nothing {
  if (failureReason === undefined || matches?.header !== undefined) return nothing;
  return html`<span class="row-reason" title=${failureReason}>${icon('warning', 'warn')} ${failureReason}</span> `;
}

function renderContent(row: RecordRow): TemplateResult {
  const { value, header } = row.matches ?? {};
  if (value !== undefined)
    return html`${renderOperationTag(row.operation)}<span class="mono ${value.match === '' ? '' : 'excerpt'}">${renderExcerpt(value)}</span>`;
  if (header !== undefined)
    return html`<span class="tag">${l10n.t('header')}</span> <span class="mono excerpt">${renderExcerpt(header)}</span>`;
  switch (row.kind) {
    case 'text':
      return html`${renderOperationTag(row.operation)}<span class="mono">${row.value}</span>`;
    case 'binary':
      return html`<span class="tag">${l10n.t('binary')}</span> <span class="mono muted">${row.value}</span>`;
    case 'tombstone':
      return html`<span class="tag">${l10n.t('tombstone')}</span> <span class="muted">${l10n.t('null value: deletes the key during log compaction')}</span>`;
    case 'empty':
      return html`<span class="tag">${l10n.t('empty')}</span>`;
  }
}

function onScroll(): void {
  measure();
}

/** The details can take the space of the selected row. */
function onResize(): void {
  const position = state.selectedIndex.value - state.firstVisible.value;
  const wasVisible = position >= 0 && position < state.visibleCount.value;
  if (wasVisible) scrollToRow(state.selectedIndex.value);
  measure();
}

function measure(): void {
  const element = body.value;
  if (element !== undefined) {
    const first = Math.floor(element.scrollTop / state.rowHeight);
    handleScroll(first, Math.ceil(element.clientHeight / state.rowHeight) + 1);
  }
}

/**
 * Measures the list when it is attached or resized. A restored page starts at the top, and the list's height
 * depends on the window.
 */
function observeSize(element: Element | undefined): void {
  resizeObserver.value?.disconnect();
  if (element !== undefined) {
    resizeObserver.value = new ResizeObserver(onResize);
    resizeObserver.value.observe(element);
  }
}

function spansDays({ span }: MessagesState): boolean {
  return span !== null && !(isToday(span.from) && isToday(span.until));
}

function range(first: number, last: number): readonly number[] {
  return Array.from({ length: Math.max(0, last - first) }, (_, index) => first + index);
}
