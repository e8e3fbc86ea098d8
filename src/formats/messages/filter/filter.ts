/**
 * Filters messages by text, regular expression or CEL expression over the key, value and headers. Filters run
 * synchronously, so they must be fast. Regular expressions therefore use RE2, which runs in linear time. If
 * a message does not match and a part of it was not searched, the filter returns the reason.
 */

import { RE2JS } from 're2js';
import { errorMessage } from '../../../base/errors.ts';
import type { Zone } from '../../../base/time/timeZone.ts';
import type { RecordSide } from '../../schema/wire.ts';
import { decodeUtf8 } from '../bytes.ts';
import { type DecodedPayload, decodedText } from '../decoded.ts';
import { decodeKnownHeader } from '../formats/headers.ts';
import type { RecordHeader, StoredRecord } from '../message.ts';
import type { EvaluationFailure } from './evaluationFailure.ts';
import { compileExpression } from './expression.ts';
import { findOpaqueValue, findUnsearchedPart } from './findUnsearchedPart.ts';
import { parseJsonFragment } from './jsonFragment.ts';
import { listUnescapedTexts, mayBeEscaped } from './prefilter/jsonEscapes.ts';
import { maxJsonBytes } from './recordFields.ts';
import { convertEnvelope, listUnicodeForms, readNumericKey, toSearchCase } from './searchedForms.ts';

type TextTest = (text: string) => boolean;

const sides: readonly RecordSide[] = ['value', 'key'];

export interface MessageFilter {
  /** An empty text matches all messages. */
  readonly text: string;
  readonly mode: 'text' | 'regex' | 'expression';
  /** Applies to the `text` and `regex` modes. */
  readonly matchCase: boolean;
}

export interface FilterCorrection {
  /** The whole expression with corrections. It compiles. */
  readonly suggestion?: string;
  /** Set if a name such as `size` is ambiguous. It is a field in `suggestion`, and a variable here. */
  readonly alternative?: string;
  /** True if `suggestion` fails for JSON objects, and the values are unknown. */
  readonly needsPlainText?: boolean;
}

export interface FilterError extends FilterCorrection {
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

export function compileFilter(
  { text, mode, matchCase }: MessageFilter,
  zone: Zone = 'process',
): CompiledFilter {
  if (text.trim() === '') {
    return { test: undefined };
  }
  switch (mode) {
    case 'text':
      return { test: compileText(text, matchCase) };
    case 'regex':
      return compileRegex(text, matchCase);
    case 'expression':
      return compileExpression(text, zone);
  }
}

function compileText(text: string, matchCase: boolean): RecordTest {
  const containsText = createTextTest(matchCase ? text : toSearchCase(text));
  const contains: TextTest = matchCase ? containsText : (field) => containsText(toSearchCase(field));
  const test = createRecordTest(mayBeEscaped(text) ? alsoUnescaped(contains) : contains);
  if (!/^-?\d+$/.test(text)) return test;
  return (record) => readNumericKey(record) === text || test(record);
}

function createTextTest(text: string): TextTest {
  const otherForms = listUnicodeForms(text).filter((form) => form !== text);
  const composed = text.normalize();
  const containsText = createContainsTest(text);
  if (otherForms.length === 0) return containsText;
  const containsComposed = createContainsTest(composed);
  const otherTests = otherForms.map(createContainsTest);
  return (field) => {
    if (containsText(field)) return true;
    // A decomposed syllable can be the start of another syllable, so the composed texts decide.
    return otherTests.some((test) => test(field)) && containsComposed(field.normalize());
  };
}

function createContainsTest(text: string): TextTest {
  const fragment = parseJsonFragment(text);
  if (fragment === undefined) return (field) => field.includes(text);
  return fragment.isIn;
}

function alsoUnescaped(test: TextTest): TextTest {
  return (text) => {
    if (test(text)) return true;
    for (const unescaped of listUnescapedTexts(text)) if (test(unescaped)) return true;
    return false;
  };
}

function alsoComposed(test: TextTest): TextTest {
  return (text) => {
    if (test(text)) return true;
    const composed = text.normalize();
    return composed !== text && test(composed);
  };
}

function compileRegex(text: string, matchCase: boolean): CompiledFilter {
  try {
    const regex = RE2JS.compile(text, matchCase ? 0 : RE2JS.CASE_INSENSITIVE);
    const matches: TextTest = (field) => regex.test(field);
    const hasComposedLetters = text !== text.normalize('NFD');
    return { test: createRecordTest(alsoUnescaped(hasComposedLetters ? alsoComposed(matches) : matches)) };
  } catch (error) {
    const message = errorMessage(error);
    return {
      error: { kind: 'regex', detail: message.replace(/^error parsing regexp: /, '').replace('`(?i)', '`') },
    };
  }
}

function createRecordTest(test: TextTest): RecordTest {
  return (record) => {
    if (matchesAnyField(record, test)) return true;
    for (const side of sides) {
      const envelope = convertEnvelope(record, side);
      if (envelope !== undefined && test(envelope)) return true;
    }
    return findUnsearchedPart(record, sides) ?? findOpaqueValue(record) ?? false;
  };
}

/** Tests the value, the key, and the name and value of each header. */
function matchesAnyField({ key, value, headers, decoded }: StoredRecord, test: TextTest): boolean {
  return (
    (value !== null && test(searchedText(value, decoded?.value))) ||
    (key !== null && test(searchedText(key, decoded?.key))) ||
    headers.some((header, index) => matchesHeader(header, decoded?.headers?.[index], test))
  );
}

/** A well-known binary header matches by its displayed text, even if the output does not decode it. */
function matchesHeader({ key, value }: RecordHeader, decoded: string | undefined, test: TextTest): boolean {
  if (test(key)) return true;
  if (value === null) return false;
  if (decoded !== undefined) return test(decoded);
  if (test(searchedText(value))) return true;
  const knownText = decodeKnownHeader(key, value);
  return knownText !== undefined && test(knownText);
}

function searchedText(bytes: Uint8Array, decoded?: DecodedPayload): string {
  return decodedText(decoded) ?? decodeUtf8(bytes.subarray(0, maxJsonBytes));
}
