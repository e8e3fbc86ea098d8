/** Renders the value field with its size, its JSON status and the template menu. */

import { computed } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { button } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { menuItem, moreMenu } from '../controls/moreMenu.ts';
import { byteLength, type NumberFormatter } from '../format/format.ts';
import { clusterId } from '../state/state.ts';
import { renderWarnings } from './adviceLines.ts';
import { listUnderlinedIds } from './copyPlan.ts';
import { renderFieldProblems } from './draftProblems.ts';
import { describeFormatKey } from './formatKey.ts';
import { countEncodedBytes, parseSchemaFormat } from './formats.ts';
import { renderLiteralHint } from './headerLines.ts';
import { isLarge } from './largeValue.ts';
import { listFormatEdits } from './listFormatEdits.ts';
import { changeDraft, removeLargeValue, saveKafka } from './publishActions.ts';
import type { FormInput } from './publishForm.ts';
import * as state from './publishState.ts';
import { renderSchemaSection } from './schemaLines.ts';
import { getFormat, getSchemaStatus } from './schemaState.ts';
import { findFieldWithLiteral, templateChoices, unescapeLiterals } from './templates.ts';
import { readUndoSteps, saveUndoSteps } from './undoSteps.ts';
import { requestCompletions } from './valueCompletions.ts';
import { renderValueEditor, withValueEditor } from './valueEditor.ts';
import { classifyDraft } from './valueHint.ts';

const valueHint = computed(() => classifyDraft(state.draft.value));
const canFormat = computed(() => listFormatEdits(state.draft.value.value).length > 0);

/** @param fullValue The complete value, of which the form may show only the start. */
export function renderValueField(input: FormInput, fullValue: string): TemplateResult {
  const { draft, problems } = input;
  const isInvalid = problems.some(({ field }) => field === 'value' || field === 'valueFormat');
  const schemaProblems = getSchemaStatus('value')?.problems ?? [];
  const isTruncated = isLarge(fullValue);
  return html`${renderValueEditor({
    historyKey: JSON.stringify([clusterId.value, draft.topic]),
    label: l10n.t('Value'),
    value: draft.value,
    ids: draft.suggestedIds ?? [],
    underlinedIds: listUnderlinedIds(),
    disabled: draft.tombstone,
    readOnly: isTruncated,
    invalid: isInvalid || schemaProblems.length > 0,
    problems: schemaProblems,
    complete: requestCompletions,
    placeholder: l10n.t('JSON or any text'),
    onInput: (value) => changeDraft({ value }),
    onUndoPreview: removeLargeValue,
    readUndoSteps,
    saveUndoSteps,
  })}
    ${isTruncated ? html`<div class="hint problem">${l10n.t('Only the beginning is shown. To edit the value, select Save as .kafka.')}</div>` : nothing}
    ${renderLiteralHint(findFieldWithLiteral(draft) === 'value')}
    ${renderFieldProblems(problems, 'value', 'valueFormat', 'valueSchema')}${isInvalid ? nothing : renderSyntaxError()}
    ${renderSchemaSection('value', input)}${renderWarnings('value')}`;
}

function renderSyntaxError(): TemplateResult | typeof nothing {
  if (valueHint.value?.kind !== 'brokenJson') return nothing;
  const { at } = valueHint.value;
  const text =
    at === undefined
      ? l10n.t('Invalid JSON. You can still publish it.')
      : l10n.t('Invalid JSON at line {0}, column {1}. You can still publish it.', at.line, at.column);
  return html`<div class="differences"><div><span class="fact">${icon('warning', 'warn')}<span>${text}</span></span></div></div>`;
}

/** Renders the value's status and size, and the action that fits the value. */
export function renderValueTools({ numbers, draft }: FormInput, fullValue: string): TemplateResult {
  if (draft.tombstone)
    return html`<span class="hint">${l10n.t('A null value is published. The text above is kept but not sent.')}</span>`;
  if (isLarge(fullValue))
    return html`<span class="hint">${renderLargeValueSize(fullValue, numbers)}
      ${button({ label: l10n.t('Save as .kafka'), onPress: saveKafka })}
      ${button({ label: l10n.t('Remove value'), onPress: removeLargeValue })}</span>`;
  return html`<span class="hint">${renderValueInfo(draft, numbers)}${renderFormatButton()}${renderTemplateMenu()}</span>`;
}

function renderFormatButton(): TemplateResult | typeof nothing {
  if (!canFormat.value) return nothing;
  const title = l10n.t('Indent the JSON ({0})', describeFormatKey(navigator.userAgent));
  const format = (): void => withValueEditor((editor) => editor.format());
  return html`<button type="button" class="link" title=${title} @click=${format}>${l10n.t('Format')}</button>`;
}

function renderTemplateMenu(): TemplateResult {
  const items = templateChoices.map((label) =>
    menuItem({ label, onPress: () => withValueEditor((editor) => editor.insertTemplate(label)) }),
  );
  return moreMenu({
    id: 'publish-templates',
    label: l10n.t('Insert template'),
    text: l10n.t('Template'),
    content: html`<p class="muted">${l10n.t('Template values differ in each message')}</p>${items}`,
  });
}

function renderLargeValueSize(value: string, numbers: NumberFormatter): TemplateResult {
  return html`<span>${l10n.t('{0} characters', numbers.count(value.length))}</span>`;
}

function renderSchemaStatus(numbers: NumberFormatter): TemplateResult | typeof nothing {
  const { bytes = null, problems = [] } = getSchemaStatus('value') ?? {};
  if (bytes === null || problems.length > 0) return nothing;
  return html`<span class="fact ok">${icon('check')}${l10n.t('Matches the schema')}</span>
    <span>${l10n.t('{0} B', numbers.count(bytes))}</span>`;
}

function renderValueInfo(draft: Draft, numbers: NumberFormatter): TemplateResult {
  const { value } = draft;
  const valueFormat = getFormat('value');
  const bytes = countEncodedBytes(value, valueFormat);
  const length = html`<span>${l10n.t('{0} B', numbers.count(bytes ?? byteLength(unescapeLiterals(value))))}</span>`;
  if (bytes !== undefined) return length;
  if (parseSchemaFormat(valueFormat) !== undefined) return html`${renderSchemaStatus(numbers)}`;
  switch (valueHint.value?.kind) {
    case 'json':
      return html`<span class="fact ok">${icon('check')}JSON</span>${length}`;
    case 'text':
      return html`<span>${l10n.t('plain text')}</span>${length}`;
    case 'empty':
      return html`<span>${l10n.t('Empty value (0 bytes), not a tombstone')}</span>`;
    default:
      return length;
  }
}
