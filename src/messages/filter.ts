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
      return { test: matchCase ? contains(text) : containsIgnoringCase(text.toLowerCase()) };
    case 'regex':
      return compileRegex(text, matchCase);
    case 'expression':
      return compileExpression(text);
  }
}

function contains(needle: string): RecordTest {
  return (record) => matchesAnyField(record, (text) => text.includes(needle));
}

function containsIgnoringCase(needle: string): RecordTest {
  return (record) => matchesAnyField(record, (text) => text.toLowerCase().includes(needle));
}

function compileRegex(text: string, matchCase: boolean): CompiledFilter {
  try {
    const regex = RE2JS.compile(text, matchCase ? 0 : RE2JS.CASE_INSENSITIVE);
    return { test: (record) => matchesAnyField(record, (field) => regex.test(field)) };
  } catch (error) {
    const message = errorMessage(error);
    return {
      error: { kind: 'regex', detail: message.replace(/^error parsing regexp: /, '').replace('`(?i)', '`') },
    };
  }
}

/** Tests the value, the key, and the name and value of each header. */
function matchesAnyField(
  { key, value, headers, decoded }: StoredRecord,
  test: (text: string) => boolean,
): boolean {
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
