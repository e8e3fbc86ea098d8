/** Renders the value field with its size, its JSON status and its format. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { DashboardStrings, Draft } from '../../src/dashboard/dashboardProtocol.ts';
import { button, dropdown } from '../controls.ts';
import { byteLength, type NumberFormatter } from '../format.ts';
import { icon } from '../icons.ts';
import { renderWarnings } from './adviceLines.ts';
import { renderFieldProblems } from './draftProblems.ts';
import { renderFormatPicker } from './formatPicker.ts';
import { countEncodedBytes, parseSchemaFormat, schemaFormats } from './formats.ts';
import { renderLiteralHint } from './headerLines.ts';
import { isLarge } from './largeValue.ts';
import { changeDraft, removeLargeValue } from './publishActions.ts';
import type { FormInput } from './publishForm.ts';
import { renderSchemaSection } from './schemaLines.ts';
import { createFormatChange, getSchemaStatus } from './schemaState.ts';
import { findFieldWithLiteral, hasTemplate, unescapeLiterals } from './templates.ts';
import { insertAtCaret, renderValueEditor } from './valueEditor.ts';
import { classifyValue } from './valueHint.ts';

/** @param fullValue The complete value, of which the form may show only the start. */
export function renderValueField(input: FormInput, fullValue: string): TemplateResult {
  const { strings, numbers, draft, problems } = input;
  const isInvalid = problems.some(({ field }) => field === 'value' || field === 'valueFormat');
  const isTruncated = isLarge(fullValue);
  return html`<div class="line vline"><label for="value">${strings.value}</label>
    <div>${renderValueEditor({
      id: 'value',
      label: strings.value,
      value: draft.value,
      disabled: draft.tombstone,
      readOnly: isTruncated,
      invalid: isInvalid || Boolean(getSchemaStatus('value')?.problems.length),
      placeholder: strings.valuePlaceholder,
      onInput: (value) => changeDraft({ value }),
    })}</div>
    <div class="hint">
      ${draft.tombstone ? strings.tombstoneHint : isTruncated ? renderLargeValueSize(fullValue, strings, numbers) : renderValueInfo(draft, strings, numbers)}
      <span class="grow"></span>
      ${isTruncated ? button({ label: strings.removeLarge, onPress: removeLargeValue }) : renderTemplatePicker(draft, strings)}
      ${renderFormatPicker({
        label: strings.valueFormat,
        format: draft.valueFormat,
        text: fullValue,
        extraFormats: schemaFormats,
        onChoose: (format, value) => changeDraft({ ...createFormatChange('value', format), value }),
      })}
    </div>
    ${isTruncated ? html`<div class="hint problem">${strings.largeValue}</div>` : nothing}
    ${renderLiteralHint(findFieldWithLiteral(draft) === 'value', strings)}
    ${renderFieldProblems(problems, 'value', 'valueFormat', 'valueSchema')}
    ${renderSchemaSection('value', input)}${renderWarnings('value')}
  </div>`;
}

function renderTemplatePicker({ tombstone }: Draft, strings: DashboardStrings): TemplateResult {
  return dropdown({
    label: strings.insertTemplate,
    value: '',
    disabled: tombstone,
    options: [
      { value: '', label: strings.insertTemplate },
      ...templateChoices.map((template) => ({ value: template, label: template })),
    ],
    onChoose: (template) => insertAtCaret('value', template),
  });
}

function renderLargeValueSize(
  value: string,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): TemplateResult {
  return html`<span>${fillPlaceholders(strings.characters, numbers.count(value.length))}</span>`;
}

/** Renders nothing while the status is unknown. */
function renderSchemaStatus(
  strings: DashboardStrings,
  numbers: NumberFormatter,
): TemplateResult | typeof nothing {
  const { bytes = null, problems = [] } = getSchemaStatus('value') ?? {};
  if (problems.length > 0)
    return html`<span>${fillPlaceholders(strings.schemaProblems, problems.length)}</span>`;
  if (bytes === null) return nothing;
  return html`<span class="fact ok">${icon('check')}${strings.matchesSchema}</span>
    <span>${fillPlaceholders(strings.bytes, numbers.count(bytes))}</span>`;
}

function renderValueInfo(draft: Draft, strings: DashboardStrings, numbers: NumberFormatter): TemplateResult {
  const { value, valueFormat } = draft;
  const bytes = countEncodedBytes(value, valueFormat);
  const length = html`<span>${fillPlaceholders(strings.bytes, numbers.count(bytes ?? byteLength(unescapeLiterals(value))))}</span>`;
  if (bytes !== undefined) return length;
  const templateHint = hasTemplate(value)
    ? html`<span class="spare">${strings.templatesDiffer}</span>`
    : nothing;
  if (parseSchemaFormat(valueFormat) !== undefined)
    return html`${renderSchemaStatus(strings, numbers)}${templateHint}`;
  const hint = classifyValue(value);
  switch (hint.kind) {
    case 'json':
      return html`<span class="fact ok">${icon('check')}JSON</span>${length}${templateHint}`;
    case 'text':
      return html`<span>${strings.plainText}</span>${length}${templateHint}`;
    case 'empty':
      return html`<span>${strings.emptyValue}</span>`;
    case 'brokenJson': {
      const { at } = hint;
      const text =
        at === undefined ? strings.brokenJson : fillPlaceholders(strings.brokenJsonAt, at.line, at.column);
      return html`<span class="fact warn" title=${text}>${icon('warning')}<span class="cut">${text}</span></span>${length}${templateHint}`;
    }
  }
}

/** The most common templates, offered for insertion. Any other template can be typed. */
const templateChoices: readonly string[] = [
  '{{string.uuid}}',
  '{{number.int}}',
  '{{number.int({"min":1,"max":100})}}',
  '{{$timestamp}}',
  '{{$date.iso}}',
  '{{date.recent}}',
  '{{person.fullName}}',
  '{{internet.email}}',
  '{{phone.number}}',
  '{{location.city}}',
  '{{commerce.productName}}',
  '{{commerce.price}}',
  '{{datatype.boolean}}',
  '{{helpers.arrayElement(["NEW","PAID","SHIPPED"])}}',
  '{{lorem.sentence}}',
];
