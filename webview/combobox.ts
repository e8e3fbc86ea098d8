/**
 * A text field with a list that filters while one types (WAI-ARIA combobox, list autocomplete): the toolkit
 * has none. One object per field keeps what is typed and open; the value itself belongs to the caller.
 */
import { type Signal, signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { filterOptions } from './filter.ts';
import { type IconName, icon } from './icons.ts';

interface ComboboxOptions {
  readonly label: string;
  readonly icon: IconName;
  readonly value: string;
  readonly options: readonly string[];
  readonly placeholder: string;
  /** Said in the list when nothing matches. */
  readonly noMatch: string;
  /** Said below a cut list; given the number of options left out. */
  readonly more: (count: number) => string;
  readonly invalid?: boolean;
  /** Enter takes the first match, and what is typed only where nothing matches. */
  readonly selectsFirstMatch?: boolean;
  /** An option was chosen, or Enter pressed on a text. */
  readonly onChoose: (value: string) => void;
  /** Each keystroke; absent = the text only filters until one is chosen. */
  readonly onInput?: (value: string) => void;
}

interface OpenState {
  /** The value when the list opened. */
  readonly initialValue: string;
  /** What is typed since the list opened; undefined = nothing, so that all options show. */
  readonly typed: string | undefined;
  readonly active: number;
}

export class Combobox {
  readonly #id: string;
  readonly #open: Signal<OpenState | undefined> = signal(undefined);

  /** `id` is unique in the page. */
  constructor(id: string) {
    this.#id = id;
  }

  template(options: ComboboxOptions): TemplateResult {
    const open = isListRedundant(this.#open.value, options) ? undefined : this.#open.value;
    const text = this.#open.value?.typed ?? options.value;
    const active = open === undefined ? -1 : open.active;
    return html`<span
      class="combo"
      @focusout=${(event: FocusEvent) => this.#onFocusOut(event, options)}
    >
      <span class="field ${options.invalid === true ? 'warning' : ''}">
        ${icon(options.icon)}
        <input
          id=${this.#id}
          class="mono"
          role="combobox"
          aria-label=${options.label}
          aria-autocomplete="list"
          aria-expanded=${open === undefined ? 'false' : 'true'}
          aria-controls="${this.#id}-list"
          aria-activedescendant=${active >= 0 ? `${this.#id}-${active}` : nothing}
          autocomplete="off"
          spellcheck="false"
          placeholder=${options.placeholder}
          title=${options.value}
          .value=${live(text)}
          @input=${(event: Event) => this.#onInput((event.target as HTMLInputElement).value, options)}
          @keydown=${(event: KeyboardEvent) => this.#onKeyDown(event, options)}
          @focus=${(event: FocusEvent) => (event.currentTarget as HTMLInputElement).select()}
          @mousedown=${(event: MouseEvent) => this.#onMouseDown(event, options)}
          @click=${() => this.#show(options)}
        />
        <button
          class="chevron"
          type="button"
          tabindex="-1"
          aria-hidden="true"
          @mousedown=${(event: MouseEvent) => this.#toggle(event, options)}
        >${icon('chevron-down')}</button>
      </span>
      ${this.#renderList(open, options)}
    </span>`;
  }

  #renderList(open: OpenState | undefined, options: ComboboxOptions): TemplateResult {
    const { shown, more } = filterOptions(options.options, open?.typed ?? '');
    return html`<ul id="${this.#id}-list" class="options" role="listbox" aria-label=${options.label} ?hidden=${open === undefined}>
      ${
        open === undefined
          ? nothing
          : shown.map(
              (option, index) => html`<li
                id="${this.#id}-${index}"
                role="option"
                class="mono cut"
                title=${option}
                aria-selected=${index === open.active ? 'true' : 'false'}
                @mousedown=${(event: MouseEvent) => event.preventDefault()}
                @click=${() => this.#choose(option, options)}
              >${option}</li>`,
            )
      }
      ${open !== undefined && shown.length === 0 ? html`<li class="muted none">${options.noMatch}</li>` : nothing}
      ${more > 0 ? html`<li class="muted none">${options.more(more)}</li>` : nothing}
    </ul>`;
  }

  /** The first press marks the whole text, so that typing replaces it; the next one places the caret. */
  #onMouseDown(event: MouseEvent, options: ComboboxOptions): void {
    if (this.#open.value === undefined && event.button === 0) {
      event.preventDefault();
      this.#selectText();
      this.#show(options);
    }
  }

  #selectText(): void {
    const field = document.getElementById(this.#id) as HTMLInputElement | null;
    field?.focus();
    field?.select();
  }

  #show({ value }: ComboboxOptions): void {
    this.#open.value ??= { initialValue: value, typed: undefined, active: -1 };
  }

  #toggle(event: MouseEvent, options: ComboboxOptions): void {
    event.preventDefault(); // The focus stays in, or goes to, the field.
    if (this.#open.value === undefined) {
      this.#selectText();
      this.#show(options);
    } else {
      this.#open.value = undefined;
    }
  }

  #onInput(text: string, options: ComboboxOptions): void {
    const { shown } = filterOptions(options.options, text);
    const match = options.selectsFirstMatch === true && text !== '' && shown.length > 0;
    this.#open.value = {
      initialValue: this.#open.value?.initialValue ?? options.value,
      typed: text,
      active: match ? Math.max(0, shown.indexOf(text)) : -1,
    };
    options.onInput?.(text);
  }

  #choose(value: string, options: ComboboxOptions): void {
    this.#open.value = undefined;
    options.onChoose(value);
    requestAnimationFrame(() => {
      if (document.activeElement?.id === this.#id) this.#selectText();
    });
  }

  /** Who emptied the field to see all options, and took none, wanted to look. */
  #onFocusOut(event: FocusEvent, options: ComboboxOptions): void {
    const container = event.currentTarget as HTMLElement;
    if (container.contains(event.relatedTarget as Node | null)) {
      return;
    }
    const open = this.#open.value;
    this.#open.value = undefined;
    if (open?.typed?.trim() === '') {
      options.onInput?.(open.initialValue);
    }
  }

  #onKeyDown(event: KeyboardEvent, options: ComboboxOptions): void {
    const open = this.#open.value;
    const { shown } = filterOptions(options.options, open?.typed ?? '');
    switch (event.key) {
      case 'ArrowDown':
      case 'ArrowUp':
        this.#move(event.key === 'ArrowDown' ? 1 : -1, shown.length, options);
        break;
      case 'Enter':
        if (open === undefined || event.ctrlKey || event.metaKey) {
          return; // Ctrl+Enter publishes.
        }
        this.#choose(shown[open.active] ?? (open.typed || open.initialValue), options);
        break;
      case 'Escape':
        if (open === undefined) {
          return;
        }
        this.#open.value = undefined;
        break;
      default:
        return;
    }
    event.preventDefault();
    event.stopPropagation();
  }

  #move(step: number, count: number, { value }: ComboboxOptions): void {
    const open = this.#open.value;
    if (open === undefined) {
      this.#open.value = { initialValue: value, typed: undefined, active: count > 0 ? 0 : -1 };
    } else if (count > 0) {
      const from = open.active < 0 && step < 0 ? 0 : open.active;
      this.#open.value = { ...open, active: (from + step + count) % count };
      requestAnimationFrame(() => {
        document
          .getElementById(`${this.#id}-${this.#open.value?.active}`)
          ?.scrollIntoView({ block: 'nearest' });
      });
    }
  }
}

/** In a field that takes any text, a list without a match, or with just what is typed, is only in the way. */
function isListRedundant(open: OpenState | undefined, { options, onInput }: ComboboxOptions): boolean {
  if (open?.typed === undefined || onInput === undefined) {
    return false;
  }
  const { shown } = filterOptions(options, open.typed);
  return shown.length === 0 || (shown.length === 1 && shown[0] === open.typed);
}
