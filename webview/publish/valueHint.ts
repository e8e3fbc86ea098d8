/** Classifies the text in the value field. The result is only a hint, and any text can be sent. */
import { LineIndex } from '../../src/base/text/lineIndex.ts';
import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { parseSchemaFormat } from './formats.ts';
import { isLarge } from './largeValue.ts';
import { maskTemplates } from './templates.ts';

export type ValueHint =
  | { readonly kind: 'json' | 'text' | 'empty' }
  /** The text starts like JSON but is invalid. `at` is undefined if the parser reports no position. */
  | { readonly kind: 'brokenJson'; readonly at: TextPosition | undefined };

/** Line and column are 1-based. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
}

/** Returns undefined if the value is not sent, is too large to check, or is checked against a schema. */
export function classifyDraft({ value, valueFormat, tombstone }: Draft): ValueHint | undefined {
  if (tombstone || isLarge(value) || parseSchemaFormat(valueFormat) !== undefined) return undefined;
  return classifyValue(value);
}

export function classifyValue(value: string): ValueHint {
  const text = maskTemplates(value);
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

/**
 * Extracts the position from V8's message, `… at position 12 …`. An unexpected end has no position, so the
 * end of the text is used.
 */
function findErrorPosition(text: string, message: string): TextPosition | undefined {
  const position = /position (\d+)/.exec(message)?.[1];
  if (position === undefined && !/end of JSON/i.test(message)) return undefined;
  const offset = position === undefined ? text.trimEnd().length : Number(position);
  const { line, column } = new LineIndex(text).positionAt(offset);
  return { line: line + 1, column: column + 1 };
}
