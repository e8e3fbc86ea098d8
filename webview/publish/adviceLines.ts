/** Renders the type picker, the suggestion's source and notes, and the warnings about the message. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { DraftWarning } from '../../src/views/dashboard/dashboardProtocol.ts';
import { button, keyedDropdown } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { hostCan } from '../state/state.ts';
import {
  acceptSuggestion,
  differsFromSuggestion,
  getSelectedType,
  getSuggestion,
  getSuggestionNotes,
  getWarnings,
  isAwaitingSuggestion,
  isFixCurrent,
  isFormLoading,
  openSuggestionSource,
  selectType,
  showsCopiedMessage,
} from './adviceState.ts';
import { applyFix, focusValue } from './publishActions.ts';
import * as state from './publishState.ts';
import { canUndo, undoReplacement } from './replacedDrafts.ts';
import { hasStoredEdits } from './typeEdits.ts';

/** A name of this length fits beside the type in a narrow window. */
const maxShortTopicLength = 18;

export function renderTypePicker(topic: string): TemplateResult | typeof nothing {
  const types = getSuggestion()?.types ?? [];
  if (types.length < 2) return nothing;
  const options = types.map(({ name, label }) => ({
    value: name,
    label: hasStoredEdits({ topic, name }) ? l10n.t('{0} (edited)', label) : label,
  }));
  const isCopy = showsCopiedMessage() && !isAwaitingSuggestion();
  const copyOption = { value: '', label: l10n.t('Copied message') };
  if (isCopy) options.unshift(copyOption);
  // The dropdown tracks its selection by position, so another list needs a new element.
  const picker = keyedDropdown(JSON.stringify([types, isCopy]), {
    label: l10n.t('Message type'),
    value: isCopy ? copyOption.value : (getSelectedType() ?? ''),
    options,
    onChoose(name) {
      if (name !== copyOption.value) selectType(name);
    },
  });
  return html`<div class="type-picker ${topic.length > maxShortTopicLength ? 'after-long-name' : ''}">${picker}</div>`;
}

export function renderSuggestionSource(): TemplateResult | typeof nothing {
  const suggestion = getSuggestion();
  if (isFormLoading() && !isAwaitingSuggestion())
    return html`<span>${l10n.t('Loading a suggestion…')}</span>`;
  if (suggestion === null)
    return isAwaitingSuggestion()
      ? html`<span>${l10n.t('Reading the type of the listener…')}</span>`
      : nothing;
  const { source, canOpen } = suggestion;
  const label =
    canOpen && hostCan('openCode')
      ? html`<button type="button" class="link" @click=${openSuggestionSource}>${source}</button>`
      : html`<span>${source}</span>`;
  const resetLabel = suggestion.isTestMessage
    ? l10n.t('Reset to saved message')
    : l10n.t('Reset to suggestion');
  const link = html`<button type="button" class="link" title=${l10n.t('Replaces the key, the value and the headers, and sets the count to 1')} @click=${acceptSuggestion}>${resetLabel}</button>`;
  if (showsCopiedMessage()) return link;
  // After a send, an untouched form has the next IDs before the suggestion has them.
  const isUntouched = suggestion === state.appliedSuggestion.value && state.editedFields.value.size === 0;
  const isChanged = !isUntouched && differsFromSuggestion();
  return html`<span class="fact source">${icon('info')}${label}</span>
    ${isChanged || state.draft.value.copies > 1 ? link : nothing}`;
}

/** Renders the link to input that the form no longer shows. */
export function renderEarlierInput(): TemplateResult | typeof nothing {
  if (!canUndo()) return nothing;
  const undo = (): void => {
    undoReplacement();
    focusValue();
  };
  return html`<button type="button" class="link" @click=${undo}>${l10n.t('Restore earlier text')}</button>`;
}

export function renderSuggestionNotes(): TemplateResult | typeof nothing {
  const notes = getSuggestionNotes();
  if (notes.length === 0) return nothing;
  return html`<div class="hint notes">${notes.map((note) => html`<span>${note}</span>`)}</div>`;
}

export function renderWarnings(field: DraftWarning['field']): TemplateResult {
  return html`<div class="differences" aria-live="polite">${getWarnings(field).map(
    ({ message, fix }) => html`<div>
      <span class="fact">${icon('warning', 'warn')}<span>${message}</span></span>
      ${fix === null ? nothing : button({ label: fix.label, disabled: !isFixCurrent(fix.change), onPress: () => applyFix(fix.change) })}
    </div>`,
  )}</div>`;
}
