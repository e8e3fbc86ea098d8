/** Renders a table of the Flow view. Its rows hold still under the pointer and the keyboard focus. */
import { signal } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import { clusterLifetime } from '../page/lifetime.ts';
import * as frame from '../state/state.ts';
import { showPage } from './flowActions.ts';
import type { FlowRow } from './flowRows.ts';
import * as state from './flowState.ts';
import { holdRows, type PlacedRow } from './holdRows.ts';

/** Limits the time that an update takes. */
const rowsPerPage = 100;

export interface TableDefinition<Row> {
  readonly id: state.FlowTableId;
  label(): string;
  columns(): readonly { readonly name: string; readonly className?: 'num' }[];
  /** Returns true if the row may be several lines high. Its text must not change with every update. */
  wraps(row: Row): boolean;
  renderCells(row: Row): TemplateResult;
}

export class FlowTable<Row extends FlowRow> {
  readonly #definition: TableDefinition<Row>;
  readonly #placed = clusterLifetime.variable<readonly PlacedRow<Row>[] | undefined>(undefined);
  #filter = '';
  /**
   * Incremented when the pointer or the focus leaves. An idle cluster sends no update that would sort the
   * rows.
   */
  readonly #releaseCount = signal(0);
  readonly #onLeave = ({ currentTarget, relatedTarget }: PointerEvent | FocusEvent): void => {
    if (!(currentTarget as Node).contains(relatedTarget as Node | null)) this.#releaseCount.value++;
  };

  constructor(definition: TableDefinition<Row>) {
    this.#definition = definition;
  }

  render(rows: readonly Row[]): TemplateResult {
    const { id, label, columns, renderCells } = this.#definition;
    const placed = this.#place(rows);
    const page = Math.min(state.page.value, Math.ceil(placed.length / rowsPerPage) - 1);
    const first = page * rowsPerPage;
    const shown = placed.slice(first, first + rowsPerPage);
    if (shown.length === 0) {
      const text = this.#filter.trim() === '' ? l10n.t('None yet.') : l10n.t('Nothing matches the filter.');
      return html`<p class="flow-more muted">${text}</p>`;
    }
    return html`<div class="flow-table of-${id}" role="table" aria-label=${label()} aria-rowcount=${placed.length + 1} @keydown=${moveFocus} @pointerleave=${this.#onLeave} @focusout=${this.#onLeave}>
      <div class="flow-row head" role="row" aria-rowindex="1">${columns().map(
        ({ name, className }) => html`<span role="columnheader" class=${className ?? nothing}>${name}</span>`,
      )}</div>
      ${repeat(
        shown,
        ({ row }) => row.key,
        ({ row, wraps, isRemoved }, index) =>
          html`<div class="flow-row ${wraps ? 'wraps' : ''} ${isRemoved ? 'removed' : ''}" role="row" data-row=${row.key} aria-rowindex=${first + index + 2}>${renderCells(row)}</div>`,
      )}
    </div>
    ${renderPager(page, placed.length)}`;
  }

  #place(rows: readonly Row[]): readonly PlacedRow<Row>[] {
    const { id, wraps } = this.#definition;
    void this.#releaseCount.value;
    const current = rows.map((row) => ({ row, wraps: wraps(row), isRemoved: false }));
    // The focus that a click leaves behind is not visible, and must not hold the rows for ever.
    const isInUse = document.querySelector(`.of-${id}:hover, .of-${id} :focus-visible`) !== null;
    const filter = state.flowFilter.value;
    const previous = this.#placed.value;
    const isHeld = isInUse && filter === this.#filter && previous !== undefined;
    this.#placed.value = isHeld ? holdRows(previous, current) : current;
    this.#filter = filter;
    return this.#placed.value;
  }
}

/** Renders a link in a cell. `name` is its accessible name, if its text is the same in many rows. */
export function renderLink(text: string, onPress: () => void, name?: string): TemplateResult {
  return html`<button type="button" class="link" title=${name ?? text} aria-label=${name ?? nothing} @click=${onPress}>${renderBreakable(text)}</button>`;
}

/** Lets a name wrap after its dots and underscores. Browsers already wrap after a hyphen. */
export function renderBreakable(name: string): readonly (TemplateResult | string)[] {
  return name.split(/(?<=[._])/).map((part, index) => (index === 0 ? part : html`<wbr />${part}`));
}

/** Renders a column's name for a narrow window, which has no visible header. */
export function renderCellLabel(name: string): TemplateResult {
  return html`<span class="cell-label muted" aria-hidden="true">${name} </span>`;
}

function renderPager(page: number, rowCount: number): TemplateResult | typeof nothing {
  if (rowCount <= rowsPerPage) return nothing;
  const end = Math.min(rowCount, (page + 1) * rowsPerPage);
  const counts = [page * rowsPerPage + 1, end, rowCount].map((count) => frame.numbers.value.count(count));
  const link = (text: string, target: number): TemplateResult =>
    renderLink(text, () => {
      showPage(target);
      document.querySelector('.flow-rows')?.scrollTo({ top: 0 });
      document.querySelector<HTMLElement>('.flow-row button')?.focus();
    });
  return html`<p class="flow-more">
    <span class="muted">${l10n.t('Rows {0} to {1} of {2}', ...counts)}</span>
    ${page > 0 ? link(l10n.t('Previous rows'), page - 1) : nothing}${end < rowCount ? link(l10n.t('Next rows'), page + 1) : nothing}
  </p>`;
}

/** Moves the focus between the links with the arrow keys, Home and End. */
function moveFocus(event: KeyboardEvent): void {
  const link = event.target as HTMLElement;
  const listLinks = (parent: Element | null | undefined): HTMLElement[] => [
    ...(parent?.querySelectorAll<HTMLElement>('button') ?? []),
  ];
  const rows = [...(event.currentTarget as HTMLElement).querySelectorAll('.flow-row:has(button)')];
  const row = rows.findIndex((candidate) => candidate.contains(link));
  const column = listLinks(rows[row]).indexOf(link);
  const targets: Readonly<Record<string, readonly [row: number, column: number]>> = {
    ArrowUp: [row - 1, column],
    ArrowDown: [row + 1, column],
    ArrowLeft: [row, column - 1],
    ArrowRight: [row, column + 1],
    Home: [0, 0],
    End: [rows.length - 1, 0],
  };
  const target = targets[event.key];
  if (target === undefined) return;
  event.preventDefault();
  const links = listLinks(rows[target[0]]);
  links[Math.min(target[1], links.length - 1)]?.focus();
}
