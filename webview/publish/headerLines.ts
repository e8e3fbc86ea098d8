/** The headers of the form: a row each, and an empty one to type the next into. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { PanelStrings } from '../../src/dashboard/dashboardProtocol.ts';
import { iconButton, textField } from '../controls.ts';
import { problemLines } from './draftProblems.ts';
import { formatChoice } from './formatChoice.ts';
import { nullFormat } from './formats.ts';
import { editRow, type HeaderRow, removeRow, shownRows } from './headerRows.ts';
import { changeDraft } from './publishActions.ts';
import type { FormInput } from './publishForm.ts';
import { fieldWithLiteral } from './templates.ts';

export function headerLines({ strings, draft, problems }: FormInput): TemplateResult {
  const { headers } = draft;
  return html`<div class="line"><span class="label">${strings.headers}</span>
    <div class="headers">${shownRows(headers).map((row, index) => headerLine(headers, row, index, strings))}</div>
    ${literalNote(fieldWithLiteral(draft) === 'headers', strings)}
    ${problemLines(problems, 'headers')}
  </div>`;
}

/** Says what `{{'…'}}` is, where there is one. */
export function literalNote(isThere: boolean, strings: PanelStrings): TemplateResult | typeof nothing {
  return isThere ? html`<div class="hint">${strings.literalMeans}</div>` : nothing;
}

function headerLine(
  headers: readonly HeaderRow[],
  { key, value, format = '' }: HeaderRow,
  index: number,
  strings: PanelStrings,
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
      : html`${formatChoice({
          label: fillPlaceholders(strings.headerFormat, index + 1),
          format,
          text: value,
          more: [nullFormat],
          onChoose: (chosen, text) => change({ format: chosen, value: text }),
        })}${iconButton({
          icon: 'close',
          label: fillPlaceholders(strings.removeHeader, key),
          onPress: () => changeDraft({ headers: removeRow(headers, index) }),
        })}`
  }`;
}
