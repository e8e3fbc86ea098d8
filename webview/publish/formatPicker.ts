/** Renders the format dropdown of a key, value or header. */
import { html, type TemplateResult } from 'lit-html';
import { dropdown } from '../controls/controls.ts';
import { convertFormat, formats, parseSchemaFormat } from './formats.ts';

interface FormatPickerOptions {
  readonly label: string;
  readonly format: string;
  readonly text: string;
  /** The formats that only this kind of field supports. */
  readonly extraFormats: readonly string[];
  readonly onChoose: (format: string, text: string) => void;
}

/**
 * Renders the dropdown. If the current format comes from a `.kafka` file and is not among the options, it is
 * added to them.
 */
export function renderFormatPicker({
  label,
  format,
  text,
  extraFormats,
  onChoose,
}: FormatPickerOptions): TemplateResult {
  const selected =
    format === '' || format === 'string(utf8)' ? 'string' : (parseSchemaFormat(format) ?? format);
  const known = [...formats, ...extraFormats];
  const all = known.includes(selected) ? known : [...known, selected];
  return html`<span class="format">${dropdown({
    label,
    value: selected,
    options: all.map((name) => ({ value: name, label: name.replace(/^string\((.*)\)$/, '$1') })),
    onChoose: (next) => {
      if (next !== selected) onChoose(next === 'string' ? '' : next, convertFormat(text, format, next));
    },
  })}</span>`;
}
