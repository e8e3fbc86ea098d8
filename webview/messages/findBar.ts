/** The line above a value that steps through the matches, and its box for a search in that message. */
import { computed, effect } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { iconButton } from '../controls/controls.ts';
import { selectField } from '../controls/selectField.ts';
import { post } from '../page/host.ts';
import { clusterLifetime, createActionLifetime } from '../page/lifetime.ts';
import { numbers } from '../state/state.ts';
import { chooseFormat } from './messagesActions.ts';
import { currentMatch, detail, matches, matchStep, type ValueFormat } from './messagesState.ts';

const debounceMs = 100;

const openDetailsLifetime = createActionLifetime(clusterLifetime, () => detail.value === null);
/** Null while the box is closed. The text also applies to the next message. */
const findText = openDetailsLifetime.signal<string | null>(null);

/** Keeps the host informed of the text, and scrolls to the current match in a key or header. */
export function watchFind(): void {
  const searchedText = computed(() => findText.value ?? '');
  effect(() => {
    const text = searchedText.value;
    const timer = setTimeout(() => post({ type: 'findInRecord', text }), text === '' ? 0 : debounceMs);
    return () => clearTimeout(timer);
  });
  effect(() => {
    if (matches.value?.items[matchStep.value.index] === undefined) return;
    requestAnimationFrame(() =>
      document
        .querySelector('.detail-sections .match[aria-current="true"]')
        ?.scrollIntoView({ block: 'nearest' }),
    );
  });
}

export function openFind(): void {
  findText.value ??= '';
  selectField('record-find');
}

/** Returns false if there is no match. */
export function stepToMatch(step: 1 | -1): boolean {
  const count = matches.value?.items.length ?? 0;
  if (count > 0) matchStep.value = { index: (matchStep.value.index + step + count) % count };
  return count > 0;
}

export function renderFindBar(format: ValueFormat): TemplateResult | typeof nothing {
  const text = findText.value;
  const disabled = currentMatch.value === undefined;
  if (text === null && disabled) return nothing;
  const isHidden = format === 'hex' && currentMatch.value?.part === 'value';
  return html`<div class="find-bar">
    ${text === null ? nothing : renderFindBox(text)}
    ${isHidden ? html`<button type="button" class="link" @click=${() => chooseFormat('raw')}>${l10n.t('Show as text')}</button>` : nothing}
    <span class="muted" aria-live="polite">${describePosition()}</span>
    ${iconButton({ icon: 'arrow-up', label: l10n.t('Previous match (Shift+F3)'), onPress: () => stepToMatch(-1), disabled })}
    ${iconButton({ icon: 'arrow-down', label: l10n.t('Next match (F3)'), onPress: () => stepToMatch(1), disabled })}
    ${text === null ? nothing : iconButton({ icon: 'close', label: l10n.t('Close the search'), onPress: closeFind })}
  </div>`;
}

function describePosition(): string {
  if (matches.value === null) return '';
  const { items, hasMore } = matches.value;
  if (items.length === 0) return l10n.t('No matches');
  const total = `${numbers.value.count(items.length)}${hasMore ? '+' : ''}`;
  return l10n.t('Match {0} of {1}', numbers.value.count(matchStep.value.index + 1), total);
}

function renderFindBox(text: string): TemplateResult {
  const onInput = (event: InputEvent): void => {
    findText.value = (event.target as HTMLInputElement).value;
  };
  return html`<span class="field grow"><input
    id="record-find"
    class="mono"
    aria-label=${l10n.t('Find in this message')}
    placeholder=${l10n.t('Find in this message')}
    autocomplete="off"
    spellcheck="false"
    maxlength="2000"
    .value=${live(text)}
    @input=${onInput}
    @keydown=${onFindKey}
  /></span>`;
}

function onFindKey(event: KeyboardEvent): void {
  if (event.isComposing) return;
  if (event.key === 'Enter' || event.key === 'F3') stepToMatch(event.shiftKey ? -1 : 1);
  else if (event.key === 'Escape') closeFind();
  else return;
  event.preventDefault();
  event.stopPropagation();
}

function closeFind(): void {
  document.querySelector<HTMLElement>('#record-detail .code, #record-detail .section-toggle')?.focus();
  findText.value = null;
}
