/**
 * A text field with a list that is filtered as the user types (WAI-ARIA combobox with list autocomplete). VS
 * Code's Webview UI Toolkit has no such control. Each instance holds the typed text and the open state of one
 * field. The caller owns the value.
 */
import { type Signal, signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { shortenNames } from '../../src/base/text/shortenNames.ts';
import { isPattern } from '../../src/base/text/wildcard.ts';
import { type FilteredOptions, filterListOptions, filterOptions, splitLastEntry } from './filterOptions.ts';
import { type IconName, icon } from './icons.ts';
import { selectField } from './selectField.ts';

export interface OptionFold {
  readonly label: string;
  readonly options: ReadonlySet<string>;
}

interface ComboboxOptions {
  readonly label: string;
  readonly icon: IconName;
  readonly value: string;
  readonly options: readonly string[];
  /** Options that share the last row, until the user selects that row or types. */
  readonly fold?: OptionFold | undefined;
  /** Short texts that follow the names of options. */
  readonly details?: ReadonlyMap<string, string>;
  readonly placeholder: string;
  /** The text that the list shows when nothing matches. */
  readonly noMatch: string;
  /** The reason why `options` may lack a name. It is shown below `noMatch`. */
  readonly incompleteReason: string | undefined;
  /** Returns the text below a truncated list, given the number of omitted options. */
  readonly more: (count: number) => string;
  readonly invalid?: boolean;
  /** If true, a narrow field cuts the end of its value instead of the start. */
  readonly cutsEnd?: boolean;
  /** If true, Enter selects the first match, and accepts the typed text only if nothing matches. */
  readonly selectsFirstMatch?: boolean;
  /**
   * If set, the field accepts a comma-separated list of options and `*` patterns, and this text below the
   * options explains that. An option then completes the last entry.
   */
  readonly listHint?: string;
  /** Called when the user selects an option or presses Enter. */
  readonly onChoose: (value: string) => void;
  /** Called on each keystroke. Without it, typing only filters the list. */
  readonly onInput?: (value: string) => void;
}

interface OpenState {
  /** The value at the time when the list opened. */
  readonly initialValue: string;
  /** The text typed since the list opened. While it is undefined, all options are shown. */
  readonly typedText: string | undefined;
  readonly activeIndex: number;
  readonly isUnfolded?: boolean;
}

const monospaceWidthEm = 0.6;
/** The borders, the padding and the scroll bar. */
const listInsetPx = 34;

export class Combobox {
  readonly #id: string;
  readonly #openState: Signal<OpenState | undefined> = signal(undefined);

  /** `id` must be unique in the page. */
  constructor(id: string) {
    this.#id = id;
  }

  template(options: ComboboxOptions): TemplateResult {
    const open = isListRedundant(this.#openState.value, options) ? undefined : this.#openState.value;
    const text = this.#openState.value?.typedText ?? options.value;
    const active = open === undefined ? -1 : open.activeIndex;
    const cutsStart = options.cutsEnd !== true && canCutStart(text);
    return html`<span
      class="combo"
      @focusout=${(event: FocusEvent) => this.#onFocusOut(event, options)}
    >
      <span class="field ${options.invalid === true ? 'warning' : ''}">
        ${icon(options.icon)}
        <input
          id=${this.#id}
          class="mono ${cutsStart ? 'cut-start' : ''}"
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
    const { shown, more } = findMatches(options, open?.typedText ?? '', open?.isUnfolded);
    const detailLength = Math.max(0, ...shown.map((option) => options.details?.get(option)?.length ?? 0));
    const labels = open && shortenNames(shown, this.#countColumns() - detailLength);
    return html`<ul id="${this.#id}-list" class="options" role="listbox" aria-label=${options.label} ?hidden=${open === undefined}>
      ${
        open === undefined
          ? nothing
          : shown.map(
              (option, index) => html`<li
                id="${this.#id}-${index}"
                role="option"
                class="${option === options.fold?.label ? 'fold' : 'mono'} cut"
                title=${option}
                aria-label=${option}
                aria-description=${options.details?.get(option) ?? nothing}
                aria-selected=${index === open.activeIndex ? 'true' : 'false'}
                @mousedown=${(event: MouseEvent) => event.preventDefault()}
                @click=${() => this.#choose(this.#complete(option, options), options)}
              >${option === options.fold?.label ? html`${icon('chevron-down')}${option}` : labels?.get(option)}</li>`,
            )
      }
      ${open !== undefined && shown.length === 0 ? html`<li class="muted none">${options.noMatch}<div>${options.incompleteReason}</div></li>` : nothing}
      ${more > 0 ? html`<li class="muted none">${options.more(more)}</li>` : nothing}
      ${open === undefined || options.listHint === undefined ? nothing : html`<li class="muted none list-hint">${options.listHint}</li>`}
    </ul>`;
  }

  /** Returns the number of characters that fit an option. The list may still be hidden, and have no size. */
  #countColumns(): number {
    const field = document.getElementById(this.#id);
    const list = document.getElementById(`${this.#id}-list`);
    if (field === null || !list?.parentElement) return Number.POSITIVE_INFINITY;
    const minWidthPx = Number.parseFloat(getComputedStyle(list).minWidth) || 0;
    const widthPx = Math.max(list.parentElement.clientWidth, minWidthPx) - listInsetPx;
    return widthPx / (Number.parseFloat(getComputedStyle(field).fontSize) * monospaceWidthEm);
  }

  /** The first click selects the whole text, so that typing replaces it. The next click places the caret. */
  #onMouseDown(event: MouseEvent, options: ComboboxOptions): void {
    if (this.#openState.value === undefined && event.button === 0) {
      event.preventDefault();
      selectField(this.#id);
      this.#show(options);
    }
  }

  #show({ value }: ComboboxOptions): void {
    this.#openState.value ??= { initialValue: value, typedText: undefined, activeIndex: -1 };
  }

  #toggle(event: MouseEvent, options: ComboboxOptions): void {
    event.preventDefault(); // Keep the focus in the field.
    if (this.#openState.value === undefined) {
      selectField(this.#id);
      this.#show(options);
    } else {
      this.#openState.value = undefined;
    }
  }

  #onInput(text: string, options: ComboboxOptions): void {
    const { shown } = findMatches(options, text);
    const entry = options.listHint === undefined ? text.trim() : splitLastEntry(text).entry;
    const highlightsMatch =
      options.selectsFirstMatch === true && entry !== '' && !isPattern(entry) && shown.length > 0;
    // An exact name wins, even if the list is truncated before it.
    const matchIndex = options.options.includes(entry) ? shown.indexOf(entry) : 0;
    this.#openState.value = {
      initialValue: this.#openState.value?.initialValue ?? options.value,
      typedText: text,
      activeIndex: highlightsMatch ? matchIndex : -1,
    };
    options.onInput?.(text);
  }

  /** Returns the value that results from selecting an option. */
  #complete(option: string, { listHint }: ComboboxOptions): string {
    const typedText = listHint === undefined ? undefined : this.#openState.value?.typedText;
    return splitLastEntry(typedText ?? '').prefix + option;
  }

  #choose(value: string, options: ComboboxOptions): void {
    const open = this.#openState.value;
    if (open !== undefined && value === options.fold?.label) {
      this.#openState.value = { ...open, isUnfolded: true };
      return;
    }
    this.#openState.value = undefined;
    options.onChoose(value);
    requestAnimationFrame(() => {
      if (document.activeElement?.id === this.#id) selectField(this.#id);
    });
  }

  /**
   * Closes the list. If the user cleared the field to see all options but selected none, restores the
   * previous value.
   */
  #onFocusOut(event: FocusEvent, options: ComboboxOptions): void {
    const container = event.currentTarget as HTMLElement;
    if (container.contains(event.relatedTarget as Node | null)) {
      return;
    }
    const open = this.#openState.value;
    this.#openState.value = undefined;
    if (open?.typedText?.trim() === '') {
      options.onInput?.(open.initialValue);
    }
  }

  #onKeyDown(event: KeyboardEvent, options: ComboboxOptions): void {
    const open = this.#openState.value;
    const { shown } = findMatches(options, open?.typedText ?? '', open?.isUnfolded);
    const active = shown[open?.activeIndex ?? -1];
    switch (event.key) {
      case 'ArrowDown':
      case 'ArrowUp':
        this.#move(event.key === 'ArrowDown' ? 1 : -1, shown.length, options);
        break;
      case 'Enter':
        if (open === undefined || event.ctrlKey || event.metaKey) {
          return; // Ignore the key here, because Ctrl+Enter is the shortcut for Publish.
        }
        this.#choose(
          active === undefined ? open.typedText || open.initialValue : this.#complete(active, options),
          options,
        );
        break;
      case 'Escape':
        if (open === undefined) {
          return;
        }
        this.#openState.value = undefined;
        break;
      default:
        return;
    }
    event.preventDefault();
    event.stopPropagation();
  }

  #move(step: number, count: number, { value }: ComboboxOptions): void {
    const open = this.#openState.value;
    if (open === undefined) {
      this.#openState.value = { initialValue: value, typedText: undefined, activeIndex: count > 0 ? 0 : -1 };
    } else if (count > 0) {
      const from = open.activeIndex < 0 && step < 0 ? 0 : open.activeIndex;
      this.#openState.value = { ...open, activeIndex: (from + step + count) % count };
      requestAnimationFrame(() => {
        document
          .getElementById(`${this.#id}-${this.#openState.value?.activeIndex}`)
          ?.scrollIntoView({ block: 'nearest' });
      });
    }
  }
}

function findMatches(
  { options, listHint, fold }: ComboboxOptions,
  text: string,
  isUnfolded = false,
): FilteredOptions {
  if (fold !== undefined) {
    const others = options.filter((option) => !fold.options.has(option));
    const last = isUnfolded || text !== '' ? fold.options : [fold.label];
    return filterOptions([...others, ...last], text);
  }
  return listHint === undefined ? filterOptions(options, text) : filterListOptions(options, text);
}

/**
 * Returns true if a free-text field should hide its list of options. That is the case if the list is empty or
 * contains only the typed text.
 */
function isListRedundant(open: OpenState | undefined, { options, onInput }: ComboboxOptions): boolean {
  if (open?.typedText === undefined || onInput === undefined) {
    return false;
  }
  const { shown } = filterOptions(options, open.typedText);
  return shown.length === 0 || (shown.length === 1 && shown[0] === open.typedText);
}

/** The cut uses right-to-left layout, which would move a leading `__` or a trailing `.*` to the other end. */
function canCutStart(name: string): boolean {
  return /^[a-z].*[a-z\d]$/i.test(name);
}
