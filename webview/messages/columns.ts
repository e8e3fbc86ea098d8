/** Renders the table's header, with the column names and their resize handles. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { MessagesOrder } from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';
import { isUtc } from '../format/timeZone.ts';
import { chooseColumn, removeColumn, resizeColumn, sortBy } from './messagesActions.ts';
import {
  type ColumnName,
  detail,
  type FixedColumn,
  hasTopicList,
  longestCells,
  records,
  widths,
} from './messagesState.ts';

const maxColumnWidthPx = 800;
/** The editor's default font size. */
const defaultFontSizePx = 12;
/** The amount by which an arrow key resizes a column. */
const resizeStepPx = 8;

/** The minimum width of the value column together with the columns after it. */
const minValueWidthPx = 150;
const columnGapPx = 12;
/** The default width of a custom column, in multiples of the editor's font size. */
const customColumnSize = 9;
/** The width of a monospace character, in multiples of the font size. */
const characterSize = 0.61;
/** Enough for the column's title and the placeholder for a missing key. */
const minKeyCharacters = 6;
const minPartitionCharacters = 2;
/** Enough for the column's title and its sort arrow. */
const minOffsetCharacters = 7;
const maxTypeCharacters = 36;
const maxShortValueCharacters = 12;

/**
 * Returns the default widths in multiples of the editor's font size. The time column is wider if it shows the
 * date.
 */
function getDefaultSizes(showsDate: boolean): Readonly<Record<FixedColumn, number>> {
  return {
    time: showsDate ? 11.4 : 7.7,
    topic: getTopicSize(),
    partition: Math.max(minPartitionCharacters, longestCells.value.partition) * characterSize,
    offset: Math.max(minOffsetCharacters, longestCells.value.offset) * characterSize,
    key: getKeySize(),
    type: Math.max(minKeyCharacters, Math.min(longestCells.value.type, maxTypeCharacters)) * characterSize,
    size: 5,
  };
}

function getTopicSize(): number {
  const longest = Math.max(0, ...(records.value?.topics.names.map(({ length }) => length) ?? []));
  return Math.max(minKeyCharacters, Math.min(longest, detail.value === null ? 32 : 16)) * characterSize;
}

/**
 * The key column fits its content. Long keys get more space only if the values do not need it, and less while
 * the details take part of the width.
 */
function getKeySize(): number {
  const { key, value } = longestCells.value;
  const maxCharacters = value <= maxShortValueCharacters ? 40 : detail.value === null ? 15 : 11;
  return Math.max(minKeyCharacters, Math.min(key, maxCharacters)) * characterSize;
}

export function buildColumnStyles(
  userWidths: Partial<Readonly<Record<ColumnName, number>>>,
  showsDate: boolean,
  customColumns: readonly string[],
): Readonly<Record<string, string>> {
  const width = (name: ColumnName, size: number): string => {
    const userWidth = userWidths[name];
    return userWidth === undefined
      ? `calc(${size} * var(--vscode-editor-font-size, 12px))`
      : `${userWidth}px`;
  };
  const fixedWidths = Object.entries(getDefaultSizes(showsDate))
    .filter(([name]) => name !== 'topic' || hasTopicList.value)
    .filter(([name]) => name !== 'type' || records.value?.hasTypes)
    .map(([name, size]) => [`--c-${name}`, width(name as FixedColumn, size)] as const);
  const customWidths = customColumns.map((path) => width(`=${path}`, customColumnSize));
  const sum = [...fixedWidths.map(([, cssWidth]) => cssWidth), ...customWidths].join(' + ');
  // In a narrow table, the type leaves room for the value.
  const typeWidths = records.value?.hasTypes ? ['min(var(--c-type), 30%)'] : [];
  return {
    '--short-time-size': showsDate ? '8.9' : '5.2',
    '--c-topic': '',
    ...Object.fromEntries(fixedWidths),
    '--c-added': [...typeWidths, ...customWidths].join(' '),
    // With custom columns, the table gets a minimum width and scrolls horizontally.
    '--c-least':
      customColumns.length === 0
        ? '0px'
        : `calc(${sum} + ${minValueWidthPx + (customColumns.length + 7) * columnGapPx}px)`,
  };
}

