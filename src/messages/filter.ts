/**
 * Filters over key, value and headers: a text, a regular expression or an expression. Each is asked without a
 * pause, so none may take long: regular expressions run in linear time (RE2), and of a long value only the
 * first megabyte is searched.
 */

import { RE2JS } from 're2js';
import { errorMessage } from '../base/errors.ts';
import { decodeUtf8 } from './bytes.ts';
import type { DecodedPayload } from './decoded.ts';
import { compileExpression } from './expression.ts';
import type { StoredRecord } from './message.ts';
import type { EvaluationFailure } from './unjudged.ts';

const maxSearchedBytes = 1024 * 1024;

export interface MessageFilter {
  /** Empty = everything is shown. */
  readonly text: string;
  readonly mode: 'text' | 'regex' | 'expression';
  /** Of text and regular expressions. */
  readonly matchCase: boolean;
}

export interface FilterError {
  /** `result`: the expression gives something else than true or false, of the type `detail`. */
  readonly kind: 'regex' | 'expression' | 'result';
  /** In English, as the library says it. */
  readonly detail: string;
}

/**
 * True for a record that passes, false for one that does not, else why that cannot be told: compare with
 * `=== true`. It never throws.
 */
export type RecordTest = (record: StoredRecord) => boolean | EvaluationFailure;

/** undefined as a test = everything passes. */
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

/** Whether key, value, or the name or value of a header is such a text. */
function matchesAnyField(
  { key, value, headers, decoded }: StoredRecord,
  test: (text: string) => boolean,
): boolean {
  return (
    (value !== null && test(searchedText(value, decoded?.value))) ||
    (key !== null && test(searchedText(key, decoded?.key))) ||
    headers.some((header) => test(header.key) || (header.value !== null && test(searchedText(header.value))))
  );
}

function searchedText(bytes: Uint8Array, decoded?: DecodedPayload): string {
  return decoded?.json?.slice(0, maxSearchedBytes) ?? decodeUtf8(bytes.subarray(0, maxSearchedBytes));
}
