/**
 * Filters messages by text, regular expression or CEL expression over the key, value and headers. Filters run
 * synchronously, so they must be fast. Regular expressions therefore use RE2, which runs in linear time. Only
 * the first megabyte of a value is searched.
 */

import { RE2JS } from 're2js';
import { errorMessage } from '../base/errors.ts';
import { decodeUtf8 } from './bytes.ts';
import { type DecodedPayload, decodedText } from './decoded.ts';
import type { EvaluationFailure } from './evaluationFailure.ts';
import { compileExpression } from './expression.ts';
import type { StoredRecord } from './message.ts';
import { mayBeEscaped, resolveOptionalEscapes } from './prefilter/jsonEscapes.ts';

type TextTest = (text: string) => boolean;

const maxSearchedBytes = 1024 * 1024;

export interface MessageFilter {
  /** An empty text matches all messages. */
  readonly text: string;
  readonly mode: 'text' | 'regex' | 'expression';
  /** Applies to the `text` and `regex` modes. */
  readonly matchCase: boolean;
}

export interface FilterError {
  /**
   * `result` means that the expression does not return a boolean. `detail` is then the type that it returns.
   */
  readonly kind: 'regex' | 'expression' | 'result';
  /** The library's English message. */
  readonly detail: string;
}

/**
 * Returns whether a record matches, or the reason why it could not be evaluated. Compare the result with
 * `=== true`. It never throws.
 */
export type RecordTest = (record: StoredRecord) => boolean | EvaluationFailure;

/** An undefined test matches all records. */
export type CompiledFilter = { readonly test: RecordTest | undefined } | { readonly error: FilterError };

export function compileFilter({ text, mode, matchCase }: MessageFilter): CompiledFilter {
  if (text.trim() === '') {
    return { test: undefined };
  }
  switch (mode) {
    case 'text':
      return { test: compileText(text, matchCase) };
    case 'regex':
      return compileRegex(text, matchCase);
    case 'expression':
      return compileExpression(text);
  }
}

function compileText(text: string, matchCase: boolean): RecordTest {
  const lowerText = text.toLowerCase();
  const contains: TextTest = matchCase
    ? (field) => field.includes(text)
    : (field) => field.toLowerCase().includes(lowerText);
  const test = mayBeEscaped(text) ? alsoUnescaped(contains) : contains;
  return (record) => matchesAnyField(record, test);
}

function alsoUnescaped(test: TextTest): TextTest {
  return (text) => {
    if (test(text)) return true;
    const unescaped = resolveOptionalEscapes(text);
    return unescaped.length < text.length && test(unescaped);
  };
}

function compileRegex(text: string, matchCase: boolean): CompiledFilter {
  try {
    const regex = RE2JS.compile(text, matchCase ? 0 : RE2JS.CASE_INSENSITIVE);
    const test = alsoUnescaped((field) => regex.test(field));
    return { test: (record) => matchesAnyField(record, test) };
  } catch (error) {
    const message = errorMessage(error);
    return {
      error: { kind: 'regex', detail: message.replace(/^error parsing regexp: /, '').replace('`(?i)', '`') },
    };
  }
}

/** Tests the value, the key, and the name and value of each header. */
function matchesAnyField({ key, value, headers, decoded }: StoredRecord, test: TextTest): boolean {
  return (
    (value !== null && test(searchedText(value, decoded?.value))) ||
    (key !== null && test(searchedText(key, decoded?.key))) ||
    headers.some(
      (header, index) =>
        test(header.key) ||
        (header.value !== null && test(decoded?.headers?.[index] ?? searchedText(header.value))),
    )
  );
}

function searchedText(bytes: Uint8Array, decoded?: DecodedPayload): string {
  return decodedText(decoded)?.slice(0, maxSearchedBytes) ?? decodeUtf8(bytes.subarray(0, maxSearchedBytes));
}
