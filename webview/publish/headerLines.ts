/** Renders the form's headers, one per row, followed by an empty row for a new one. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { iconButton, textField } from '../controls/controls.ts';
import { renderWarnings } from './adviceLines.ts';
import { isUnderlined } from './copyPlan.ts';
import { renderFieldProblems } from './draftProblems.ts';
import { renderFormatPicker } from './formatPicker.ts';
import { nullFormat } from './formats.ts';
import { editRow, type HeaderRow, removeRow, withEmptyRow } from './headerRows.ts';
import { changeDraft } from './publishActions.ts';
import type { FormInput } from './publishForm.ts';
import { showsHeaders } from './publishState.ts';
import { findFieldWithLiteral } from './templates.ts';

export function renderHeaders({ draft, problems }: FormInput): TemplateResult {
  const { headers } = draft;
  return html`<div class="headers" ?hidden=${!showsHeaders.value}>${withEmptyRow(headers).map((row, index) => renderHeaderRow(headers, row, index))}</div>
    ${renderLiteralHint(findFieldWithLiteral(draft) === 'headers')}
    ${renderFieldProblems(problems, 'headers')}${renderWarnings('headers')}`;
}

/** Renders a hint that explains the escape syntax `{{'…'}}`, for a field that contains this syntax. */
export function renderLiteralHint(isShown: boolean): TemplateResult | typeof nothing {
  return isShown
    ? html`<div class="hint">${l10n.t("{{'…'}} is sent as it is, without templates")}</div>`
    : nothing;
}

function renderHeaderRow(
  headers: readonly HeaderRow[],
  { key, value, format = '' }: HeaderRow,
  index: number,
): TemplateResult {
  const change = (changed: Partial<HeaderRow>): void =>
    changeDraft({ headers: editRow(headers, index, changed) });
  const isNew = index === headers.length;
  return html`${textField({
    label: l10n.t('Header {0} name', index + 1),
    value: key,
    placeholder: isNew ? l10n.t('Add header') : '',
    onInput: (name) => change({ key: name }),
  })}${textField({
    label: l10n.t('Header {0} value', index + 1),
    value: format === nullFormat ? '' : value,
    placeholder: isNew ? l10n.t('value') : format === nullFormat ? nullFormat : '',
    disabled: format === nullFormat,
    isUnderlined: isUnderlined({ field: 'headers', name: key, id: value }),
    onInput: (text) => change({ value: text }),
  })}${
    isNew
      ? html`<span></span><span></span>`
      : html`${renderFormatPicker({
          label: l10n.t('Format of header {0}', index + 1),
          format,
          text: value,
          extraFormats: [nullFormat],
          onChoose: (selected, text) => change({ format: selected, value: text }),
        })}${iconButton({
          icon: 'close',
          label: l10n.t('Remove header {0}', key),
          onPress: () => changeDraft({ headers: removeRow(headers, index) }),
        })}`
  }`;
}
