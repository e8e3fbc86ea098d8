/**
 * The value as text with line numbers beside it: a textarea, since nothing but what a person types is in it.
 * Its colours lie over it in a layer of their own, which nobody can touch, focus or hear.
 */

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { ref } from 'lit-html/directives/ref.js';
import { lineNumberAt } from '../../src/base/lineIndex.ts';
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

let cachedLineNumbers = { lines: 0, text: '' };

/** A textarea knows one kind of line end: what came with that of Windows keeps it. */
export function preserveLineEndings(original: string, typed: string): string {
  return original.includes('\r\n') ? typed.replaceAll('\n', '\r\n') : typed;
}

export function renderValueEditor({ value: original, ...options }: ValueEditorOptions): TemplateResult {
  const value = original.replaceAll('\r\n', '\n');
  const tokens = options.disabled ? undefined : tokenizeValue(value);
  return html`<div class="editor ${tokens === undefined ? '' : 'coloured'} ${options.invalid ? 'invalid' : ''} ${options.disabled ? 'off' : ''}">
    <div class="gutter mono" aria-hidden="true">${formatLineNumbers(value)}</div>
    <textarea
      id=${options.id}
      class="mono"
      aria-label=${options.label}
      aria-invalid=${options.invalid ? 'true' : 'false'}
      placeholder=${options.placeholder}
      spellcheck="false"
      autocomplete="off"
      wrap="off"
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

/** The browser would lay all of a large text out before anybody could say that it isn't to be shown. */
function pasteLarge(event: ClipboardEvent, onInput: ValueEditorOptions['onInput']): void {
  const { value, selectionStart, selectionEnd, readOnly } = event.target as HTMLTextAreaElement;
  const pasted = event.clipboardData?.getData('text/plain') ?? '';
  if (readOnly || !isLarge(pasted)) return;
  event.preventDefault();
  onInput(value.slice(0, selectionStart) + pasted.replaceAll('\r\n', '\n') + value.slice(selectionEnd));
}

/** Puts a text where the caret is, as if it were typed. */
export function insertAtCaret(id: string, text: string): void {
  const area = document.getElementById(id);
  if (!(area instanceof HTMLTextAreaElement) || area.disabled) return;
  area.focus();
  area.setRangeText(text, area.selectionStart, area.selectionEnd, 'end');
  area.dispatchEvent(new Event('input', { bubbles: true }));
}

/**
 * Selects a part of the text. The caret goes there first, since focus scrolls to it and a selection does not.
 */
export function selectRange(id: string, start: number, end: number): void {
  const area = document.getElementById(id);
  if (!(area instanceof HTMLTextAreaElement)) return;
  area.setSelectionRange(start, start);
  area.focus();
  area.setSelectionRange(start, end);
}

/** `1\n2\n3`; made anew only when there are more or fewer lines. */
function formatLineNumbers(value: string): string {
  const lines = lineNumberAt(value, value.length);
  if (lines !== cachedLineNumbers.lines) {
    cachedLineNumbers = { lines, text: Array.from({ length: lines }, (_, index) => index + 1).join('\n') };
  }
  return cachedLineNumbers.text;
}

/** The numbers and the colours go where the text goes. */
function syncScroll(area: Element): void {
  const gutter = area.previousElementSibling;
  if (gutter !== null) gutter.scrollTop = area.scrollTop;
  const colours = area.nextElementSibling;
  if (colours !== null) colours.scrollTo(area.scrollLeft, area.scrollTop);
}

/**
 * Colours that come back, after a tombstone or a text too long for them, find the text where it was scrolled
 * to.
 */
function syncScrollAfterRender(colours: Element | undefined): void {
  queueMicrotask(() => {
    const area = colours?.previousElementSibling;
    if (area) syncScroll(area);
  });
}
