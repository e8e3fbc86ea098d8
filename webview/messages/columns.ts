/** The table's header: names of the columns, and between them what makes them wider. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { MessagesOrder, PanelStrings } from '../../src/dashboard/dashboardProtocol.ts';
import { icon } from '../icons.ts';
import { isUtc } from '../timeZone.ts';
import { chooseColumn, removeColumn, resize, sortBy } from './recordsActions.ts';
import { type ColumnName, type FixedColumn, widths } from './recordsState.ts';

const widest = 800;
/** Pixels: what the editor's font is unless somebody changes it. */
const usualFontSize = 12;
/** Pixels that an arrow key makes a column wider. */
const stride = 8;

/** Pixels of the value, with the columns behind it, and between two columns. */
const leastValue = 150;
const gap = 12;
/** Of a column that was added, as below. */
const addedSize = 9;

/**
 * As they are until a person changes them, in sizes of the editor's font; records of several days show their
 * date.
 */
function defaults(day: boolean): Readonly<Record<FixedColumn, number>> {
  return { time: day ? 11.4 : 7.7, partition: 2, offset: 5, key: 9, size: 5 };
}

export function columnStyles(
  chosenWidths: Partial<Readonly<Record<ColumnName, number>>>,
  day: boolean,
  added: readonly string[],
): Readonly<Record<string, string>> {
  const width = (name: ColumnName, size: number): string => {
    const chosen = chosenWidths[name];
    return chosen === undefined ? `calc(${size} * var(--vscode-editor-font-size, 12px))` : `${chosen}px`;
  };
  const fixed = Object.entries(defaults(day)).map(
    ([name, size]) => [`--c-${name}`, width(name as FixedColumn, size)] as const,
  );
  const others = added.map((path) => width(`=${path}`, addedSize));
  const sum = [...fixed.map(([, one]) => one), ...others].join(' + ');
  return {
    ...Object.fromEntries(fixed),
    '--c-added': others.join(' '),
    // With columns of one's own the table is as wide as it must be, and scrolls.
    '--c-least': added.length === 0 ? '0px' : `calc(${sum} + ${leastValue + (added.length + 7) * gap}px)`,
  };
}

export function header(
  strings: PanelStrings,
  order: MessagesOrder,
  columns: readonly string[],
): TemplateResult {
  const sizes = defaults(false);
  const grip = (column: ColumnName, name: string): TemplateResult =>
    html`<i
      class="grip"
      role="separator"
      tabindex="0"
      aria-orientation="vertical"
      aria-label=${fillPlaceholders(strings.resizeColumn, name)}
      title=${fillPlaceholders(strings.resizeColumn, name)}
      aria-valuemin="24"
      aria-valuemax=${widest}
      aria-valuenow=${widths.value[column] ?? Math.round((column in sizes ? sizes[column as FixedColumn] : addedSize) * usualFontSize)}
      @pointerdown=${(event: PointerEvent) => drag(event, column)}
      @keydown=${(event: KeyboardEvent) => step(event, column)}
    ></i>`;
  const cell = (name: string, classes = '', column?: ColumnName, title?: string): TemplateResult =>
    html`<span role="columnheader" class=${classes} title=${title ?? nothing}>${name}${column === undefined ? nothing : grip(column, title ?? name)}</span>`;
  const sorting = (column: MessagesOrder, name: string, classes: string, title: string): TemplateResult =>
    html`<span role="columnheader" class=${classes} aria-sort=${column === order ? 'descending' : 'none'}><button
      type="button"
      class="sort"
      title=${title}
      @click=${() => sortBy(column)}
    >${name}${column === order ? icon('arrow-down') : nothing}</button>${grip(column, name)}</span>`;
  const added = (path: string): TemplateResult => {
    const remove = fillPlaceholders(strings.removeColumn, path);
    return html`<span role="columnheader" class="added" title=${path}><span class="cut">${path.replace(/^value\./, '')}</span><button
      type="button"
      class="sort"
      aria-label=${remove}
      title=${remove}
      @click=${() => removeColumn(path)}
    >${icon('close')}</button>${grip(`=${path}`, path)}</span>`;
  };
  const add = html`<button
    type="button"
    class="sort"
    aria-label=${strings.addColumn}
    title=${strings.addColumn}
    @click=${chooseColumn}
  >${icon('add')}</button>`;
  const time = isUtc.value ? `${strings.columnTime} UTC` : strings.columnTime;
  return html`<div class="tr head" role="row" aria-rowindex="1">
    ${sorting('time', time, '', strings.sortByTime)}${cell(strings.columnPartition, 'num', 'partition', strings.partition)}${sorting('offset', strings.columnOffset, 'num', strings.sortByOffset)}${cell(strings.columnKey, '', 'key')}${columns.map(added)}<span role="columnheader">${strings.columnValue} ${add}</span>${cell(strings.columnHeaders, 'num', undefined, strings.headers)}${cell(strings.columnSize, 'num', 'size')}
  </div>`;
}

function drag(event: PointerEvent, column: ColumnName): void {
  const grip = event.currentTarget as HTMLElement;
  const from = widthOf(grip) - event.clientX;
  event.preventDefault();
  grip.setPointerCapture(event.pointerId);
  const move = (moved: PointerEvent): void => resize(column, from + moved.clientX);
  grip.addEventListener('pointermove', move);
  grip.addEventListener('lostpointercapture', () => grip.removeEventListener('pointermove', move), {
    once: true,
  });
}

function step(event: KeyboardEvent, column: ColumnName): void {
  const by = { ArrowLeft: -stride, ArrowRight: stride }[event.key];
  if (by !== undefined) {
    event.preventDefault();
    event.stopPropagation();
    resize(column, widthOf(event.currentTarget as HTMLElement) + by);
  }
}

function widthOf(grip: HTMLElement): number {
  return grip.parentElement?.getBoundingClientRect().width ?? 0;
}
