/**
 * The value editor: a plain textarea with line numbers. Syntax colours are drawn in an overlay that ignores
 * the pointer, the focus and screen readers.
 */

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { ref } from 'lit-html/directives/ref.js';
import { isLarge } from './largeValue.ts';
import { tokenizeValue } from './valueTokens.ts';

export interface ValueEditorOptions {
  readonly id: string;
  readonly label: string;
  readonly value: string;
  readonly placeholder: string;
  readonly disabled: boolean;
  readonly readOnly: boolean;
  readonly invalid: boolean;
  readonly onInput: (value: string) => void;
}

const maxNumberedLines = 9_999;

/** Restores CRLF line endings if the original text had them, because a textarea normalizes them to LF. */
export function preserveLineEndings(original: string, typed: string): string {
  return original.includes('\r\n') ? typed.replaceAll('\n', '\r\n') : typed;
}

export function renderValueEditor({ value: original, ...options }: ValueEditorOptions): TemplateResult {
  const value = original.replaceAll('\r\n', '\n');
  const tokens = options.disabled ? undefined : tokenizeValue(value);
  return html`<div class="editor ${tokens === undefined ? '' : 'coloured'} ${options.invalid ? 'invalid' : ''} ${options.disabled ? 'off' : ''}">
    <div class="gutter mono" aria-hidden="true">${renderLineNumbers(value)}</div>
    <textarea
      id=${options.id}
      class="mono"
      aria-label=${options.label}
      aria-invalid=${options.invalid ? 'true' : 'false'}
      placeholder=${options.placeholder}
      spellcheck="false"
      autocomplete="off"
      ?disabled=${options.disabled}
      ?readonly=${options.readOnly}
      .value=${live(value)}
      @input=${(event: Event) => options.onInput(preserveLineEndings(original, (event.target as HTMLTextAreaElement).value))}
      @paste=${(event: ClipboardEvent) => pasteLarge(event, options.onInput)}
      @scroll=${(event: Event) => syncScroll(event.target as HTMLElement)}
    ></textarea>
    ${
      tokens === undefined
        ? nothing
        : html`<div class="colours mono" aria-hidden="true" ${ref(syncScrollAfterRender)}><div>${tokens.map(({ kind, text }) => html`<span class="t-${kind}">${text}</span>`)}</div></div>`
    }
  </div>`;
}

/**
 * Handles a large paste directly. The browser would otherwise lay out the whole text before the form could
 * truncate it.
 */
function pasteLarge(event: ClipboardEvent, onInput: ValueEditorOptions['onInput']): void {
  const { value, selectionStart, selectionEnd, readOnly } = event.target as HTMLTextAreaElement;
  const pasted = event.clipboardData?.getData('text/plain') ?? '';
  if (readOnly || !isLarge(pasted)) return;
  event.preventDefault();
  onInput(value.slice(0, selectionStart) + pasted.replaceAll('\r\n', '\n') + value.slice(selectionEnd));
}

/** Inserts text at the caret, as if the user had typed it. */
export function insertAtCaret(id: string, text: string): void {
  const area = document.getElementById(id);
  if (!(area instanceof HTMLTextAreaElement) || area.disabled) return;
  area.focus();
  area.setRangeText(text, area.selectionStart, area.selectionEnd, 'end');
  area.dispatchEvent(new Event('input', { bubbles: true }));
}

/**
 * Selects a range of text and scrolls to it. The caret is moved to the range before the textarea is focused,
 * because the browser scrolls to the caret on focus, but does not scroll to a new selection.
 */
export function selectRange(id: string, start: number, end: number): void {
  const area = document.getElementById(id);
  if (!(area instanceof HTMLTextAreaElement)) return;
  area.setSelectionRange(start, start);
  area.focus();
  area.setSelectionRange(start, end);
}

/** Each number has an invisible copy of its line, which wraps like the text and so has the same height. */
function renderLineNumbers(value: string): readonly TemplateResult[] {
  return value.split('\n', maxNumberedLines).map((line) => html`<div data-text=${line}></div>`);
}

/** Scrolls the line numbers and the overlay to the textarea's position. */
function syncScroll(area: Element): void {
  const gutter = area.previousElementSibling;
  if (gutter !== null) gutter.scrollTop = area.scrollTop;
  const colours = area.nextElementSibling;
  if (colours !== null) colours.scrollTop = area.scrollTop;
}

/**
 * Scrolls the syntax colour overlay to the textarea's position when the overlay reappears. It is absent, for
 * example, while the value is a tombstone or too long to highlight.
 */
function syncScrollAfterRender(colours: Element | undefined): void {
  queueMicrotask(() => {
    const area = colours?.previousElementSibling;
    if (area) syncScroll(area);
  });
}
