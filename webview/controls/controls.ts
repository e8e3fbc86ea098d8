/**
 * Form controls as template functions. This is the only file that imports `@vscode/webview-ui-toolkit`, so
 * replacing the toolkit affects no other file.
 */
import {
  provideVSCodeDesignSystem,
  vsCodeButton,
  vsCodeCheckbox,
  vsCodeDropdown,
  vsCodeOption,
  vsCodeTextField,
} from '@vscode/webview-ui-toolkit';
import { html, noChange, nothing, type TemplateResult } from 'lit-html';
import { Directive, directive, type PropertyPart } from 'lit-html/directive.js';
import { keyed } from 'lit-html/directives/keyed.js';
import { live } from 'lit-html/directives/live.js';
import { type IconName, icon, startIcon } from './icons.ts';

export function registerControls(): void {
  provideVSCodeDesignSystem().register(
    vsCodeButton(),
    vsCodeCheckbox(),
    vsCodeDropdown(),
    vsCodeOption(),
    vsCodeTextField(),
  );
}

export interface ButtonOptions {
  readonly label: string;
  readonly onPress: () => void;
  readonly appearance?: 'primary' | 'secondary';
  readonly icon?: IconName;
  /** The keyboard shortcut, shown in the button. */
  readonly key?: string;
  readonly tooltip?: string;
  readonly disabled?: boolean;
}

export function button(options: ButtonOptions): TemplateResult {
  return html`<vscode-button
    appearance=${options.appearance ?? 'secondary'}
    title=${options.tooltip ?? nothing}
    ?disabled=${options.disabled ?? false}
    @click=${options.onPress}
    >${options.icon === undefined ? nothing : startIcon(options.icon)}${options.label}${
      options.key === undefined ? nothing : html`<kbd aria-hidden="true">${options.key}</kbd>`
    }</vscode-button
  >`;
}

/** Renders a button that looks like a link. */
export function linkButton(options: ButtonOptions): TemplateResult {
  return html`<button
    type="button"
    class="link"
    title=${options.tooltip ?? nothing}
    ?disabled=${options.disabled ?? false}
    @click=${options.onPress}
  >${options.label}</button>`;
}

export interface IconButtonOptions {
  readonly icon: IconName;
  /** The accessible name and the tooltip. */
  readonly label: string;
  readonly onPress: () => void;
  readonly disabled?: boolean;
}

export function iconButton(options: IconButtonOptions): TemplateResult {
  return html`<vscode-button
    class="quiet"
    appearance="icon"
    aria-label=${options.label}
    title=${options.label}
    ?disabled=${options.disabled ?? false}
    @click=${options.onPress}
    >${icon(options.icon)}</vscode-button
  >`;
}

export interface TextOptions {
  /** Marks a generated text that changes after it is used. */
  readonly isUnderlined?: boolean;
  /** The accessible name. The toolkit takes it from the element's text and overwrites `aria-label`. */
  readonly label: string;
  readonly value: string;
  readonly onInput: (value: string) => void;
  readonly placeholder?: string;
  readonly disabled?: boolean;
  readonly id?: string;
}

export function textField(options: TextOptions): TemplateResult {
  return html`<vscode-text-field
    id=${options.id ?? nothing}
    placeholder=${options.placeholder ?? ''}
    autocomplete="off"
    spellcheck="false"
    ?data-underlined=${options.isUnderlined ?? false}
    ?disabled=${options.disabled ?? false}
    .value=${live(options.value)}
    @input=${(event: Event) => options.onInput(getTargetValue(event))}
    >${options.label}</vscode-text-field
  >`;
}

export interface DropdownOptions {
  readonly label: string;
  readonly value: string;
  readonly options: readonly {
    readonly value: string;
    readonly label: string;
    readonly disabled?: boolean;
  }[];
  readonly onChoose: (value: string) => void;
  readonly disabled?: boolean;
}

/** The arrow keys change the value of an open dropdown without an event, so a render must not reset it. */
class LiveUnlessOpen extends Directive {
  render(value: string): unknown {
    return live(value);
  }

