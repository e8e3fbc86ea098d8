/** Renders the form's headers, one per row, followed by an empty row for a new one. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { DashboardStrings } from '../../src/dashboard/dashboardProtocol.ts';
import { iconButton, textField } from '../controls.ts';
import { renderWarnings } from './adviceLines.ts';
import { renderFieldProblems } from './draftProblems.ts';
import { renderFormatPicker } from './formatPicker.ts';
import { nullFormat } from './formats.ts';
import { editRow, type HeaderRow, removeRow, withEmptyRow } from './headerRows.ts';
import { changeDraft } from './publishActions.ts';
import type { FormInput } from './publishForm.ts';
import { findFieldWithLiteral } from './templates.ts';

export function renderHeaders({ strings, draft, problems }: FormInput): TemplateResult {
  const { headers } = draft;
  return html`<div class="line"><span class="label">${strings.headers}</span>
    <div class="headers">${withEmptyRow(headers).map((row, index) => renderHeaderRow(headers, row, index, strings))}</div>
    ${renderLiteralHint(findFieldWithLiteral(draft) === 'headers', strings)}
    ${renderFieldProblems(problems, 'headers')}${renderWarnings('headers')}
  </div>`;
}

/** Renders a hint that explains the escape syntax `{{'…'}}`, for a field that contains this syntax. */
export function renderLiteralHint(
  isShown: boolean,
  strings: DashboardStrings,
): TemplateResult | typeof nothing {
  return isShown ? html`<div class="hint">${strings.literalHint}</div>` : nothing;
}

function renderHeaderRow(
  headers: readonly HeaderRow[],
  { key, value, format = '' }: HeaderRow,
  index: number,
  strings: DashboardStrings,
): TemplateResult {
  const change = (changed: Partial<HeaderRow>): void =>
    changeDraft({ headers: editRow(headers, index, changed) });
  const isNew = index === headers.length;
  return html`${textField({
    label: fillPlaceholders(strings.headerName, index + 1),
    value: key,
    placeholder: isNew ? strings.addHeader : '',
    onInput: (name) => change({ key: name }),
  })}${textField({
    label: fillPlaceholders(strings.headerValue, index + 1),
    value: format === nullFormat ? '' : value,
    placeholder: isNew ? strings.headerValueHint : format === nullFormat ? nullFormat : '',
    disabled: format === nullFormat,
    onInput: (text) => change({ value: text }),
  })}${
    isNew
      ? html`<span></span><span></span>`
      : html`${renderFormatPicker({
          label: fillPlaceholders(strings.headerFormat, index + 1),
          format,
          text: value,
          extraFormats: [nullFormat],
          onChoose: (selected, text) => change({ format: selected, value: text }),
        })}${iconButton({
          icon: 'close',
          label: fillPlaceholders(strings.removeHeader, key),
          onPress: () => changeDraft({ headers: removeRow(headers, index) }),
        })}`
  }`;
}
