/**
 * What the text in the value field is, said beside it. A hint only: any text may be sent. Pure.
 */
import { LineIndex } from '../../src/base/lineIndex.ts';
import { literalPattern, templatePattern } from './templates.ts';

export type ValueHint =
  | { readonly kind: 'json' | 'text' | 'empty' }
  /** It starts like JSON and is none; `at` is undefined when the engine does not say where. */
  | { readonly kind: 'brokenJson'; readonly at: TextPosition | undefined };

/** Both count from 1. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
}

/**
 * Something goes out in its place: in JSON, be it in a string or for a value, digits will do; as many, so
 * that columns stay.
 */
const template = new RegExp(`${literalPattern}|${templatePattern}`, 'g');
export function classifyValue(value: string): ValueHint {
  const text = value.replaceAll(template, ({ length }) => '1'.repeat(length));
  const trimmed = text.trim();
  if (trimmed === '') {
    return { kind: 'empty' };
  }
  if (!/^[[{"]/.test(trimmed)) {
    return { kind: isJsonScalar(trimmed) ? 'json' : 'text' };
  }
  try {
    JSON.parse(text);
    return { kind: 'json' };
  } catch (error) {
    return { kind: 'brokenJson', at: findErrorPosition(text, String(error)) };
  }
}

function isJsonScalar(text: string): boolean {
  return /^(true|false|null|-?\d+(\.\d+)?([eE][+-]?\d+)?)$/.test(text);
}

/** V8 says `… at position 12 …`, or nothing when the text ends too early: then it is the end of the text. */
function findErrorPosition(text: string, message: string): TextPosition | undefined {
  const position = /position (\d+)/.exec(message)?.[1];
  if (position === undefined && !/end of JSON/i.test(message)) return undefined;
  const offset = position === undefined ? text.trimEnd().length : Number(position);
  const { line, column } = new LineIndex(text).positionAt(offset);
  return { line: line + 1, column: column + 1 };
}
