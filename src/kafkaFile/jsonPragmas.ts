/**
 * What a line of a block cannot say is said in a comment, as JSON: `-- @header: ["name", "value"]` for each
 * header that `headers:` has no words for, `-- @key: ""` and `-- @value: ""` for what is empty or has blanks
 * around it.
 */
import { createProblem, type Pragma, type TextSpan, type ValueOrProblem } from './syntax.ts';

/** The format of a header without a value. */
export const nullFormat = 'null';

export interface HeaderField {
  readonly key: string;
  readonly value: TextSpan;
  /** `string(base64)` … as for keys and values, or `null`; empty = text. */
  readonly format: string;
}

export function formatHeaderPragma(key: string, value: string, format: string): string {
  const item = format === nullFormat ? [key, null] : format === '' ? [key, value] : [key, value, format];
  return `-- @header: [${item.map((part) => JSON.stringify(part)).join(', ')}]`;
}

export function formatTextPragma(name: 'key' | 'value', text: string): string {
  return `-- @${name}: ${JSON.stringify(text)}`;
}

/** A comment that is none of this stays a comment, with a warning. */
export function readHeaderPragma({ value }: Pragma): ValueOrProblem<HeaderField> {
  const item = tryParseJson(value.text);
  const [key, text, format = ''] = Array.isArray(item) && item.length <= 3 ? (item as unknown[]) : [];
  const isNull = text === null && format === '';
  if (typeof key === 'string' && (isNull || typeof text === 'string') && typeof format === 'string') {
    return {
      value: { key, value: { ...value, text: text ?? '' }, format: isNull ? nullFormat : format },
    };
  }
  const template = 'The header "{0}" is not sent: write it like ["source", "web"].';
  return { problem: createProblem('header', 'warning', value, template, value.text) };
}

export function readTextPragma({ value }: Pragma): ValueOrProblem<TextSpan> {
  const text = tryParseJson(value.text);
  const template = '"{0}" is not sent: write it in quotes, as JSON.';
  return typeof text === 'string'
    ? { value: { ...value, text } }
    : { problem: createProblem('pragma', 'warning', value, template, value.text) };
}

function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
