/**
 * Pragmas that hold JSON, for content that a property line cannot express. `-- @header: ["name", "value"]`
 * adds a header that does not fit the `headers:` syntax. `-- @key: ""` and `-- @value: ""` hold text that is
 * empty or has surrounding whitespace.
 */

import { tryParseJson } from '../../base/json/tryParseJson.ts';
import { createProblem, type Pragma, type TextSpan, type ValueOrProblem } from './syntax.ts';

/** The format name that marks a header value as null. */
export const nullFormat = 'null';

export interface HeaderField {
  readonly key: string;
  readonly value: TextSpan;
  /** A key or value format such as `string(base64)`, or `null`. Empty means plain text. */
  readonly format: string;
}

export function formatHeaderPragma(key: string, value: string, format: string): string {
  const item = format === nullFormat ? [key, null] : format === '' ? [key, value] : [key, value, format];
  return `-- @header: [${item.map((part) => JSON.stringify(part)).join(', ')}]`;
}

export function formatTextPragma(name: 'key' | 'value', text: string): string {
  return `-- @${name}: ${JSON.stringify(text)}`;
}

/** Parses a `@header` pragma. An invalid one produces a warning and is treated as a comment. */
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
