/**
 * A dialog with a filterable list. The focus stays in its text field, and the arrow keys move in the list.
 */
import { signal } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { PickCall } from '../../src/views/dashboard/host/browserProtocol.ts';
import { type DialogContext, dialogButton, isSubmitKey, renderModal } from './modal.ts';
import { filterRows, type ShownRow } from './pickerRows.ts';

const steps: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

export class Picker {
  readonly #context: DialogContext<PickCall>;
  readonly #text = signal('');
  /** The position of the active row among the selectable rows that are shown. */
  readonly #position = signal(0);
  readonly #checked = signal<readonly number[]>([]);
  /** True if the user pressed Enter before the host had sent the item for the typed text. */
  #isAcceptPending = false;

  constructor(context: DialogContext<PickCall>) {
    this.#context = context;
    const { rows, isMultiple, value } = context.getCall();
    this.#text.value = value;
    if (isMultiple) this.#checked.value = rows.flatMap((row, index) => (row.isSelected ? [index] : []));
    else
      this.#position.value = Math.max(
        0,
        this.#items.findIndex((row) => row.isSelected),
      );
  }

  render(): TemplateResult {
    const { id } = this.#context;
    const call = this.#context.getCall();
    const { rows, more } = filterRows(call, this.#text.value);
    const active = rows.filter((row) => row.kind === 'item')[this.#position.value];
    if (this.#isAcceptPending) queueMicrotask(() => this.#accept());
    queueMicrotask(() => document.querySelector(`#${id}-list .active`)?.scrollIntoView({ block: 'nearest' }));
    const content = html`<input
        class="dialog-input"
        role="combobox"
        autocomplete="off"
        spellcheck="false"
        maxlength="10000"
        value=${call.value}
        aria-expanded="true"
        aria-autocomplete="list"
        aria-labelledby="${id}-title"
        aria-controls="${id}-list"
        aria-activedescendant=${active === undefined ? nothing : this.#getRowId(active)}
        placeholder=${(call.title && call.placeholder) || l10n.t('Type to filter')}
        @input=${(event: Event) => this.#onInput((event.target as HTMLInputElement).value)}
        @keydown=${(event: KeyboardEvent) => this.#onKey(event)}
      />
      <div
        id="${id}-list"
        class="picker-list"
        role="listbox"
        tabindex="-1"
        aria-labelledby="${id}-title"
        aria-multiselectable=${call.isMultiple}
        aria-busy=${call.isBusy}
        @mousedown=${(event: Event) => event.preventDefault()}
      >${rows.map((row) => this.#renderRow(row, row === active))}</div>
      <p class="muted" role="status">${describeList(call.isBusy, rows.length === 0 && this.#text.value !== '', more)}</p>`;
    // An option cannot contain controls, so the buttons of the active row are shown below the list.
    const buttons = call.isMultiple
      ? dialogButton(l10n.t('OK'), () => this.#accept(), true)
      : active?.buttons.map(({ tooltip }, button) =>
          dialogButton(tooltip, () => this.#select(active, button)),
        );
    const title = call.title ?? call.placeholder ?? '';
    return renderModal(this.#context, { title, step: call.step, content, buttons });
  }

  get #items(): ShownRow[] {
    return filterRows(this.#context.getCall(), this.#text.value).rows.filter((row) => row.kind === 'item');
  }

  #renderRow(row: ShownRow, isActive: boolean): TemplateResult {
    if (row.kind === 'separator')
      return html`<div class="picker-separator muted" role="presentation">${row.label}</div>`;
    const { isMultiple } = this.#context.getCall();
    const isChecked = this.#checked.value.includes(row.index);
    const checkIcon = isChecked ? 'pass-filled' : 'circle-large';
    const icon = isMultiple ? checkIcon : row.icon;
    return html`<div
      id=${this.#getRowId(row)}
      class="picker-row ${isActive ? 'active' : ''}"
      role="option"
      aria-selected=${isMultiple ? isChecked : isActive}
      aria-disabled=${row.kind === 'item' ? nothing : 'true'}
      @click=${() => this.#select(row)}
    >
      ${icon === '' ? nothing : html`<span class="icon codicon codicon-${icon}" aria-hidden="true"></span>`}
      <span class="grow">${row.label} <span class="muted">${row.description}</span>
        ${renderDetail(row, isMultiple)}</span>
      ${row.buttons.map(({ icon: name, tooltip }, button) => {
        const onClick = (event: Event): void => {
          event.stopPropagation();
          this.#select(row, button);
        };
        return html`<span class="icon codicon codicon-${name}" aria-hidden="true" title=${tooltip} @click=${onClick}></span>`;
      })}
    </div>`;
  }

  #getRowId({ index, isTyped }: ShownRow): string {
    return `${this.#context.id}-${isTyped ? 'typed' : 'row'}-${index}`;
  }

  #onInput(text: string): void {
    this.#isAcceptPending = false;
    this.#position.value = 0;
    this.#text.value = text;
    if (this.#context.getCall().acceptsText) this.#context.sendText(text, false);
  }

  #onKey(event: KeyboardEvent): void {
    const step = steps[event.key];
    const items = this.#items;
    const active = items[this.#position.value];
    if (step !== undefined && items.length > 0) {
      this.#position.value = (this.#position.value + step + items.length) % items.length;
    } else if (isSubmitKey(event)) {
      // Enter must not accept checked rows while the text matches nothing.
      if (items.length > 0 || !this.#context.getCall().isMultiple) this.#accept();
    } else if (event.key === ' ' && this.#context.getCall().isMultiple && active !== undefined) {
      this.#select(active);
    } else {
      return;
    }
    event.preventDefault();
  }

  #accept(): void {
    const { isMultiple, acceptsText, typed } = this.#context.getCall();
    const active = this.#items[this.#position.value];
    this.#isAcceptPending = acceptsText && typed.text !== this.#text.value;
    if (isMultiple) this.#context.finish({ indexes: this.#checked.value.toSorted((a, b) => a - b) });
    else if (active !== undefined && !this.#isAcceptPending) this.#select(active);
  }

  #select(row: ShownRow, button?: number): void {
    const { index } = row;
    if (row.kind !== 'item' && button === undefined) return;
    if (row.isTyped) {
      this.#context.finish({ text: this.#context.getCall().typed.text, indexes: [index], button });
    } else if (this.#context.getCall().isMultiple) {
      const checked = this.#checked.value;
      this.#checked.value = checked.includes(index)
        ? checked.filter((at) => at !== index)
        : [...checked, index];
    } else {
      this.#context.finish({ indexes: [index], button });
    }
  }
}

/** In a list with check marks, the icon of a warning precedes its text. */
function renderDetail({ detail, icon }: ShownRow, isMultiple: boolean): TemplateResult | typeof nothing {
  if (detail === '') return nothing;
  if (!isMultiple || icon !== 'warning') return html`<span class="picker-detail muted">${detail}</span>`;
  return html`<span class="picker-detail warn"><span class="icon codicon codicon-warning" role="img" aria-label=${l10n.t('Warning')}></span> ${detail}</span>`;
}

function describeList(isBusy: boolean, hasNoMatch: boolean, more: number): string {
  if (isBusy) return l10n.t('Loading…');
  if (more > 0) return l10n.t('{0} more. Type to filter.', more);
  return hasNoMatch ? l10n.t('No matches') : '';
}
