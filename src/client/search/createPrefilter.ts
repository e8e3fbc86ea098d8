/**
 * Rejects messages by their bytes, before a record, a string or JSON is built. A prefilter never rejects a
 * match. If a format or schema can hide the searched text, the message remains a candidate.
 */

import type { MessageFilter } from '../../formats/messages/filter/filter.ts';
import { mayBeEscaped } from '../../formats/messages/filter/prefilter/jsonEscapes.ts';
import {
  findRequiredTexts,
  inAnyUnicodeForm,
  type TextAlternatives,
} from '../../formats/messages/filter/prefilter/requiredTexts.ts';
import { findKeyStarts } from '../../formats/protocol/findKeyStarts.ts';
import { RecordError } from '../../formats/protocol/recordBatch.ts';
import type { RecordBytesTest, RecordFilter } from '../../formats/protocol/records.ts';
import type { RecordDecoder } from '../formats/recordDecoder.ts';
import { createConditionTest } from './createConditionTest.ts';
import { TextCondition } from './textCondition.ts';

interface PrefilterQuery {
  /** Valid filters. A match passes all of them. */
  readonly filters: readonly MessageFilter[];
  /** The exact key after decoding. */
  readonly key?: string | undefined;
}

/** Returns the decoder of the candidates, or undefined if the topic is not decoded. */
export type DecoderLookup = (topic: string) => RecordDecoder | undefined;

/** Returns undefined if the query requires no text, as in `value.amount > 5`. */
export function createPrefilter(
  { filters, key }: PrefilterQuery,
  getDecoder: DecoderLookup,
): ((topic: string) => RecordFilter) | undefined {
  const required = filters.flatMap(findRequiredTexts);
  if (key)
    required.unshift(
      inAnyUnicodeForm({ text: key, ignoresCase: false, part: 'key', isJson: mayBeEscaped(key) }),
    );
  return required.length === 0 ? undefined : createTextPrefilter(required, getDecoder);
}

/** Retains the messages that may contain one text of each list after decoding. Search and Trace share it. */
export function createTextPrefilter(
  required: readonly TextAlternatives[],
  getDecoder: DecoderLookup,
): (topic: string) => RecordFilter {
  const conditions = required.map((texts) => new TextCondition(texts));
  return (topic) => (records) => {
    const decoder = getDecoder(topic);
    const tests = conditions.map((condition) => createConditionTest(condition, records, topic, decoder));
    return filterRecords(records, combineTests(tests));
  };
}

/** Tests all records of a batch in advance, so that a batch without a candidate is not decoded. */
export function filterRecords(records: Buffer, test: RecordBytesTest): ReturnType<RecordFilter> {
  // Decoding reports a malformed record or header, after it has delivered the records before it.
  try {
    const keyStarts = findKeyStarts(records, test);
    if (keyStarts === undefined) return () => true;
    return keyStarts.size === 0 ? undefined : (keyStart) => keyStarts.has(keyStart);
  } catch (error) {
    if (error instanceof RecordError) return () => true;
    throw error;
  }
}

/** A record must pass all tests. Most searches have only one, which needs no loop. */
function combineTests(tests: readonly RecordBytesTest[]): RecordBytesTest {
  const [first] = tests;
  if (first !== undefined && tests.length === 1) return first;
  return (keyStart, keyLength, valueStart, valueLength, end) => {
    for (const test of tests) if (!test(keyStart, keyLength, valueStart, valueLength, end)) return false;
    return true;
  };
}
