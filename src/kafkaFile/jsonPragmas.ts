/**
 * What a line of a block cannot say is said in a comment, as JSON: `-- @header: ["name", "value"]` for each
 * header that `headers:` has no words for, `-- @key: ""` and `-- @value: ""` for what is empty or has blanks
 * around it.
 */
import { type Pragma, problem, type Read, type Text } from './syntax.ts';

/** The format of a header without a value. */
export const nullFormat = 'null';

export interface HeaderField {
  readonly key: string;
  readonly value: Text;
  /** `string(base64)` … as for keys and values, or `null`; empty = text. */
  readonly format: string;
}

export function writeHeader(key: string, value: string, format: string): string {
  const item = format === nullFormat ? [key, null] : format === '' ? [key, value] : [key, value, format];
  return `-- @header: [${item.map((part) => JSON.stringify(part)).join(', ')}]`;
}

export function writeText(name: 'key' | 'value', text: string): string {
  return `-- @${name}: ${JSON.stringify(text)}`;
}

/** A comment that is none of this stays a comment, with a warning. */
export function readHeader({ value }: Pragma): Read<HeaderField> {
  const item = parsed(value.text);
  const [key, text, format = ''] = Array.isArray(item) && item.length <= 3 ? (item as unknown[]) : [];
  const isNull = text === null && format === '';
  if (typeof key === 'string' && (isNull || typeof text === 'string') && typeof format === 'string') {
    return {
      value: { key, value: { ...value, text: text ?? '' }, format: isNull ? nullFormat : format },
    };
  }
  const template = 'The header "{0}" is not sent: write it like ["source", "web"].';
  return { problem: problem('header', 'warning', value, template, value.text) };
}

export function readText({ value }: Pragma): Read<Text> {
  const text = parsed(value.text);
  const template = '"{0}" is not sent: write it in quotes, as JSON.';
  return typeof text === 'string'
    ? { value: { ...value, text } }
    : { problem: problem('pragma', 'warning', value, template, value.text) };
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
