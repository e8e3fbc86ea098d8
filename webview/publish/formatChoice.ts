/** The choice beside a key, a value or a header: in which form it is written. */
import { html, type TemplateResult } from 'lit-html';
import { dropdown } from '../controls.ts';
import { formats, rewritten, schemaFormatIn } from './formats.ts';

interface FormatChoice {
  readonly label: string;
  readonly format: string;
  readonly text: string;
  /** Formats that not every field has. */
  readonly more: readonly string[];
  readonly onChoose: (format: string, text: string) => void;
}

/** A format that came from a file stays among them. */
export function formatChoice({ label, format, text, more, onChoose }: FormatChoice): TemplateResult {
  const chosen = format === '' || format === 'string(utf8)' ? 'string' : (schemaFormatIn(format) ?? format);
  const known = [...formats, ...more];
  const all = known.includes(chosen) ? known : [...known, chosen];
  return html`<span class="format">${dropdown({
    label,
    value: chosen,
    options: all.map((one) => ({ value: one, label: one.replace(/^string\((.*)\)$/, '$1') })),
    onChoose: (next) => {
      if (next !== chosen) onChoose(next === 'string' ? '' : next, rewritten(text, format, next));
    },
  })}</span>`;
}