  override update({ element }: PropertyPart, [value]: [string]): unknown {
    if (Reflect.get(element, 'open') === true) return noChange;
    return this.render(value);
  }
}

const liveUnlessOpen = directive(LiveUnlessOpen);

/**
 * After a key, a closed dropdown fires `change` only if its option differs from `indexWhenOpened`. The
 * toolkit does not update that index after a mouse selection or a render.
 */
const recordSelectedIndex = {
  capture: true,
  handleEvent({ currentTarget }: Event): void {
    if (currentTarget === null || Reflect.get(currentTarget, 'open') === true) return;
    Reflect.set(currentTarget, 'indexWhenOpened', Reflect.get(currentTarget, 'selectedIndex'));
  },
};

export function dropdown(options: DropdownOptions): TemplateResult {
  return html`<vscode-dropdown
    aria-label=${options.label}
    title=${options.label}
    ?disabled=${options.disabled ?? false}
    .value=${liveUnlessOpen(options.value)}
    @keydown=${recordSelectedIndex}
    @change=${(event: Event) => options.onChoose(getTargetValue(event))}
  >
    ${options.options.map((option) => html`<vscode-option value=${option.value} ?disabled=${option.disabled ?? false}>${option.label}</vscode-option>`)}
  </vscode-dropdown>`;
}

/** Renders a new dropdown whenever the key changes. It takes over the focus from the previous one. */
export function keyedDropdown(key: unknown, options: DropdownOptions): TemplateResult {
  const selector = `vscode-dropdown[aria-label="${CSS.escape(options.label)}"]`;
  const focused = document.activeElement?.closest(selector);
  if (focused && document.hasFocus())
    queueMicrotask(() => {
      if (!focused.isConnected) document.querySelector<HTMLElement>(selector)?.focus();
    });
  return html`${keyed(key, dropdown(options))}`;
}

export interface RadioGroupOptions<Value extends string> {
  readonly label: string;
  /** `name` is a longer label for the tooltip and for screen readers. */
  readonly options: readonly { readonly value: Value; readonly label: string; readonly name?: string }[];
  readonly value: Value;
  readonly onChoose: (value: Value) => void;
  readonly disabled?: boolean;
}

/** Renders a few mutually exclusive options as buttons. Arrow keys move between them. */
export function radioGroup<Value extends string>(options: RadioGroupOptions<Value>): TemplateResult {
  const values = options.options.map(({ value }) => value);
  const onKeyDown = (event: KeyboardEvent): void => {
    const direction = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }[event.key];
    if (direction === undefined) return;
    event.preventDefault();
    const next = values.at((values.indexOf(options.value) + direction) % values.length);
    if (next === undefined) return;
    options.onChoose(next);
    const group = event.currentTarget as HTMLElement;
    requestAnimationFrame(() => group.querySelector<HTMLElement>('[aria-checked="true"]')?.focus());
  };
  return html`<span class="choice" role="radiogroup" aria-label=${options.label} @keydown=${onKeyDown}>${options.options.map(
    ({ value, label, name }) => html`<button
      type="button"
      class="option"
      role="radio"
      aria-label=${name ?? nothing}
      title=${name ?? nothing}
      ?disabled=${options.disabled ?? false}
      aria-checked=${value === options.value ? 'true' : 'false'}
      tabindex=${value === options.value ? 0 : -1}
      @click=${() => options.onChoose(value)}
    >${label}</button>`,
  )}</span>`;
}

export interface CheckboxOptions {
  readonly label: string;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
}

/**
 * The toolkit also fires `change` when a render sets `checked`. The listener is bound first, so that it has
 * the new value and can skip that event.
 */
export function checkbox(options: CheckboxOptions): TemplateResult {
  return html`<vscode-checkbox
    aria-label=${options.label}
    @change=${(event: Event) => {
      const { checked } = event.target as EventTarget & { readonly checked: boolean };
      if (checked !== options.checked) options.onChange(checked);
    }}
    .checked=${live(options.checked)}
    >${options.label}</vscode-checkbox
  >`;
}

function getTargetValue(event: Event): string {
  return (event.target as EventTarget & { readonly value: string }).value;
}