export function renderTableHeader(order: MessagesOrder, columns: readonly string[]): TemplateResult {
  const sizes = getDefaultSizes(false);
  const grip = (column: ColumnName, name: string): TemplateResult =>
    html`<i
      class="grip"
      role="separator"
      tabindex="0"
      aria-orientation="vertical"
      aria-label=${l10n.t('Width of column {0}', name)}
      title=${l10n.t('Width of column {0}', name)}
      aria-valuemin="24"
      aria-valuemax=${maxColumnWidthPx}
      aria-valuenow=${widths.value[column] ?? Math.round((column in sizes ? sizes[column as FixedColumn] : customColumnSize) * defaultFontSizePx)}
      @pointerdown=${(event: PointerEvent) => startResize(event, column)}
      @keydown=${(event: KeyboardEvent) => onResizeHandleKey(event, column)}
    ></i>`;
  const cell = (name: string, classes = '', column?: ColumnName, title?: string): TemplateResult =>
    html`<span role="columnheader" class=${classes} title=${title ?? nothing}>${name}${column === undefined ? nothing : grip(column, title ?? name)}</span>`;
  const sortableCell = (
    column: MessagesOrder,
    name: string,
    classes: string,
    title: string,
  ): TemplateResult =>
    html`<span role="columnheader" class=${classes} aria-sort=${column === order ? 'descending' : 'none'}><button
      type="button"
      class="sort"
      title=${title}
      @click=${() => sortBy(column)}
    >${name}${column === order ? icon('arrow-down') : nothing}</button>${grip(column, name)}</span>`;
  const customCell = (path: string): TemplateResult => {
    const removeLabel = l10n.t('Remove the column {0}', path);
    return html`<span role="columnheader" class="added" title=${path}><span class="cut">${path.replace(/^value\./, '')}</span><button
      type="button"
      class="sort"
      aria-label=${removeLabel}
      title=${removeLabel}
      @click=${() => removeColumn(path)}
    >${icon('close')}</button>${grip(`=${path}`, path)}</span>`;
  };
  const addButton = html`<button
    type="button"
    class="sort"
    aria-label=${l10n.t('Add a column…')}
    title=${l10n.t('Add a column…')}
    @click=${chooseColumn}
  >${icon('add')}</button>`;
  const offsetCell = hasTopicList.value
    ? cell(l10n.t('Offset'), 'num position', 'offset')
    : sortableCell('offset', l10n.t('Offset'), 'num position', l10n.t('Sort by offset'));
  const time = isUtc.value ? `${l10n.t('Time')} UTC` : l10n.t('Time');
  return html`<div class="tr head" role="row" aria-rowindex="1">
    ${sortableCell('time', time, '', l10n.t('Sort by time'))}${hasTopicList.value ? cell(l10n.t('Topic'), '', 'topic') : nothing}${cell(l10n.t('P'), 'num position', 'partition', l10n.t('Partition'))}${offsetCell}${cell(l10n.t('Key'), '', 'key')}${records.value?.hasTypes ? cell(l10n.t('Type'), '', 'type') : nothing}${columns.map(customCell)}<span role="columnheader">${l10n.t('Value')} ${addButton}</span>${cell(l10n.t('H'), 'num', undefined, l10n.t('Headers'))}${cell(l10n.t('Size'), 'num', 'size')}
  </div>`;
}

function startResize(event: PointerEvent, column: ColumnName): void {
  const grip = event.currentTarget as HTMLElement;
  const from = getColumnWidth(grip) - event.clientX;
  event.preventDefault();
  grip.setPointerCapture(event.pointerId);
  const move = (moveEvent: PointerEvent): void => resizeColumn(column, from + moveEvent.clientX);
  grip.addEventListener('pointermove', move);
  grip.addEventListener('lostpointercapture', () => grip.removeEventListener('pointermove', move), {
    once: true,
  });
}

function onResizeHandleKey(event: KeyboardEvent, column: ColumnName): void {
  const delta = { ArrowLeft: -resizeStepPx, ArrowRight: resizeStepPx }[event.key];
  if (delta !== undefined) {
    event.preventDefault();
    event.stopPropagation();
    resizeColumn(column, getColumnWidth(event.currentTarget as HTMLElement) + delta);
  }
}

function getColumnWidth(grip: HTMLElement): number {
  return grip.parentElement?.getBoundingClientRect().width ?? 0;
}
