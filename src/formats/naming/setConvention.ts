/** Writes a proposed convention into the text of `.eddy/naming.json`. */
import { applyEdits, modify } from 'jsonc-parser';
import type { TemplateKeys } from './inferTemplate.ts';

/**
 * Returns the file text with the keys in place of its `preset`, `template`, `types` and `segments`. The other
 * keys stay.
 */
export function setConvention(text: string, { template, types, segments }: TemplateKeys): string {
  const formattingOptions = { insertSpaces: true, tabSize: 2, eol: text.includes('\r\n') ? '\r\n' : '\n' };
  // New keys go to the top, above a long baseline, so they are written in reverse order.
  const options = { formattingOptions, getInsertionIndex: () => 0 };
  let result = text;
  for (const [key, value] of Object.entries({ segments, types, template, preset: undefined })) {
    result = applyEdits(result, modify(result, [key], value, options));
  }
  return result;
}
