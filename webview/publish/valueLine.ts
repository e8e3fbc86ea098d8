/** The value with what is said of it: its size, whether it is JSON, in which form it is written. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { Draft, PanelStrings } from '../../src/dashboard/dashboardProtocol.ts';
import { button, dropdown } from '../controls.ts';
import { icon } from '../icons.ts';
import { byteLength, type Numbers } from '../words.ts';
import { problemLines } from './draftProblems.ts';
import { formatChoice } from './formatChoice.ts';
import { bytesIn, schemaFormatIn, schemaFormats } from './formats.ts';
import { literalNote } from './headerLines.ts';
import { isLarge } from './largeValue.ts';
import { changeDraft, removeLargeValue } from './publishActions.ts';
import type { FormInput } from './publishForm.ts';
import { schemaLines } from './schemaLines.ts';
import { formatChange, schemaFacts } from './schemaState.ts';
import { fieldWithLiteral, hasTemplate, withoutQuotes } from './templates.ts';
import { insertAtCaret, valueEditor } from './valueEditor.ts';
import { valueHint } from './valueHint.ts';

/** @param whole the value, of which the form may show the beginning alone */
export function valueLine(input: FormInput, whole: string): TemplateResult {
  const { strings, numbers, draft, problems } = input;
  const isWrong = problems.some(({ field }) => field === 'value' || field === 'valueFormat');
  const isCut = isLarge(whole);
  return html`<div class="line vline"><label for="value">${strings.value}</label>
    <div>${valueEditor({
      id: 'value',
      label: strings.value,
      value: draft.value,
      disabled: draft.tombstone,
      readOnly: isCut,
      invalid: isWrong || Boolean(schemaFacts('value')?.problems.length),
      placeholder: strings.valuePlaceholder,
      onInput: (value) => changeDraft({ value }),
    })}</div>
    <div class="hint">
      ${draft.tombstone ? strings.tombstoneMeans : isCut ? largeWords(whole, strings, numbers) : valueWords(draft, strings, numbers)}
      <span class="grow"></span>
      ${isCut ? button({ label: strings.removeLarge, onPress: removeLargeValue }) : templateChoice(draft, strings)}
      ${formatChoice({
        label: strings.valueFormat,
        format: draft.valueFormat,
        text: whole,
        more: schemaFormats,
        onChoose: (format, value) => changeDraft({ ...formatChange('value', format), value }),
      })}
    </div>
    ${isCut ? html`<div class="hint problem">${strings.largeValue}</div>` : nothing}
    ${literalNote(fieldWithLiteral(draft) === 'value', strings)}
    ${problemLines(problems, 'value', 'valueFormat', 'valueSchema')}
    ${schemaLines('value', input)}
  </div>`;
}

function templateChoice({ tombstone }: Draft, strings: PanelStrings): TemplateResult {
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

function largeWords(value: string, strings: PanelStrings, numbers: Numbers): TemplateResult {
  return html`<span>${fillPlaceholders(strings.characters, numbers.count(value.length))}</span>`;
}

/** Nothing while it is not known. */
function schemaWords(strings: PanelStrings, numbers: Numbers): TemplateResult | typeof nothing {
  const { bytes = null, problems = [] } = schemaFacts('value') ?? {};
  if (problems.length > 0)
    return html`<span>${fillPlaceholders(strings.schemaProblems, problems.length)}</span>`;
  if (bytes === null) return nothing;
  return html`<span class="fact ok">${icon('check')}${strings.matchesSchema}</span>
    <span>${fillPlaceholders(strings.bytes, numbers.count(bytes))}</span>`;
}

function valueWords(draft: Draft, strings: PanelStrings, numbers: Numbers): TemplateResult {
  const { value, valueFormat } = draft;
  const bytes = bytesIn(value, valueFormat);
  const length = html`<span>${fillPlaceholders(strings.bytes, numbers.count(bytes ?? byteLength(withoutQuotes(value))))}</span>`;
  if (bytes !== undefined) return length;
  const differs = hasTemplate(value) ? html`<span class="spare">${strings.templatesDiffer}</span>` : nothing;
  if (schemaFormatIn(valueFormat) !== undefined) return html`${schemaWords(strings, numbers)}${differs}`;
  const hint = valueHint(value);
  switch (hint.kind) {
    case 'json':
      return html`<span class="fact ok">${icon('check')}JSON</span>${length}${differs}`;
    case 'text':
      return html`<span>${strings.plainText}</span>${length}${differs}`;
    case 'empty':
      return html`<span>${strings.emptyValue}</span>`;
    case 'brokenJson': {
      const { at } = hint;
      const words =
        at === undefined ? strings.brokenJson : fillPlaceholders(strings.brokenJsonAt, at.line, at.column);
      return html`<span class="fact warn" title=${words}>${icon('warning')}<span class="cut">${words}</span></span>${length}${differs}`;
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
