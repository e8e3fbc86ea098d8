/** The choice beside a key, a value or a header: in which form it is written. */
import { html, type TemplateResult } from 'lit-html';
import { dropdown } from '../controls.ts';
import { convertFormat, formats, parseSchemaFormat } from './formats.ts';

interface FormatPickerOptions {
  readonly label: string;
  readonly format: string;
  readonly text: string;
  /** Formats that not every field has. */
  readonly extraFormats: readonly string[];
  readonly onChoose: (format: string, text: string) => void;
}

/** A format that came from a file stays among them. */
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
